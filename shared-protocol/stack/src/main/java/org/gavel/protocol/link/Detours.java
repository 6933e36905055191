package org.gavel.protocol.link;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.Lateness;
import org.gavel.protocol.identity.Address;

/**
 * Finds a way round a broken link (protocol.md section 2). A peer that does not answer this endpoint may still answer
 * others, for example behind a firewall that admits only known senders. Datagrams for it then travel through one relay,
 * until the direct path works again. A path is used only after a check has travelled along it in both directions.
 *
 * <p>A node's relays are the members of its view and its other groups, and a client's are the nodes that lookup replies
 * have named. A relay passes on only datagrams from or to a member, and vouches for the sender's identity key. A
 * datagram takes at most one relay. Watchers take no detours, so they show what their own machine can reach.
 *
 * <p>After 400 ms without an answer, a {@code PathCheck} goes directly and through relays. Each round of checks goes
 * through three machines, first those that were tried longest ago, and through the relay that worked last. A client's
 * round goes through all its relays.
 */
final class Detours {
    /** A peer is checked after this long without an answer, which is more than lost datagrams usually explain. */
    static final long UNANSWERED_MS = 400;
    /** The time between two rounds of checks while a detour is in use. */
    static final long ROUND_MS = 250;

    /** The rounds of a search are further apart, because the peer may merely be overloaded. */
    private static final long SEARCH_MS = 1_000;

    private static final long SEARCH_MS_MAX = 5_000;

    private static final long PATIENCE_MS_MAX = 5_000;
    private static final long LATENESS_HALF_LIFE_MS = 30_000;
    /** Unanswered questions that are further apart than this do not add up. */
    private static final long GAP_MS_MAX = 2_000;
    /** A detour is given up after this many unanswered checks. At 20 % loss, only two in five are answered. */
    private static final int MISSED_MAX = 10;

    private static final int MACHINES_PER_ROUND = 3;
    private static final int DATAGRAMS_PER_ROUND = 1 + 2 * MACHINES_PER_ROUND;

    /** These rounds of a search check all nodes of their machines, because a firewall may admit only one of them. */
    private static final Set<Integer> WIDE_ROUNDS = Set.of(2, 4);

    private static final int WIDE_MAX = 16;
    private static final long NEVER = Long.MIN_VALUE / 2;

    /** What is known about the way to one address. */
    private static final class Path {
        /** The relay in use, or null. */
        private Address relay;
        /**
         * The relay that answered last, or null. It stays the best guess after it is given up, because checks get lost.
         */
        private Address lastRelay;

        private long unansweredSinceMs = NEVER;
        private long askedMs = NEVER;
        private long answeredDirectlyMs = NEVER;
        private long lastRoundMs = NEVER;
        private long nextRoundMs = NEVER;
        /** The rounds since the last answer to a check. */
        private int missed;

        private int searches;
        /** The round of the search in which each relay was last chosen. */
        private final Map<Address, Integer> triedIn = BoundedCollections.map(PeerAddresses.PEERS_MAX);

        /** How late the peer has answered directly. */
        private final Lateness lateness = new Lateness(LATENESS_HALF_LIFE_MS);

        /** An overloaded peer is late again and again, and checks would only add to its load. */
        long patienceMs(long nowMs) {
            return Math.max(UNANSWERED_MS, Math.min(PATIENCE_MS_MAX, 4 * lateness.at(nowMs)));
        }
    }

    private final Host host;
    private final Supplier<List<Address>> relays;
    private final BiConsumer<Address, Address> sendCheck;
    private final Map<Address, Path> paths = BoundedCollections.map(PeerAddresses.PEERS_MAX);

    /**
     * Creates the detours of one endpoint.
     *
     * @param relays the nodes that may relay, the most promising one first
     * @param sendCheck sends a check to the first address through the second, or directly if that is null
     */
    Detours(Host host, Supplier<List<Address>> relays, BiConsumer<Address, Address> sendCheck) {
        this.host = host;
        this.relays = relays;
        this.sendCheck = sendCheck;
    }

