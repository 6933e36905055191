package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.feed.ShortIds;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Message;

/**
 * A lesson's simulated cluster. Outcomes are read from the nodes' state and trace events. Only the simulation's thread
 * uses it.
 */
final class LessonCluster implements ElectionAccount.Names {
    private static final int EVENTS_MAX = 4_000;
    private static final long ACCOUNTS_EVERY_MS = 20;
    /** An election that has sent no token for this long is over, because a stalled one restarts sooner. */
    private static final long QUIET_MS = 2_500;
    /** Users see the first four digits of a node ID, so these digits are unique and never start with 0. */
    private static final int SHOWN_FIRST = 0x1000;

    private static final int SHOWN_COUNT = 0xf000;

    /** A bid and its answer. */
    record Bid(SimulatedClient bidder, long cents, CompletableFuture<BidResult> answer) {
        boolean isAccepted() {
            return answer.isDone()
                    && !answer.isCompletedExceptionally()
                    && answer.join().accepted();
        }

        /** Describes the outcome, as in "Ada's bid of 120.00 was accepted". */
        String sentence() {
            String bid = bidder.name() + "'s bid of " + MoneyFormat.PLAIN.format(cents);
            if (!answer.isDone() || answer.isCompletedExceptionally()) {
                return bid + " has not been answered";
            }
            return bid
                    + (isAccepted()
                            ? " was accepted"
                            : " was rejected: " + answer.join().reason());
        }
    }

    private final World world;
    private final Map<Uid, Long> offSinceMs = new ConcurrentHashMap<>();
    private final Random random;
    private final ElectionAccounts accounts = new ElectionAccounts();
    private final List<ElectionAccount> elections = new ArrayList<>();
    private final Deque<TraceEvent> events = new ArrayDeque<>();
    private final Map<String, SimulatedClient> bidders = new HashMap<>();
    private final List<Bid> bids = new ArrayList<>();
    private final Deliveries deliveries = new Deliveries();
    private final DiagramRecorder diagrams;
    private final Wiretap wiretap;
    private CompletableFuture<StartResult> start;
    private List<SimulatedNode> cutOff = List.of();
    private String askedToAdmit = "";
    private boolean losesDatagrams;
    private long resumeMs;
    private List<Uid> chosen = List.of();
    private long entriesBefore;
    private long tokenMs;
    private long accountsMs;
    private long askedMs;
    private long faultMs;

    LessonCluster(World world, long seed, DiagramRecorder diagrams) {
        this.world = world;
        this.diagrams = diagrams;
        wiretap = new Wiretap(world, this::onDatagram);
        world.observe(deliveries);
        random = new Random(seed);
        world.traces(event -> onEvent(event.at(world.nowMs())));
        world.traceMessages();
        world.network().afterStep(this::collectElections);
    }

    private void onEvent(TraceEvent event) {
        accounts.add(event);
        if (events.size() >= EVENTS_MAX) {
            events.poll();
        }
        events.add(event);
        tokenMs = event.is(TraceKind.TOKEN_SENT) ? event.atMs() : tokenMs;
    }

    private void onDatagram(Wiretap.Datagram datagram) {
        if (datagram.first(Message.JoinRequest.class).isPresent()) {
            askedToAdmit = datagram.to();
        }
        diagrams.onDatagram(datagram);
    }

    private void collectElections() {
        if (world.nowMs() >= accountsMs + ACCOUNTS_EVERY_MS) {
            accountsMs = world.nowMs();
            elections.addAll(accounts.take(accountsMs));
        }
    }

    World world() {
        return world;
    }

    DiagramRecorder diagrams() {
        return diagrams;
    }

    Deliveries deliveries() {
        return deliveries;
    }

    // ---------------------------------------------------------------- the network

    /** Loses the next datagram that multicasts a bid to this client. */
    void loseNextBidTo(String client) {
        losesDatagrams = true;
        wiretap.loseNext(datagram -> datagram.to().equals(client)
                && !DeliveryDiagram.bidsIn(datagram).isEmpty());
    }

    /** Returns whether the lesson has made the network lose datagrams. */
    boolean losesDatagrams() {
        return losesDatagrams || world.faults().lossPercent() > 0;
    }

    /** Records which nodes are cut off from the rest. */
    void cutOff(List<SimulatedNode> side) {
        cutOff = side;
    }

    /** Returns whether the manager has removed the other side from its view, and no node there acts as manager. */
    boolean hasTwoSides() {
        SimulatedNode manager = world.manager();
        return manager != null
                && world.livingNodes().stream()
                        .filter(node -> isCutOff(node) != isCutOff(manager))
                        .allMatch(node -> !manager.facts().view().contains(node.uid())
                                && (!node.facts().isManager() || node.facts().isRingPaused()));
    }

    Set<Uid> cutOffUids() {
        return cutOff.stream().map(SimulatedNode::uid).collect(Collectors.toUnmodifiableSet());
    }

    boolean isCutOff(SimulatedNode node) {
        return cutOff.contains(node);
    }

    // ---------------------------------------------------------------- nodes

    /** Returns the node that received the last request to join. */
    Optional<SimulatedNode> askedToAdmit() {
        return Optional.ofNullable(world.node(askedToAdmit));
    }

    void pause(SimulatedNode node, long ms) {
        node.pause(ms);
        resumeMs = Math.max(resumeMs, world.nowMs() + ms);
    }

