package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.learn.lesson.Deliveries.Ordered;
import org.gavel.desktop.screens.learn.lesson.Diagram.Cell;
import org.gavel.desktop.screens.learn.lesson.Diagram.Lane;
import org.gavel.desktop.screens.learn.lesson.Diagram.Row;
import org.gavel.desktop.screens.learn.lesson.Diagram.Table;
import org.gavel.desktop.screens.learn.lesson.Diagram.Tone;
import org.gavel.desktop.screens.learn.lesson.Wiretap.Datagram;
import org.gavel.node.verification.simulation.LoggedBid;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.multicast.OrderedReceiver;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;

/**
 * Draws the multicast of bids to the watching clients. A client's hold-back queue is read from its own
 * acknowledgements, which list the datagrams that it keeps beyond a gap.
 */
final class DeliveryDiagram implements DiagramSource {
    private final LessonCluster cluster;
    private final DiagramArrows arrows = new DiagramArrows();
    private final Map<String, Receiver> receivers = new HashMap<>();
    /** The auctioneers so far, of which the last is the present one. */
    private final List<String> sequencers = new ArrayList<>();

    private String sequencer = "";
    private boolean sequencerCrashed;
    /** The log index of the last bid that has reached an auctioneer. */
    private long arrived;

    private String caption = "The clients are connected to the auctioneer and wait for bids.";

    /** What is known about one client. */
    private static final class Receiver {
        /** The bids in each datagram to this client, by the datagram's sequence number. */
        private final Map<Long, List<Ordered>> sent = new HashMap<>();

        /** The bids whose way to this client has been drawn. */
        private final Set<Ordered> drawn = new HashSet<>();

        private final Set<Ordered> waited = new HashSet<>();
        private List<Ordered> heldBack = List.of();
        private int delivered;
    }

    DeliveryDiagram(LessonCluster cluster) {
        this.cluster = cluster;
        cluster.auctioneer().ifPresent(node -> {
            follow(node.name());
            arrived = node.facts().auctionGroup().lastIndex();
        });
        Deliveries deliveries = cluster.deliveries();
        deliveries
                .clients()
                .forEach(client ->
                        receiver(client).delivered = deliveries.of(client).size());
    }

    /** Makes this node the sender. Each sender has its own sequence numbers. */
    private void follow(String name) {
        if (name.equals(sequencer)) {
            return;
        }
        if (!sequencers.isEmpty()) {
            caption = name + " takes over as auctioneer.";
        }
        sequencer = name;
        sequencerCrashed = false;
        sequencers.remove(name);
        sequencers.add(name);
        receivers.values().forEach(receiver -> receiver.sent.clear());
    }

    /** Returns the bids that a datagram multicasts. */
    static List<Ordered> bidsIn(Datagram datagram) {
        List<Ordered> bids = new ArrayList<>();
        OrderedReceiver reader = new OrderedReceiver(new OrderedReceiver.Sink() {
            @Override
            public void onEntry(LogEntry entry, byte[] json) {
                ReportedOutcome outcome = ReportedOutcome.of(json);
                if (outcome.isBid()) {
                    bids.add(Ordered.of(entry.index(), outcome));
                }
            }

            @Override
            public void needFrom(long index) {
                // The reader starts at each message's first entry, so it sees no gap.
            }
        });
        for (Message message : datagram.messages()) {
            if (message instanceof Message.Delivered delivered) {
                reader.start(delivered.firstIndex());
                try {
                    reader.onDelivered(delivered);
                } catch (MalformedException e) {
                    throw new IllegalStateException(datagram.from() + " multicast malformed entries", e);
                }
            }
        }
        return bids;
    }

    @Override
    public void onDatagram(Datagram datagram) {
        List<String> clients = cluster.deliveries().clients();
        if (clients.contains(datagram.to())) {
            onMulticast(datagram);
        } else if (clients.contains(datagram.from()) && datagram.to().equals(sequencer)) {
            onAcknowledgement(datagram);
        }
    }

    private Receiver receiver(String client) {
        return receivers.computeIfAbsent(client, name -> new Receiver());
    }

    /** Draws each bid when it arrives, because bids can overtake each other on the way. */
    private void observe(SimulatedNode auctioneer) {
        follow(auctioneer.name());
        if (auctioneer.facts().auctionGroup().lastIndex() <= arrived) {
            return;
        }
        for (LoggedBid bid : LoggedBid.in(cluster.world(), auctioneer)) {
            if (bid.index() > arrived && cluster.deliveries().clients().contains(bid.bidder())) {
                arrows.add(
                        bid.bidder(),
                        sequencer,
                        bid.bidder() + " bids " + MoneyFormat.PLAIN.format(bid.cents()),
                        false);
                caption = bid.phrase() + " reaches the auctioneer and gets the number #" + bid.index()
                        + ". Not even its sender delivers it yet.";
            }
        }
        arrived = auctioneer.facts().auctionGroup().lastIndex();
    }

