package org.gavel.protocol.client.session;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.JoinResult;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.requests.ReplyJson;
import org.gavel.protocol.client.requests.ServerCalls;
import org.gavel.protocol.messages.RequestKind;

/**
 * Builds a session's join commands. A join to a sale of many lots carries the paddle that the ring allots to the bidder
 * for the whole event, so a join is complete only when the session knows whether the auction is a sale.
 */
final class JoinCommands {
    /** Tells a sale that the ring allotted no paddle, so that the sale chooses one that the ring never allots. */
    static final int NOT_ALLOTTED = -1;
    /** Limits the wait for the manager, because a sale must admit bidders without one. */
    static final long TIMEOUT_MS = 2_000;

    private enum Stage {
        AWAITING_SNAPSHOT,
        NEEDS_PADDLE,
        AWAITING_PADDLE,
        READY
    }

    private final ClientContext context;
    private final ServerCalls calls;
    private final String auctionId;
    private final Runnable onPaddle;
    private final List<Command<JoinResult>> incomplete = new ArrayList<>();
    private Stage stage = Stage.AWAITING_SNAPSHOT;
    /** Null in an auction of one item. */
    private Integer paddle;

    /** The callback {@code onPaddle} runs when the joins that waited for the manager can be sent. */
    JoinCommands(ClientContext context, ServerCalls calls, String auctionId, Runnable onPaddle) {
        this.context = context;
        this.calls = calls;
        this.auctionId = auctionId;
        this.onPaddle = onPaddle;
    }

    Command<JoinResult> create() {
        Command<JoinResult> join = Command.join(auctionId);
        incomplete.add(join);
        advance();
        return join;
    }

    /**
     * Learns from the first attachment what kind of auction this is.
     *
     * @param snapshot the auction's state as JSON, or null if the auctioneer sent none
     */
    void onAttached(String snapshot) {
        if (stage == Stage.AWAITING_SNAPSHOT) {
            ReportedOutcome state = ReportedOutcome.of(snapshot == null ? "{}" : snapshot);
            boolean isOpen = state.status() != AuctionStatus.PENDING;
            paddle = isOpen ? null : Integer.valueOf(NOT_ALLOTTED); // An auction that has yet to open may be a sale.
            stage = state.isSale() ? Stage.NEEDS_PADDLE : Stage.READY;
            advance();
        }
    }

    private static int paddleIn(String reply) {
        try {
            return ReplyJson.parse(reply, fields -> (int) fields.number("paddle"));
        } catch (NoAnswerException e) {
            return NOT_ALLOTTED;
        }
    }

    private void advance() {
        if (stage == Stage.READY) {
            byte[] body =
                    Commands.join(context.settings().name(), context.host().address(), paddle);
            incomplete.forEach(join -> join.body = body);
            incomplete.clear();
        } else if (stage == Stage.NEEDS_PADDLE && !incomplete.isEmpty()) {
            stage = Stage.AWAITING_PADDLE;
            calls.call(RequestKind.PADDLE, leftMs -> "{}", TIMEOUT_MS).whenComplete((body, failure) -> {
                paddle = failure == null ? paddleIn(body) : NOT_ALLOTTED;
                stage = Stage.READY;
                advance();
                onPaddle.run();
            });
        }
    }
}
