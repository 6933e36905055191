package org.gavel.desktop.screens.sale;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Dialogs.Question;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.prompts.BidConfirmation;
import org.gavel.protocol.auction.Purchases;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.NoAnswerException;

/** Buys one or several of a lot with a fixed price, after a confirmation, and lists its buyers. */
final class PurchaseForm extends VBox {
    /** The results list all of them. */
    private static final int BUYERS_SHOWN = 30;

    private final Desk desk;

    @FXML
    private VBox controls;

    @FXML
    private Button less;

    @FXML
    private Label count;

    @FXML
    private Button more;

    @FXML
    private Button buy;

    @FXML
    private Label message;

    @FXML
    private Label buyers;

    private SaleModel sale;
    private LotRow row;
    private int wanted = 1;
    private boolean sending;
    private String answer = "";
    private boolean failed;

    PurchaseForm(Desk desk) {
        this.desk = desk;
        Fxml.loadInto(this, "purchase-form.fxml");
        less.setOnAction(event -> step(-1));
        more.setOnAction(event -> step(1));
        buy.setOnAction(event -> ask());
    }

    void show(SaleModel now, LotRow lot) {
        if (!isShowing(now, lot)) {
            wanted = 1;
            answer = "";
        }
        sale = now;
        row = lot;
        refresh();
    }

    private boolean isShowing(SaleModel other, LotRow lot) {
        return row != null
                && row.number().equals(lot.number())
                && sale.info().saleId().equals(other.info().saleId());
    }

    private void step(int by) {
        wanted += by;
        answer = "";
        refresh();
    }

    private void refresh() {
        FixedPriceInfo offer = row.lot().fixedPrice();
        int most = Math.min(Purchases.PER_ORDER_MAX, Objects.requireNonNullElse(offer.left(), Purchases.PER_ORDER_MAX));
        wanted = Math.max(1, Math.min(wanted, most));
        boolean paused = sale.info().phase() == SalePhase.PAUSED;
        Visibility.show(!desk.readOnly() && !row.lot().phase().isOver(), controls);
        count.setText(Integer.toString(wanted));
        less.setDisable(wanted == 1);
        more.setDisable(wanted >= most);
        buy.setText("Buy " + wanted + " for " + sale.money().format(wanted * offer.priceCents()) + "…");
        buy.setDisable(sending || paused || !row.lot().isOpen() || offer.isSoldOut());
        message.setText(sending ? "Sending…" : answer.isEmpty() && paused ? "The sale is paused." : answer);
        message.getStyleClass()
                .setAll("label", "small", sending || answer.isEmpty() ? "subtle" : failed ? "bad-text" : "good-text");
        buyers.setText(buyers(offer));
    }

    private String buyers(FixedPriceInfo offer) {
        Map<Integer, Integer> counts = new LinkedHashMap<>();
        offer.purchases().forEach(one -> counts.merge(one.paddle(), 1, Integer::sum));
        String shown = counts.entrySet().stream()
                .limit(BUYERS_SHOWN)
                .map(one ->
                        ReadingOrder.leftToRight(("Paddle " + one.getKey() + " " + sale.nameOf(one.getKey())).strip())
                                + (one.getValue() == 1 ? "" : " × " + one.getValue()))
                .collect(Collectors.joining("\n"));
        return shown + (counts.size() > BUYERS_SHOWN ? "\nand " + (counts.size() - BUYERS_SHOWN) + " more" : "");
    }

    void focus() {
        buy.requestFocus();
    }

    /** Asks for a confirmation. What is sent is what the question said, whatever changes meanwhile. */
    void ask() {
        if (buy.isDisabled()) {
            return;
        }
        SaleModel from = sale;
        LotRow lot = row;
        SaleWord purchase =
                SaleWord.buyNow(lot.number(), lot.lot().priceCents(), 0).times(wanted);
        BidConfirmation asked = BidConfirmation.beforePurchase(wanted, purchase.amountCents(), from.money()::format);
        Dialogs.confirm(
                desk,
                new Question(
                        "purchase-question",
                        asked.question(),
                        LotText.capitalised(lot.name()) + ". " + asked.risk(),
                        "Buy",
                        "Cancel"),
                () -> desk.feeds().withName(() -> send(from, lot, purchase)));
    }

    private void send(SaleModel from, LotRow lot, SaleWord purchase) {
        sending = true;
        refresh();
        desk.house()
                .say(from.info().saleId(), purchase)
                .whenCompleteAsync(
                        (result, failure) -> {
                            sending = false;
                            failed = failure != null || !result.accepted();
                            answer = failure != null ? trouble(failure) : outcome(from, purchase, result);
                            if (!isShowing(from, lot)) {
                                String title = "Your purchase of " + lot.name();
                                desk.notify(
                                        failed
                                                ? Notice.warning(title, answer).causedBy(failure)
                                                : Notice.of(title, answer));
                                answer = "";
                            }
                            wanted = failed ? wanted : 1;
                            refresh();
                        },
                        desk.ui());
    }

    private static String trouble(Throwable failure) {
        return Failures.cause(failure) instanceof NoAnswerException
                ? "No answer yet. The purchase may still go through, so look at the buyers before you repeat it."
                : Failures.message(failure);
    }

    private static String outcome(SaleModel from, SaleWord purchase, BidResult result) {
        return result.accepted()
                ? "You bought " + purchase.count() + " for "
                        + from.money().format(purchase.count() * purchase.amountCents()) + "."
                : LedgerModel.sentence(result.outcome().why().sentence(from.money()::format));
    }
}
