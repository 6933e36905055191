package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.gavel.desktop.feed.EqualBidders;
import org.gavel.desktop.model.AuctionBidders;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.model.log.LogCell;
import org.gavel.desktop.model.log.ReportedLog;
import org.gavel.protocol.monitor.EntrySummary;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;

/**
 * What the panel "Deliveries" says about the multicast of one auction.
 *
 * @param indexes the last committed entries, which head the columns
 * @param rows the auctioneer, and then its clients
 * @param note counts the clients that have no row, or says why there are none
 */
record DeliveriesModel(List<Long> indexes, List<Row> rows, String note) {
    /** A row has room for this many amounts. */
    static final int COLUMNS = 4;

    private static final DeliveriesModel UNREPORTED =
            new DeliveriesModel(List.of(), List.of(), "No auctioneer reports its deliveries at the moment.");

    /** How far an entry has come towards one client. */
    enum State {
        DELIVERED,
        /** It has arrived, and waits for an earlier one. */
        HELD_BACK,
        /** The auctioneer has no acknowledgement. The entry may have arrived all the same. */
        MISSING
    }

    /**
     * One entry at one client.
     *
     * @param wasHeldBack whether it is known to have arrived behind a gap
     */
    record Cell(String text, State state, boolean isRejected, boolean isResent, boolean wasHeldBack, String tooltip) {}

    /** @param isBehind whether the client lacks a committed entry */
    record Row(String name, String standing, boolean isBehind, List<Cell> cells) {}

    static DeliveriesModel of(ClusterView view, String auctionId, MoneyFormat money) {
        AuctionBidders bidders = AuctionBidders.of(view, auctionId);
        Optional<NodeView> auctioneer = view.node(bidders.auctioneer());
        NodeStatus.LogStatus log =
                auctioneer.map(node -> node.statusIn(auctionId).auction()).orElse(null);
        if (log == null) {
            return UNREPORTED;
        }
        List<LogCell> entries = List.copyOf(ReportedLog.of(log)
                .cells()
                .subMap(log.commitIndex() - COLUMNS, false, log.commitIndex(), true)
                .values());
        List<Cell> committed =
                entries.stream().map(entry -> committed(entry, money, view)).toList();
        List<Row> rows = new ArrayList<>();
        rows.add(new Row(auctioneer.get().name(), "Orders and sends", false, committed));
        for (AuctionBidders.Row client : bidders.rows()) {
            List<Cell> cells = new ArrayList<>();
            for (int i = 0; i < entries.size(); i++) {
                cells.add(at(client, entries.get(i).index(), committed.get(i)));
            }
            rows.add(new Row(
                    name(client),
                    standing(client, log.commitIndex()),
                    client.acknowledged() < log.commitIndex(),
                    cells));
        }
        return new DeliveriesModel(entries.stream().map(LogCell::index).toList(), rows, note(bidders));
    }

    private static Cell committed(LogCell entry, MoneyFormat money, ClusterView view) {
        EntryCell.Words words = EntryCell.words(entry.summary(), money, view);
        boolean isRejected = EntrySummary.REJECTED.equals(entry.summary());
        return new Cell(
                isRejected ? "rejected" : words.brief(),
                State.DELIVERED,
                isRejected,
                false,
                false,
                "Entry " + entry.index() + ": " + words.full() + ".");
    }

    private static Cell at(AuctionBidders.Row client, long index, Cell entry) {
        State state = index <= client.acknowledged()
                ? State.DELIVERED
                : client.heldBack().contains(index) ? State.HELD_BACK : State.MISSING;
        boolean isResent = client.resent().contains(index);
        boolean wasHeldBack = state == State.DELIVERED && client.arrivedEarly().contains(index);
        String fate =
                switch (state) {
                    case DELIVERED -> wasHeldBack ? " It arrived early, and was held back." : " It was acknowledged.";
                    case HELD_BACK -> " It is held back until the gap before it closes.";
                    case MISSING -> " It is not acknowledged yet.";
                };
        return new Cell(
                state == State.MISSING ? "" : entry.text(),
                state,
                entry.isRejected(),
                isResent,
                wasHeldBack,
                entry.tooltip() + fate + (isResent ? " It was sent again." : ""));
    }

    private static String name(AuctionBidders.Row client) {
        String name = PlainText.line(client.name());
        return switch (client.part()) {
            case WEB_NODE -> Plurals.count(client.phones(), "phone");
            case BIDDER -> client.isOwn() ? name + " (you)" : name;
            case WATCHER -> name + (client.isOwn() ? " (you, watching)" : " (watching)");
        };
    }

    private static String standing(AuctionBidders.Row client, long commitIndex) {
        if (!client.heldBack().isEmpty()) {
            return client.heldBack().size() > 2
                    ? "Holds " + client.heldBack().size() + " entries back"
                    : client.heldBack().stream()
                            .map(String::valueOf)
                            .collect(Collectors.joining(" and ", "Holds ", " back"));
        }
        if (client.acknowledged() == 0) {
            return "Connecting";
        }
        String has = (client.acknowledged() < commitIndex ? "Only up to " : "Has ") + client.acknowledged();
        return client.resends() == 0 ? has : has + " · " + Plurals.count(client.resends(), "resend");
    }

    private static String note(AuctionBidders bidders) {
        if (bidders.rows().isEmpty()) {
            return "Nobody follows this auction.";
        }
        return (bidders.crowd() == 0 ? "" : Plurals.count(bidders.crowd(), "more client") + " not shown. ")
                + "Every bidder delivers the entries in the order that the auctioneer gave them.";
    }

    /** Says how the auctioneer has ordered two equal bids. */
    static String sentence(List<EqualBidders.Placed> bids, MoneyFormat money) {
        EqualBidders.Placed first = bids.get(0);
        EqualBidders.Placed second = bids.get(1);
        if (first.result().seq() == 0) {
            return "The auction ended before both bids had arrived.";
        }
        return "Both offered " + money.format(first.cents()) + ". " + first.name() + " came first, in entry "
                + first.result().seq() + ", and was " + verdict(first) + ". " + second.name() + ", in entry "
                + second.result().seq() + ", was " + verdict(second) + ".";
    }

    private static String verdict(EqualBidders.Placed bid) {
        return bid.result().accepted() ? "accepted" : "rejected";
    }
}