    /** Returns the relay for a datagram that is about to leave, or null if it goes directly. */
    Address relayTo(Address peer) {
        Path path = paths.isEmpty() ? null : paths.get(peer);
        if (path == null || path.relay == null) {
            return null;
        }
        checkIfDue(peer, path);
        return path.relay;
    }

    /** Returns true if datagrams that this relay passes on from this peer are accepted. */
    boolean accepts(Address peer, Address relay) {
        return isInUse(peer, relay) || isRelay(relay);
    }

    boolean isInUse(Address peer, Address relay) {
        Path path = paths.get(peer);
        return path != null && relay.equals(path.relay);
    }

    boolean isRelay(Address address) {
        return relays.get().contains(address);
    }

    /**
     * Records that a question to this peer is waiting for its answer.
     *
     * @param repeatPauseMs how long a busy node waits between two datagrams to that peer; a search makes up for the
     *     several of each round
     */
    void onUnanswered(Address peer, long repeatPauseMs) {
        if (host.staysHere(peer)) {
            return;
        }
        Path path = paths.computeIfAbsent(peer, address -> new Path());
        long nowMs = host.nowMs();
        if (path.unansweredSinceMs == NEVER || nowMs - path.askedMs > GAP_MS_MAX) {
            path.unansweredSinceMs = nowMs;
        }
        path.askedMs = nowMs;
        long quietMs = nowMs - Math.max(path.unansweredSinceMs, path.lastRoundMs);
        if (nowMs - path.unansweredSinceMs >= path.patienceMs(nowMs)
                && quietMs >= DATAGRAMS_PER_ROUND * repeatPauseMs) {
            checkIfDue(peer, path);
        }
    }

    /**
     * Gives the detour up and puts the search off, because relayed probes have just found that the peer has crashed.
     */
    void onCrashed(Address peer) {
        Path path = paths.computeIfAbsent(peer, address -> new Path());
        path.relay = null;
        path.lastRelay = null;
        path.nextRoundMs = host.nowMs() + SEARCH_MS_MAX;
    }

    void onAnswer(Address peer) {
        Path path = paths.isEmpty() ? null : paths.get(peer);
        if (path == null) {
            return;
        }
        long nowMs = host.nowMs();
        long waitedMs = nowMs - path.askedMs > GAP_MS_MAX ? 0 : nowMs - path.unansweredSinceMs;
        if (path.relay == null && path.unansweredSinceMs != NEVER) {
            path.lateness.add(waitedMs, nowMs);
        }
        path.unansweredSinceMs = NEVER;
        if (path.relay == null) {
            path.answeredDirectlyMs = nowMs;
            path.missed = Math.min(1, path.missed); // The peer is back, so a later search starts at full speed.
            path.nextRoundMs = Math.min(path.nextRoundMs, nowMs + SEARCH_MS);
        }
        if (path.relay == null && path.patienceMs(nowMs) == UNANSWERED_MS && nowMs >= path.nextRoundMs) {
            paths.remove(peer);
        }
    }

    /**
     * The peer's check has passed through this relay in both directions, so the answers take it too. If the direct path
     * has answered the last check, the peer has yet to notice that, and the two would hand the detour back and forth.
     */
    void onRelayedMessage(Address peer, Address relay) {
        Path path = paths.computeIfAbsent(peer, address -> new Path());
        if (path.relay == null && (path.missed > 0 || path.lastRelay == null)) {
            path.relay = relay;
            path.lastRelay = relay;
            path.missed = 0;
            path.nextRoundMs = Math.min(path.nextRoundMs, path.lastRoundMs + ROUND_MS);
        }
    }

    /**
     * Handles the answer to a check. The direct path always wins, and otherwise the first answer of a round does.
     *
     * @param relay null if the answer came directly
     */
    void onCheckAnswered(Address peer, Address relay) {
        Path path = paths.get(peer);
        if (path != null && (relay == null || path.missed > 0 && !isMerelySlow(path))) {
            path.relay = relay;
            path.lastRelay = relay == null ? path.lastRelay : relay;
            path.missed = 0;
            path.nextRoundMs = host.nowMs() + ROUND_MS;
            onAnswer(peer);
        }
    }

