package org.gavel.node.verification.simulation.classroom;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceProtocol;

/** Watches a simulated class from outside, and adds up its {@link Score}. */
final class Scorekeeper {
    private static final long SAMPLE_MS = 10;

    private record Election(long group, long epoch) {}

    private record Token(Election election, Uid candidate) {}

    private final World world;
    private final Set<Election> elections = new HashSet<>();
    private final Map<Token, Long> firstSentMs = new HashMap<>();
    private final Map<Uid, Long> awayUntilMs = new HashMap<>();
    private final Map<CompletableFuture<?>, Long> askedAtMs = new HashMap<>();
    private String auctionId;
    private RingView view;
    private boolean hasSettled;
    private long ledAtMs;
    private long leaderlessMs;
    private long lapMs;
    private long waitsFromMs;
    private long waitMs;
    private long datagrams;
    private int evictions;
    private int failedRequests;

    Scorekeeper(World world) {
        this.world = world;
    }

    void expectAuctioneerOf(String id) {
        auctionId = id;
    }

    /** Begins before the incident, because a needless election in that time would give the needed one a head start. */
    void countElections() {
        world.traces(event -> {
            // The bootstrap election has no epochs of its own.
            if (event.isFrom(TraceProtocol.ELECTION) && event.group() != Links.NODE_GROUP) {
                onElectionStep(event);
            }
        });
    }

    void begin() {
        forgetLeaderlessTime();
        forgetWaits();
        failedRequests = 0;
        world.network().onSend(sent -> world.nodeOn(sent.from()) != null, sent -> datagrams++);
        world.in(SAMPLE_MS, this::sample);
    }

    private void onElectionStep(TraceEvent event) {
        Election election = new Election(event.group(), event.epoch());
        Token token = new Token(election, event.subject());
        switch (event.kind()) {
            case "started" -> elections.add(election);
            case "token-sent" -> firstSentMs.putIfAbsent(token, world.nowMs());
            case "nominated" -> lapMs = Math.max(lapMs, world.nowMs() - firstSentMs.getOrDefault(token, world.nowMs()));
            default -> {}
        }
    }

    void forgetLeaderlessTime() {
        ledAtMs = world.nowMs();
        leaderlessMs = 0;
    }

    void forgetWaits() {
        waitsFromMs = world.nowMs();
        waitMs = 0;
    }

    /** Notes that a node cannot lead for this long, whatever it believes, and that it is right to evict it. */
    void onAway(SimulatedNode node, long ms) {
        awayUntilMs.put(node.uid(), world.nowMs() + ms);
    }

    void time(CompletableFuture<?> request) {
        askedAtMs.put(request, world.nowMs());
        request.whenComplete((answer, failure) -> {
            noteWait(askedAtMs.remove(request));
            failedRequests += failure == null ? 0 : 1;
        });
    }

    private void noteWait(long sinceMs) {
        waitMs = Math.max(waitMs, world.nowMs() - Math.max(sinceMs, waitsFromMs));
    }

    boolean hasLeaders() {
        if (auctionId == null) {
            hasSettled |= !world.nodes().isEmpty() && world.isSettled();
            return hasSettled;
        }
        return manager() != null && world.active(auctionId) != null;
    }

    boolean isRecovered() {
        return hasLeaders() && askedAtMs.values().stream().allMatch(sinceMs -> world.nowMs() - sinceMs < 1_000);
    }

    private SimulatedNode manager() {
        for (SimulatedNode node : world.nodes()) {
            if (node.isAlive()
                    && node.inside().isManager()
                    && !node.inside().isRingPaused()
                    && awayUntilMs.getOrDefault(node.uid(), 0L) <= world.nowMs()) {
                return node;
            }
        }
        return null;
    }

    private void sample() {
        leaderlessMs = Math.max(leaderlessMs, world.nowMs() - ledAtMs - SAMPLE_MS);
        if (hasLeaders()) {
            ledAtMs = world.nowMs();
        }
        SimulatedNode manager = manager();
        RingView next = manager == null ? null : manager.inside().view();
        if (next != null && (view == null || next.id().isNewerThan(view.id()))) {
            countEvictions(next);
            view = next;
        }
        world.in(SAMPLE_MS, this::sample);
    }

    private void countEvictions(RingView next) {
        for (SimulatedNode node : view == null ? List.<SimulatedNode>of() : world.livingNodes()) {
            if (view.contains(node.uid()) && !next.contains(node.uid()) && !awayUntilMs.containsKey(node.uid())) {
                evictions++;
            }
        }
    }

    Score score(int electionsNeeded) {
        askedAtMs.values().forEach(this::noteWait);
        return new Score(
                leaderlessMs,
                lapMs,
                waitMs,
                datagrams / world.nodes().size(),
                Math.max(0, elections.size() - electionsNeeded),
                evictions,
                failedRequests);
    }
}
