package org.gavel.node.server.auction;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.SendObserver;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.monitor.DeliveryReport;
import org.gavel.protocol.wire.Message;

/** One client that follows an auction. The link layer's acknowledgements tell how far it has the log. */
final class AttachedClient implements SendObserver {
    private final AuctionReplica replica;
    private final DeliveryTrace trace;
    private final Set<Long> resent = BoundedCollections.set(DeliveryReport.RESENT_MAX);

    /** The guests who have bid through this client, if it is a web node. */
    private final Set<Uid> guests = new HashSet<>();

    private NodeRef ref;
    private AuctionMessage.Attach request;
    private long acknowledged;
    private long resends;

    AttachedClient(AuctionReplica replica, DeliveryTrace trace) {
        this.replica = replica;
        this.trace = trace;
    }

    /** Records a request for the log, which a client repeats after a gap. */
    void onAttach(NodeRef client, AuctionMessage.Attach attach) {
        ref = client;
        request = attach;
        acknowledged = Math.max(acknowledged, attach.fromIndex() - 1);
    }

    NodeRef ref() {
        return ref;
    }

    NodeRef named() {
        return new NodeRef(ref.uid(), ref.incarnation(), ref.address(), name(), ref.process());
    }

    Uid bidder() {
        return request.client();
    }

    boolean isWebNode() {
        return request.isRelay();
    }

    /** Every node of a lab may serve the page. Those without a bidding phone would crowd the people out. */
    boolean isWorthShowing() {
        return !isWebNode() || !guests.isEmpty();
    }

    /** Returns the name under which people know the client. An app may have attached before its user gave a name. */
    String name() {
        if (isWebNode()) {
            return "Phones";
        }
        return replica.state()
                .participant(bidder())
                .map(Participant::name)
                .orElse(request.name().isBlank() ? bidder().shortForm() : request.name());
    }

    DeliveryReport.Part part() {
        if (isWebNode()) {
            return DeliveryReport.Part.WEB_NODE;
        }
        return replica.state().participant(bidder()).isPresent()
                ? DeliveryReport.Part.BIDDER
                : DeliveryReport.Part.WATCHER;
    }

    void onGuest(Uid guest) {
        if (guests.size() < Bidders.PARTICIPANTS_MAX) {
            guests.add(guest);
        }
    }

    @Override
    public void onSent(Message message, int attempt, boolean isDropped) {
        if (message instanceof Message.Delivered batch) {
            if (attempt > 1) {
                resends += batch.count();
                for (int i = Math.max(0, batch.count() - DeliveryReport.RESENT_MAX); i < batch.count(); i++) {
                    resent.add(batch.firstIndex() + i);
                }
            }
            trace.onSent(this, batch, attempt, isDropped);
        }
    }

    @Override
    public void onAcknowledged(Message message) {
        if (message instanceof Message.Delivered batch) {
            acknowledged = Math.max(acknowledged, batch.firstIndex() + batch.count() - 1);
            trace.onAcknowledged(this, batch);
        } else if (message instanceof AuctionMessage.Attached start) {
            acknowledged = Math.max(acknowledged, start.nextIndex() - 1);
        }
    }

    DeliveryReport.Client report() {
        return new DeliveryReport.Client(
                ref.uid(), bidder(), name(), part(), guests.size(), acknowledged, resends, List.copyOf(resent));
    }
}
