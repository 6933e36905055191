package org.gavel.node.server.api;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.Auctions;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.MachineId;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.DetachReason;
import org.gavel.protocol.messages.LookupState;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.FailureCause;

/**
 * Tells clients where the manager and an auction's auctioneer are (protocol.md section 3). The auctioneer and the node
 * that answers for the ring reply to a lookup; other nodes forward it, and show that they are running if their manager
 * does not.
 */
public final class LookupHandler {
    /** A reply lists this many members. With the three nodes that it always names, it fills two datagrams. */
    private static final int SERVERS_PER_REPLY = 4;
    /** This many lookups that another node had to answer are remembered. */
    private static final int MAX_UNANSWERED = 256;

    /** No client repeats a lookup this soon, so the copies have piled up during a stall, and one reply serves all. */
    private static final long BACKLOG_MS = 20;

    /** A member without a working manager answers every so many copies of a lookup itself. */
    private static final int COPIES_PER_OWN_ANSWER = 4;

    /** In a larger ring, the members together would bury a busy manager under the copies of one search. */
    private static final int FORWARDERS_AT_ONCE_MAX = 16;

    /**
     * What a reply says about the auction that the client asked for.
     *
     * @param state null if the client asked for no auction
     * @param auctioneer null if none is reachable
     * @param notice why the auction is paused, or null
     */
    private record Location(LookupState state, long group, NodeRef auctioneer, String notice) {
        static final Location NONE = new Location(null, 0, null, null);
    }

    private final NodeContext context;
    private final CurrentRing current;
    private final Auctions auctions;
    private final RingHealth health;
    private final ReplicaReports replicas;
    /** The clients whose lookups this node did not answer, by request ID. */
    private final Map<Long, Unanswered> unanswered = BoundedCollections.map(MAX_UNANSWERED);

    private record Unanswered(NodeRef client, long sinceMs, int copies) {}

    private record Search(PeerId sender, long requestId) {}

    /** When each search was last answered. */
    private final Map<Search, Long> answeredMs = BoundedCollections.map(MAX_UNANSWERED);

    private final ForwardingBudget budget = new ForwardingBudget();
    private long nextAuctioneerForwardMs = Long.MIN_VALUE;

    LookupHandler(
            NodeContext context, CurrentRing current, Auctions auctions, RingHealth health, ReplicaReports replicas) {
        this.context = context;
        this.current = current;
        this.auctions = auctions;
        this.health = health;
        this.replicas = replicas;
    }

    public void onLookup(NodeRef sender, AuctionMessage.Lookup lookup) {
        boolean forwarded = lookup.client() != null;
        if (forwarded && !current.isKnownServer(sender.peer())) {
            return; // Only a member may forward a lookup.
        }
        AuctionGroup local = lookup.auctionId() == null ? null : auctions.byAuctionId(lookup.auctionId());
        boolean isAuctioneer = local != null && local.isAuctioneer();
        if (local != null && !isAuctioneer && !forwarded) {
            local.onLookup(sender);
        }
        if (isAuctioneer || isFinishedWithoutQuorum(local)) {
            LookupState state =
                    local.isOver() ? LookupState.FINISHED : local.isPaused() ? LookupState.PAUSED : LookupState.RUNNING;
            reply(sender, lookup, new Location(state, local.number(), isAuctioneer ? context.self() : null, null));
            if (isAuctioneer && !forwarded) {
                local.onLookupAnswered(sender);
            }
        } else if (health.answersForRing()) {
            reply(sender, lookup, lookup.auctionId() == null ? Location.NONE : locateInDirectory(lookup.auctionId()));
        } else if (!forwarded) { // A lookup is forwarded only once, even if it reached a node that is not the manager.
            forward(sender, lookup);
        }
        if (local != null && !isAuctioneer && !forwarded && isDirectoryOutdated(local)) {
            forwardToAuctioneer(sender, lookup, local.auctioneer());
        }
    }

