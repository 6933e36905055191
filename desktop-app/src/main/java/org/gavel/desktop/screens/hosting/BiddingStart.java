package org.gavel.desktop.screens.hosting;

import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import javafx.scene.control.Button;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.SaleControls;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.text.ClosingSentences;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.text.PlainText;

/** Starts the bidding in one of an event's sales. */
public record BiddingStart(Desk desk, SaleInfo sale) {
    private static final DateTimeFormatter END_TIME = DateTimeFormatter.ofPattern("HH:mm");
    private static final double WIDTH_EM = 32;

    /** Says what the start will do. */
    public String effect() {
        return switch (sale.way()) {
            case SILENT -> "Opens all its lots to your guests." + firstEnd();
            case TIMED -> "Opens its first lot, and starts the clock.";
            case LIVE -> "Opens its first lot, with you as the clerk.";
        };
    }

    private String firstEnd() {
        if (sale.plannedCloseMs() != null) {
            return " It " + ClosingSentences.of(sale, desk.clock().now()).orElseThrow() + ".";
        }
        return sale.terms() == null
                ? ""
                : " The first ends at about "
                        + END_TIME.format(desk.clock().now().plus(sale.terms().eachMs(), ChronoUnit.MILLIS)) + ".";
    }

    /** Starts the sale once the user has confirmed it. */
    public void ask(SaleControls sales) {
        String heading = "Start “" + PlainText.line(sale.title()) + "”?";
        Overlay overlay = new Overlay("start-sale", heading, Labels.wrapping(effect()), WIDTH_EM);
        overlay.addButton("Cancel", () -> {});
        Button start = overlay.addButton("Start bidding", () -> run(sales));
        start.setId(Ids.yes(overlay.getId()));
        overlay.setDefault(start);
        desk.overlays().show(overlay);
    }

    /** Makes the user a clerk and starts the sale. A live sale then shows the clerk's tab. */
    public void run(SaleControls sales) {
        desk.feeds().withClerkName(() -> start(sales));
    }

    private void start(SaleControls sales) {
        AuctionHouse house = desk.house();
        CompletableFuture<BidResult> asClerk =
                sale.desk().clerks().contains(desk.settings().bidder().toString())
                        ? CompletableFuture.completedFuture(null)
                        : house.say(sale.saleId(), SaleWord.clerk());
        desk.notifyFailure(
                asClerk.thenCompose(clerk -> clerk == null || clerk.accepted()
                                ? house.say(sale.saleId(), SaleWord.begin())
                                : asClerk)
                        .thenAcceptAsync(
                                result -> {
                                    if (!result.accepted()) {
                                        desk.notify(Notice.warning(
                                                "Bidding did not start", LedgerModel.sentence(result.reason())));
                                    } else if (sale.way() == SaleWay.LIVE) {
                                        sales.showClerk(sale.saleId());
                                    }
                                },
                                desk.ui()),
                "The start was not confirmed");
    }
}
