package org.gavel.node.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.gavel.node.server.state.command.RequestAnswers;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.node.server.state.event.CheckoutDesk;
import org.gavel.node.server.state.event.EventStateCommand;
import org.gavel.node.server.state.event.KeptPaddles;
import org.gavel.node.server.state.event.LedgerEntries;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;

/** Tests how the ring's state stores the ledger, the clerks and the paddles. */
class LedgerOfRingTest {
    private static final Uid CLARA = new Uid(0xC1);
    private static final Uid DORA = new Uid(0xD0);

    private final RingLab lab = RingLab.of(5);
    private final RingState ring = lab.state;

    private RingOutcome enter(String requestId, Change change) {
        return lab.say(new EventStateCommand.Enter(requestId, CLARA, "clara", 1_000, "", change));
    }

    private void desk(String requestId, String saleId, CheckoutDesk.Action action, Uid clerk) {
        assertThat(lab.say(new EventStateCommand.Desk(requestId, saleId, action, clerk))
                        .accepted())
                .isTrue();
    }

    @Test
    void shouldRecogniseARepeatedEntryAfterItsAnswerWasForgotten() {
        enter("r1", new Change.Title("Fair"));
        for (int i = 0; i < RequestAnswers.KEPT_MAX; i++) {
            lab.say(ClusterCommand.Refuse.because("other" + i, "no"));
        }
        RingOutcome again = enter("r1", new Change.Title("Fair"));
        assertThat(again.accepted() && again.repeat()).isTrue();
        assertThat(ring.event().ledger().size()).isOne();
    }

    @Test
    void shouldRestoreEverythingFromASnapshot() throws MalformedException {
        enter("r1", new Change.Title("Fair"));
        desk("r2", "evening-1", CheckoutDesk.Action.CLOSE_DESK, CLARA);
        lab.say(new EventStateCommand.Paddle("r3", CLARA, KeptPaddles.ENTERED));
        lab.say(new EventStateCommand.Paddle("r4", DORA, KeptPaddles.ENTERED));
        lab.say(new EventStateCommand.Paddle("r5", CLARA, KeptPaddles.ENTERED));

        RingState restored = new RingState();
        restored.restore(ring.snapshot());
        assertThat(restored.snapshot()).isEqualTo(ring.snapshot());
        assertThat(restored.event().ledger().requestOf(1)).isEqualTo("r1");
        assertThat(restored.event().checkoutDesk().isClosed()).isTrue();
        assertThat(restored.event().paddles().of(CLARA)).hasValue(501);
        assertThat(restored.event().paddles().of(DORA)).hasValue(502);
    }

    @Test
    void shouldRestoreASnapshotOfFormat5() throws MalformedException {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        JsonObject old = JsonFields.element(new String(ring.snapshot(), StandardCharsets.UTF_8), "the snapshot")
                .getAsJsonObject();
        List.of("ledger", "desks", "paddles")
                .forEach(field -> assertThat(old.remove(field)).isNotNull());

        RingState restored = new RingState();
        restored.restore(JsonFields.bytes(old));
        assertThat(restored.snapshot()).isEqualTo(ring.snapshot());
    }

    @Test
    void shouldNotDissolveWithAnEntry() {
        enter("r1", new Change.Title("Fair"));
        assertThat(lab.say(new ClusterCommand.Dissolve("")).accepted()).isFalse();
    }

    @Test
    void shouldTakeNoEntryAfterItsDissolution() {
        lab.say(new ClusterCommand.Dissolve(""));
        assertThat(enter("r1", new Change.Title("Fair")).reason()).contains("merging");
    }

    @Test
    void shouldDismissTheClerksOfOpenDesksWhenADeskCloses() {
        desk("r1", "rehearsal-1", CheckoutDesk.Action.ADMIT, DORA);
        desk("r2", "evening-2", CheckoutDesk.Action.CLOSE_DESK, CLARA);
        assertThat(ring.event().checkoutDesk().isClerk(DORA)).isFalse();
        desk("r3", "evening-2", CheckoutDesk.Action.ADMIT, DORA);
        desk("r4", "silent-3", CheckoutDesk.Action.CLOSE_DESK, CLARA);
        desk("r5", "silent-3", CheckoutDesk.Action.OPEN_DESK, CLARA);
        assertThat(ring.event().checkoutDesk().isClerk(DORA)).isTrue();
        assertThat(ring.event().checkoutDesk().isClosed()).isTrue();
    }

    @Test
    void shouldRefuseEntriesOnceTheLedgerIsFull() {
        Change large = new Change.Collection(
                Bidder.inTheRoom("evening-1", 13, ""),
                IntStream.range(0, 1_000)
                        .mapToObj(lot -> "a-sale-with-a-rather-long-name-1/" + lot)
                        .toList());
        LedgerEntries entries = new LedgerEntries();
        String refusal = null;
        for (int i = 0; refusal == null; i++) {
            refusal = entries.append(new EventStateCommand.Enter("r" + i, CLARA, "clara", 0, "", large))
                    .orElse(null);
        }
        assertThat(refusal).contains("the ledger is full");
        assertThat(entries.size()).isBetween(400, 450);
    }

    @Test
    void shouldSkipEnteredPaddlesOnlyForEntriesThatSaySo() throws MalformedException {
        enter("r1", new Change.Merge(Bidder.inTheRoom("eve-1", 501, ""), Bidder.inTheRoom("eve-1", 502, "")));
        enter("r2", new Change.Collection(Bidder.inTheRoom("eve-1", 503, ""), List.of("eve-1/1")));
        String ofFormat18 = "{'type':'paddle','requestId':'r3','bidder':'" + CLARA + "','reserveListed':true}";

        lab.say(ofFormat18.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        RingState restored = new RingState();
        restored.restore(ring.snapshot());
        restored.apply(new EventStateCommand.Paddle("r4", DORA, KeptPaddles.ENTERED).toBytes());

        assertThat(restored.event().paddles().of(CLARA)).hasValue(501);
        assertThat(restored.event().paddles().of(DORA)).hasValue(504);
    }

    @Test
    void shouldSkipListedPaddlesOnlyForEntriesThatSaySo() throws MalformedException {
        List<Changes.Listed> list = List.of(new Changes.Listed(501, "Bo"), new Changes.Listed(502, "Cy"));
        enter("r1", Ledger.EMPTY.changes().guestList(list).get(0));
        byte[] stored = new EventStateCommand.Paddle("r2", CLARA, KeptPaddles.NONE).toBytes();
        assertThat(stored).asString(StandardCharsets.UTF_8).doesNotContain("reserveListed");

        lab.say(stored);
        lab.say(new EventStateCommand.Paddle("r3", DORA, KeptPaddles.ENTERED));
        RingState restored = new RingState();
        restored.restore(ring.snapshot());

        assertThat(restored.event().paddles().of(CLARA)).hasValue(501);
        assertThat(restored.event().paddles().of(DORA)).hasValue(503);
        assertThat(restored.snapshot()).isEqualTo(ring.snapshot());
    }
}
