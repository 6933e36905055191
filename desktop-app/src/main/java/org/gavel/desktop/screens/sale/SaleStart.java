package org.gavel.desktop.screens.sale;

import java.util.Collection;
import java.util.function.Consumer;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.SaleRequest;

/**
 * Creates a sale in two steps: it starts the sale's group and then sends the lot list. The clerk starts the bidding
 * later, when everyone is present.
 */
public final class SaleStart {
    private final Desk desk;
    private final Consumer<String> onStarted;
    /** The attempt whose request timed out, or null. That sale may still be created. */
    private Attempt unanswered;

    /** What the form showed when the user submitted it. */
    private record Attempt(SaleForm form, SaleRequest request, SaleWord lots) {}

    /** @param onStarted receives the sale's ID once the lot list has been sent */
    public SaleStart(Desk desk, Consumer<String> onStarted) {
        this.desk = desk;
        this.onStarted = onStarted;
    }

    /** Stops waiting for an answer, because the user has cancelled. */
    public void forget() {
        unanswered = null;
    }

    public void start(SaleForm form) {
        desk.feeds().withName(() -> {
            SaleWord lots = SaleWord.lots(form.draft().lots());
            SaleRequest request = form.draft().request();
            form.showProgress("Creating the sale…");
            desk.house()
                    .startSale(request)
                    .whenCompleteAsync(
                            (started, failure) -> {
                                if (failure == null) {
                                    sendLots(new Attempt(form, request, lots), started.auctionId());
                                } else if (Failures.cause(failure) instanceof NoAnswerException) {
                                    unanswered = new Attempt(form, request, lots);
                                    form.showProgress(
                                            "No answer yet. If the sale is created, this page continues automatically.");
                                } else {
                                    form.failed(Failures.message(failure));
                                }
                            },
                            desk.ui());
        });
    }

    /** Completes a request that timed out, once a sale of that name appears without lots. */
    public void tick(Collection<SaleModel> sales) {
        if (unanswered != null) {
            String name = unanswered.request().name() + "-";
            sales.stream()
                    .filter(sale -> sale.info().saleId().startsWith(name)
                            && sale.isClerk()
                            && sale.info().state().equals("prepared")
                            && sale.rows().isEmpty())
                    .findFirst()
                    .ifPresent(sale -> {
                        Attempt attempt = unanswered;
                        unanswered = null;
                        sendLots(attempt, sale.info().saleId());
                    });
        }
    }

    /** Sends the list. A sale that refuses it is ended, but one that did not answer may still receive it. */
    private void sendLots(Attempt attempt, String saleId) {
        desk.house()
                .say(saleId, attempt.lots())
                .whenCompleteAsync(
                        (result, failure) -> {
                            if (failure == null && result.accepted()) {
                                onStarted.accept(saleId);
                            } else if (failure != null && Failures.cause(failure) instanceof NoAnswerException) {
                                desk.notify(Notice.warning(
                                        "The list may not have arrived",
                                        "If the sale stays without lots, load the list again from the More menu."));
                                onStarted.accept(saleId);
                            } else {
                                desk.notifyFailure(
                                        desk.house().say(saleId, SaleWord.end()), "The empty sale could not be ended");
                                attempt.form()
                                        .failed("The sale was not opened: "
                                                + (failure == null ? result.reason() : Failures.message(failure)));
                            }
                        },
                        desk.ui());
    }
}
