package org.gavel.desktop.screens.sale.lists;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.screens.ledger.DoubtDialog;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClerkCommands;
import org.gavel.node.lists.merge.SaleOpening;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.SaleRequest;

/**
 * Creates a sale in two steps: it starts the sale's group and then sends any lot list. The clerk starts the bidding
 * later, when everyone is present.
 */
public final class SaleStart {

    private static final String NO_ANSWER =
            "No answer yet. Try again with the same form; that completes this sale and does not create a second one.";

    private final Desk desk;
    private final Consumer<String> onStarted;
    /** The attempt whose request timed out, or null. That sale may still be created. */
    private Attempt unanswered;

    /** What the form showed when the user submitted it. */
    private record Attempt(SaleForm form, SaleRequest request, Optional<SaleWord> closing, SaleWord lots) {}

    /** @param onStarted receives the sale's ID once the lot list has been sent */
    public SaleStart(Desk desk, Consumer<String> onStarted) {
        this.desk = desk;
        this.onStarted = onStarted;
    }

    /** Stops waiting for an answer, because the user has cancelled. */
    public void forget() {
        unanswered = null;
    }

    /** Creates the sale, once the user has confirmed any doubts about its list. */
    public void start(SaleForm form) {
        DoubtDialog.confirm(desk, form.draft().entry(), () -> create(form));
    }

    private void create(SaleForm form) {
        desk.feeds().withName(() -> {
            ClusterStatus status = desk.view().get().market().status();
            form.draft().beside(status == null ? List.of() : status.auctions());
            String complaint = form.draft().firstError();
            if (!complaint.isEmpty()) { // The closing time may have passed while the form was open.
                form.failed(complaint);
                return;
            }
            SaleRequest request = form.draft().request();
            SaleWord lots = SaleWord.lots(form.draft().lots()).in(request.listedCurrency());
            form.showProgress("Creating the sale…");
            Attempt attempt = new Attempt(form, request, form.draft().closing(), lots);
            unanswered = null;
            SaleOpening.start(desk.house(), request, lots.lots())
                    .whenCompleteAsync(
                            (sale, failure) -> {
                                if (failure == null && sale.stage() != SaleOpening.Stage.CREATED) {
                                    onStarted.accept(sale.saleId());
                                } else if (failure == null) {
                                    sendLots(attempt, sale.saleId());
                                } else if (Failures.cause(failure) instanceof NoAnswerException) {
                                    unanswered = attempt;
                                    form.failed(NO_ANSWER);
                                } else {
                                    form.failed(desk.explain(failure, Failures.message(failure)));
                                }
                            },
                            desk.ui());
        });
    }

    /** Completes a request that timed out, once a sale of that name appears without lots. */
    public void tick(Collection<SaleModel> sales) {
        if (unanswered != null) {
            String name = Pattern.quote(unanswered.request().name()) + "-\\d+";
            sales.stream()
                    .filter(sale -> sale.info().saleId().matches(name)
                            && sale.isClerk()
                            && sale.info().phase() == SalePhase.PREPARED
                            && sale.rows().isEmpty())
                    .findFirst()
                    .ifPresent(sale -> {
                        Attempt attempt = unanswered;
                        unanswered = null;
                        sendLots(attempt, sale.info().saleId());
                    });
        }
    }

    /** Sends the closing time and the list. A sale that refuses them is ended; one that did not answer is not. */
    private void sendLots(Attempt attempt, String saleId) {
        AuctionHouse house = desk.house();
        CompletableFuture<Void> closing = attempt.closing()
                .map(command -> ClerkCommands.require(house, saleId, command))
                .orElse(CompletableFuture.completedFuture(null));
        closing.thenCompose(done -> attempt.lots().lots().isEmpty()
                        ? closing
                        : ClerkCommands.require(house, saleId, attempt.lots()))
                .whenCompleteAsync(
                        (done, failure) -> {
                            if (failure == null) {
                                onStarted.accept(saleId);
                            } else if (Failures.cause(failure) instanceof NoAnswerException) {
                                attempt.form().failed(NO_ANSWER);
                            } else {
                                desk.notifyFailure(
                                        desk.house().say(saleId, SaleWord.end()), "The empty sale could not be ended");
                                attempt.form().failed("The sale was not opened: " + Failures.message(failure));
                            }
                        },
                        desk.ui());
    }
}