    private Location locateInDirectory(String auctionId) {
        DirectoryEntry auction =
                current.ring().state().directory().auction(auctionId).orElse(null);
        if (auction == null) {
            // Without a quorum, this side of a partition cannot know what the other side has started.
            return new Location(
                    current.ring().isLed() && !seemsCutOff() ? LookupState.UNKNOWN : LookupState.ELECTING,
                    0,
                    null,
                    null);
        }
        long group = auction.assignment().group();
        boolean over = auction.stage().isOver();
        NodeRef listed = auction.group().activeNode();
        // The directory may still list a node that knows that it is no longer the auctioneer.
        if (listed != null
                && !context.isSelf(listed)
                && health.isReachable(listed)
                && !replicas.isWaitingWithout(auction, listed)) {
            // The lookup may not reach its followers. Witnesses that probed at once would slow a busy auctioneer down.
            context.detector().check(listed, FailureCause.CLIENT_WAITING);
            return new Location(over ? LookupState.FINISHED : LookupState.RUNNING, group, listed, null);
        }
        return replicas.pauseOf(auction)
                .map(pause -> new Location(
                        LookupState.STANDSTILL, group, null, health.observer().refusal(pause.account())))
                .orElse(new Location(over ? LookupState.FINISHED : LookupState.ELECTING, group, null, null));
    }

    /**
     * Probes the nodes that this one monitors, and returns true if most have not answered the probes of earlier
     * lookups. The others replace a manager that is cut off sooner than it misses their heartbeats. A client believes
     * only the third denial in a row, and by then the probes have had their time.
     */
    private boolean seemsCutOff() {
        List<NodeRef> monitored = context.health().monitored();
        monitored.forEach(node -> context.detector().hint(node.peer(), FailureCause.CLIENT_WAITING));
        return 2 * monitored.stream().filter(context.health()::isSuspected).count() > monitored.size();
    }

    /** Replies along the path that the lookup took, because a client's firewall admits only nodes that it contacted. */
    private void reply(NodeRef sender, AuctionMessage.Lookup lookup, Location auction) {
        Search search = new Search(sender.peer(), lookup.requestId());
        long nowMs = context.host().nowMs();
        if (answeredMs.getOrDefault(search, Long.MIN_VALUE)
                > nowMs - BACKLOG_MS - context.detector().waits(1).queueMs()) {
            return;
        }
        answeredMs.put(search, nowMs);
        RingView view = current.view();
        context.links()
                .sendUnreliable(
                        sender,
                        Links.NODE_GROUP,
                        new AuctionMessage.LookupReply(
                                lookup.requestId(),
                                view == null ? ViewId.NONE : view.id(),
                                atCurrentAddress(context.self()),
                                atCurrentAddress(managerWithQuorum()),
                                withRelaysFirst(servers(view, lookup.requestId()), lookup, auction),
                                lookup.auctionId(),
                                auction.state(),
                                auction.group(),
                                atCurrentAddress(auction.auctioneer()),
                                auction.notice() == null ? ringNotice() : auction.notice()));
    }

    /** Clients prefer a ring whose lookup reply names a manager, so a manager without a quorum is not named. */
    private NodeRef managerWithQuorum() {
        return current.ring() != null && current.ring().isLed() ? current.leader() : null;
    }

    /** A manager with a quorum sends a notice only about another cluster of this name; clients show it as a warning. */
    private String ringNotice() {
        return health.isManagerWithQuorum() ? health.otherRingNotice() : health.notice();
    }

    /** Updates the address, because a client that has not heard from the server cannot know that it has moved. */
    private NodeRef atCurrentAddress(NodeRef server) {
        return server == null ? null : context.links().current(server);
    }

