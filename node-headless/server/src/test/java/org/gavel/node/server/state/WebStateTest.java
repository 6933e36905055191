package org.gavel.node.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.node.server.state.event.EventStateCommand;
import org.gavel.node.server.state.event.KeptPaddles;
import org.gavel.node.server.state.event.WebChange;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.web.DirectoryPage.Position;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.LotPicture;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.Tokens;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.web.WebLimits;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.MessageCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the limits, the pages and the snapshots of the web directory. */
class WebStateTest {
    private final RingLab lab = RingLab.of(5);
    private final RingState ring = lab.state;
    private int requests;

    private RingOutcome change(WebChange change) {
        return lab.say(new EventStateCommand.Web("r" + requests++, change, KeptPaddles.ENTERED));
    }

    private RingOutcome checkIn(int number, String name) {
        return change(new WebChange.CheckIn(new Uid(number), name, Tokens.hash("guest " + number), GuestContact.NONE));
    }

    private RingOutcome addTokens(int... paddles) {
        return change(new WebChange.AddTokens(IntStream.of(paddles)
                .mapToObj(paddle -> new WebChange.PaddleToken(paddle, Tokens.hash("card " + requests++)))
                .toList()));
    }

    private RingOutcome setPictures(int from, int count, String id) {
        return change(new WebChange.Pictures(IntStream.range(from, from + count)
                .mapToObj(lot -> new LotPicture("fair-1", Integer.toString(lot), id))
                .toList()));
    }

    private RingOutcome announce(NodeRef node) {
        return change(new WebChange.Announce(new WebAddress(node.uid(), node.incarnation(), "http://10.0.0.1:80"), ""));
    }

    private WebDirectory read(WebDirectory known) throws MalformedException {
        byte[] sent = JsonFields.bytes(ring.event().webPage(known.position()).toJson());
        assertThat(sent.length).isLessThan(MessageCodec.MESSAGE_BYTES_MAX / 2);
        DirectoryPage page = DirectoryPage.fromJson(JsonFields.parse(sent, "the page"));
        return page.more() ? read(known.with(page)) : known.with(page);
    }

    @Test
    void shouldServeAFullEventInPagesAndThenOnlyItsChanges() throws MalformedException {
        for (int i = 1; i <= WebLimits.GUESTS_MAX; i++) {
            checkIn(i, "\u5c71".repeat(40));
        }
        assertThat(checkIn(9_999, "Late").reason()).contains("the event is full");
        assertThat(checkIn(1, "Again").accepted()).isTrue();
        for (int i = 1; i < WebLimits.TOKENS_PER_GUEST_MAX; i++) {
            assertThat(addTokens(IntStream.range(501, 1_001).toArray()).accepted())
                    .isTrue();
        }
        WebDirectory directory = read(WebDirectory.EMPTY);
        assertThat(directory.guests()).hasSize(WebLimits.GUESTS_MAX);
        assertThat(JsonFields.bytes(ring.event().webPage(directory.position()).toJson()))
                .hasSizeLessThan(100);
        assertThat(read(directory)).isSameAs(directory);

        change(new WebChange.Block(600, true));
        assertThat(ring.event().webPage(directory.position()).guests())
                .extracting(WebGuest::paddle)
                .containsExactly(600);
        assertThat(read(directory).guests()).isEqualTo(read(WebDirectory.EMPTY).guests());
    }

    @Test
    void shouldRefuseAllTokensOfARequestRatherThanDropOne() {
        for (int i = 0; i < WebLimits.TOKENS_PER_GUEST_MAX; i++) {
            addTokens(13);
        }
        Position before = ring.event().webPage(Position.START).next();
        assertThat(addTokens(12, 13).reason()).contains("paddle 13 already has 32");
        assertThat(ring.event().webPage(Position.START).next()).isEqualTo(before);
        change(new WebChange.SignOut(13));
        assertThat(addTokens(12, 13).accepted()).isTrue();
    }

    @Test
    void shouldKeepContactDetailsAndShortCodesInSnapshotsButInNoPage() throws MalformedException {
        ShortCode code = new ShortCode("K7PQ2M9X");
        change(new WebChange.CheckIn(new Uid(1), "Anna", Tokens.hash("anna"), GuestContact.parse("5550123")));
        change(new WebChange.OwnCode(Tokens.hash("anna"), code));

        RingState restored = new RingState();
        restored.restore(ring.snapshot());

        assertThat(restored.event().web().secrets().contacts().of(501).phone()).isEqualTo("5550123");
        assertThat(restored.event().web().secrets().accepts(501, code)).isTrue();
        assertThat(ring.event().webPage(Position.START).toJson().toString())
                .contains("Anna")
                .doesNotContain("5550123", "K7PQ");
    }

    @Test
    void shouldIgnoreCodesAndSignInsThatWereInFlightDuringASignOut() {
        ShortCode code = new ShortCode("K7PQ2M9X");
        checkIn(1, "Anna");
        change(new WebChange.OwnCode(Tokens.hash("guest 1"), code));
        change(new WebChange.SignOut(501));

        change(new WebChange.OwnCode(Tokens.hash("guest 1"), code));

        assertThat(change(new WebChange.CodeSignIn(501, code, Tokens.hash("thief")))
                        .accepted())
                .isFalse();
        assertThat(ring.event().web().secrets().code(501)).isEmpty();
    }

    @Test
    void shouldNotRepeatABlockThatWasLiftedSince() {
        checkIn(1, "Anna");
        RingCommand block = new EventStateCommand.Web("block", new WebChange.Block(501, true), KeptPaddles.ENTERED);
        lab.say(block);
        change(new WebChange.Block(501, false));
        assertThat(lab.say(block).repeat()).isTrue();
        assertThat(ring.event().web().guest(new Uid(1)).orElseThrow().blocked()).isFalse();
    }