    private Lane lane(String node) {
        if (!cluster.world().node(node).isAlive()) {
            return new Lane(node, "crashed");
        }
        return new Lane(node, node.equals(sequencer) ? "auctioneer" : "deposed");
    }

    private void onMulticast(Datagram datagram) {
        List<Ordered> bids = bidsIn(datagram);
        if (bids.isEmpty()) {
            return;
        }
        follow(datagram.from());
        boolean again = receiver(datagram.to()).sent.put(datagram.header().sequence(), bids) != null;
        if (!datagram.lost()) {
            receiver(datagram.to()).drawn.addAll(bids);
        }
        arrows.add(sequencer, datagram.to(), again ? numbers(bids) + " again" : label(bids), datagram.lost());
        List<String> lostFor = arrows.all().get(arrows.all().size() - 1).lostFor();
        caption = again
                ? sequencer + " has no acknowledgement for " + numbers(bids) + ", and sends it to " + datagram.to()
                        + " again."
                : sequencer + " multicasts " + numbers(bids) + "."
                        + (lostFor.isEmpty() ? "" : " The datagram to " + String.join(" and ", lostFor) + " is lost.");
    }

    private void onAcknowledgement(Datagram datagram) {
        DatagramHeader header = datagram.header();
        if (!header.has(DatagramHeader.ACK)) {
            return;
        }
        Receiver receiver = receiver(datagram.from());
        List<Ordered> held = new ArrayList<>();
        for (int bit = 0; bit < Long.SIZE; bit++) {
            if ((header.ackBitmap() >>> bit & 1) != 0) {
                held.addAll(receiver.sent.getOrDefault(header.acked() + 1 + bit, List.of()));
            }
        }
        if (held.size() > receiver.heldBack.size()) {
            List<Ordered> gap = receiver.sent.getOrDefault(header.acked() + 1, List.of());
            String missing = gap.isEmpty() ? "an earlier datagram" : numbers(gap);
            arrows.add(datagram.from(), sequencer, "Ack: has " + numbers(held), datagram.lost());
            caption = datagram.from() + " holds back " + numbers(held) + ", because " + missing + " is missing.";
        }
        receiver.heldBack = held;
        receiver.waited.addAll(held);
    }

    private String describe(String client, List<Ordered> delivered) {
        Map<Boolean, List<Ordered>> byWaiting =
                delivered.stream().collect(Collectors.partitioningBy(receiver(client).waited::contains));
        List<Ordered> released = byWaiting.get(true);
        return client + " delivers " + numbers(byWaiting.get(false))
                + (released.isEmpty() ? "." : ", and then " + numbers(released) + " from the hold-back queue.");
    }

    /** Draws the bids that came in fragments, which the wiretap cannot read. */
    private void drawUnseen(String client, List<Ordered> delivered) {
        List<Ordered> unseen = delivered.stream()
                .filter(bid -> !receiver(client).drawn.contains(bid))
                .toList();
        if (!unseen.isEmpty()) {
            arrows.add(sequencer, client, label(unseen), false);
        }
    }

    private static String label(List<Ordered> bids) {
        return bids.size() == 1 ? bids.get(0).label() : numbers(bids);
    }

    private static String numbers(List<Ordered> bids) {
        return bids.stream().map(bid -> "#" + bid.number()).collect(Collectors.joining(", "));
    }

    @Override
    public Diagram draw() {
        cluster.auctioneer().ifPresent(this::observe);
        if (!sequencerCrashed
                && !sequencers.isEmpty()
                && !cluster.world().node(sequencer).isAlive()) {
            sequencerCrashed = true;
            caption = sequencer + " crashes, and can send nothing again.";
        }
        List<Lane> lanes = new ArrayList<>();
        List<Row> queues = new ArrayList<>();
        List<Row> orders = new ArrayList<>();
        for (String client : cluster.deliveries().clients()) {
            Receiver receiver = receiver(client);
            List<Ordered> delivered = cluster.deliveries().of(client);
            if (delivered.size() > receiver.delivered) {
                List<Ordered> latest = delivered.subList(receiver.delivered, delivered.size());
                drawUnseen(client, latest);
                caption = describe(client, latest);
                receiver.delivered = delivered.size();
            }
            lanes.add(new Lane(client, "client"));
            queues.add(new Row(
                    client,
                    "",
                    receiver.heldBack.stream()
                            .filter(bid -> !delivered.contains(bid))
                            .map(bid -> new Cell(bid.label(), Tone.WAITING))
                            .toList()));
            orders.add(new Row(
                    client,
                    "",
                    delivered.stream()
                            .map(bid -> new Cell(bid.label(), bid.accepted() ? Tone.DONE : Tone.REJECTED))
                            .toList()));
        }
        lanes.addAll(
                Math.min(1, lanes.size()), sequencers.stream().map(this::lane).toList());
        List<Table> tables = new ArrayList<>();
        if (cluster.losesDatagrams()) {
            tables.add(new Table("Hold-back queue", queues));
        }
        tables.add(new Table("Delivered, in this order", orders));
        return new Diagram("Multicast", caption, lanes, arrows.all(), tables);
    }
}
