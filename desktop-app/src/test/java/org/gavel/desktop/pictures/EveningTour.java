package org.gavel.desktop.pictures;

import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import java.util.Locale;
import org.gavel.desktop.feed.SimulationSize;
import org.gavel.desktop.testing.FakeEvent;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.node.client.event.Protection;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;

/** Takes an event with three sales from empty to ended, and offers its screens at each stage to a camera. */
final class EveningTour {
    static final SimulationSize NODES = new SimulationSize(15, 5);
    private static final long LOT_MS = 3_600_000;

    private final Studio studio;
    private final Sample sample;
    private final Tour.Camera camera;

    EveningTour(Studio studio, Sample sample, Tour.Camera camera) {
        this.studio = studio;
        this.sample = sample;
        this.camera = camera;
    }

    void run() {
        FakeEvent event = new FakeEvent();
        studio.openEvent(event, sample.title("Winter fair"));
        visitScreens("empty");
        String silent = add("Silent tables", SaleWay.SILENT);
        String live = add("Evening live", SaleWay.LIVE);
        String timed = add("Dessert dash", SaleWay.TIMED);
        say(silent, lots());
        say(live, lots());
        visitScreens("prepared");
        visitSale("no-lots", timed);
        visitSale("prepared", live);
        for (String sale : List.of(silent, live)) {
            say(
                    sale,
                    SaleWord.paddle(17, sample.name("Ada")),
                    SaleWord.begin(),
                    SaleWord.bid("1", sample.cents(40), 17));
        }
        visitScreens("open");
        visitSale("silent", silent);
        visitSale("live", live);
        belowReserve(timed);
        say(live, SaleWord.sold("1"), SaleWord.next("2"), SaleWord.bid("2", sample.cents(60), 17), SaleWord.sold("2"));
        visitSale("last-lot", live);
        event.report(event.withoutDesk2(Protection.Kind.BIDDING_PAUSED));
        visitScreens("paused");
        event.report(FakeEvent.PROTECTED);
        visitScreens("last-lot");
        say(silent, SaleWord.closeLots(""));
        say(live, SaleWord.end());
        say(timed, SaleWord.closeLots(""));
        visitScreens("ended");
        visitSale("ended", live);
        TestWindow.run(studio.app()::newAuction);
        take("new-sale");
    }

    /** Makes the user the high bidder below a reserve, which has the longest status. */
    private void belowReserve(String saleId) {
        SaleLot lot = aLot("1", "Cake")
                .start(sample.cents(20))
                .increment(5_00)
                .reserve(sample.cents(99))
                .build();
        say(saleId, SaleWord.lots(List.of(lot)), SaleWord.begin(), SaleWord.maximum("1", sample.cents(90), 0));
        visitSale("below-reserve", saleId);
    }

    /** Adds a sale without lots, and returns its ID. */
    String add(String title, SaleWay way) {
        return add(title, way, 0);
    }

    String add(String title, SaleWay way, int premiumPermille) {
        SaleTerms terms = new SaleTerms(
                way, way == SaleWay.LIVE ? 0 : LOT_MS, 0, 0, premiumPermille, sample.currency(), Steps.USUAL);
        SaleRequest request = SaleRequest.of(way.name().toLowerCase(Locale.ROOT), sample.title(title), terms);
        return studio.answer(studio.app().house().startSale(request)).auctionId();
    }

    SaleWord lots() {
        return SaleWord.lots(List.of(
                sample.lot(1, "Fruit basket", "Apples and pears", 20), sample.lot(2, "Quilt", "Sewn by hand", 30)));
    }

    void say(String saleId, SaleWord... commands) {
        for (SaleWord command : commands) {
            Tour.accepted(studio.answer(studio.app().house().say(saleId, command)));
        }
    }

    private void visitScreens(String stage) {
        for (ScreenId screen : List.of(ScreenId.OVERVIEW, ScreenId.GUESTS, ScreenId.CHECKOUT, ScreenId.AUCTIONS)) {
            studio.open(screen);
            studio.pass(2_500);
            if (TestWindow.call(() -> studio.shows(Ids.Sale.BACK))) {
                studio.press(Ids.Sale.BACK);
            }
            take(stage + "-" + screen.eventTitle().toLowerCase(Locale.ROOT));
        }
    }

    private void visitSale(String stage, String saleId) {
        studio.open(ScreenId.OVERVIEW);
        studio.press("overview-view-" + saleId);
        for (String tab : List.of("lots", "clerk", "results")) {
            studio.press(Ids.Sale.part(tab));
            studio.pass(1_000);
            take(stage + "-" + tab);
        }
        TestWindow.run(() -> studio.app().front().present());
        camera.accept(stage + "-room", TestWindow.call(Tour::projector));
        TestWindow.run(() -> studio.app().front().present());
    }

    private void take(String state) {
        camera.accept(state, studio.app().scene());
    }
}
