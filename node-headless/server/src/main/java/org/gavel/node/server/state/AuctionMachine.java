package org.gavel.node.server.state;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.history.BidHistory;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.replication.LazyOutcome;
import org.gavel.protocol.replication.StateMachine;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/** An auction's rules behind the replicated group's interface. */
public final class AuctionMachine implements StateMachine {
    /** The history is the last field of a snapshot. Quotes inside strings are escaped, so no text can imitate it. */
    private static final String HISTORY_FIELD = ",\"history\":\"";
    private static final String END = "\"}";

    private final AuctionState state = new AuctionState();
    private final byte[] outcomeBuffer = new byte[512];

    @Override
    public byte[] apply(LogEntry entry) {
        return applyLazily(entry).json();
    }

    /** Only an accepted bid is deferred. It is frequent, and has no text but three names and a lot's number. */
    @Override
    public LazyOutcome applyLazily(LogEntry entry) {
        if (entry.kind() != LogEntry.Kind.COMMAND) {
            return LazyOutcome.of(Outcome.config().toJson(outcomeBuffer));
        }
        Outcome outcome = state.apply(entry);
        return outcome.accepted() && outcome.kind() == EntryKind.BID ? LazyOutcome.deferred(() -> outcome.toJson(outcomeBuffer))
                : LazyOutcome.of(state.recomputed().attachTo(outcome.toJson(outcomeBuffer)));
    }

    @Override
    public byte[] snapshot() {
        byte[] json = state.snapshot().toBytes();
        byte[] history = (HISTORY_FIELD + state.history().encode() + END).getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(json.length - 1 + history.length).put(json, 0, json.length - 1).put(history).array();
    }

    @Override
    public void restore(byte[] snapshot) throws MalformedException {
        AuctionSnapshot read = AuctionSnapshot.fromBytes(snapshot);
        String text = new String(snapshot, StandardCharsets.ISO_8859_1);
        int at = text.lastIndexOf(HISTORY_FIELD);
        state.restore(read, at < 0 ? null : BidHistory.decode(text.substring(at + HISTORY_FIELD.length(), text.length() - END.length())));
    }

    /** Committed state, to look at. */
    public AuctionState state() {
        return state;
    }
}
