package org.gavel.node.verification.simulation;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * A bid in a simulated node's replica of an auction's log.
 *
 * @param index its position in the log
 * @param checksum identifies it across replicas
 */
public record LoggedBid(long index, long checksum, String bidder, long cents) {
    /** Returns the bids in a living node's log, oldest first. */
    public static List<LoggedBid> in(World world, SimulatedNode node) {
        var group = node.inside().auctionGroup();
        List<LoggedBid> bids = new ArrayList<>();
        if (group == null) {
            return bids;
        }
        for (long index = Math.max(1, group.firstIndex()); index <= group.lastIndex(); index++) {
            LogEntry entry = group.entry(index);
            AuctionCommand command = entry.kind() == LogEntry.Kind.COMMAND ? parse(entry) : null;
            if (command != null && command.kind() == EntryKind.BID) {
                bids.add(new LoggedBid(index, entry.checksum(), name(world, entry.client()), command.amountCents()));
            }
        }
        return bids;
    }

    /** Returns text such as "Ada 120.00". */
    public String label() {
        return bidder + " " + Money.format(cents);
    }

    /** Returns text such as "Ada's bid". */
    public String phrase() {
        return bidder + "'s bid";
    }

    private static String name(World world, Uid uid) {
        return world.clients().stream()
                .filter(client -> client.uid().equals(uid))
                .map(SimulatedClient::name)
                .findFirst()
                .orElse(uid.shortForm());
    }

    private static AuctionCommand parse(LogEntry entry) {
        try {
            return AuctionCommand.parse(entry.body());
        } catch (MalformedException e) {
            throw new IllegalStateException("the auction's log holds a malformed command: " + entry, e);
        }
    }
}
