package org.gavel.node.web.api;

import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.node.web.http.Call;
import org.gavel.node.web.http.Limits;
import org.gavel.node.web.http.Problem;
import org.gavel.node.web.http.RateLimit;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.seal.JoinCode;
import org.gavel.protocol.web.Tokens;

/** Checks tokens and join codes, and slows down clients that guess them. */
final class Credentials {
    private static final String JOIN_CODE = "Gavel-Join-Code";
    private static final String AUTHORIZATION = "Authorization";
    private static final Pattern BEARER = Pattern.compile("(?i)Bearer +(\\S+)");

    private final WebModel model;
    private final Cluster cluster;
    private final String joinCode;
    private final RateLimit mistakes;
    private final Consumer<InetAddress> onAdmitted;

    /** The join code is empty in an open cluster. */
    Credentials(WebModel model, Cluster cluster, String joinCode, Limits limits, Consumer<InetAddress> onAdmitted) {
        this.onAdmitted = onAdmitted;
        this.model = model;
        this.cluster = cluster;
        this.joinCode = joinCode;
        mistakes = new RateLimit(
                limits.wrongCredentials(),
                "too-many-attempts",
                "Your address has sent too many wrong tokens or join codes.");
    }

    boolean isSecured() {
        return !joinCode.isEmpty();
    }

    /** Returns the guest whose token the call carries. A valid token is never slowed down by others' mistakes. */
    CompletableFuture<GuestView> guest(Call call) {
        return cluster.await(call, model.guest(token(call)))
                .thenApply(guest -> guest.orElseThrow(() -> unknownToken(call)))
                .thenApply(guest -> {
                    onAdmitted.accept(call.address());
                    return guest;
                });
    }

    /** Counts the mistake, and returns its problem. */
    Problem unknownToken(Call call) {
        mistakes.take(call.address());
        return unauthorized("unknown-token", "This token is unknown or was revoked. Ask at the desk.");
    }

    /**
     * Revokes the call's token, or all tokens of its paddle. An unknown token is revoked too, because this node may lag
     * behind its check-in, but it counts as a mistake.
     */
    CompletableFuture<Void> revoke(Call call, boolean wholePaddle) {
        String token = token(call);
        if (!Tokens.isWellFormed(token)) {
            throw unknownToken(call);
        }
        return cluster.await(call, model.guest(token)).thenCompose(guest -> {
            if (guest.isEmpty()) {
                mistakes.take(call.address());
            }
            return cluster.await(call, model.revoke(token, wholePaddle));
        });
    }

    /** Returns a check that fails once the call's token has been revoked, for a stream that outlasts the token. */
    BooleanSupplier staysValid(Call call) {
        String token = token(call);
        return () -> model.guest(token)
                .exceptionally(failure -> Optional.empty())
                .getNow(Optional.empty())
                .isPresent();
    }

    static String token(Call call) {
        String header = call.header(AUTHORIZATION);
        Matcher bearer = BEARER.matcher(header == null ? "" : header);
        if (!bearer.matches()) {
            throw unauthorized("token-required", "Check in first, and send the header 'Authorization: Bearer TOKEN'.");
        }
        return bearer.group(1);
    }

    /** Admits a call to what all guests may see. It returns the guest, or null if the call carries no token. */
    CompletableFuture<GuestView> guestOrVisitor(Call call) {
        if (call.header(AUTHORIZATION) != null) {
            return guest(call);
        }
        requireJoinCode(call, null);
        return CompletableFuture.completedFuture(null);
    }

    /** Admits a call like {@link #guestOrVisitor}, but ignores the token in an open cluster. */
    CompletableFuture<GuestView> visitor(Call call) {
        return isSecured() ? guestOrVisitor(call) : CompletableFuture.completedFuture(null);
    }

    /**
     * Requires the join code in a secured cluster.
     *
     * @param inBody the code from the request's body, or null to use the header
     */
    void requireJoinCode(Call call, String inBody) {
        checkJoinCode(call, inBody);
        if (isSecured()) {
            onAdmitted.accept(call.address());
        }
    }

    /** Requires the join code likewise, but does not take the caller for a guest's phone. */
    void checkJoinCode(Call call, String inBody) {
        if (!isSecured()) {
            return;
        }
        String given = inBody == null || inBody.isEmpty() ? call.header(JOIN_CODE) : inBody;
        if (given == null || given.isEmpty()) {
            throw unauthorized("join-code-required", "This event needs a join code. Scan the organiser's QR code.");
        }
        // The limit also refuses the right code, or the answer would still tell right from wrong.
        mistakes.check(call.address());
        if (!JoinCode.accepts(joinCode, given)) {
            mistakes.take(call.address());
            throw unauthorized("wrong-join-code", "The join code is wrong. Scan the organiser's QR code again.");
        }
    }

    static Problem unauthorized(String code, String detail) {
        return new Problem(401, code, detail).header("WWW-Authenticate", "Bearer");
    }
}
