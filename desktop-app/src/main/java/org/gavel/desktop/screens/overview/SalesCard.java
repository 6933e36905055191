package org.gavel.desktop.screens.overview;

import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.model.event.BiddingState;
import org.gavel.desktop.model.event.SaleSummary;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.screens.bidform.PublishedPhotos;
import org.gavel.desktop.screens.bidform.Thumbnails;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.SaleControls;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.text.ClosingSentences;
import org.gavel.node.text.Durations;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.text.Plurals;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The card "Sales", with a row for each sale. */
final class SalesCard extends VBox {

    private static final double THUMBNAIL_PX = 48;

    private static final double GAP_PX = 6;

    private final SaleControls controls;
    private final PublishedPhotos photos;
    private final boolean readOnly;
    private final AppClock clock;
    private final VBox rows = new VBox();
    private final Label loading = Labels.of("", "subtle", "sale-row", "divided");
    private List<Line> shown;

    /**
     * What a row shows. Unlike the sale itself, it does not change with every bid.
     *
     * @param closing when a silent sale closes, or an empty string
     */
    private record Line(
            String id,
            String title,
            String detail,
            String closing,
            BiddingState state,
            boolean known,
            List<Photo> photos) {}

    SalesCard(Desk desk, SaleControls controls) {
        this.controls = controls;
        readOnly = desk.readOnly();
        clock = desk.clock();
        photos = new PublishedPhotos(desk);
        getStyleClass().addAll("card", "sales-card");
        Label title = Labels.of("Sales", "title");
        title.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(title, Priority.ALWAYS);
        Button add = new Button("Add a sale", new FontIcon(Feather.PLUS));
        add.setId("overview-add-sale");
        add.setTooltip(new Tooltip("Add a sale (N)"));
        add.setOnAction(pressed -> controls.add());
        Visibility.show(!desk.readOnly(), add);
        HBox head = new HBox(title, add);
        head.getStyleClass().add("sales-head");
        rows.setId("overview-sales");
        loading.setMaxWidth(Double.MAX_VALUE);
        getChildren().addAll(head, loading, rows);
    }

    /** @param known false until the event has listed its sales */
    void show(List<SaleSummary> sales, boolean known, String placeholder) {
        loading.setText(placeholder);
        Visibility.show(known, rows);
        Visibility.show(!known, loading);
        List<Line> lines = sales.stream().map(this::line).toList();
        if (lines.equals(shown)) {
            return;
        }
        shown = lines;
        rows.getChildren().setAll(lines.stream().map(this::row).toList());
        if (lines.isEmpty()) {
            Label nothing = Labels.wrapping(
                    "No sales yet. Drop your spreadsheet of lots here, and then the photos.",
                    "subtle",
                    "sale-row",
                    "divided");
            nothing.setMaxWidth(Double.MAX_VALUE);
            rows.getChildren().add(nothing);
        }
    }

    private Line line(SaleSummary sale) {
        String detail = sale.details()
                .map(info -> Plurals.count(info.lots().size(), "lot") + " · "
                        + switch (info.way()) {
                            case SILENT -> "Silent: bids by phone";
                            case LIVE -> "Live: called from the stage";
                            case TIMED -> "Timed: one lot at a time";
                        })
                .orElse("Waiting for the computers that have its lots");

        return new Line(
                sale.id(),
                sale.title(),
                detail,
                sale.details().map(this::closing).orElse(""),
                sale.state(),
                sale.details().isPresent(),
                photos.firstOf(sale));
    }

    private String closing(SaleInfo sale) {
        boolean lasts = sale.way() == SaleWay.SILENT && sale.phase() == SalePhase.PREPARED && sale.terms() != null;
        return ClosingSentences.of(sale, clock.now())
                .map(phrase -> Character.toUpperCase(phrase.charAt(0)) + phrase.substring(1))
                .orElse(lasts ? "Closes " + Durations.clock(sale.terms().eachMs()) + " after the start" : "");
    }

    private Node closing(Line line) {
        Button change = new Button("Change");
        change.setId("overview-closes-" + line.id());
        change.getStyleClass().add("link");
        change.setAccessibleText("Change the closing time of " + line.title());
        change.setMinWidth(USE_PREF_SIZE);
        change.setOnAction(pressed -> controls.setClosingTime(line.id()));
        Visibility.show(!readOnly, change);
        HBox closing = new HBox(GAP_PX, Labels.untruncated(line.closing()), change);
        closing.setAlignment(Pos.CENTER_LEFT);
        Visibility.show(!line.closing().isEmpty(), closing);
        return closing;
    }

    private Node row(Line line) {
        Thumbnails thumbnails = new Thumbnails(THUMBNAIL_PX);
        thumbnails.show(
                line.photos(),
                shown.stream().mapToInt(any -> any.photos().size()).max().orElse(0));
        VBox words = new VBox(
                Labels.shortenable(ReadingOrder.leftToRight(line.title()), "strong"),
                Labels.wrapping(line.detail(), "small", "subtle"));
        words.getStyleClass().add("words");
        HBox.setHgrow(words, Priority.ALWAYS);
        Button view = new Button("View lots");
        view.setId("overview-view-" + line.id());
        view.setAccessibleText("View the lots of " + line.title());
        view.setMinWidth(USE_PREF_SIZE);
        view.setOnAction(pressed -> controls.showLots(line.id()));
        Visibility.show(line.known(), view);
        HBox row = new HBox(
                thumbnails,
                words,
                closing(line),
                Labels.untruncated(line.state().words(), "chip", line.state().tone()),
                view);
        row.getStyleClass().addAll("sale-row", "divided");
        return row;
    }
}
