package org.gavel.desktop.pictures;

import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javafx.scene.Scene;
import javafx.scene.control.TextField;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.gavel.desktop.model.GroupView;
import org.gavel.desktop.screens.cluster.ClusterIds;
import org.gavel.desktop.screens.power.PowerSwitch;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Ledger;

/** Uses the app as the manual describes it, and offers each screen and main state to a camera. */
final class Tour {
    private static final String STEPS = "election-steps";
    static final String RESULT = "election-result";
    private static final long AUCTION_MS = 600_000;
    private static final int GROUP_NODES = 4;
    /** The messages of a story's step have moved apart after this time. */
    private static final long UNDER_WAY_MS = 1_500;

    private final Studio studio;
    private final Sample sample;
    private final Camera camera;

    /** Takes the pictures of one state. */
    interface Camera extends BiConsumer<String, Scene> {}

    Tour(Studio studio, Sample sample, Camera camera) {
        this.sample = sample;
        this.studio = studio;
        this.camera = camera;
    }

    /** Visits every state, in the order in which a new user would meet them. */
    void run() {
        studio.watch(1_500);
        take("guide");
        bidOnLamp();
        take("cluster");
        multicast();
        inspect();
        election();
        studio.pass(20_000);
        visit(ScreenId.TIMELINE);
        visit(ScreenId.CHARTS);
        powerCut();
        auctions();
        sale();
        checkout();
        learn();
        visit(ScreenId.PREFERENCES);
        TestWindow.run(studio.app()::help);
        take("help");
    }

    /** Starts an auction from the guide. Two other bidders bid, and then the user. */
    void bidOnLamp() {
        studio.followGuide(ClusterIds.GUIDE_START);
        studio.passUntil(
                "the auction runs",
                () -> !studio.app().board().get().isEmpty() && !group().active().isNobody());
        studio.pass(4_000);
        String auctionId = group().auctionId();
        bid(sample.name("Mika"), auctionId, sample.cents(40));
        bid(sample.name("Ada"), auctionId, sample.cents(45));
        bid(sample.name("Mika"), auctionId, sample.cents(50));
        studio.followGuide(ClusterIds.GUIDE_BID);
        studio.watch(7_000);
    }

    /** Kills the auctioneer, and lets the clock run so that the election is played. */
    void killAuctioneer() {
        TestWindow.call(() -> studio.app()
                        .noteFault(
                                "You killed " + studio.view().nameOf(group().active()),
                                studio.app().feed().nodes().kill(group().active())))
                .join();
        studio.play(true);
    }

    /** Bids under the new auctioneer, without waiting for the answer. */
    void bidAgain() {
        String auctionId = group().auctionId();
        studio.inWorld(world -> studio.bidder(world, sample.name("Ada")).bid(auctionId, sample.cents(70), null));
    }

    /** Waits until each of the four logs shows the last bid before the failover and the one after it. */
    void requireBidsInEveryLog() {
        studio.passUntil("every log shows the bids", () -> Stream.of("55.00", "70.00")
                .allMatch(bid -> Collections.frequency(studio.texts("#vote-rows"), bid) == 4));
    }

    private GroupView group() {
        return studio.view().groups().get(0);
    }

    private void bid(String bidder, String auctionId, long cents) {
        accepted(studio.answer(
                studio.inWorld(world -> studio.bidder(world, bidder).bid(auctionId, cents, null))));
        studio.pass(3_000);
    }

    static void accepted(BidResult result) {
        if (!result.accepted()) {
            throw new AssertionError("the cluster rejected a request of the tour: " + result.reason());
        }
    }

    private void multicast() {
        studio.replay("bids, up to");
        awaitStep("multicasts entry");
        TestWindow.pass(UNDER_WAY_MS);
        studio.press("election-play");
        take("multicast");
        studio.press("election-skip");
    }

    private void inspect() {
        TestWindow.run(() -> studio.app().selectedNode().set(group().active()));
        take("inspector");
        TestWindow.run(() -> studio.app().selectedNode().set(Uid.NOBODY));
    }

    private void election() {
        killAuctioneer();
        pauseAtDiscard();
        studio.play(false);
        take("election");
        studio.press("election-skip");
        studio.passUntil("the result is shown", () -> studio.shows(RESULT));
        studio.watch(2_000);
        take("result");
        studio.press("election-replay");
        pauseAtDiscard();
        take("replay");
        studio.press("election-skip");
    }

    private void pauseAtDiscard() {
        awaitStep("discards");
        studio.press("election-play");
    }

    private void awaitStep(String caption) {
        TestWindow.await(
                "a step says: " + caption,
                () -> studio.shows(STEPS) && studio.text("election-caption").contains(caption));
    }

    private void powerCut() {
        studio.open(ScreenId.CLUSTER);
        studio.press(Ids.Cluster.POWER_CUT);
        take("question");
        studio.press(Ids.yes(Ids.Cluster.POWER_QUESTION));
        studio.pass(6_000);
        take("power-off");
        studio.press(PowerSwitch.RESTORE_ID);
        studio.pass(15_000);
        studio.watch(1_500);
        take("power-restored");
    }

