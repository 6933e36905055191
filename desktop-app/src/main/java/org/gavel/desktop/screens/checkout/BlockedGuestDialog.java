package org.gavel.desktop.screens.checkout;

import java.util.List;
import java.util.Map;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.node.client.StandingBids;
import org.gavel.protocol.client.requests.RoomPaddles;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;

/** Offers to remove a blocked guest's bids on unsold lots, and lists what must be corrected instead. */
final class BlockedGuestDialog {
    static final String ID = "guest-blocked";
    private static final double WIDTH_EM = 50;
    private static final double GAP_PX = 10;

    private final Desk desk;
    private final Ledger ledger;
    private final int paddle;
    private final String guest;
    private final VBox sales = new VBox(GAP_PX);
    private final VBox singleAuctions = new VBox(GAP_PX);
    private final Overlay overlay;
    private final Button remove;
    private List<SaleRemoval> removals = List.of();

    BlockedGuestDialog(Desk desk, Ledger ledger, int paddle, String guest) {
        this.desk = desk;
        this.ledger = ledger;
        this.paddle = paddle;
        this.guest = guest;
        VBox text = new VBox(GAP_PX, Labels.wrapping("Any maxima have ended."), sales, singleAuctions);
        text.setId(ID + "-text");
        overlay = new Overlay(ID, ReadingOrder.leftToRight(guest + " is blocked"), text, WIDTH_EM);
        Button close = overlay.addButton("Close", () -> {});
        close.setId(Ids.no(ID));
        overlay.setDefault(close);
        overlay.setInitialFocus(close);
        remove = overlay.addButton("Remove bids", () -> removals.forEach(this::apply));
        remove.setId(Ids.yes(ID));
        remove.getStyleClass().add("danger");
        remove.setDisable(true);
    }

    void show() {
        add(sales, "Looking up the guest's bids…");
        desk.overlays().show(overlay);
        SaleRemoval.ofAllSales(desk.house(), paddle, ledger::isCancelled).whenCompleteAsync(this::showSales, desk.ui());
        StandingBids.of(desk.house(), paddle).thenAcceptAsync(this::showSingleAuctions, desk.ui());
    }

    private void showSales(List<SaleRemoval> all, Throwable failure) {
        sales.getChildren().clear();
        if (failure != null) {
            add(sales, "Placed bids stand, and could not be looked up: " + Failures.message(failure) + ".");
            return;
        }
        removals =
                all.stream().filter(sale -> !sale.preview().changes().isEmpty()).toList();
        if (!removals.isEmpty()) {
            add(
                    sales,
                    "You can remove all of the guest's bids on unsold lots. Other guests' own bids stand, and their"
                            + " maxima are worked out again. This cannot be undone.");
            remove.setText("Remove "
                    + Plurals.count(
                            removals.stream().mapToInt(SaleRemoval::bids).sum(), "bid"));
            remove.setDisable(false);
        } else if (all.stream().allMatch(sale -> sale.trouble().isEmpty())) {
            add(sales, "The guest has no bids on lots that can still be sold.");
        }
        Map<Integer, String> guests = RoomPaddles.names(ledger);
        for (SaleRemoval sale : all) {
            section(sales, sale.title() + ": unsold lots", sale.changes(guests));
            section(sales, sale.title() + ": to correct by hand", sale.corrections());
            if (!sale.trouble().isEmpty()) {
                section(sales, sale.title() + " could not be checked", List.of(LedgerModel.sentence(sale.trouble())));
            }
        }
    }

    private void showSingleAuctions(StandingBids standing) {
        section(
                singleAuctions,
                "Single auctions",
                standing.bids().stream()
                        .filter(StandingBids.Bid::isSingle)
                        .map(bid -> LedgerModel.sentence(bid.clause()) + " In a terminal, 'correct " + bid.auctionId()
                                + " --void' cancels the purchase after the end.")
                        .toList());
    }

    private static void section(VBox box, String heading, List<String> lines) {
        if (!lines.isEmpty()) {
            add(box, heading, "strong");
            lines.forEach(line -> add(box, line));
        }
    }

    private static void add(VBox box, String text, String... styles) {
        box.getChildren().add(Labels.wrapping(ReadingOrder.leftToRight(PlainText.line(text)), styles));
    }

    private void apply(SaleRemoval sale) {
        String title = PlainText.line(sale.title());
        Notice done = Notice.of("Bids removed in " + title, "All bids by " + guest + " on unsold lots were removed.");
        desk.notifyFailure(
                sale.apply(desk.house()).thenRunAsync(() -> desk.notify(done), desk.ui()),
                "The removal of bids in " + title + " was not confirmed");
    }
}
