package org.gavel.desktop.screens.sale.lots;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.gavel.desktop.screens.bidform.BiddingStyles;
import org.gavel.desktop.screens.bidform.ItemBrowser;
import org.gavel.desktop.screens.bidform.ItemFilter;
import org.gavel.desktop.screens.bidform.ItemView;
import org.gavel.desktop.screens.bidform.ListingTable;
import org.gavel.desktop.screens.sale.BidSender;
import org.gavel.desktop.screens.sale.LotRow;
import org.gavel.desktop.screens.sale.LotViews;
import org.gavel.desktop.screens.sale.Pictures;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.screens.sale.SaleTab;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.notation.LotNumbers;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** A bidder's view of a sale: all lots as cards or a table, and the selected lot with its bid controls. */
public final class LotsPane extends HBox implements SaleTab {
    private static final double CARD_SHARE = 0.29;

    private final Desk desk;
    private final BidSender bids;
    private final Pictures pictures;
    private final ItemBrowser browser;
    private final TextField search;
    private final LotDetail card;
    private final Button add = new Button("Add a lot", new FontIcon(Feather.PLUS));
    private final Button edit = new Button("Edit", new FontIcon(Feather.EDIT_2));
    private SaleModel sale;
    private String chosen = "";
    /** Whether the selection follows the current lot. It does so until the user selects another lot. */
    private boolean follows = true;

    /** Whether the chosen lot has been shown. One that was just added may not have arrived yet. */
    private boolean chosenWasShown;

    public LotsPane(Desk desk, Pictures pictures, Function<String, SaleModel> sales) {
        super();
        this.desk = desk;
        bids = new BidSender(desk, sales, this::refresh);
        this.pictures = pictures;
        card = new LotDetail(desk, "lot", bids);
        card.setOnStar(() -> star(chosen));
        ListingTable table = ListingTable.ofLots(desk, this::choose, this::star);
        browser = new ItemBrowser("lot", table, this::choose, this::refresh);
        getStyleClass().add("content");
        search = browser.search();
        search.setId(Ids.Sale.SEARCH);
        search.setAccessibleText("Search lots by number or keyword");
        search.addEventFilter(KeyEvent.KEY_PRESSED, this::onSearchKey);
        HBox.setHgrow(browser, Priority.ALWAYS);
        card.prefWidthProperty().bind(widthProperty().multiply(CARD_SHARE));
        getChildren().addAll(browser, card);
        browser.area().addEventFilter(KeyEvent.KEY_PRESSED, this::onListKey);
        addEditButton(add, Ids.Sale.LOT_ADD, "Add a lot (A)", () -> "");
        addEditButton(edit, Ids.Sale.LOT_EDIT, "Change or remove the selected lot (F2)", () -> chosen);
    }

    private void addEditButton(Button button, String id, String help, Supplier<String> number) {
        button.setId(id);
        button.setMinWidth(USE_PREF_SIZE);
        button.setTooltip(new Tooltip(help));
        button.setOnAction(event -> {
            if (mayEdit()) {
                LotEditor.open(desk, sale.info().saleId(), number.get(), sale::guestNames, this::choose);
            }
        });
        browser.addAction(button);
    }

    /** All staff of an event may become clerks. */
    private boolean mayEdit() {
        return sale != null
                && !desk.readOnly()
                && !sale.isOver()
                && (sale.isClerk() || desk.event().isPresent());
    }

    @Override
    public void show(SaleModel now) {
        sale = now;
        refresh();
    }

    /** Reports late answers, whether or not the pane is visible. */
    public void settle() {
        bids.settle();
    }

    public void forget() {
        bids.forget();
    }

    private void refresh() {
        if (sale == null) {
            return;
        }
        LotRow front = sale.currentLot();
        String before = chosen;
        if (chosenWasShown && sale.row(chosen) == null) {
            chosen = "";
        }
        if (follows && front != null || chosen.isEmpty() && !sale.rows().isEmpty()) {
            chosen = front != null ? front.number() : sale.rows().get(0).number();
        }
        LotRow row = sale.row(chosen);
        chosenWasShown = row != null;
        Visibility.show(mayEdit(), add, edit);
        BiddingStyles.set(add, "button", sale.rows().isEmpty() ? "accent" : "plain");
        edit.setDisable(
                row == null || row.lot().isSold() || sale.correction(row.lot()).isPresent());
        browser.show(items(), chosen);
        card.setVisible(row != null);
        if (row != null) {
            card.showLot(sale, row, item(row));
            if (!before.isEmpty() && !before.equals(chosen)) {
                bids.model().holdBriefly(); // A click at this moment was meant for the previous lot.
            }
        }
    }

    private List<ItemView> items() {
        return sale.rows().stream().map(this::item).toList();
    }

    private ItemView item(LotRow row) {
        return LotViews.item(
                sale,
                row,
                pictures.photo(sale.info(), row.lot()),
                desk.event().isEmpty(), // An organiser would think that her guests see the drawing too.
                desk.view().get().nowMs());
    }

    /** Selects the best match when the user presses Enter or Down in the search field. */
    private void onSearchKey(KeyEvent event) {
        if (event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.DOWN) {
            event.consume();
            List<String> found =
                    browser.matching(items()).stream().map(ItemView::key).toList();
            if (!found.isEmpty()) {
                choose(found.stream()
                        .filter(LotNumbers.resolve(search.getText(), found.stream())::equals)
                        .findFirst()
                        .orElse(found.get(0)));
                browser.list().requestFocus();
            }
        }
    }

    private void onListKey(KeyEvent event) {
        if (event.getCode() == KeyCode.ENTER
                && event.isShortcutDown()
                && !desk.readOnly()
                && sale.row(chosen) != null) {
            event.consume();
            bids.submit(() -> {});
        }
    }

    @Override
    public boolean onKey(KeyEvent event) {
        switch (event.getCode()) {
            case S -> star(chosen);
            case B -> card.focusBid();
            case A -> add.fire();
            case F2 -> edit.fire();
            case ESCAPE -> {
                follows = true;
                refresh();
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    public void addLot() {
        add.fire();
    }

    public void focusSearch() {
        search.requestFocus();
        search.selectAll();
    }

    @Override
    public void focus() {
        browser.list().requestFocus();
    }

    /** Shows a lot for a notice's action, or all of the user's lots if the number is empty. */
    public void showLot(String number) {
        if (number.isEmpty()) {
            browser.filter(ItemFilter.MINE);
        } else {
            search.clear();
            browser.filter(ItemFilter.ALL);
            choose(number);
            card.focusBid();
        }
    }

    private void choose(String number) {
        LotRow front = sale.currentLot();
        follows = front != null && front.number().equals(number);
        chosen = number;
        chosenWasShown = false;
        refresh();
    }

    private void star(String number) {
        sale.star(number);
        refresh();
    }
}