    /**
     * Returns one page of the reachable members. Consecutive request IDs get consecutive pages, so a monitor finds all.
     */
    private List<NodeRef> servers(RingView view, long requestId) {
        List<NodeRef> reachable = view == null
                ? List.of()
                : alternatingMachines(
                        view.nodes().stream().filter(health::isReachable).toList());
        long pages = (reachable.size() + SERVERS_PER_REPLY - 1) / SERVERS_PER_REPLY;
        return reachable.stream()
                .skip(pages == 0 ? 0 : Math.floorMod(requestId, pages) * SERVERS_PER_REPLY)
                .limit(SERVERS_PER_REPLY)
                .map(this::atCurrentAddress)
                .toList();
    }

    /**
     * A firewall in front of the auctioneer admits its followers, so those on other machines are a client's best
     * relays.
     */
    private List<NodeRef> withRelaysFirst(List<NodeRef> servers, AuctionMessage.Lookup lookup, Location auction) {
        if (auction.auctioneer() == null || current.ring() == null) {
            return servers;
        }
        Stream<NodeRef> listed = current.ring().state().directory().auction(lookup.auctionId()).stream()
                .flatMap(entry -> entry.group().members().stream())
                .filter(member -> current.ring().isMember(member.peer()) && health.isReachable(member));
        // The auctioneer's own list is right even while the ring cannot record changes.
        Stream<NodeRef> own = context.isSelf(auction.auctioneer())
                ? auctions.byAuctionId(lookup.auctionId()).livingMembers().stream()
                : Stream.empty();
        List<NodeRef> followers = Stream.concat(listed, own)
                .filter(member -> !context.machineOf(member).equals(context.machineOf(auction.auctioneer())))
                .map(this::atCurrentAddress)
                .distinct()
                .toList();
        // They take the place of their machines' other nodes, so that the page still names the other machines.
        List<MachineId> named = followers.stream().map(context::machineOf).toList();
        // The first page has one node of each machine, and a search stays on its own page.
        Stream<NodeRef> others = Stream.concat(servers.stream(), servers(current.view(), 0).stream())
                .filter(server -> !named.contains(context.machineOf(server)))
                .sorted(Comparator.comparing(
                        server -> context.machineOf(server).equals(context.machineOf(auction.auctioneer()))));
        return Stream.concat(followers.stream(), others)
                .distinct()
                .limit(SERVERS_PER_REPLY)
                .toList();
    }

    /** Orders the nodes so that a page names several machines, because a client may need one of them as a relay. */
    private List<NodeRef> alternatingMachines(List<NodeRef> nodes) {
        Map<MachineId, Integer> seen = new HashMap<>();
        Map<NodeRef, Integer> rank = new HashMap<>();
        nodes.forEach(node -> rank.put(node, seen.merge(context.machineOf(node), 1, Integer::sum)));
        return nodes.stream().sorted(Comparator.comparing(rank::get)).toList();
    }

    /**
     * Forwards a repeated lookup to the manager, because a client that reaches only its seeds may not reach the node
     * that answers. Where broadcasts work, the first attempt is answered and no lookup is repeated.
     */
    private void forward(NodeRef client, AuctionMessage.Lookup lookup) {
        NodeRef manager = current.leader();
        Unanswered search = noteUnanswered(client, lookup);
        long nowMs = context.host().nowMs();
        if (search.copies() % COPIES_PER_OWN_ANSWER == 0 && current.view() != null) {
            answerWithoutManager(client, lookup, manager);
        }
        if (search.copies() == 1 || manager == null || context.isSelf(manager)) {
            return;
        }
        // All members hear the lookup, and would all probe the manager. A search for a slow auctioneer is repeated
        // although the manager answers, and a manager that is still taking over has enough to do.
        boolean needsManager = lookup.auctionId() == null
                || nowMs - search.sinceMs() > context.detector().patienceMs(manager);
        if (needsManager && !current.ring().election().isSettlingIn(manager.uid())) {
            context.detector().hint(manager.peer(), FailureCause.CLIENT_WAITING);
        }
        int members = current.view().size();
        long slowdown = context.detector().patienceMs(manager)
                / context.settings().waits().basePatienceMs();
        long pauseMs = context.detector().repeatPauseMs(manager.peer());
        if ((needsManager || members <= FORWARDERS_AT_ONCE_MAX)
                && !context.health().isSuspected(manager)
                && budget.take(lookup.requestId(), members, slowdown, pauseMs, nowMs)) {
            context.links()
                    .sendUnreliable(
                            manager,
                            Links.NODE_GROUP,
                            new AuctionMessage.Lookup(lookup.requestId(), lookup.auctionId(), client));
        }
    }