    @Test
    void shouldLimitThePicturesOfASale() throws MalformedException {
        for (int from = 0; from < WebLimits.PICTURES_PER_SALE_MAX; from += 250) {
            setPictures(from, 250, "a".repeat(32));
        }
        assertThat(setPictures(1_000, 1, "b".repeat(32)).reason()).contains("more than 1000 pictures");
        assertThat(setPictures(0, 1, "b".repeat(32)).accepted()).isTrue();
        setPictures(1, 1, "");
        assertThat(setPictures(1_000, 1, "b".repeat(32)).accepted()).isTrue();
        assertThat(read(WebDirectory.EMPTY).pictures("fair-1")).hasSize(1_000).doesNotContainKey("1");
    }

    @Test
    void shouldNotSetAClientBackButStartAgainInALaterEpoch() {
        checkIn(1, "Anna");
        Position here = ring.event().webPage(Position.START).next();
        for (Position ahead : List.of(
                new Position(here.foundation(), here.epoch(), 9),
                new Position(here.foundation(), here.epoch() + 1, 0))) {
            assertThat(ring.event().webPage(ahead)).isEqualTo(DirectoryPage.unchanged(ahead));
        }
        for (Position stale : List.of(
                new Position(here.foundation(), here.epoch() - 1, 9),
                new Position(here.foundation() + 1, here.epoch(), 9))) {
            WebGuest lost = new WebGuest(new Uid(7), 507, "Lost", false, List.of());
            WebDirectory known = WebDirectory.EMPTY.with(
                    new DirectoryPage(stale, false, List.of(lost), List.of(), List.of(), List.of(), EventProfile.NONE));
            assertThat(known.with(ring.event().webPage(stale)).guests())
                    .extracting(WebGuest::name)
                    .containsExactly("Anna");
        }
    }

    @Test
    void shouldRememberTheLastFewAddressesThatHaveStoppedServing() throws MalformedException {
        NodeRef node = RingLab.node(1);
        for (int port : List.of(1, 2, 3, 4, 5, 6, 4)) {
            change(new WebChange.Announce(new WebAddress(node.uid(), node.incarnation(), "http://a:" + port), ""));
        }
        assertThat(read(WebDirectory.EMPTY).earlierUrls())
                .containsExactly("http://a:6", "http://a:5", "http://a:3", "http://a:2");

        change(new WebChange.Withdraw(node.uid()));
        RingState restored = new RingState();
        restored.restore(ring.snapshot());
        assertThat(restored.event().webPage(Position.START).earlierUrls())
                .containsExactly("http://a:4", "http://a:6", "http://a:5", "http://a:3");
    }

    @Test
    void shouldNotDissolveARingWithGuests() {
        assertThat(announce(RingLab.node(1)).accepted()).isTrue();
        assertThat(ring.hasUsersData()).isFalse();
        checkIn(1, "Anna");
        assertThat(lab.say(new ClusterCommand.Dissolve("")).accepted()).isFalse();
    }

    @Test
    void shouldCheckNobodyInToADissolvedRing() {
        lab.say(new ClusterCommand.Dissolve(""));
        assertThat(checkIn(1, "Anna").reason()).contains("merging");
    }

    @ParameterizedTest
    @CsvSource({"false,Guest A", "true,GUest A"})
    void shouldVaryTheCaseOfPseudonymsOnlyForAnOlderErasure(boolean isOlder, String second) {
        checkIn(1, "Anna");
        checkIn(2, "anna");
        ClusterCommand.Erase erase = new ClusterCommand.Erase("erase", "e1", isOlder);

        lab.say(erase);

        assertThat(new String(erase.toBytes(), StandardCharsets.UTF_8).contains("variesCase"))
                .isEqualTo(!isOlder);
        assertThat(ring.event().web().guest(new Uid(1)).orElseThrow().name()).isEqualTo("Guest A");
        assertThat(ring.event().web().guest(new Uid(2)).orElseThrow().name()).isEqualTo(second);
    }

    @Test
    void shouldContinueFromASnapshotLikeTheOriginal() throws MalformedException {
        assertThat(ring.snapshot()).asString().doesNotContain("\"web\"");
        checkIn(1, "Ana");
        addTokens(13, 501);
        setPictures(1, 2, "a".repeat(32));
        announce(RingLab.node(1));
        Change naming = new Change.Naming(List.of(new Change.NewName(new Bidder("", new Uid(1), 501, "Ana"), "Anna")));
        lab.say(new EventStateCommand.Enter("name", new Uid(9), "clara", 0, "", naming));
        RingState restored = new RingState();
        restored.restore(ring.snapshot());

        List<String> names = new ArrayList<>();
        for (RingCommand next : List.of(
                new EventStateCommand.Web(
                        "again",
                        new WebChange.CheckIn(new Uid(2), "Ben", Tokens.hash("guest 1"), GuestContact.NONE),
                        KeptPaddles.ENTERED),
                new EventStateCommand.Enter("undo", new Uid(9), "clara", 0, "", new Change.Reversal(1)),
                new ClusterCommand.Erase("erase", "e1", false))) {
            assertThat(restored.apply(next.toBytes())).isEqualTo(ring.apply(next.toBytes()));
            assertThat(restored.snapshot()).isEqualTo(ring.snapshot());
            assertThat(restored.event().webPage(Position.START))
                    .isEqualTo(ring.event().webPage(Position.START));
            names.add(restored.event().web().guest(new Uid(1)).orElseThrow().name());
        }
        assertThat(names.subList(0, 2)).containsExactly("Anna", "Ana");
        assertThat(names.get(2)).startsWith("Guest ");
    }
}
