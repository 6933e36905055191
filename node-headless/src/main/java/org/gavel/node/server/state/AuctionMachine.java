package org.gavel.node.server.state;

import org.gavel.node.server.replication.LazyOutcome;
import org.gavel.node.server.replication.StateMachine;
import org.gavel.protocol.auction.AuctionSnapshot;
import org.gavel.protocol.auction.AuctionState;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/** An auction's rules behind the replicated group's interface. */
public final class AuctionMachine implements StateMachine {
    private final AuctionState state = new AuctionState();
    private final byte[] outcomeBuffer = new byte[512];

    @Override
    public byte[] apply(LogEntry entry) {
        return applyLazily(entry).json();
    }

    /** Only an accepted bid is deferred. It is frequent, and has no text but three names and a lot's number. */
    @Override
    public LazyOutcome applyLazily(LogEntry entry) {
        Outcome outcome = entry.kind() == LogEntry.Kind.COMMAND
                ? state.apply(entry)
                : Outcome.config();
        return outcome.accepted() && outcome.kind() == EntryKind.BID ? LazyOutcome.deferred(() -> outcome.toJson(outcomeBuffer))
                : LazyOutcome.of(outcome.toJson(outcomeBuffer));
    }

    @Override
    public byte[] snapshot() {
        return state.snapshot().toBytes();
    }

    @Override
    public void restore(byte[] snapshot) throws MalformedException {
        state.restore(AuctionSnapshot.fromBytes(snapshot));
    }

    /** Committed state, to look at. */
    public AuctionState state() {
        return state;
    }
}
