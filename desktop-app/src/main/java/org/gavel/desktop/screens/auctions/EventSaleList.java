package org.gavel.desktop.screens.auctions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.event.BiddingState;
import org.gavel.desktop.model.event.SaleSummary;
import org.gavel.desktop.screens.bidform.PublishedPhotos;
import org.gavel.desktop.screens.ledger.EventTotals;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.SaleControls;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.client.PresentResults;
import org.gavel.protocol.ledger.Amount;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The sales of an event, one to a row, below their total. */
final class EventSaleList extends VBox {
    private final Desk desk;
    private final SaleControls controls;
    private final PublishedPhotos photos;
    private final Label total = Labels.wrapping("", "sales-total");
    private final VBox list = new VBox();
    private final Map<String, EventSaleRow> rows = new HashMap<>();

    EventSaleList(Desk desk, SaleControls controls, Runnable onExport) {
        this.desk = desk;
        this.controls = controls;
        photos = new PublishedPhotos(desk);
        setId("event-sales");
        getStyleClass().add("event-sales");
        total.setId("sales-total");
        total.setTooltip(new Tooltip("Sold lots and leading bids. The Overview adds premiums and extra charges."));
        total.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(total, Priority.ALWAYS);
        Button export = new Button("Export bids…");
        export.getStyleClass().add("flat");
        export.setOnAction(pressed -> onExport.run());
        Button add = new Button("Add a sale", new FontIcon(Feather.PLUS));
        add.setId("sales-add");
        add.setOnAction(pressed -> controls.add());
        Visibility.show(!desk.readOnly(), add);
        HBox head = new HBox(total, export, add);
        head.getStyleClass().add("line");
        list.getStyleClass().add("event-sales");
        ScrollPane scroll = new ScrollPane(list);
        scroll.getStyleClass().add("detail-scroll");
        scroll.setFitToWidth(true);
        setVgrow(scroll, Priority.ALWAYS);
        setVgrow(this, Priority.ALWAYS);
        getChildren().addAll(head, scroll);
    }

    /** Updates the rows in place, so that a new bid takes neither the focus nor a click from a button. */
    void show(LedgerModel source) {
        List<SaleSummary> sales = controls.sales();
        List<Amount> amounts = new ArrayList<>();
        List<EventSaleRow> shown = new ArrayList<>();
        int mostPhotos = sales.stream()
                .mapToInt(sale -> photos.firstOf(sale).size())
                .max()
                .orElse(0);
        for (SaleSummary sale : sales) {
            Optional<Amount> amount = EventTotals.ofSale(source.ledger(), sale);
            amount.ifPresent(amounts::add);
            EventSaleRow row = rows.computeIfAbsent(sale.id(), id -> new EventSaleRow(id, controls, desk.readOnly()));
            row.show(
                    sale,
                    PresentResults.of(source.ledger(), sale.id()),
                    amount,
                    photos.firstOf(sale),
                    mostPhotos,
                    desk.clock().now());
            shown.add(row);
        }
        if (!list.getChildren().equals(shown)) {
            list.getChildren().setAll(shown);
            rows.values().retainAll(shown);
        }
        boolean ended = BiddingState.of(sales) == BiddingState.ENDED;
        if (!source.isLoaded()) {
            total.setText("Waiting for the total…");
        } else if (amounts.isEmpty()) {
            total.setText(ended ? "Nothing was sold" : "Nothing sold yet");
        } else {
            total.setText(LedgerModel.list(Amount.totals(amounts.stream()))
                    + (ended ? " in total" : " so far")
                    + (EventTotals.hasPremiums(source.ledger()) ? ", without premiums" : ""));
        }
    }
}
