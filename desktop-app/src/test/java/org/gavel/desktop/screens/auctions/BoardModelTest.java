package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.desktop.screens.sale.SaleNotification;
import org.gavel.desktop.ui.BidPanel;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.NoticeKind;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.client.UnconfirmedBids;
import org.junit.jupiter.api.Test;

class BoardModelTest {
    private final Map<String, AuctionListener> listeners = new LinkedHashMap<>();
    private final BoardModel model = new BoardModel(Auctions.ME, "mika", (id, listener) -> listeners.put(id, ScriptedAuction.around(listener)));

    private AuctionRow row() {
        return model.rows().get(0);
    }

    private void tick(long nowMs) {
        model.tick(Auctions.view(nowMs, Auctions.market(1_000, Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000))));
    }

    @Test
    void shouldShowTheManagersWordUntilTheAuctionSpeaksForItself() {
        tick(1_000);
        assertThat(row().title()).isEqualTo("Banker's lamp");
        assertThat(row().priceCents()).isEqualTo(4_000);
        assertThat(row().mine()).isEqualTo(Mine.NOTHING);

        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 5_000, Auctions.NOA, "noa", 5_000));
        tick(6_000);
        assertThat(row().priceCents()).isEqualTo(5_000);
        assertThat(row().leader()).isEqualTo("noa");
        assertThat(row().minimumCents()).isEqualTo(5_500);
    }

    @Test
    void shouldCountDownByItsOwnClockBetweenTwoWords() {
        tick(1_000);
        assertThat(row().leftMs()).isEqualTo(60_000);
        tick(3_500);
        assertThat(row().leftMs()).isEqualTo(57_500);
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 10_000, Auctions.NOA, "noa", 5_000));
        tick(4_000);
        assertThat(row().leftMs()).as("the auction's own time").isEqualTo(50_000);
    }

    @Test
    void shouldNotTakeANewManagersIgnoranceForAnAuctionWithoutBidsTimeOrPrice() {
        AuctionInfo unreported = Auctions.info("lamp-1", "lamp", "running", 0, null, 0, 0);
        model.tick(Auctions.view(1_000, Auctions.market(1_000, unreported)));
        assertThat(row().priceCents()).as("nobody has said it").isEqualTo(-1);
        assertThat(row().leftMs()).isEqualTo(-1);
        assertThat(row().remaining()).isEqualTo("–");
        assertThat(model.lines().get(0).price() + ", " + model.lines().get(0).bidCount()).isEqualTo("–, -1");

        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 10_000, Auctions.NOA, "noa", 5_000));
        model.tick(Auctions.view(2_000, Auctions.market(1_000, unreported)));
        model.tick(Auctions.view(4_000, Auctions.market(3_500, unreported)));
        assertThat(row().leftMs()).as("what the auction said last goes on").isEqualTo(48_000);
        assertThat(model.lines().get(0).price() + ", " + model.lines().get(0).bidCount()).isEqualTo("50.00, 3");
    }

    @Test
    void shouldSayWhichMachinesAnAuctionWaitsForAndStopItsClock() {
        AuctionInfo still = anAuction("lamp-1").group(2).itemId("lamp").title("Banker's lamp").status(AuctionStatus.ELECTING).priceCents(7_000).leader("noa").bids(1).endsInMs(60_000).notice("lamp-1 stands still: 1 of 3 copies here; birch and coral are missing").copies(new AuctionInfo.Copies(1, 3, List.of("birch", "coral"), false, null)).build();
        model.tick(Auctions.view(5_000, Auctions.market(1_000, still)));
        assertThat(row().state().word()).isEqualTo("no quorum");
        assertThat(row().leftMs()).isEqualTo(60_000);
        assertThat(AuctionViews.delay(model.entry("lamp-1"), Auctions.view(5_000, Auctions.market(1_000, still))).message())
            .isEqualTo("No contact with birch and coral. Bidding is paused, or continues without this computer.");
        tick(6_000);
        assertThat(row().state().isStalled()).isFalse();
    }

    @Test
    void shouldCallTheTimeLeftEstimatedWhileNoActiveIsKnown() {
        tick(1_000);
        assertThat(row().paused()).isFalse();
        model.tick(Auctions.view(2_000, Auctions.market(1_000, Auctions.info("lamp-1", "lamp", "electing", 4_000, null, 0, 60_000))));
        assertThat(row().paused()).isTrue();
        assertThat(row().leftMs()).as("auction time stands still").isEqualTo(60_000);
    }

    @Test
    void shouldTellThatThePersonWasOutbidAndHowItEnded() {
        tick(1_000);
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 1_000, Auctions.ME, "mika", 5_000));
        tick(2_000);
        assertThat(row().mine()).isEqualTo(Mine.LEADING);
        assertThat(row().leader()).isEqualTo("you");
        assertThat(model.notifications()).isEmpty();

        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 4, 2_000, Auctions.NOA, "noa", 6_000));
        tick(3_000);
        assertThat(row().mine()).isEqualTo(Mine.OUTBID);
        assertThat(model.notifications()).containsExactly(new SaleNotification("lamp-1", "", "Outbid on Banker's lamp", "noa bid 60.00. Min bid is now 65.00", true));

        listeners.get("lamp-1").onEvent(Auctions.closed("lamp-1", 5, Auctions.NOA, "noa", 6_000));
        tick(4_000);
        assertThat(row().mine()).isEqualTo(Mine.LOST);
        assertThat(row().result()).isEqualTo("sold to noa for 60.00");
        assertThat(model.notifications()).extracting(SaleNotification::outbid).containsExactly(false);
        assertThat(model.notifications()).as("told once").isEmpty();
    }

    @Test
    void shouldKeepTheArrivalsAndTheNames() {
        tick(1_000);
        AuctionListener lamp = listeners.get("lamp-1");
        lamp.onEvent(Auctions.event("lamp-1", 2, 100, "{\"type\":\"join\",\"result\":\"accepted\",\"by\":\"" + Auctions.NOA + "\",\"name\":\"noa\"}"));
        lamp.onEvent(Auctions.bid("lamp-1", 3, 1_000, Auctions.NOA, "noa", 5_000));
        lamp.onEvent(Auctions.event("lamp-1", 4, 1_100, "{\"type\":\"bid\",\"result\":\"rejected\",\"by\":\"" + Auctions.ME
            + "\",\"name\":\"mika\",\"amountCents\":5000,\"priceCents\":5000,\"leader\":\"" + Auctions.NOA + "\",\"leaderName\":\"noa\",\"minimumCents\":5500,\"bids\":1,"
            + "\"endsAtMs\":60000,\"reason\":\"bid at least 55.00\"}"));
        tick(2_000);
        assertThat(model.sale("lamp-1").arrivals().newestFirst(MoneyFormat.PLAIN, model.sale("lamp-1")::nameOf)).containsExactly(new BidPanel.Bid(3, 1_900, "noa", false, "50.00"));
        assertThat(model.sale("lamp-1").names().all(any -> true)).containsExactly("noa");
    }

    @Test
    void shouldDateBidsThatArriveLateByTheAuctionsClock() {
        tick(1_000);
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 5_000, Auctions.NOA, "noa", 5_000));
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 4, 12_000, Auctions.NOA, "noa", 6_000));
        tick(41_000);
        assertThat(model.sale("lamp-1").arrivals().newestFirst(MoneyFormat.PLAIN, model.sale("lamp-1")::nameOf)).extracting(BidPanel.Bid::atMs).containsExactly(41_000L, 34_000L);

        model.tick(Auctions.view(42_000, Auctions.market(42_000, Auctions.info("lamp-1", "lamp", "running", 6_000, "noa", 4, 19_000))));
        assertThat(model.sale("lamp-1").arrivals().newestFirst(MoneyFormat.PLAIN, model.sale("lamp-1")::nameOf)).extracting(BidPanel.Bid::atMs).containsExactly(13_000L, 6_000L);
    }

    @Test
    void shouldTakeASnapshotForAllBeforeIt() {
        tick(1_000);
        listeners.get("lamp-1").onEvent(Auctions.snapshot("lamp-1", 9, 20_000, "{\"type\":\"snapshot\",\"state\":\"running\",\"item\":{\"id\":\"lamp\",\"title\":\"A lamp\","
            + "\"incrementCents\":700},\"seller\":\"" + Auctions.ME + "\",\"priceCents\":5000,\"leader\":\"" + Auctions.NOA
            + "\",\"leaderName\":\"noa\",\"minimumCents\":5700,\"bids\":4,\"endsAtMs\":60000,\"timeMs\":20000,\"participants\":[{\"uid\":\"" + Auctions.NOA
            + "\",\"name\":\"noa\",\"bids\":4}]}"));
        tick(2_000);
        assertThat(row().mine()).isEqualTo(Mine.SELLING);
        assertThat(row().leftMs()).isEqualTo(40_000);
        assertThat(model.entry("lamp-1").incrementCents()).isEqualTo(700);
        assertThat(model.sale("lamp-1").names().all(any -> true)).containsExactly("noa");
    }

    @Test
    void shouldFollowAgainWithTheManagersNextWordWhenItsFollowingBrokeOff() {
        tick(1_000);
        AuctionListener first = listeners.remove("lamp-1");
        first.onEnd(new RefusedException("there is no auction 'lamp-1'"));
        tick(1_050);
        tick(1_100);
        assertThat(listeners).as("not with every tick").isEmpty();
        model.tick(Auctions.view(2_000, Auctions.market(2_000, Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000))));
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 5_000, Auctions.NOA, "noa", 5_000));
        tick(2_100);
        assertThat(row().leader()).isEqualTo("noa");
    }

    /** Its active cannot be reached from here, and the manager can. */
    @Test
    void shouldNotSayThatOneLeadsWhereTheManagerKnowsOfMoreBids() {
        tick(1_000);
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 1, 1_000, Auctions.ME, "mika", 5_000));
        tick(2_000);
        assertThat(row().mine()).isEqualTo(Mine.LEADING);
        model.tick(Auctions.view(3_000, Auctions.market(3_000, Auctions.info("lamp-1", "lamp", "running", 7_000, "noa", 2, 50_000))));
        assertThat(row().leader() + " leads at " + row().price()).isEqualTo("noa leads at 70.00");
        assertThat(row().mine()).isNotEqualTo(Mine.LEADING);

        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 2, 2_500, Auctions.NOA, "noa", 7_000));
        tick(4_000);
        assertThat(model.notifications()).extracting(SaleNotification::title).containsExactly("Outbid on Banker's lamp");
    }

    /** A 'leave' in the terminal ends all sessions of its bidder, the window's among them. */
    @Test
    void shouldFollowAgainWhereThePersonHasLeftByAnotherProgram() {
        tick(1_000);
        AuctionListener first = listeners.remove("lamp-1");
        first.onEvent(Auctions.bid("lamp-1", 1, 1_000, Auctions.ME, "mika", 5_000));
        first.onEnd(null);
        tick(1_050);
        model.tick(Auctions.view(2_000, Auctions.market(2_000, Auctions.info("lamp-1", "lamp", "running", 5_000, "mika", 1, 60_000))));
        assertThat(listeners).as("it goes on, and so does this window").containsKey("lamp-1");
    }

    @Test
    void shouldNotSayForEverThatItReconnects() {
        tick(1_000);
        AuctionListener first = listeners.remove("lamp-1");
        first.onNotice(NoticeKind.RECONNECTING, "birch is silent; looking for the active of lamp-1");
        tick(1_050);
        assertThat(model.entry("lamp-1").notice()).isNotEmpty();
        first.onEnd(new RefusedException("nobody knows lamp-1 any more"));
        tick(1_100);
        model.tick(Auctions.view(2_000, Auctions.market(2_000, Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000))));
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 5_000, Auctions.NOA, "noa", 5_000));
        tick(2_100);
        assertThat(model.entry("lamp-1").notice()).isEmpty();
    }

    /** Its number is known before the order has told it, or after a take-over, when the order never does. */
    @Test
    void shouldShowNoPriceOlderThanTheOwnLastBid() {
        tick(1_000);
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 1_000, Auctions.NOA, "noa", 5_000));
        tick(2_000);
        model.sale("lamp-1").answered(new BidResult(5, Auctions.bid("lamp-1", 5, 0, Auctions.ME, "mika", 7_000).outcome()), 2_500);
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 4, 1_200, Auctions.NOA, "noa", 6_000));
        tick(2_600);
        assertThat(row().priceCents()).isEqualTo(7_000);
        assertThat(row().mine()).isEqualTo(Mine.LEADING);
        assertThat(model.lines().get(0).price()).as("in the middle of the ring, too").isEqualTo("70.00");
        assertThat(model.notifications()).isEmpty();
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 5, 1_500, Auctions.ME, "mika", 7_000));
        tick(2_700);
        assertThat(model.sale("lamp-1").arrivals().newestFirst(MoneyFormat.PLAIN, model.sale("lamp-1")::nameOf)).extracting(BidPanel.Bid::seq).as("each once, in its order").containsExactly(5L, 4L, 3L);
    }

    @Test
    void shouldNotSayThatWhoeverBidsBelowTheReserveLeadsToAnything() {
        tick(1_000);
        listeners.get("lamp-1").onEvent(Auctions.snapshot("lamp-1", 1, 0, "{\"type\":\"snapshot\",\"state\":\"running\",\"item\":{\"incrementCents\":500,\"reserveCents\":8000},"
            + "\"priceCents\":4000,\"minimumCents\":4000,\"bids\":0,\"endsAtMs\":60000,\"participants\":[]}"));
        tick(1_500);
        assertThat(row().belowReserve()).as("without a bid there is nothing to say").isFalse();
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 2, 1_000, Auctions.ME, "mika", 5_000));
        tick(2_000);
        assertThat(row().mine()).isEqualTo(Mine.TOO_LOW);
        assertThat(row().belowReserve()).isTrue();
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 1_100, Auctions.ME, "mika", 8_000));
        tick(3_000);
        assertThat(row().mine()).isEqualTo(Mine.LEADING);
        assertThat(row().belowReserve()).isFalse();
    }

    @Test
    void shouldShowAndFollowAnAuctionAsSoonAsItIsStarted() {
        model.tick(Auctions.view(1_000, Auctions.market(1_000)));
        model.started(new StartResult("lamp-1", 2, "127.0.0.1:1", "0b"), "lamp");
        model.tick(Auctions.view(1_050, Auctions.market(1_000)));
        assertThat(row().title()).isEqualTo("Banker's lamp");
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 1_000, Auctions.NOA, "noa", 5_000));
        tick(2_000);
        assertThat(row().priceCents()).isEqualTo(5_000);
        model.tick(Auctions.view(3_000, Auctions.market(3_000)));
        assertThat(model.rows()).as("the manager's word counts again").isEmpty();
    }

    /** A name that turns the line around it, and a title of two lines. */
    @Test
    void shouldLetNoNameOfOthersActOnTheLineAroundIt() {
        AuctionInfo vase = anAuction("vase-1").group(2).itemId("vase").title("A\nvase").active("0b").priceCents(4_000).leader("\u202enoa").bids(2).endsInMs(60_000).build();
        model.tick(Auctions.view(1_000, Auctions.market(1_000, vase)));
        assertThat(row().title() + row().leader()).doesNotContain("\n", "\u202e");
        listeners.get("vase-1").onEvent(Auctions.bid("vase-1", 3, 1_000, Auctions.NOA, "\u202ezed", 5_000));
        model.tick(Auctions.view(2_000, Auctions.market(1_000, vase)));
        assertThat(row().leader() + model.sale("vase-1").arrivals().newestFirst(MoneyFormat.PLAIN, model.sale("vase-1")::nameOf).get(0).bidder()).isEqualTo("zedzed");
    }

    @Test
    void shouldNameNobodyWhoHasLeft() {
        tick(1_000);
        AuctionListener lamp = listeners.get("lamp-1");
        for (String who : List.of(Auctions.ME, Auctions.NOA)) {
            lamp.onEvent(Auctions.event("lamp-1", 2, 100, "{\"type\":\"join\",\"result\":\"accepted\",\"by\":\"" + who + "\",\"name\":\"somebody\"}"));
        }
        tick(2_000);
        assertThat(row().mine()).isEqualTo(Mine.JOINED);
        lamp.onEvent(Auctions.event("lamp-1", 4, 200, "{\"type\":\"leave\",\"result\":\"accepted\",\"by\":\"" + Auctions.ME + "\",\"name\":\"mika\"}"));
        tick(3_000);
        assertThat(row().mine()).isEqualTo(Mine.NOTHING);
        lamp.onEvent(Auctions.snapshot("lamp-1", 9, 300, "{\"type\":\"snapshot\",\"state\":\"running\",\"item\":{},\"participants\":[]}"));
        tick(4_000);
        assertThat(model.sale("lamp-1").names().all(any -> true)).as("left while the cluster was unreachable").isEmpty();
    }

    @Test
    void shouldNameNoMinimumThatNobodyHasSaid() {
        tick(1_000);
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 1, 1_000, Auctions.ME, "mika", 5_000));
        tick(2_000);
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 2, 2_000, Auctions.NOA, "noa", 6_000));
        model.tick(Auctions.view(3_000, Auctions.market(3_000, Auctions.info("lamp-1", "lamp", "running", 7_000, "zed", 3, 50_000))));
        assertThat(model.notifications()).extracting(SaleNotification::sentence).containsExactly("zed bid 70.00");
    }

    @Test
    void shouldFollowNoMoreAuctionsThanItsBound() {
        AuctionInfo[] infos = IntStream.range(0, 50).mapToObj(i -> Auctions.info("lamp-" + (100 + i), "lamp", "running", 4_000, null, 0, 60_000))
            .toArray(AuctionInfo[]::new);
        model.tick(Auctions.view(1_000, Auctions.market(1_000, infos)));
        assertThat(listeners).hasSize(BoardModel.FOLLOWED_MAX);
        assertThat(model.rows()).hasSize(50);
    }

    @Test
    void shouldKeepThePriceRightWhenEventsGaveWay() {
        tick(1_000);
        for (int i = 1; i <= AuctionInbox.EVENTS_MAX + 10; i++) {
            listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", i, i, Auctions.NOA, "noa", 5_000 + i));
        }
        tick(2_000);
        assertThat(row().priceCents()).isEqualTo(5_000 + AuctionInbox.EVENTS_MAX + 10);
        assertThat(model.sale("lamp-1").arrivals().newestFirst(MoneyFormat.PLAIN, model.sale("lamp-1")::nameOf)).hasSize(BidPanel.BIDS_MAX);
    }

    /** The manager knows its auction no more, as after all nodes were started again; the client has not given it up yet. */
    @Test
    void shouldRememberWhatItFollowsHoweverManyAuctionsCameAfterIt() {
        AuctionInfo lamp = Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000);
        for (int i = 2; i <= BoardModel.KEPT_MAX + 1; i++) {
            AuctionInfo vase = Auctions.info("vase-" + i, "vase", "running", 9_000, null, 0, 60_000);
            model.tick(Auctions.view(1_000L * i, Auctions.market(1_000L * i, lamp, vase)));
            listeners.get("vase-" + i).onEvent(Auctions.closed("vase-" + i, 5, Auctions.NOA, "noa", 9_000));
        }
        AuctionInfo first = Auctions.info("vase-1", 4711, "vase", "running", 9_000, null, 0, 60_000);
        model.tick(Auctions.view(900_000, Auctions.market(900_000, first)));
        assertThat(model.rows()).filteredOn(row -> !row.isOver()).extracting(AuctionRow::auctionId).containsExactly("vase-1");
        assertThat(model.rows()).as("what is over stays").hasSizeGreaterThan(BoardModel.KEPT_MAX / 2);
        listeners.get("lamp-1").onEnd(new RefusedException("it is gone"));
        model.tick(Auctions.view(901_000, Auctions.market(901_000, first)));
        assertThat(model.sale("lamp-1").progress().isEmpty()).isTrue();
    }

    /** The nodes were all started again while the window stayed open. */
    @Test
    void shouldBeginAnewWithAnotherAuctionOfTheSameName() {
        tick(1_000);
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 5_000, Auctions.ME, "me", 9_000));
        listeners.get("lamp-1").onEvent(Auctions.closed("lamp-1", 5, Auctions.ME, "me", 9_000));
        tick(2_000);
        assertThat(row().mine()).isEqualTo(Mine.WON);
        AuctionListener former = listeners.remove("lamp-1");
        model.tick(Auctions.view(3_000, Auctions.market(3_000, Auctions.info("lamp-1", 4711, "lamp", "running", 4_000, null, 0, 60_000))));

        assertThat(row().isOver()).isFalse();
        assertThat(row().mine()).isEqualTo(Mine.NOTHING);
        assertThat(listeners.get("lamp-1")).as("the new one is followed").isNotNull().isNotSameAs(former);
    }

    @Test
    void shouldTellABidderThatTheirStoredBidWaits() {
        tick(1_000);
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 1_000, Auctions.ME, "mika", 5_000));
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 4, 2_000, Auctions.NOA, "noa", 19_000));
        AuctionInfo paused = anAuction("lamp-1").group(2).itemId("lamp").title("Banker's lamp").status(AuctionStatus.PAUSED).priceCents(19_000).leader("noa").bids(4).endsInMs(60_000).notice("lamp-1 is paused").copies(new AuctionInfo.Copies(1, 3, List.of("birch", "coral"), false, new UnconfirmedBids(1, 20_000L, "mika", Auctions.ME, null, ""))).build();
        model.tick(Auctions.view(5_000, Auctions.market(4_000, paused)));

        assertThat(row().priceCents()).isEqualTo(19_000);
        assertThat(AuctionViews.delay(model.entry("lamp-1"), Auctions.view(5_000, Auctions.market(4_000, paused))).message())
            .startsWith("1 more bid is stored but not confirmed: 200.00 by you. Your bid waits for a quorum.");
    }

    @Test
    void shouldNotCallABidUnconfirmedOfWhichTheAppWasToldBeforeAPowerCut() {
        tick(1_000);
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 1_000, Auctions.ME, "mika", 5_000));
        tick(2_000);
        long bids = row().bids();
        AuctionInfo paused = anAuction("lamp-1").group(2).itemId("lamp").title("Banker's lamp").status(AuctionStatus.PAUSED).priceCents(4_000).bids(bids - 1).endsInMs(60_000).notice("lamp-1 is paused").copies(new AuctionInfo.Copies(1, 3, List.of("birch", "coral"), false, new UnconfirmedBids(1, 5_000L, "mika", Auctions.ME, null, ""))).build();
        model.tick(Auctions.view(5_000, Auctions.market(4_000, paused)));

        assertThat(row().priceCents()).isEqualTo(5_000);
        assertThat(AuctionViews.delay(model.entry("lamp-1"), Auctions.view(5_000, Auctions.market(4_000, paused))).message()).doesNotContain("not confirmed");
    }

    @Test
    void shouldNotCallABidderOutbidByTheirOwnBidThatOnlyTheManagerHasReported() {
        tick(1_000);
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 1_000, Auctions.ME, "mika", 5_000));
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 4, 2_000, Auctions.NOA, "noa", 19_000));
        AuctionInfo later = anAuction("lamp-1").group(2).itemId("lamp").title("Banker's lamp").priceCents(20_000).leader("mika").bids(9).endsInMs(60_000).leaderId(Auctions.ME).build();
        model.tick(Auctions.view(5_000, Auctions.market(4_000, later)));

        assertThat(row().mine()).isEqualTo(Mine.JOINED);
        assertThat(model.notifications()).isEmpty();
    }
}
