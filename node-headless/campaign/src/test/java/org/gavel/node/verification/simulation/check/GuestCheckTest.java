package org.gavel.node.verification.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.relay.RelayAnswer;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.wire.LogEntry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Shows that the checks on guests' keys and tokens notice wrong logs and wrong answers. */
class GuestCheckTest {
    private static final GroupKey GROUP = new GroupKey(7, 12);
    private static final Uid WEB_NODE = new Uid(2);
    private static final RelayAnswer FIRST_ANSWER = new RelayAnswer(2, 10_00, 11_00, null, null, false);

    private final AuctionState rules = new AuctionState();
    private final AuctionModel model = new AuctionModel(GROUP);
    private final List<Violation> violations = new ArrayList<>();
    private final GuestCheck check = new GuestCheck(id -> new AuctionRecord(id, GROUP, null, model), violations::add);
    private long index;

    private static RelayedBid maximum(long key, long cents) {
        return new RelayedBid(new Uid(70), "Ana", 501, key, BidKind.MAXIMUM, "1", cents, 1);
    }

    /** Logs one command, with the outcome that the rules give to another. */
    private void commit(Uid sender, byte[] logged, byte[] applied) {
        LogEntry entry = LogEntry.create(0, 1, ++index, 0, LogEntry.Kind.COMMAND, sender, 5, index - 1, 1, logged);
        CommandId id = sender.isNobody() ? CommandId.NONE : new CommandId(sender, 5, index - 1);
        model.apply(new Committed(entry, rules.apply(0, id, applied).toJson()));
    }

    @BeforeEach
    void openAndBid() {
        Item lamp = Item.of("lamp", "Lamp", "", 10_00, 1_00, null);
        byte[] open = AuctionCommand.open(new AuctionTerms("lamp-1", lamp, new Uid(1), "Clara", 60_000, 0));
        commit(Uid.NOBODY, open, open);
        commit(WEB_NODE, maximum(1, 30_00).toBytes(), maximum(1, 30_00).toBytes());
    }

    @Test
    void shouldAcceptARepeatThatGetsTheFirstAnswer() {
        commit(WEB_NODE, maximum(1, 30_00).toBytes(), maximum(1, 30_00).toBytes());
        check.onRelayAnswer("web-1", "lamp-1", maximum(1, 30_00), FIRST_ANSWER);

        assertThat(violations).isEmpty();
    }

    @Test
    void shouldNoticeAKeyThatTakesEffectTwice() {
        assertThatThrownBy(() -> commit(
                        WEB_NODE, maximum(1, 30_00).toBytes(), maximum(2, 30_00).toBytes()))
                .hasMessageStartingWith(InvariantNames.KEY_ONCE);
    }

    @Test
    void shouldNoticeAnswersThatTheLogDoesNotSupport() {
        RelayAnswer laterPlace = new RelayAnswer(3, 10_00, 11_00, null, null, true);
        check.onRelayAnswer("web-1", "lamp-1", maximum(1, 30_00), laterPlace);
        check.onRelayAnswer("web-1", "lamp-1", maximum(1, 40_00), FIRST_ANSWER);
        check.onRelayAnswer("web-1", "lamp-1", maximum(2, 30_00), FIRST_ANSWER);

        assertThat(violations).hasSize(3).allMatch(one -> one.invariant().equals(InvariantNames.KEY_ONCE));
    }

    @Test
    void shouldAllowTheRefusalOfABlockOnlyForABlockedGuest() {
        RelayAnswer refusal = new RelayAnswer(0, 0, 0, "blocked", ReasonCode.GUEST_BLOCKED.code(), false);
        check.onRelayAnswer("web-1", "lamp-1", maximum(2, 40_00), refusal);
        assertThat(violations).hasSize(1);

        check.onBlock(new WebGuest(new Uid(70), 501, "Ana", false, List.of()));
        check.onRelayAnswer("web-1", "lamp-1", maximum(2, 40_00), refusal);
        assertThat(violations).hasSize(1);
    }

    private static WebGuest guest(int paddle) {
        return new WebGuest(new Uid(paddle), paddle, "Ana", false, List.of());
    }

    @Test
    void shouldNoticeACheckInOnlyWhileCheckInIsCertainlyClosed() {
        check.onCheckInChangeAsked(true);
        check.onCheckInAsked("early", GuestContact.NONE);
        check.onCheckInChangeAnswered(true, true);
        check.onCheckInAsked("late", GuestContact.NONE);
        check.onCheckInAsked("waiting", GuestContact.NONE);
        check.onCheckIn("early", guest(501));
        assertThat(violations).isEmpty();

        check.onCheckIn("late", guest(502));
        check.onCheckInChangeAsked(false);
        check.onCheckIn("waiting", guest(503));
        assertThat(violations).map(Violation::invariant).containsExactly(ReceptionCheck.CLOSED_CHECK_IN);
    }

    @Test
    void shouldNoticeAnotherPaddlesSecretsAndARenewedCodeThatStillWorks() {
        ShortCode code = ShortCode.from("one");
        check.onShortCode(501, code);
        Runnable renewed = check.onRenewalAsked(501);
        Consumer<WebGuest> inTime = check.onSignInAsked(501, code);
        renewed.run();
        inTime.accept(guest(501));
        check.onContactAsked(501, GuestContact.parse("5550123"));
        check.onContacts(new GuestContacts(Map.of(501, GuestContact.parse("5550123"))));
        assertThat(violations).isEmpty();

        check.onSignInAsked(501, code).accept(guest(501));
        check.onSignInAsked(502, code).accept(guest(502));
        check.onContacts(new GuestContacts(Map.of(502, GuestContact.parse("5550123"))));
        assertThat(violations).hasSize(3).allMatch(one -> one.invariant().equals(ReceptionCheck.OWN_SECRETS));
    }

    @Test
    void shouldNoticeATokenWithTwoGuestsAndAPaddleWithTwoTokens() {
        check.onCheckIn("a", new WebGuest(new Uid(70), 501, "Ana", false, List.of()));
        check.onCheckIn("a", new WebGuest(new Uid(70), 501, "Ana", false, List.of()));
        assertThat(violations).isEmpty();

        check.onCheckIn("a", new WebGuest(new Uid(71), 502, "Ana", false, List.of()));
        check.onCheckIn("b", new WebGuest(new Uid(72), 502, "Bo", false, List.of()));
        assertThat(violations).hasSize(2);
    }
}
