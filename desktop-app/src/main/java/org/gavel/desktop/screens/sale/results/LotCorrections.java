package org.gavel.desktop.screens.sale.results;

import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import javafx.scene.control.TextField;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.ledger.DoubtDialog;
import org.gavel.desktop.screens.ledger.FormDialog;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.NextBidder;
import org.gavel.node.client.prompts.Entry;
import org.gavel.node.client.prompts.LedgerChanges;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.text.Digits;

/** Asks for the correction of a lot that was knocked down, with a reason, and records it. */
final class LotCorrections {
    private static final String NOT_CONFIRMED = "The correction was not confirmed";

    private final Desk desk;
    private final LedgerModel source;

    LotCorrections(Desk desk, LedgerModel source) {
        this.desk = desk;
        this.source = source;
    }

    void correct(ResultRow row) {
        FormDialog form = form("results-correct", "Correct", row, "");
        TextField buyer = form.field("buyer", "Paddle, with the name if two guests share it", buyerText(row));
        TextField price = form.field("price", "Price", priceText(row));
        TextField reason = reason(form);
        form.show(desk, "Correct it", () -> {
            FormDialog.require(buyer, price);
            Change change = correction(source.ledger(), row, buyer.getText(), price.getText());
            return () -> confirm(source.ledger(), change, recording(change, reason));
        });
    }

    private void confirm(Ledger ledger, Change change, Runnable record) {
        desk.notifyFailure(
                confirm(desk.house(), desk.ui(), DoubtDialog.on(desk), ledger, change, record), NOT_CONFIRMED);
    }

    /** Reads the lot's sale, and runs {@code record} unless the change has a doubt that the user does not confirm. */
    static CompletableFuture<Void> confirm(
            AuctionHouse house,
            Executor ui,
            BiConsumer<Entry, Runnable> user,
            Ledger ledger,
            Change change,
            Runnable record) {
        return LedgerChanges.read(house, ledger, change).thenAcceptAsync(entry -> user.accept(entry, record), ui);
    }

    private static String buyerText(ResultRow row) {
        if (!row.isSold()) {
            return "";
        }
        return row.buyer().paddles().isEmpty()
                ? row.buyer().label()
                : Integer.toString(row.buyer().paddle());
    }

    private static String priceText(ResultRow row) {
        if (row.isSold()) {
            return MoneyFormat.notation().number(row.priceCents(), row.currency());
        }
        return row.hammer() == null
                ? ""
                : MoneyFormat.notation().number(row.hammer().priceCents(), row.currency());
    }

    /**
     * Reads the fields of the form.
     *
     * @param buyer a paddle, a paddle and a name, or a name
     * @throws IllegalArgumentException with a message for the user
     */
    static Change correction(Ledger ledger, ResultRow row, String buyer, String price) {
        long cents = new MoneyFormat(row.currency()).parse(price);
        boolean sameBuyer = row.isSold() && buyer.strip().equals(buyerText(row));
        if (sameBuyer && cents == row.priceCents()) {
            throw new IllegalArgumentException("change the paddle or the price");
        }
        String[] words = buyer.strip().split("\\s+", 2);
        OptionalInt paddle = Digits.number(words[0]);
        if (sameBuyer || paddle.isEmpty()) {
            return ledger.changes().correct(row.saleId(), row.lot(), sameBuyer ? null : ledger.person(buyer), cents);
        }
        String name = words.length > 1 ? words[1] : null;
        return ledger.changes().correct(row.saleId(), row.lot(), paddle.getAsInt(), name, cents);
    }

    void voidSale(ResultRow row) {
        FormDialog form = form(
                "results-void", "Void the sale of", row, "The lot comes off the buyer's bill and counts as not sold.");
        TextField reason = reason(form);
        form.show(desk, "Void the sale", () -> {
            Change change = source.ledger().changes().voidSale(row.saleId(), row.lot());
            return () -> confirm(source.ledger(), change, recording(change, reason));
        });
    }

    void sellToRunnerUp(ResultRow row) {
        desk.notifyFailure(
                NextBidder.find(desk.house(), source.ledger(), row)
                        .thenAcceptAsync(
                                found -> found.ifPresentOrElse(
                                        next -> sellTo(next, row),
                                        () -> desk.notify(Notice.warning(
                                                "No further bidder", LedgerModel.sentence(NextBidder.NONE_LEFT)))),
                                desk.ui()),
                "The bids could not be read");
    }

    private void sellTo(NextBidder next, ResultRow row) {
        String offer = "The runner-up is " + next.label() + ", with a bid of "
                + LedgerModel.money(next.cents(), row.currency()) + ".";
        FormDialog form = form("results-runner-up", "Change the buyer of", row, offer);
        TextField reason = reason(form);
        form.show(desk, "Sell to the runner-up", () -> {
            Change change = next.sale(source.ledger(), row);
            return () -> confirm(source.ledger(), change, recording(change, reason));
        });
    }

    void putUpAgain(ResultRow row) {
        FormDialog form = form(
                "results-reoffer",
                "Reopen",
                row,
                "The lot comes off the buyer's bill and is offered again in this sale.");
        TextField reason = reason(form);
        form.show(desk, "Put it up again", () -> {
            SaleWord command = SaleWord.reoffer(row.lot(), reason.getText().strip());
            Runnable reoffer = named(() -> desk.notifyFailure(
                    desk.house()
                            .say(row.saleId(), command)
                            .thenAcceptAsync(
                                    answer -> desk.notify(
                                            answer.accepted()
                                                    ? Notice.of("Lot " + row.lot() + " is up again", row.title())
                                                    : Notice.warning(
                                                            "Not put up again", LedgerModel.sentence(answer.reason()))),
                                    desk.ui()),
                    NOT_CONFIRMED));
            if (!row.isSold()) {
                return reoffer;
            }
            Change takingAway = source.ledger().changes().voidSale(row.saleId(), row.lot());
            return () -> confirm(source.ledger(), takingAway, reoffer);
        });
    }

    private static FormDialog form(String id, String verb, ResultRow row, String effect) {
        String before = row.hammer() == null ? " was left unsold" : " was knocked down for " + ResultsView.hammer(row);
        return new FormDialog(
                id, verb + " lot " + row.lot(), (row.title() + before + ". " + sinceClose(row) + effect).strip());
    }

    private static String sinceClose(ResultRow row) {
        if (!row.isChangedSinceClose()) {
            return "";
        }
        return row.isSold()
                ? "It is now sold to " + row.buyer().label() + " for "
                        + LedgerModel.money(row.priceCents(), row.currency()) + ". "
                : "That was voided. ";
    }

    private static TextField reason(FormDialog form) {
        return form.field("reason", "Reason (optional)", "");
    }

    private Runnable recording(Change change, TextField reason) {
        return named(() -> {
            CompletableFuture<Ledger> written =
                    source.record(change, reason.getText().strip());
            written.thenAccept(ledger -> desk.notify(Notice.of(
                    "Recorded", LedgerModel.sentence(ledger.describeWithTitles(change, MoneyFormat.notation())))));
            desk.notifyFailure(written, NOT_CONFIRMED);
        });
    }

    private Runnable named(Runnable write) {
        return () -> desk.feeds().withClerkName(write);
    }
}