    boolean hasPausedNodes() {
        return world.nowMs() < resumeMs;
    }

    /** Starts nodes with random IDs. */
    void startNodes(int count) {
        for (int i = 0; i < count; i++) {
            Uid uid = randomUid();
            while (isTaken(uid)) {
                uid = randomUid();
            }
            world.startNode(uid);
        }
    }

    private Uid randomUid() {
        return ShortIds.of(SHOWN_FIRST + random.nextInt(SHOWN_COUNT));
    }

    private boolean isTaken(Uid uid) {
        return world.nodes().stream().anyMatch(node -> node.uid().equals(uid));
    }

    /** Returns the nodes that the last action affected, which a lesson calls 'them'. */
    List<SimulatedNode> chosen() {
        return world.nodes().stream()
                .filter(node -> chosen.contains(node.uid()))
                .toList();
    }

    void choose(List<SimulatedNode> nodes) {
        chosen = nodes.stream().map(SimulatedNode::uid).toList();
    }

    @Override
    public String node(Uid uid) {
        return world.nameOf(uid);
    }

    @Override
    public String auction(long group) {
        return auctionId();
    }

    // ---------------------------------------------------------------- the auction

    /** Returns the bidder with this name, who is created on first use. */
    SimulatedClient bidder(String name) {
        return bidders.computeIfAbsent(name, world::newClient);
    }

    void start(CompletableFuture<StartResult> answer) {
        start = answer;
    }

    /** Returns the auction's ID, or an empty string if none has started. */
    String auctionId() {
        return start != null && start.isDone() && !start.isCompletedExceptionally()
                ? start.join().auctionId()
                : "";
    }

    Optional<SimulatedNode> auctioneer() {
        return Optional.ofNullable(auctionId().isEmpty() ? null : world.active(auctionId()));
    }

    /** Returns the auction's state on the current auctioneer. */
    Optional<AuctionState> auction() {
        return auctioneer().map(node -> node.facts().auctionState());
    }

    void bid(SimulatedClient bidder, long cents) {
        entriesBefore = followerLastIndexes().mapToLong(Long::longValue).max().orElse(0);
        bids.add(new Bid(bidder, cents, bidder.bid(auctionId(), cents)));
    }

    /** Returns the last log index of each follower's replica. */
    private Stream<Long> followerLastIndexes() {
        return world.followers(auctionId()).stream()
                .map(node -> node.status().auction().lastIndex());
    }

    /** Counts the followers whose logs have grown since the last bid was sent. */
    long followersWithBid() {
        return followerLastIndexes().filter(last -> last > entriesBefore).count();
    }

    /** Returns the bids in the order in which they were sent. */
    List<Bid> bids() {
        return bids;
    }

    Optional<Bid> lastBid() {
        return bids.isEmpty() ? Optional.empty() : Optional.of(bids.get(bids.size() - 1));
    }

    // ---------------------------------------------------------------- what happened

    /** Records that a question was asked. The question is about the events that follow. */
    void asked() {
        askedMs = world.nowMs();
        faultMs = askedMs;
    }

    /** Records that a fault was injected. The next change of leader is attributed to it. */
    void faulted() {
        faultMs = world.nowMs();
    }

    long faultMs() {
        return faultMs;
    }

    /** Returns the election of the current leader, if it took place after the last fault. */
    Optional<ElectionAccount> election(boolean ofRing) {
        ElectionAccount found = null;
        for (ElectionAccount account : elections) {
            boolean again = account.cause() == ElectionAccount.Cause.ITSELF && found != null;
            if (account.isOfRing() == ofRing && account.atMs() >= faultMs && !again) {
                found = account;
            }
        }
        return Optional.ofNullable(found);
    }

    /** Returns the more recent of the ring's and the auction's elections. */
    Optional<ElectionAccount> election() {
        Optional<ElectionAccount> ring = election(true);
        Optional<ElectionAccount> auction = election(false);
        return ring.isEmpty()
                        || auction.isPresent()
                                && auction.get().atMs() >= ring.get().atMs()
                ? auction
                : ring;
    }

    /** Returns whether no election is running. */
    boolean isQuiet() {
        return world.nowMs() >= tokenMs + QUIET_MS;
    }

    /** Returns the events since the last question, oldest first. */
    List<TraceEvent> eventsSinceAsked() {
        return events.stream().filter(event -> event.atMs() >= askedMs).toList();
    }

    long countSinceAsked(TraceKind kind) {
        return eventsSinceAsked().stream().filter(event -> event.is(kind)).count();
    }

    boolean hasTracedSinceFault(String kind) {
        return events.stream()
                .anyMatch(event -> event.atMs() >= faultMs && event.kind().equals(kind));
    }

    long askedMs() {
        return askedMs;
    }

    void switchOff(List<SimulatedNode> nodes) {
        for (SimulatedNode node : nodes) {
            offSinceMs.put(node.uid(), node.host().wallClockMs());
            node.powerOff();
        }
    }

    void switchOn(List<SimulatedNode> nodes) {
        for (SimulatedNode node : nodes) {
            offSinceMs.remove(node.uid());
            world.restart(node, false, true);
        }
    }

    Map<Uid, Long> offSinceMs() {
        return Map.copyOf(offSinceMs);
    }
}
