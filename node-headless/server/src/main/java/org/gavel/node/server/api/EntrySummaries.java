package org.gavel.node.server.api;

import java.util.Map;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.monitor.EntrySummary;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/** Describes log entries to monitors. A committed command is described by its outcome, which every bidder may see. */
final class EntrySummaries {
    /** This covers the tails of the ring and of 16 auctions, so that a status parses only the outcomes that are new. */
    private static final int REMEMBERED_MAX = 256;

    /** The key is the entry's checksum, which covers the whole log up to it and so determines its outcome. */
    private final Map<Long, EntrySummary> known = BoundedCollections.map(REMEMBERED_MAX);

    EntrySummary ofRing(ReplicatedGroup log, LogEntry entry) {
        return switch (entry.kind()) {
            case EMPTY -> named(EntryKind.EMPTY);
            case CONFIG ->
                known.computeIfAbsent(
                        entry.checksum(), key -> RingEntries.change(log, entry).orElse(named(EntryKind.CONFIG)));
            case COMMAND ->
                entry.index() <= log.committedIndex()
                        ? known.computeIfAbsent(
                                entry.checksum(), key -> RingEntries.ofOutcome(log.outcome(entry.index())))
                        : EntrySummary.COMMAND;
        };
    }

    EntrySummary ofAuction(ReplicatedGroup log, LogEntry entry) {
        return switch (entry.kind()) {
            case EMPTY -> named(EntryKind.EMPTY);
            case CONFIG -> named(EntryKind.CONFIG);
            case COMMAND ->
                entry.index() <= log.committedIndex()
                        ? known.computeIfAbsent(entry.checksum(), key -> ofOutcome(log.outcome(entry.index())))
                        : ofCommand(entry.body());
        };
    }

    private static EntrySummary ofOutcome(byte[] json) {
        if (json == null) {
            return EntrySummary.COMMAND;
        }
        try {
            Outcome outcome = Outcome.fromJson(json);
            return switch (outcome.result()) {
                case ACCEPTED -> of(outcome.kind(), outcome.amountCents());
                case REJECTED -> EntrySummary.REJECTED;
                case VOID -> EntrySummary.COMMAND;
            };
        } catch (MalformedException e) {
            return EntrySummary.COMMAND;
        }
    }

    private static EntrySummary ofCommand(byte[] body) {
        if (RelayedBid.isRelayed(body, 0)) {
            return named(EntryKind.BID);
        }
        try {
            AuctionCommand command = AuctionCommand.parse(body);
            return of(command.kind(), command.amountCents());
        } catch (MalformedException e) {
            return EntrySummary.COMMAND;
        }
    }

    private static EntrySummary of(EntryKind kind, long cents) {
        return switch (kind) {
            case BID -> new EntrySummary(kind.word(), cents, null);
            case MAXIMUM, BUY_NOW -> named(EntryKind.BID);
            case OPEN, JOIN, LEAVE, CLOSE, CLOSED -> named(kind);
            default -> EntrySummary.COMMAND;
        };
    }

    private static EntrySummary named(EntryKind kind) {
        return new EntrySummary(kind.word(), null, null);
    }
}
