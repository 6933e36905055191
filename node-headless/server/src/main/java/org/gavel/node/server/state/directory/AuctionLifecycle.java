package org.gavel.node.server.state.directory;

import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.node.server.state.items.ItemStock;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.history.BidHistory;
import org.gavel.protocol.auction.sale.SaleRecord;
import org.gavel.protocol.client.requests.StoredRefusal;
import org.gavel.protocol.wire.MalformedException;

/**
 * Applies the ring commands that move an auction through its stages, from its first election until its nodes are freed.
 */
final class AuctionLifecycle {
    private final AuctionDirectory directory;
    private final ItemStock items;
    private final ClaimRules claims;

    AuctionLifecycle(AuctionDirectory directory, ItemStock items, ClaimRules claims) {
        this.directory = directory;
        this.items = items;
        this.claims = claims;
    }

    RingOutcome elect(DirectoryCommand.Elect command) {
        DirectoryEntry entry = directory.byId(command.auctionId()).orElse(null);
        if (entry == null) {
            return RingOutcome.rejected(command.type(), unknown(command.auctionId()));
        }
        if (entry.stage() == AuctionStage.ELECTING) {
            return RingOutcome.repeated(command.type(), entry);
        }
        if (entry.stage() != AuctionStage.ASSIGNED) {
            return RingOutcome.rejected(
                    command.type(),
                    entry,
                    entry.auctionId() + " is " + entry.stage().word() + "; its first auctioneer is elected only once");
        }
        DirectoryEntry electing = entry.withStage(AuctionStage.ELECTING);
        directory.put(electing);
        return RingOutcome.accepted(command.type(), electing);
    }

    RingOutcome activate(DirectoryCommand.Activated command) {
        DirectoryEntry entry = directory.byId(command.auctionId()).orElse(null);
        String refusal = entry == null ? unknown(command.auctionId()) : claims.activationRefusal(entry, command);
        if (refusal != null) {
            return refused(command, entry, refusal);
        }
        DirectoryEntry running =
                entry.withGroup(claims.reportedGroup(entry.group(), command)).withStage(AuctionStage.RUNNING);
        directory.put(running);
        return RingOutcome.accepted(command.type(), running);
    }

    RingOutcome regroup(DirectoryCommand.Members command) {
        DirectoryEntry entry = directory.byId(command.auctionId()).orElse(null);
        String refusal = entry == null ? unknown(command.auctionId()) : claims.membersRefusal(entry, command.members());
        if (refusal != null) {
            return refused(command, entry, refusal);
        }
        DirectoryEntry changed = entry.withGroup(claims.changedGroup(entry.group(), command.members()));
        directory.put(changed);
        return RingOutcome.accepted(command.type(), changed);
    }

    RingOutcome lapse(DirectoryCommand.Lapse command) {
        DirectoryEntry entry = directory.byId(command.auctionId()).orElse(null);
        if (entry == null) {
            return RingOutcome.rejected(command.type(), unknown(command.auctionId()));
        }
        if (entry.stage() == AuctionStage.LAPSED) {
            return RingOutcome.repeated(command.type(), entry);
        }
        if (entry.stage() != AuctionStage.ASSIGNED) {
            return RingOutcome.rejected(
                    command.type(),
                    entry,
                    entry.auctionId() + " is " + entry.stage().word()
                            + "; only an auction that has not begun can lapse");
        }
        DirectoryEntry lapsed = entry.withResult(AuctionStage.LAPSED, DirectoryEntry.cancelled(command.reason()))
                .asFreed();
        items.settle(lapsed.itemId(), lapsed.auctionId(), false);
        directory.put(lapsed);
        return RingOutcome.accepted(command.type(), lapsed);
    }

    RingOutcome settle(DirectoryCommand.Settle command, HistoryArchive histories) {
        DirectoryEntry entry = directory.byId(command.auctionId()).orElse(null);
        if (entry == null) {
            return RingOutcome.rejected(command.type(), unknown(command.auctionId()));
        }
        BidHistory history;
        Outcome result;
        try {
            history = command.history().isEmpty() ? null : BidHistory.decode(command.history());
            result = Outcome.fromJson(command.result());
        } catch (MalformedException e) {
            return RingOutcome.rejected(command.type(), entry, e.getMessage());
        }
        if (!result.isEnd()) {
            return RingOutcome.rejected(command.type(), entry, "'" + result.type() + "' is not an auction result");
        }
        if (entry.stage().isOver()) {
            return entry.fullResult().equals(command.result())
                    ? RingOutcome.repeated(command.type(), entry)
                    : RingOutcome.rejected(
                            command.type(),
                            entry,
                            entry.auctionId() + " is " + entry.stage().word() + " with a different result");
        }
        boolean cancelled = result.kind() == EntryKind.CANCELLED;
        DirectoryEntry settled = entry.withResult(
                        cancelled ? AuctionStage.CANCELLED : AuctionStage.FINISHED,
                        SaleRecord.without(command.result()))
                .withRecord(SaleRecord.of(command.result()));
        if (!cancelled) {
            items.settle(settled.itemId(), settled.auctionId(), result.sold());
        }
        directory.put(settled);
        if (history != null) {
            histories.add(entry.auctionId(), history, directory);
        }
        return RingOutcome.accepted(command.type(), settled);
    }

    RingOutcome retitle(DirectoryCommand.Retitle command) {
        DirectoryEntry entry = directory.byId(command.auctionId()).orElse(null);
        if (entry == null) {
            return RingOutcome.rejected(command.type(), unknown(command.auctionId()));
        }
        Item sale = Item.ofSale(
                entry.itemId(), command.title(), entry.assignment().item().sale());
        if (sale.sale() == null || sale.complaint().isPresent()) {
            return RingOutcome.rejected(command.type(), entry, entry.auctionId() + " cannot have this title");
        }
        DirectoryEntry retitled = entry.withItem(sale);
        directory.put(retitled);
        return RingOutcome.accepted(command.type(), retitled);
    }

    RingOutcome free(DirectoryCommand.Freed command) {
        DirectoryEntry entry = directory.byId(command.auctionId()).orElse(null);
        if (entry == null) {
            return RingOutcome.rejected(command.type(), unknown(command.auctionId()));
        }
        if (entry.freed()) {
            return RingOutcome.repeated(command.type(), entry);
        }
        if (!entry.stage().isOver()) {
            return RingOutcome.rejected(
                    command.type(),
                    entry,
                    entry.auctionId() + " is " + entry.stage().word() + "; its nodes are still needed");
        }
        DirectoryEntry freed = entry.asFreed();
        directory.put(freed);
        return RingOutcome.accepted(command.type(), freed);
    }

    private static RingOutcome refused(RingCommand command, DirectoryEntry entry, String refusal) {
        return entry == null
                ? RingOutcome.rejected(command.type(), refusal)
                : RingOutcome.rejected(command.type(), entry, refusal);
    }

    private static String unknown(String auctionId) {
        return StoredRefusal.unknownAuction(auctionId);
    }
}
