package org.gavel.desktop.screens.sale;

import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.ui.Desk;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.LotInfo;

/**
 * Sends a clerk's commands to the sale and keeps the answer to the last one. The clerk need not wait for answers,
 * because commands are applied in the order in which they were sent.
 */
final class ClerkController {
    private final Desk desk;
    private final Runnable changed;
    private final DisplayedPrice askingPrice = new DisplayedPrice();
    private SaleModel sale;
    private SaleWord last = SaleWord.clerk();
    private String answer = "";
    private boolean failed;
    private int inFlight;

    /** @param changed called when the screen must be refreshed */
    ClerkController(Desk desk, Runnable changed) {
        this.desk = desk;
        this.changed = changed;
    }

    void follow(SaleModel now) {
        sale = now;
        LotInfo front = now.info().inFront();
        long cents = front != null && front.isOpen() ? front.minimumCents() : -1;
        if (front != null && front.paddle() == last.paddle() && front.priceCents() == last.amountCents()) {
            askingPrice.showKnown(cents);
        } else {
            askingPrice.show(cents, desk.view().get().nowMs());
        }
    }

    /** Returns the answer to the last command, or an empty string if there is nothing to report. */
    String answer() {
        return inFlight > 0 && answer.isEmpty() ? "…" : answer;
    }

    /** Returns whether the last command failed or was rejected. */
    boolean isError() {
        return failed;
    }

    /**
     * Sends the command that the clerk typed.
     *
     * @return false if the line is invalid and should stay in the field for correction
     */
    boolean type(String typed) {
        try {
            send(ClerkLine.read(
                    typed, sale, askingPrice.intended(desk.view().get().nowMs())));
            return true;
        } catch (IllegalArgumentException e) {
            answered(e.getMessage(), true);
            return false;
        }
    }

    void press(ClerkKey key) {
        send(key.command(sale));
    }

    void send(SaleWord command) {
        inFlight++;
        last = command;
        answered("", false);
        SaleModel target = sale;
        desk.house()
                .say(sale.info().saleId(), command)
                .whenCompleteAsync(
                        (result, failure) -> {
                            inFlight--;
                            if (failure != null) {
                                answered(Failures.message(failure), true);
                            } else {
                                answered(
                                        result.accepted()
                                                ? describe(target, command, result)
                                                : rejection(target, result),
                                        !result.accepted());
                            }
                        },
                        desk.ui());
    }

    private void answered(String sentence, boolean isError) {
        answer = sentence;
        failed = isError;
        changed.run();
    }

    private static String rejection(SaleModel sale, BidResult result) {
        return result.reason() == null ? "Rejected" : sale.money().reformat(result.reason());
    }

    private static String describe(SaleModel sale, SaleWord command, BidResult result) {
        String lot = "Lot " + result.outcome().lot();
        return switch (command.type()) {
            case "bid" ->
                paddleLabel(sale, command.paddle()) + ": " + sale.money().format(command.amountCents());
            case "paddle" -> "Paddle " + command.paddle() + " is " + command.text();
            case "sold" ->
                lot + " sold for " + sale.money().format(result.priceCents()) + ". Press N for the next lot.";
            case "passed" -> lot + " passed; N brings the next one";
            case "undo" -> "Undone. Min bid is " + sale.money().format(Math.max(0, result.minimumCents()));
            case "withdraw" -> lot + " withdrawn";
            case "pause" -> "Paused. Bidding and the clocks are stopped.";
            case "lots" -> "Lot list updated";
            default -> "";
        };
    }

    private static String paddleLabel(SaleModel sale, int paddle) {
        String name = sale.paddle(paddle) == null ? "" : sale.paddle(paddle).name();
        return "Paddle " + paddle + (name.isBlank() ? "" : ", " + name);
    }
}