    private Unanswered noteUnanswered(NodeRef client, AuctionMessage.Lookup lookup) {
        return unanswered.merge(
                lookup.requestId(),
                new Unanswered(client, context.host().nowMs(), 1),
                (earlier, latest) -> new Unanswered(client, earlier.sinceMs(), earlier.copies() + 1));
    }

    /** A client that hears nobody would conclude that no cluster is running, although an election may be. */
    private void answerWithoutManager(NodeRef client, AuctionMessage.Lookup lookup, NodeRef manager) {
        if (manager == null
                || context.health().isSuspected(manager)
                || current.ring().election().isSettlingIn(manager.uid())) {
            ReplyCode code = manager == null ? ReplyCode.NO_MANAGER : ReplyCode.NOT_MANAGER;
            context.links()
                    .sendUnreliable(
                            client,
                            Links.NODE_GROUP,
                            code.reply(lookup.requestId(), "this node is waiting for a manager"));
        }
    }

    private boolean isDirectoryOutdated(AuctionGroup local) {
        return local.auctioneer() != null
                && current.ring() != null
                && current.ring()
                        .state()
                        .directory()
                        .auction(local.auctionId())
                        .map(auction -> auction.group().activeNode())
                        .filter(listed -> !listed.sameStart(local.auctioneer()))
                        .isPresent();
    }

    /**
     * A ring without a quorum keeps naming an auctioneer that has been replaced. The present one does not hear the
     * client's broadcasts if it is behind a firewall, so its followers pass them on.
     */
    private void forwardToAuctioneer(NodeRef client, AuctionMessage.Lookup lookup, NodeRef auctioneer) {
        long nowMs = context.host().nowMs();
        if (nowMs >= nextAuctioneerForwardMs) {
            nextAuctioneerForwardMs = nowMs + ForwardingBudget.INTERVAL_MS;
            unanswered.putIfAbsent(lookup.requestId(), new Unanswered(client, nowMs, 1));
            context.links()
                    .sendUnreliable(
                            auctioneer,
                            Links.NODE_GROUP,
                            new AuctionMessage.Lookup(lookup.requestId(), lookup.auctionId(), client));
        }
    }

    /** Relays the reply to a forwarded lookup. */
    public void onLookupReply(AuctionMessage.LookupReply reply) {
        Unanswered search = unanswered.get(reply.requestId());
        if (search != null) {
            context.links().sendUnreliable(search.client(), Links.NODE_GROUP, reply);
        }
    }

    /**
     * Sends the result to a client that tries to attach to a finished auction without a quorum. Returns true if it did.
     */
    public boolean answerAttachWithResult(NodeRef client, long group) {
        AuctionGroup auction = auctions.byNumber(group);
        if (!isFinishedWithoutQuorum(auction)) {
            return false;
        }
        context.links()
                .send(
                        client,
                        group,
                        new AuctionMessage.Detached(
                                auction.auctionId(),
                                DetachReason.FINISHED,
                                auction.machine().state().resultJson()));
        return true;
    }

    /**
     * Returns true if the auction is over and too few replicas are reachable to elect an auctioneer. Any replica then
     * reports the result, because the ring may not know it.
     */
    private boolean isFinishedWithoutQuorum(AuctionGroup auction) {
        return auction != null
                && auction.isOver()
                && !auction.isAuctioneer()
                && auction.reporter().lacksQuorum(health::isReachable);
    }
}
