package org.gavel.node.server;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.gavel.node.server.auction.GroupMembers;
import org.gavel.node.server.context.PersistentState;
import org.gavel.node.server.context.StoredAuctions;
import org.gavel.node.server.replication.InitialLog;
import org.gavel.node.server.state.Assignment;
import org.gavel.node.server.state.AuctionMachine;
import org.gavel.node.server.state.DirectoryEntry;
import org.gavel.node.server.state.RestoredRing;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.MalformedException;

/**
 * The checked state of an event, from which one node can continue it in a new ring (protocol.md section 8). That node
 * finds on its disk what it would have stored as the ring's only member and the only replica of every sale, so a
 * restore needs no protocol of its own.
 */
public final class RestorableEvent {
    private final EventSnapshot snapshot;
    private final RingState saved = new RingState();
    private final Map<String, EventSnapshot.Auction> auctions = new HashMap<>();

    /** Checks that every state can be read, and that each unfinished auction has one. */
    public RestorableEvent(EventSnapshot snapshot) throws MalformedException {
        this.snapshot = snapshot;
        saved.restore(snapshot.ring());
        for (DirectoryEntry entry : saved.auctionsRunning()) {
            EventSnapshot.Auction auction = snapshot.auctions().stream()
                    .filter(one -> one.group() == entry.assignment().group())
                    .findFirst()
                    .orElseThrow(() -> new MalformedException("the state of " + entry.auctionId() + " is missing"));
            new AuctionMachine().restore(auction.state());
            auctions.put(entry.auctionId(), auction);
        }
    }

    public EventSnapshot snapshot() {
        return snapshot;
    }

    /** Returns the title in the ledger, or an empty string. */
    public String title() {
        return saved.ledger().title();
    }

    /** Returns the guests, the pictures' IDs and the settings. */
    public WebDirectory directory() {
        WebDirectory directory = WebDirectory.EMPTY;
        DirectoryPage page;
        do {
            page = saved.webPage(directory.position());
            directory = directory.with(page);
        } while (page.more());
        return directory;
    }

    /**
     * Writes the event into the empty store of a node that has not started yet.
     *
     * @param node that node, with the address that it will probably have
     * @param onStored runs once everything is durable
     */
    public void write(Store store, NodeRef node, LongSupplier random, Runnable onStored) {
        LongSupplier ids = () -> random.getAsLong() | 1;
        long foundation = ids.getAsLong();
        Member member = new Member(node, ids.getAsLong());
        RingView view = RingView.founding(foundation, InitialLog.EPOCH, List.of(member), node.uid());
        RingState ring = RestoredRing.of(saved, view, auction -> new Acceptor(node, ids.getAsLong()));

        StoredAuctions served = new StoredAuctions(store);
        ring.auctionsRunning().forEach(auction -> writeAuction(store, served, view, auction));
        new InitialLog(member.acceptor(), RingState.payload(view), 0, 0, ring.snapshot())
                .write(store, Links.RING_GROUP);
        PersistentState facts = new PersistentState(store);
        facts.hasMoved(node.address()); // This records the address, so that the node notices if it gets another.
        facts.enterRing(foundation, member.logId());
        store.storePromise(Links.RING_GROUP, InitialLog.EPOCH, member.logId(), onStored);
    }

    private void writeAuction(Store store, StoredAuctions served, RingView view, DirectoryEntry entry) {
        EventSnapshot.Auction auction = auctions.get(entry.auctionId());
        Assignment terms = entry.assignment();
        Acceptor acceptor = entry.group().acceptors().get(0);
        List<NodeRef> members = entry.group().members();
        new InitialLog(acceptor, GroupMembers.payload(members), auction.index(), auction.timeMs(), auction.state())
                .write(store, terms.group());
        served.enter(
                view.id().foundation(),
                terms.group(),
                acceptor.logId(),
                entry.toAssign(view.id(), InitialLog.EPOCH, members, List.of(acceptor)));
        served.storeTime(terms.group(), acceptor.logId(), InitialLog.EPOCH, auction.timeMs(), () -> {});
    }
}
