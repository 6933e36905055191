package org.gavel.desktop.screens.sale;

import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;

/** Summarises a sale beside the board, with a button that opens it. */
public final class SaleCard extends VBox {
    private final Label title = Labels.wrapping("", "headline");
    private final Label summary = Labels.wrapping("");
    private final Label front = Labels.wrapping("", "standing");
    private final Label mine = Labels.wrapping("");
    private String saleId = "";

    /** @param onOpen receives the sale's ID */
    public SaleCard(Consumer<String> onOpen) {
        super();
        setId(Ids.Sale.CARD);
        getStyleClass().add("sale-card");
        Button open = new Button("Open the sale");
        open.setId(Ids.Sale.OPEN);
        open.getStyleClass().add("accent");
        open.setOnAction(event -> onOpen.accept(saleId));
        getChildren().addAll(title, summary, front, mine, open);
    }

    public void show(SaleModel sale) {
        saleId = sale.info().saleId();
        title.setText(ReadingOrder.leftToRight(sale.info().title()));
        summary.setText("A " + sale.info().way() + " sale: " + sale.soldSummary());
        LotRow now = sale.isOver() ? null : sale.currentLot();
        front.setText(
                now == null
                        ? ""
                        : ReadingOrder.leftToRight("Now " + now.name() + ", "
                                + sale.money().format(now.lot().priceCents())));
        mine.setText(sale.mine().summary(sale.money()));
    }
}
