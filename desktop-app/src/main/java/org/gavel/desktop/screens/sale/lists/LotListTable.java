package org.gavel.desktop.screens.sale.lists;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongFunction;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import org.gavel.desktop.ui.FittingColumns;
import org.gavel.desktop.ui.Ids;
import org.gavel.node.lists.Lot;

/** Shows the lots of a list as Gavel has read them. No amount is cut, because this is where it gets checked. */
final class LotListTable extends TableView<Lot> {
    private static final double AMOUNT_EM = 5.6;

    private final FittingColumns<Lot> columns = new FittingColumns<>(this);
    private final Map<Integer, Function<Lot, String>> amountsByColumn = new HashMap<>();
    private LongFunction<String> money;

    LotListTable() {
        setId(Ids.Sale.FORM_LOTS);
        add("Lot", 3.5, Lot::lot);
        add("Title", 12, Lot::title);
        addAmounts("Start price", Lot::startPriceCents);
        addAmounts("Step", Lot::incrementCents);
        addAmounts("Reserve", Lot::reserveCents);
        addAmounts("Buy now", Lot::buyNowCents);
        addAmounts("Fixed price", Lot::fixedPriceCents);
        add("Quantity", AMOUNT_EM, Lot::quantityText).getStyleClass().add("number");
        addAmounts("Value", Lot::valueCents);
        add("Seller", 9, Lot::seller);
        add("Category", 7, Lot::category);
    }

    /** Shows the lots. A column that is empty for all of them leaves its room to the others. */
    void show(List<Lot> lots, LongFunction<String> format, double fontPx) {
        money = format;
        getItems().setAll(lots);
        for (TableColumn<Lot, ?> column : getColumns()) {
            column.setVisible(lots.isEmpty() || lots.stream().anyMatch(lot -> !"".equals(column.getCellData(lot))));
        }
        columns.dress(fontPx);
        // A currency's letters are wider than digits, so each amount counts as one character longer.
        amountsByColumn.forEach(
                (place, text) -> columns.hold(place, AMOUNT_EM, lots.stream().map(lot -> text.apply(lot) + " ")));
        refresh(); // The currency may have changed.
    }

    private void addAmounts(String name, Function<Lot, Long> cents) {
        Function<Lot, String> text = cents.andThen(amount -> amount == null ? "" : money.apply(amount));
        amountsByColumn.put(getColumns().size(), text);
        add(name, AMOUNT_EM, text).getStyleClass().add("number");
    }

    private TableColumn<Lot, String> add(String name, double widthEm, Function<Lot, String> text) {
        TableColumn<Lot, String> column = new TableColumn<>(name);
        column.setCellValueFactory(
                cell -> new ReadOnlyStringWrapper(Objects.requireNonNullElse(text.apply(cell.getValue()), "")));
        columns.add(column, widthEm);
        return column;
    }
}
