package org.gavel.node.verification.simulation.check;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.gavel.node.verification.simulation.Operation;
import org.gavel.node.verification.simulation.OperationObserver;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.wire.LogEntry;

/** What clients are told, held against what was committed (invariants 3 and 4). Nothing is thrown into a client: complaints go to a listener. */
final class ClientStreams implements OperationObserver {
    private record Stream(String process, String auctionId) { }

    private final Function<String, AuctionRecord> auctions;
    private final Consumer<Violation> complaints;
    private final Map<Stream, Long> last = new HashMap<>();

    /** @param auctions by id; null if nothing of it was ever committed */
    ClientStreams(Function<String, AuctionRecord> auctions, Consumer<Violation> complaints) {
        this.auctions = auctions;
        this.complaints = complaints;
    }

    @Override
    public void onOk(Operation operation, Object result) {
        if (note(operation).isEmpty()) {
            return;
        }
        if (result instanceof BidResult bid && bid.seq() > 0) {
            checkBid(operation, bid);
        } else if (result instanceof BidResult bid) {
            checkByTheResult(operation, bid);
        }
    }

    /** Returns the note by which a bid of any kind is found in the log, or an empty string. */
    private static String note(Operation operation) {
        return operation.word() != null && operation.word().bidKind() != null ? operation.word().text() : operation.note();
    }

    /** Its answer never came: the client judged it by the auction's result. */
    private void checkByTheResult(Operation operation, BidResult bid) {
        AuctionRecord auction = auctions.apply(operation.auctionId());
        Committed entry = auction == null ? null : auction.log().at(auction.model().indexOf(note(operation)));
        boolean accepted = entry != null && new String(entry.outcome(), StandardCharsets.UTF_8).contains("\"result\":\"accepted\"");
        if (accepted != bid.accepted()) {
            complain(InvariantNames.BID_KEPT, operation.process() + " learnt from the result of " + operation.auctionId() + " that its bid " + note(operation) + " of "
                + operation.amountCents() + " was " + (bid.accepted() ? "accepted" : "rejected") + ", which is false");
        }
    }

    private void checkBid(Operation operation, BidResult bid) {
        AuctionRecord auction = auctions.apply(operation.auctionId());
        Committed entry = auction == null ? null : auction.log().at(bid.seq());
        long place = auction == null ? 0 : auction.model().indexOf(note(operation));
        if (entry == null || place != bid.seq()) {
            complain(InvariantNames.BID_KEPT, operation.process() + " received the answer that its bid " + note(operation) + " of " + operation.amountCents() + " is at position "
                + bid.seq() + " of " + operation.auctionId() + ", " + (place == 0 ? "but it is in no committed log" : "but it is at position " + place));
        } else if (!entry.hasOutcome(bid.outcome())) {
            complain(InvariantNames.BID_KEPT, operation.process() + " was told " + bid + ", but the outcome is "
                + new String(entry.outcome(), StandardCharsets.UTF_8));
        }
    }

    @Override
    public void onEvent(String process, AuctionEvent event) {
        AuctionRecord auction = auctions.apply(event.auctionId());
        if (auction == null) {
            if (event.kind() != EventKind.CLOSED) {
                complain(InvariantNames.ONE_ORDER, process + " received " + event + " of an auction in which nothing was committed");
            }
            return;
        }
        Stream stream = new Stream(process, event.auctionId());
        Long before = last.get(stream);
        if (event.kind() == EventKind.SNAPSHOT) {
            last.put(stream, Math.max(event.seq(), before == null ? 0 : before));
        } else if (event.kind() == EventKind.CLOSED && (event.seq() == 0 || before == null || event.seq() <= before)) {
            checkResult(process, auction, event);
        } else if (event.kind() != EventKind.EXTENDED) { // it only says once more what its bid has said
            checkEvent(process, auction, event, before);
            last.put(stream, event.seq());
        }
    }

    private void checkEvent(String process, AuctionRecord auction, AuctionEvent event, Long before) {
        Committed entry = auction.log().at(event.seq());
        if (entry == null) {
            complain(InvariantNames.ONE_ORDER, process + " received " + event + " of " + event.auctionId() + ", which no node has committed");
            return;
        }
        String outcome = new String(entry.outcome(), StandardCharsets.UTF_8);
        if (!entry.hasEvent(event.outcome())) {
            complain(InvariantNames.ONE_ORDER, process + " received " + event + " of " + event.auctionId() + ", but the committed outcome is " + outcome);
        }
        if (before != null && event.seq() <= before) {
            complain(InvariantNames.ONE_ORDER, process + " received number " + event.seq() + " of " + event.auctionId() + " after number " + before);
        }
        for (long skipped = before == null ? event.seq() : before + 1; skipped < event.seq(); skipped++) {
            Committed left = auction.log().at(skipped);
            if (left != null && isShown(left)) {
                complain(InvariantNames.ONE_ORDER, process + " received " + event + " of " + event.auctionId() + " after number " + before + " and never received number "
                    + skipped + ", " + new String(left.outcome(), StandardCharsets.UTF_8));
            }
        }
    }

    /** The result told without its place in the order, by the INM, a former member, or after a snapshot. */
    private void checkResult(String process, AuctionRecord auction, AuctionEvent event) {
        boolean cancelled = event.outcome().kind() == EntryKind.CANCELLED;
        if (auction.model().isOver() && !cancelled) {
            boolean same = event.outcome().sold() == auction.model().isSold() && event.outcome().priceCents() == auction.model().priceCents();
            if (!same) {
                complain(InvariantNames.ONE_ORDER, process + " received " + event + " as the result of " + event.auctionId() + ", but it ended at "
                    + auction.model().priceCents() + (auction.model().isSold() ? ", sold" : ", not sold"));
            }
        } else if (!cancelled) {
            complain(InvariantNames.ONE_CLOSE, process + " received the result of " + event.auctionId() + ", whose close no node has committed: " + event);
        }
    }

    /** Those that a client shows; empty, config and void entries take numbers only. */
    private static boolean isShown(Committed committed) {
        if (committed.entry().kind() != LogEntry.Kind.COMMAND) {
            return false;
        }
        String outcome = new String(committed.outcome(), StandardCharsets.UTF_8);
        boolean isVoid = outcome.contains("\"result\":\"void\"");
        boolean isPrivate = outcome.startsWith("{\"type\":\"maximum\"") || outcome.startsWith("{\"type\":\"relay\"")
            || outcome.startsWith("{\"type\":\"end-maximums\"") || outcome.startsWith("{\"type\":\"amend\"");
        return !isVoid && !isPrivate && !outcome.startsWith("{\"type\":\"unknown\"") && !outcome.startsWith("{\"type\":\"close\"") && !outcome.startsWith("{\"type\":\"cancel\"");
    }

    @Override
    public void onEnd(String process, String auctionId, boolean failed) {
        last.remove(new Stream(process, auctionId));
    }

    private void complain(String invariant, String sentence) {
        complaints.accept(new Violation(invariant, sentence));
    }
}
