package org.gavel.desktop.screens.ledger;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.protocol.ledger.GrandTotal;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.SellerNames;

/** Shows what the event has raised: by source, by payment method and by donor. */
public final class TotalsDialog {
    private static final double WIDTH_EM = 30;

    private TotalsDialog() {}

    public static void show(Desk desk, Ledger ledger) {
        VBox content = new VBox();
        content.getStyleClass().add("grand-total");
        ledger.gaps().forEach(gap -> content.getChildren().add(Labels.wrapping(gap, "callout", "warning")));
        List<GrandTotal> totals = ledger.grandTotals();
        totals.forEach(total -> add(content, total, new SellerNames(ledger)));
        if (totals.isEmpty() && !ledger.isIncomplete()) {
            content.getChildren().add(Labels.wrapping("Nothing has been sold or charged yet."));
        }
        Overlay overlay = new Overlay("grand-total", "Totals", content, WIDTH_EM);
        overlay.addButton("Save as a spreadsheet…", () -> desk.ui().execute(new LedgerFiles(desk)::results));
        Button close = overlay.addButton("Close", () -> {});
        overlay.setDefault(close);
        overlay.setInitialFocus(close);
        desk.overlays().show(overlay);
    }

    private static void add(VBox content, GrandTotal total, SellerNames sellers) {
        content.getChildren().add(row(new GrandTotal.Figure("On all bills", total.raisedCents()), total, "headline"));
        addSection(content, "By source", total.sources(), total);
        addSection(content, "By payment", total.settlement(), total);
        addSection(
                content,
                "By donor, for the lots that name one",
                sellers.forOrganisers(total.donors()).stream()
                        .map(one -> new GrandTotal.Figure(one.seller(), one.priceCents()))
                        .toList(),
                total);
    }

    private static void addSection(VBox content, String heading, List<GrandTotal.Figure> figures, GrandTotal total) {
        if (!figures.isEmpty()) {
            content.getChildren().add(Labels.of(heading, "caption"));
            figures.forEach(figure -> content.getChildren().add(row(figure, total)));
        }
    }

    private static Node row(GrandTotal.Figure figure, GrandTotal total, String... styles) {
        Label name = Labels.of(ReadingOrder.leftToRight(figure.name()), styles);
        name.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(name, Priority.ALWAYS);
        return new HBox(name, Labels.untruncated(LedgerModel.money(figure.cents(), total.currency()), styles));
    }
}