    private void auctions() {
        List<String> items = List.of("clock", "teapot", "violin");
        studio.inWorld(world -> world.startNodes(GROUP_NODES * (items.size() + 1)));
        studio.pass(8_000);
        long durationMs = AUCTION_MS / items.size();
        for (String item : items) {
            StartRequest request = StartRequest.of(item, durationMs);
            studio.answer(studio.inWorld(
                    world -> studio.bidder(world, sample.name("Ben")).start(request)));
            durationMs += AUCTION_MS / items.size();
        }
        studio.pass(3_000);
        visit(ScreenId.AUCTIONS);
        TestWindow.run(studio.app()::newAuction);
        take("start-form");
        studio.press(Ids.Auctions.START_CANCEL);
    }

    private void sale() {
        SaleTerms terms = new SaleTerms(SaleWay.LIVE, 0, 0, 0, 0, sample.currency(), Steps.USUAL);
        SaleRequest request = SaleRequest.of("spring", sample.title("Spring auction"), terms);
        String id = studio.answer(studio.app().house().startSale(request)).auctionId();
        studio.pass(3_000);
        List<SaleWord> commands = List.of(
                SaleWord.lots(List.of(
                        sample.lot(1, "Fruit basket", "Apples, pears and plums from the school garden", 20),
                        sample.lot(2, "City bicycle", "Three gears, new tyres, with a basket", 80),
                        sample.lot(3, "Watercolour", "The harbour at dawn, framed", 40),
                        sample.lot(4, "Cooking class", "One evening for two people", 60),
                        sample.lot(5, "Signed football", "Signed by the whole team", 25),
                        sample.lot(6, "Quilt", "Sewn by hand, two metres square", 90))),
                SaleWord.paddle(17, sample.name("Ada")),
                SaleWord.paddle(4, sample.name("Mika")),
                SaleWord.begin(),
                SaleWord.bid("1", sample.cents(20), 17),
                SaleWord.bid("1", sample.cents(25), 4),
                SaleWord.sold("1"),
                SaleWord.next("2"),
                SaleWord.bid("2", sample.cents(80), 4),
                SaleWord.bid("2", sample.cents(95), 17));
        // No time passes in between, or the simulation's automatic bidders would change the prices.
        for (SaleWord command : commands) {
            accepted(studio.answer(studio.app().house().say(id, command)));
        }
        studio.pass(2_000);
        TestWindow.run(() -> studio.app().selectedAuction().set(id));
        studio.pass(1_000);
        if (TestWindow.call(() -> studio.shows(Ids.Sale.OPEN))) {
            studio.press(Ids.Sale.OPEN);
        }
        studio.press(Ids.Sale.part("lots"));
        take("sale");
        studio.press(Ids.Sale.BACK);
        take("sale-board");
        studio.press(Ids.Sale.OPEN);
        studio.press(Ids.Sale.part("clerk"));
        take("clerk");
        studio.press(Ids.Sale.part("results"));
        take("sale-results");
        TestWindow.run(() -> studio.app().front().present());
        camera.accept("room", TestWindow.call(Tour::projector));
        TestWindow.run(() -> studio.app().front().present());
    }

    /** Sells the open lot, adds raffle tickets to the buyer's bill and looks the buyer up. */
    private void checkout() {
        String saleId = TestWindow.call(() -> studio.app().selectedAuction().get());
        AuctionHouse house = studio.app().house();
        accepted(studio.answer(house.say(saleId, SaleWord.sold("2"))));
        Ledger ledger = studio.answer(house.ledger());
        studio.answer(house.record(ledger.changes().correct(saleId, "2", 17, null, sample.cents(95)), "wrong paddle"));
        studio.answer(house.record(
                ledger.changes().charge(ledger.guest("17"), "Raffle tickets", sample.cents(10), sample.currency()),
                ""));
        studio.open(ScreenId.CHECKOUT);
        studio.passUntil("the bills are read", () -> studio.shows("checkout-search"));
        TestWindow.run(() -> ((TextField) studio.app().scene().lookup("#checkout-search")).appendText("17"));
        take("checkout");
    }

    static Scene projector() {
        return Window.getWindows().stream()
                .filter(window ->
                        window instanceof Stage && window.getScene().lookup("#" + Ids.Sale.ROOM_PRICE) != null)
                .findFirst()
                .orElseThrow()
                .getScene();
    }

    private void learn() {
        studio.open(ScreenId.LEARN);
        take("lessons");
        studio.press(Ids.Learn.lesson(1));
        studio.press(Ids.Learn.NEXT);
        studio.press(Ids.Learn.choice(1));
        pauseAtDiscard();
        take("learn");
    }

    private void visit(ScreenId screen) {
        studio.open(screen);
        take(screen.word());
    }

    private void take(String state) {
        camera.accept(state, studio.app().scene());
    }
}
