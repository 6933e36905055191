package org.gavel.node.server.manager;

import java.util.Optional;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.server.state.event.CheckoutDesk;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.DeskAdmission;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.seal.Operators;

/**
 * Decides who may do a clerk's work for the whole event. Operators and the event's clerks always may. Anybody else may
 * only in a cluster without operators, and only while the desk is open. In a hosted event it always is.
 */
final class ClerkAccess {
    private final NodeContext context;
    private final RingGroup<RingState> ring;

    ClerkAccess(NodeContext context, RingGroup<RingState> ring) {
        this.context = context;
        this.ring = ring;
    }

    /**
     * Returns why the client may not act as a clerk under the ID {@code author}, or nothing if it may.
     *
     * @param work what the client asks to do, such as "change the bills"
     */
    Optional<String> refusal(NodeRef client, Uid author, String work) {
        Operators operators = context.host().operators();
        CheckoutDesk desk = ring.state().event().checkoutDesk();
        String key = keyOf(client);
        if (ring.state().access().people().isOwnedByOther(author, key)) {
            return Optional.of("this bidder ID belongs to someone on another machine");
        }
        if (desk.isClerk(author)) {
            return Optional.empty();
        }
        String clerks = "the clerks may " + work + "; " + admission(author);
        if (operators.exist()) {
            return operators.mayOperate(key)
                    ? Optional.empty()
                    : Optional.of("only this cluster's operator (" + operators.names() + ") and " + clerks);
        }
        return desk.isClosed() && !ring.state().event().profile().isEvent()
                ? Optional.of("the desk is closed, so only " + clerks)
                : Optional.empty();
    }

    /** The organiser of a running sale may reserve paddles for it, even if another sale has closed the desk. */
    Optional<String> refusalToReserve(NodeRef client, Uid author) {
        boolean isOrganiser = !ring.state().access().people().isOwnedByOther(author, keyOf(client))
                && ring.state().directory().auctionsRunning().stream()
                        .map(DirectoryEntry::assignment)
                        .anyMatch(sale ->
                                sale.item().sale() != null && sale.seller().equals(author));
        return isOrganiser ? Optional.empty() : refusal(client, author, "use new paddles");
    }

    /** A sale that is over cannot be joined, so the newcomer is admitted by ID, through any such sale. */
    private String admission(Uid newcomer) {
        boolean hasFinishedSale = ring.state().directory().auctions().stream()
                .anyMatch(auction -> auction.assignment().item().sale() != null
                        && auction.stage().isOver());
        return hasFinishedSale
                ? DeskAdmission.advice(newcomer.toString())
                : "join a running sale, and ask one of them to admit you as a clerk";
    }

    /** Returns the key by which a peer is known, or an empty string in an open cluster. */
    String keyOf(NodeRef peer) {
        return context.links().keyOf(peer.peer());
    }
}
