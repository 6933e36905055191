package org.gavel.desktop.screens.auctions;

import java.util.List;
import java.util.function.Consumer;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.screens.bidform.ItemBrowser;
import org.gavel.desktop.screens.bidform.ListingTable;
import org.gavel.desktop.screens.bidform.PublishedPhotos;
import org.gavel.desktop.screens.sale.lots.LotDetail;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** All auctions as cards or a table, beside the panel for the selected one. */
final class Board extends HBox {
    private static final double SIDE_SHARE = 0.29;

    private final Desk desk;
    private final PublishedPhotos photos;
    private final ItemBrowser browser;
    private final EmptyBoard empty;
    private final LotDetail detail;
    private final Label state = Labels.untruncated("", "chip", "warning");
    private final Tooltip protocol = new Tooltip();
    private final ReleaseButton release;
    private final EndButton end;
    private final ResumeButton resume;
    private final Button open = new Button("Open the sale");
    private final Button newAuction = new Button("New auction", new FontIcon(Feather.PLUS));

    @FXML
    private Label trouble;

    @FXML
    private StackPane area;

    @FXML
    private HBox foot;

    @FXML
    private Label summary;

    @FXML
    private Button export;

    /** What the user can ask for on the board. */
    record Actions(
            Consumer<String> select,
            Runnable changed,
            Runnable start,
            Runnable startSale,
            Runnable openSale,
            Runnable export) {}

    Board(Desk desk, LotDetail detail, Actions actions) {
        this.desk = desk;
        this.detail = detail;
        photos = new PublishedPhotos(desk);
        Fxml.loadInto(this, "auctions-board.fxml");
        ListingTable table = ListingTable.ofAuctions(desk, actions.select());
        browser = new ItemBrowser("auction", table, actions.select(), actions.changed());
        browser.search().setId(Ids.Auctions.FILTER);
        browser.search().setAccessibleText("Search auctions");
        empty = new EmptyBoard(desk, actions.start(), actions.startSale());
        area.getChildren().addAll(browser, empty);
        newAuction.setId(Ids.Auctions.NEW);
        newAuction.setMinWidth(USE_PREF_SIZE);
        newAuction.setOnAction(event -> actions.start().run());
        if (!desk.readOnly()) {
            browser.addAction(newAuction);
        }
        export.setOnAction(event -> actions.export().run());
        detail.prefWidthProperty().bind(widthProperty().multiply(SIDE_SHARE));
        getChildren().add(detail);
        state.setId(Ids.Auctions.DETAIL_STATE);
        release = new ReleaseButton(desk);
        end = new EndButton(desk);
        resume = new ResumeButton(desk);
        open.setId(Ids.Sale.OPEN);
        open.getStyleClass().add("accent");
        open.setMinWidth(USE_PREF_SIZE);
        open.setOnAction(event -> actions.openSale().run());
        detail.addToFoot(state, release, resume, end, open);
    }

    /** Returns the area on which a lot list can be dropped. */
    Node dropArea() {
        return area;
    }

    /** Returns the container of the cards or the table. */
    Node listArea() {
        return browser.area();
    }

    /** Returns whether there are auctions to show. */
    boolean isFilled() {
        return browser.isVisible();
    }

    /** Focuses the list, or the button of an empty board. In the search field, shortcut keys would be typed. */
    void focus() {
        (isFilled() ? browser.list() : empty.button() != null ? empty.button() : this).requestFocus();
    }

    void focusSearch() {
        browser.search().requestFocus();
    }

    /** @param starting whether the form for a new auction is open */
    void show(BoardModel model, String selected, boolean starting) {
        ClusterView view = desk.view().get();
        browser.setNoun(desk.event().isPresent() ? "sale" : "auction");
        List<AuctionRow> rows = model.rows();
        browser.show(
                rows.stream()
                        .map(row -> AuctionViews.item(model.entry(row.auctionId()), photos))
                        .toList(),
                selected);
        browser.setVisible(!rows.isEmpty());
        empty.setVisible(rows.isEmpty());
        empty.show(view, starting);
        Visibility.show(!rows.isEmpty(), foot);
        summary.setText(model.summary());
        export.setDisable(rows.stream().allMatch(row -> row.bids() == 0));
        newAuction.setText(desk.event().isPresent() ? "Add a sale" : "New auction");
        newAuction.setDisable(starting || view.isStale());
        trouble.setText(desk.event().isPresent() ? "" : trouble(view)); // An event has a banner for this.
        Visibility.show(!trouble.getText().isEmpty(), trouble);
    }

    private static String trouble(ClusterView view) {
        if (view.power().isCut()) {
            return ""; // The banner explains a power cut.
        }
        if (view.connection() == ClusterView.Connection.LOST) {
            return "Connection lost. Showing the last known state.";
        }
        return view.connection() == ClusterView.Connection.HEARD
                        && !view.market().trouble().isEmpty()
                ? "The manager is not responding. This list may be a few seconds old."
                : "";
    }

    /**
     * Fills the detail panel with an auction, and says what holds it up.
     *
     * @param opens whether it is a sale that can be opened
     */
    void showDetail(BoardEntry entry, boolean opens, boolean wasStartedHere) {
        AuctionRow row = entry.row();
        detail.showAuction(entry.sale(), AuctionViews.item(entry, photos), opens);
        Visibility.show(opens, open);
        release.show(row.isOver() || opens ? "" : row.auctionId());
        resume.show(row);
        end.show(row, wasStartedHere || entry.sale().isClerk() || desk.feed().isOperator());
        state.setText(row.isOver() ? "ended" : row.state().word());
        Visibility.show(!opens && !row.isOver() && row.state() != AuctionRow.State.RUNNING, state);
        protocol.setText(entry.notice());
        state.setTooltip(entry.notice().isEmpty() ? null : protocol);
    }
}