    /** An overloaded peer's answers through the relays arrive behind its direct one, perhaps in the next round. */
    private boolean isMerelySlow(Path path) {
        return host.nowMs() - path.answeredDirectlyMs < path.patienceMs(host.nowMs());
    }

    /** Checks the direct path and the last relay. Other relays are checked only while that one does not answer. */
    private void checkIfDue(Address peer, Path path) {
        if (host.nowMs() < path.nextRoundMs) {
            return;
        }
        if (path.relay == null && path.lastRelay != null && !isRelay(path.lastRelay)) {
            path.lastRelay = null;
        }
        Set<Address> checked = new LinkedHashSet<>();
        checked.add(null);
        checked.add(path.lastRelay);
        if (path.relay == null || path.missed > 0) {
            List<Address> chosen = isUrgent(path) ? usable(peer).toList() : candidates(peer, path);
            checked.addAll(chosen);
            if (WIDE_ROUNDS.contains(path.missed)) {
                usable(peer)
                        .filter(relay -> chosen.stream().anyMatch(one -> one.ipv4() == relay.ipv4()))
                        .limit(WIDE_MAX)
                        .forEach(checked::add);
            }
        }
        if (path.missed >= MISSED_MAX) {
            path.relay = null;
        }
        path.lastRoundMs = host.nowMs();
        path.nextRoundMs = host.nowMs() + (path.relay == null ? searchPauseMs(path) : ROUND_MS);
        path.missed++;
        checked.forEach(relay -> sendCheck.accept(peer, relay));
    }

    /** A search that finds nothing slows down, because the peer is probably dead and each check burdens a relay. */
    private long searchPauseMs(Path path) {
        int rounds = path.lastRelay == null ? path.missed : path.missed - MISSED_MAX;
        long pauseMs = isUrgent(path) ? (1 + rounds / MISSED_MAX) * SEARCH_MS / 2 : Math.max(1, rounds) * SEARCH_MS;
        return Math.min(SEARCH_MS_MAX, pauseMs);
    }

    /**
     * A client has few relays, and a person is waiting for it, whereas many members may be searching at once. A peer
     * that has lately answered so late is probably overloaded, and each relay would bring it another check.
     */
    private boolean isUrgent(Path path) {
        return !isRelay(host.address()) && path.lateness.at(host.nowMs()) < UNANSWERED_MS;
    }

    /**
     * Returns one relay on each of a few machines, for the next round of a search. Those that were tried longest ago
     * come first, so that none is left out when the list of relays changes. Every other round includes the most
     * promising one.
     */
    private List<Address> candidates(Address peer, Path path) {
        int round = path.searches++;
        List<Address> usable = new ArrayList<>(usable(peer).toList());
        Map<Integer, Address> byMachine = new LinkedHashMap<>();
        if (round % 2 == 0) {
            // Whatever blocks the peer probably blocks the other nodes of its machine too.
            usable.stream()
                    .filter(relay -> relay.ipv4() != peer.ipv4())
                    .findFirst()
                    .ifPresent(relay -> byMachine.put(relay.ipv4(), relay));
        }
        Map<Integer, Integer> machineTriedIn = new HashMap<>();
        path.triedIn.forEach((relay, tried) -> machineTriedIn.merge(relay.ipv4(), tried, Math::max));
        usable.sort(Comparator.<Address>comparingInt(relay -> machineTriedIn.getOrDefault(relay.ipv4(), -1))
                .thenComparingInt(relay -> path.triedIn.getOrDefault(relay, -1)));
        usable.forEach(relay -> byMachine.putIfAbsent(relay.ipv4(), relay));
        List<Address> chosen =
                byMachine.values().stream().limit(MACHINES_PER_ROUND).toList();
        chosen.forEach(relay -> path.triedIn.put(relay, round));
        return chosen;
    }

    private Stream<Address> usable(Address peer) {
        return relays.get().stream()
                .filter(relay -> !relay.equals(peer) && !relay.equals(host.address()) && !isUnanswered(relay));
    }

    /** Returns true if this endpoint's own checks do not reach the peer directly. */
    boolean isUnanswered(Address peer) {
        Path path = paths.get(peer);
        return path != null && (path.relay != null || path.missed > 0 && host.nowMs() < path.nextRoundMs);
    }
}
