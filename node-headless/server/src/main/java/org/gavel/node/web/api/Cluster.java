package org.gavel.node.web.api;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gavel.node.web.http.Call;
import org.gavel.node.web.http.Problem;
import org.gavel.node.web.view.GuestRefusal;
import org.gavel.node.web.view.SaleView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.client.ClientException;

/** Waits for the cluster on behalf of a request, for a limited time, and turns its failures into problems. */
final class Cluster {
    private final WebModel model;
    private final long answerMs;

    Cluster(WebModel model, long answerMs) {
        this.model = model;
        this.answerMs = answerMs;
    }

    /** Returns a future that completes on a server thread, so that no response is built on the client's thread. */
    <T> CompletableFuture<T> await(Call call, CompletableFuture<T> answer) {
        if (answer.isDone()) {
            return answer.handle(Cluster::valueOrProblem);
        }
        return answer.copy()
                .orTimeout(answerMs, TimeUnit.MILLISECONDS)
                .handleAsync(Cluster::valueOrProblem, call.threads());
    }

    /** Returns the sale that the path names. */
    CompletableFuture<SaleView> sale(Call call) {
        requireKnown();
        return await(call, model.findSale(call.param("saleId")))
                .thenApply(sale -> sale.orElseThrow(() ->
                        new Problem(404, "no-such-sale", "There is no such sale. /api/v1/sales lists the sales.")));
    }

    /** Refuses to answer before the cluster has been heard, because an empty list of sales would be untrue. */
    void requireKnown() {
        if (model.event().instance().isEmpty()) {
            throw new Problem(503, "unavailable", "This node has not reached its cluster yet. Try again.")
                    .retryAfter(1);
        }
    }

    private static <T> T valueOrProblem(T value, Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause == null) {
            return value;
        }
        if (cause instanceof GuestRefusal refusal) {
            throw problem(refusal);
        }
        if (cause instanceof TimeoutException || cause instanceof ClientException) {
            throw new Problem(
                            503,
                            "unavailable",
                            "The cluster has not answered, so the outcome is unknown. Repeat the same request.")
                    .retryAfter(1);
        }
        throw new CompletionException(cause);
    }

    private static Problem problem(GuestRefusal refusal) {
        String detail = refusal.getMessage();
        return switch (refusal.kind()) {
            case UNKNOWN_SALE -> Problem.ofMessage(404, "no-such-sale", detail);
            case WRONG_CURRENCY -> Problem.ofMessage(400, "wrong-currency", detail);
            case UNKNOWN_LOT -> Problem.ofMessage(404, "no-such-lot", detail);
            case UNKNOWN_BID -> Problem.ofMessage(404, "no-such-bid", detail);
            case SALE_OVER -> Problem.ofMessage(409, "sale-over", detail);
            case BLOCKED -> Problem.ofMessage(403, "blocked", detail);
            case KEY_REUSED -> Problem.ofMessage(422, "key-reused", detail);
            case CHECK_IN_REFUSED -> Problem.ofMessage(409, "check-in-refused", detail);
            case CHECK_IN_CLOSED -> Problem.ofMessage(409, "check-in-closed", detail);
            case SIGN_IN_REFUSED -> Problem.ofMessage(409, "sign-in-refused", detail);
        };
    }
}
