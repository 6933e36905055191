package org.gavel.protocol.auction.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;
import org.gavel.testing.Attendance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how an auction's state applies and remembers the bids that web nodes relay. */
class RelayedBidsTest {
    private static final Uid CLERK = new Uid(0xc);
    private static final Uid NODE = new Uid(0xe1);
    private static final Uid OTHER_NODE = new Uid(0xe2);
    private static final int ANNA = 501;
    private static final int BEN = 502;

    private AuctionState state = new AuctionState();
    private long index;
    private long timeMs;

    private static Uid uid(int paddle) {
        return new Uid(0x9000_0000L + paddle);
    }

    private static RelayedBid bid(int paddle, long key, BidKind kind, String lot, long cents) {
        return new RelayedBid(uid(paddle), "Guest " + paddle, paddle, key, kind, lot, cents, 1);
    }

    private static RelayedBid bid(int paddle, long key, long cents) {
        return bid(paddle, key, BidKind.BID, "1", cents);
    }

    private static SaleLot lot(String number, String description) {
        return aLot(number, "Thing")
                .description(description)
                .start(10_00)
                .increment(1_00)
                .buyNow(90_00)
                .build();
    }

    private void openSale(List<SaleLot> lots) {
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 60_000, 0, 0, 0, "", Steps.USUAL);
        open(Item.ofSale("fair", "Fair", terms), 86_400_000);
        assertThat(send(CLERK, SaleWord.lots(lots).toBytes()).accepted()).isTrue();
        send(CLERK, SaleWord.begin().toBytes());
    }

    private void open(boolean sale) {
        if (sale) {
            openSale(List.of(lot("1", ""), lot("2", "")));
        } else {
            open(Item.of("lamp", "Lamp", null, 10_00, 1_00, null).withBuyNow(90_00L), 60_000);
        }
    }

    private void open(Item item, long durationMs) {
        send(Uid.NOBODY, AuctionCommand.open(new AuctionTerms(item.id() + "-1", item, CLERK, "Clara", durationMs, 0)));
    }

    private Outcome send(Uid client, byte[] body) {
        index++;
        return state.apply(index, timeMs, new CommandId(client, 1, index), body, 0);
    }

    private Outcome relay(RelayedBid bid) {
        return send(NODE, bid.toBytes());
    }

    private void restoreFromBytes() throws MalformedException {
        AuctionSnapshot before = state.snapshot();
        state = new AuctionState();
        state.restore(AuctionSnapshot.fromBytes(before.toBytes()));
        assertThat(state.snapshot().guests()).isEqualTo(before.guests());
    }

    private void assertChangesNothing(byte[] command, ReasonCode why) {
        AuctionSnapshot before = state.snapshot();
        Outcome outcome = send(OTHER_NODE, command);
        assertThat(outcome.type()).isEqualTo(RelayedBid.TYPE);
        assertThat(outcome.accepted()).isFalse();
        assertThat(outcome.why().code()).isEqualTo(why.code());
        assertThat(state.snapshot()).isEqualTo(before);
    }

    @Test
    void shouldNeverAnswerWithTheTotalOfTheSaleAsThePriceOfALot() {
        open(true);
        relay(bid(ANNA, 1, BidKind.BUY_NOW, "2", 90_00));
        relay(bid(ANNA, 2, 12_00));
        assertThat(relay(bid(BEN, 1, BidKind.BID, "no such", 20_00)).standing()).isEqualTo(Standing.NONE);

        timeMs = 86_400_000;
        RelayedBid late = bid(BEN, 2, 20_00);
        Outcome outcome = relay(late);

        assertThat(outcome.accepted()).isFalse();
        assertThat(outcome.standing().priceCents()).isEqualTo(12_00);
        assertThat(state.answerTo(late).orElseThrow().priceCents()).isEqualTo(12_00);
    }

    @ParameterizedTest
    @EnumSource(BidKind.class)
    void shouldGiveARelayedBidTheOutcomeOfTheGuestsOwnBid(BidKind kind) {
        open(true);
        send(uid(ANNA), Attendance.join("Guest 501", ANNA));
        Outcome own = send(uid(ANNA), SaleWord.bid(kind, "1", 90_00, 0).toBytes());
        state = new AuctionState();
        open(true);

        assertThat(own.accepted()).isTrue();
        assertThat(relay(bid(ANNA, 1, kind, "1", 90_00))).isEqualTo(own);
        assertThat(state.participants()).containsExactly(new Participant(uid(ANNA), "Guest 501", 1, ANNA));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldApplyARepeatOnceThroughAnyNodeAndAfterASnapshot(boolean sale) throws MalformedException {
        open(sale);
        RelayedBid first = bid(ANNA, 7, 20_00);
        assertThat(relay(first).by()).isEqualTo(uid(ANNA));
        long seq = index;
        assertThat(relay(bid(BEN, 7, 30_00)).accepted())
                .as("each guest has keys of their own")
                .isTrue();
        assertChangesNothing(first.toBytes(), ReasonCode.BID_REPEATED);
        restoreFromBytes();
        assertChangesNothing(first.toBytes(), ReasonCode.BID_REPEATED);

        assertThat(state.answerTo(first))
                .contains(new FirstAnswer(7, first.fingerprint(), seq, 20_00, 21_00, Reason.NONE));
    }

    @Test
    void shouldRefuseAKeyThatWasUsedForAnotherRequest() {
        open(true);
        relay(bid(ANNA, 7, 20_00));
        assertChangesNothing(bid(ANNA, 7, 25_00).toBytes(), ReasonCode.KEY_REUSED);
        assertChangesNothing(bid(ANNA, 7, BidKind.BID, "2", 20_00).toBytes(), ReasonCode.KEY_REUSED);
        assertChangesNothing(bid(ANNA, 7, BidKind.MAXIMUM, "1", 20_00).toBytes(), ReasonCode.KEY_REUSED);
    }

    @Test
    void shouldKeepARejectionWhenItsCauseHasGone() throws MalformedException {
        open(true);
        send(CLERK, SaleWord.pause().toBytes());
        RelayedBid bid = bid(ANNA, 7, 20_00);
        assertThat(relay(bid).why()).isEqualTo(ReasonCode.SALE_PAUSED.with());
        assertThat(state.participants()).as("a rejected bid admits nobody").isEmpty();
        send(CLERK, SaleWord.resume().toBytes());
        restoreFromBytes();

        assertChangesNothing(bid.toBytes(), ReasonCode.BID_REPEATED);
        assertThat(state.answerTo(bid).orElseThrow().why()).isEqualTo(ReasonCode.SALE_PAUSED.with());
        assertThat(state.snapshot().guests().get(0).lots()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepTheFirstAnswerAfterTheLotAndTheAuctionHaveClosed(boolean sale) {
        open(sale);
        RelayedBid bid = bid(ANNA, 7, 20_00);
        relay(bid);
        timeMs = 60_000;
        while (!state.phase().isOver()) {
            send(Uid.NOBODY, AuctionCommand.close());
            assertChangesNothing(bid.toBytes(), ReasonCode.BID_REPEATED);
        }
        assertThat(state.answerTo(bid).orElseThrow().accepted()).isTrue();
        assertThat(relay(bid(ANNA, 8, 30_00)).accepted()).isFalse();
        assertThat(state.resultJson()).contains("Guest 501").doesNotContain(AuctionSnapshot.GUESTS_FIELD);
    }

    @Test
    void shouldNotPlaceABidAgainThatAClerkHasUndone() {
        open(true);
        RelayedBid slip = bid(ANNA, 7, 2_000_00);
        relay(slip);
        assertThat(send(CLERK, SaleWord.undo("1", "a slip").toBytes()).accepted())
                .isTrue();
        assertChangesNothing(slip.toBytes(), ReasonCode.BID_REPEATED);
    }

    @Test
    void shouldShareAPaddleOfTheRoomWithTheClerksBids() {
        open(true);
        Uid paddle = send(CLERK, SaleWord.bid("1", 10_00, 13).toBytes()).by();
        relay(new RelayedBid(paddle, "Ida", 13, 1, BidKind.BID, "2", 10_00, 1));
        assertThat(state.participants())
                .extracting(Participant::paddle, Participant::bids)
                .containsExactly(tuple(13, 2L));
    }

    @Test
    void shouldNotRememberARefusalOfTheAuctioneer() {
        open(true);
        RelayedBid bid = bid(ANNA, 7, 20_00);
        assertChangesNothing(bid.refusal(ReasonCode.GUEST_BLOCKED), ReasonCode.GUEST_BLOCKED);
        assertChangesNothing(bid.refusal(ReasonCode.UNKNOWN_GUEST), ReasonCode.UNKNOWN_GUEST);
        assertThat(relay(bid).accepted()).isTrue();
    }

    @Test
    void shouldRelayNothingButAGuestsBid() {
        open(true);
        String json = new String(bid(ANNA, 7, 20_00).toBytes(), StandardCharsets.UTF_8);
        for (String wrong : List.of(
                json.replace("\"bid\"", "\"withdraw\""),
                json.replace("\"paddle\":501", "\"paddle\":0"),
                json.replace(uid(ANNA).toString(), Uid.NOBODY.toString()),
                json.substring(0, json.length() - 1))) {
            assertChangesNothing(wrong.getBytes(StandardCharsets.UTF_8), ReasonCode.MALFORMED_COMMAND);
        }
        byte[] disguised = json.replace("{", "{ ").getBytes(StandardCharsets.UTF_8);
        assertThat(RelayedBid.isRelayed(disguised, 0)).isFalse();
        assertThat(send(NODE, disguised).accepted())
                .as("what the auctioneer does not screen")
                .isFalse();
    }

    @Test
    void shouldKeepOnlyAGuestsLatestKeys() {
        open(true);
        for (int key = 0; key <= RelayedBids.KEYS_PER_GUEST_MAX; key++) {
            relay(bid(ANNA, key, 1));
        }
        assertThat(state.answerTo(bid(ANNA, 0, 1))).isEmpty();
        assertThat(state.answerTo(bid(ANNA, 1, 1))).isPresent();
    }

    @Test
    void shouldKeepAQuietGuestsKeyThroughTheFloodsOfOthers() {
        open(true);
        RelayedBid quiet = bid(ANNA, 7, 20_00);
        relay(quiet);
        for (int key = 0; key < 2 * RelayedBids.KEYS_MAX; key++) {
            relay(bid(BEN + key % 300, key, 1));
        }
        assertThat(state.snapshot().guests().stream()
                        .mapToInt(guest -> guest.answers().size())
                        .sum())
                .isEqualTo(RelayedBids.KEYS_MAX);
        assertChangesNothing(quiet.toBytes(), ReasonCode.BID_REPEATED);
    }

    @Test
    void shouldAnswerAlikeOnAReplicaThatIsRestoredAgainAndAgain() throws MalformedException {
        Random random = new Random(40);
        List<RelayedBid> bids = IntStream.range(0, 6_000)
                .mapToObj(i -> bid(
                        ANNA + random.nextInt(200),
                        random.nextInt(150),
                        BidKind.values()[random.nextInt(2)],
                        Integer.toString(1 + random.nextInt(3)),
                        10_00 + i * 50L + random.nextInt(20_00)))
                .toList();
        open(true);
        List<Outcome> expected = bids.stream().map(this::relay).toList();
        List<GuestMemory> memory = state.snapshot().guests();
        state = new AuctionState();
        index = 0;
        open(true);
        List<Outcome> outcomes = new ArrayList<>();
        for (RelayedBid bid : bids) {
            outcomes.add(relay(bid));
            if (index % 500 == 0) {
                restoreFromBytes();
            }
        }
        assertThat(outcomes).isEqualTo(expected);
        assertThat(state.snapshot().guests()).isEqualTo(memory);
    }

    /**
     * The list is as large as it may be, every lot has a full undo history, and all tables of guests are full. Amounts
     * have the most digits, and names consist of the character that takes the most bytes in a message.
     */
    @Test
    @Tag("release")
    void shouldFitTheSnapshotOfAFullSaleIntoAMessage() throws MalformedException {
        openSale(IntStream.range(0, SaleWord.LOTS_MAX)
                .mapToObj(i -> lot("lot-no-" + (10_000 + i), "d".repeat(1_070)))
                .toList());
        Random random = new Random(1);
        String name = "\"".repeat(Participant.NAME_CHARS_MAX);
        int accepted = RelayedBids.LOTS_MAX + 100;
        for (int i = 0; i < accepted + Bidders.PARTICIPANTS_MAX; i++) {
            int paddle = ANNA + i % Bidders.PARTICIPANTS_MAX;
            String lot = "lot-no-" + (10_000 + i % SaleWord.LOTS_MAX);
            BidKind kind = i < accepted ? BidKind.MAXIMUM : BidKind.BID;
            long cents = Money.AMOUNT_CENTS_MAX / 2 + (i < accepted ? i : -i) * 1_00L;
            RelayedBid bid = new RelayedBid(uid(paddle), name, paddle, random.nextLong(), kind, lot, cents, 1);
            assertThat(relay(bid).accepted()).isEqualTo(i < accepted);
        }
        assertChangesNothing(bid(9_000, 1, 10_00).toBytes(), ReasonCode.TOO_MANY_PARTICIPANTS);
        List<GuestMemory> guests = state.snapshot().guests();

        assertThat(guests.stream().mapToInt(guest -> guest.lots().size()).sum()).isEqualTo(RelayedBids.LOTS_MAX);
        assertThat(guests).allSatisfy(guest -> assertThat(guest.answers()).hasSize(1));
        assertThat(GuestMemoryCodec.encode(guests).length()).isLessThan(500_000);
        NodeRef node = new NodeRef(NODE, 1, Address.NONE, "node", ProcessIdentity.UNKNOWN);
        Message attached = new AuctionMessage.Attached(
                "fair-1", node, index, state.snapshot().toJson());
        assertThat(new MessageCodec().encode(1, attached).length).isLessThan(MessageCodec.MESSAGE_BYTES_MAX - 200_000);
        restoreFromBytes();
    }

    @Test
    void shouldRejectADamagedMemory() {
        open(true);
        relay(bid(ANNA, 7, 1));
        String text = GuestMemoryCodec.encode(state.snapshot().guests());
        for (int length = 0; length < text.length() - 1; length++) {
            String cut = text.substring(0, length);
            assertThatThrownBy(() -> GuestMemoryCodec.decode(cut)).isInstanceOf(MalformedException.class);
        }
    }
}
