package org.gavel.desktop.screens.sale;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import org.gavel.desktop.screens.bidform.ItemView;
import org.gavel.desktop.screens.bidform.ListingTable;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.desktop.ui.Ids;
import org.gavel.protocol.auction.LotPhase;

/** The table of a sale's lots. */
final class LotsTable extends ListingTable<LotRow> {
    private static final int STAR = 0;
    private static final int TITLE = 2;
    private static final int PRICE = 3;
    private static final double PRICE_EM = 5;
    private static final int STATE = 4;

    /** The filter on the lots. */
    enum Choice {
        ALL("All"),
        MINE("Mine"),
        STARRED("Starred"),
        SOON("Ending soon"),
        OPEN("Open"),
        TO_COME("Upcoming"),
        OVER("Ended");

        private final String label;

        Choice(String label) {
            this.label = label;
        }

        boolean matches(LotRow row, ItemView.Clock clock) {
            return switch (this) {
                case ALL -> true;
                case SOON -> clock.isEndingSoon();
                case OPEN -> row.lot().isOpen();
                case TO_COME -> row.lot().phase() == LotPhase.WAITING;
                case STARRED -> row.starred();
                case MINE -> row.mine() != Mine.NOTHING;
                case OVER -> row.lot().phase().isOver();
            };
        }

        @Override
        public String toString() {
            return label;
        }
    }

    private final Supplier<SaleModel> sale;
    private final Consumer<String> onStar;

    /** @param onSelected receives a lot's number, as does {@code onStar} */
    LotsTable(Supplier<SaleModel> sale, LongSupplier nowMs, Consumer<String> onSelected, Consumer<String> onStar) {
        super(LotRow::number, onSelected, STAR, STATE);
        this.sale = sale;
        this.onStar = onStar;
        setId(Ids.Sale.LOTS);
        add("", 2, StarCell::new);
        add("Lot", 3.1, "number", LotRow::number);
        add("Title", 8, "words", row -> LotText.titleWithStock(row.lot()));
        add("Price", PRICE_EM, "number", this::price);
        add("State", 4.4, "state", row -> LotText.state(row, sale.get().leftMs(row.lot(), nowMs.getAsLong())));
        add("You", 5.6, "mine", row -> row.mine().label());
        columns.grow(TITLE);
        getColumns().get(PRICE).getStyleClass().add("number");
    }

    private String price(LotRow row) {
        return sale.get().money().format(row.lot().priceCents());
    }

    @Override
    public void show(List<LotRow> matching, String selected) {
        columns.hold(PRICE, PRICE_EM, matching.stream().map(this::price));
        super.show(matching, selected);
    }

    @Override
    protected Mine mine(LotRow row) {
        return row.mine();
    }

    @Override
    protected String style(LotRow row) {
        return row.lot().isOpen() ? "open" : row.lot().phase() == LotPhase.WAITING ? "to-come" : "over";
    }

    @Override
    protected String spoken(LotRow row) {
        return row.name() + ", " + row.lot().state() + ", " + price(row);
    }

    /** The star never takes the focus: keyboard users press S on the selected lot. */
    private final class StarCell extends Cell {
        private final Button star = new Button();

        StarCell() {
            star.getStyleClass().addAll("lot-button", "star");
            star.setFocusTraversable(false);
            star.setMinWidth(USE_PREF_SIZE);
            star.setOnAction(event -> onStar.accept(getItem().number()));
        }

        @Override
        protected void draw(LotRow row) {
            star.setText(row.starred() ? "★" : "☆");
            star.setAccessibleText((row.starred() ? "Remove the star from lot " : "Star lot ") + row.number());
            setGraphic(star);
        }
    }
}
