package org.gavel.node.verification.mutation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.gavel.node.verification.mutation.LogFrame.Entry;
import org.gavel.node.verification.mutation.LogFrame.State;
import org.gavel.node.verification.simulation.LoggedBid;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.LogEntry;

/** Records a frame whenever a replica's log or role changes, and explains which log a new auctioneer adopts. */
final class LogRecorder {
    /** Outside a failover, changes within this time share a frame, so that a bid takes one step to reach all logs. */
    private static final long SAME_FRAME_MS = 5;

    private enum Role {
        AUCTIONEER("auctioneer"),
        NOMINATED("nominated"),
        FOLLOWER("follower"),
        CRASHED("crashed");

        private final String word;

        Role(String word) {
            this.word = word;
        }
    }

    private record Log(long group, String auctionId, Role role, List<LoggedBid> bids) {}

    /**
     * A nominee's choice of a log.
     *
     * @param comparison says what the logs were like before the choice
     * @param choice says what the nominee's log is like afterwards
     */
    record Adoption(String nominee, String comparison, String choice) {}

    private final World world;
    private final String tieBreak;
    private final Map<String, Log> logs = new TreeMap<>();
    /** Each nominee's log as it was before it adopted another. */
    private final Map<String, Log> beforeAdoption = new HashMap<>();
    /** The accepted bids, each with the group of its auction. */
    private final Map<LoggedBid, Long> accepted = new LinkedHashMap<>();

    /** The nominees that have chosen a log and asked for it. */
    private final Set<Uid> fetching = new HashSet<>();
    /** For each nominee, the nodes whose promises arrived after it had chosen. */
    private final Map<Uid, Set<Uid>> lateForChoice = new HashMap<>();

    private final List<LogFrame> frames = new ArrayList<>();
    private long electingMs = -1;
    private String caption = "Each row shows the bids in one node's log. A tick marks a bid that was accepted.";

    LogRecorder(World world, String tieBreak) {
        this.tieBreak = tieBreak;
        this.world = world;
    }

    /** Sets the caption of the following frames. */
    void caption(String sentence) {
        caption = sentence;
    }

    /** Notes that the bid at this index of the auctioneer's log has been reported as accepted. */
    void accepted(SimulatedNode auctioneer, long index) {
        read(auctioneer);
        LoggedBid.in(world, auctioneer).stream()
                .filter(bid -> bid.index() == index)
                .forEach(bid -> accepted.put(bid, logs.get(auctioneer.name()).group()));
    }

    /** Reads all logs, and adds a frame if anything has changed. */
    void record(long atMs) {
        logs.replaceAll((name, log) ->
                world.node(name).isAlive() ? log : new Log(log.group(), log.auctionId(), Role.CRASHED, log.bids()));
        world.livingNodes().forEach(this::read);
        addFrame(atMs);
    }

    /** Adds a frame in which the nominee still has its own log, although it has just adopted another. */
    void recordBefore(Adoption adoption, long atMs) {
        Log own = beforeAdoption.get(adoption.nominee());
        if (own != null) {
            logs.put(adoption.nominee(), new Log(own.group(), own.auctionId(), Role.NOMINATED, own.bids()));
        }
        addFrame(atMs);
    }

    private void addFrame(long atMs) {
        List<LogFrame.Replica> replicas = new ArrayList<>();
        logs.forEach((name, log) ->
                replicas.add(new LogFrame.Replica(name, log.group(), log.auctionId(), log.role().word, entries(log))));
        LogFrame last = frames.isEmpty() ? null : frames.get(frames.size() - 1);
        boolean sameCaption = last != null && last.caption().equals(caption);
        if (replicas.isEmpty() || sameCaption && last.replicas().equals(replicas)) {
            return;
        }
        boolean electing = logs.values().stream().anyMatch(log -> log.role() == Role.NOMINATED);
        if (sameCaption && !electing && atMs < last.atMs() + SAME_FRAME_MS && last.atMs() > electingMs) {
            frames.remove(frames.size() - 1);
        }
        electingMs = electing ? atMs : electingMs;
        frames.add(new LogFrame(atMs, caption, replicas));
    }

    private void read(SimulatedNode node) {
        var group = node.inside().auctionGroup();
        if (group == null || node.inside().auctionId() == null) {
            return;
        }
        // Two sides of a partition give their auctions the same ID and number, but the opening commands differ.
        Optional<LogEntry> opening = LongStream.rangeClosed(1, group.lastIndex())
                .mapToObj(group::entry)
                .filter(entry -> entry != null && entry.kind() == LogEntry.Kind.COMMAND)
                .findFirst();
        if (opening.isEmpty()) {
            return;
        }
        Role role =
                switch (group.status().role()) {
                    case SERVING -> Role.AUCTIONEER;
                    case CANDIDATE, LEADER -> Role.NOMINATED;
                    default -> Role.FOLLOWER;
                };
        Log log = new Log(opening.get().checksum(), node.inside().auctionId(), role, LoggedBid.in(world, node));
        logs.put(node.name(), log);
        if (role != Role.NOMINATED) {
            beforeAdoption.put(node.name(), log);
        }
    }

    private List<Entry> entries(Log log) {
        List<Entry> entries = new ArrayList<>();
        accepted.forEach((bid, group) -> {
            if (group == log.group() && !log.bids().contains(bid)) {
                entries.add(new Entry(bid.index(), bid.label(), State.MISSING));
            }
        });
        log.bids()
                .forEach(bid -> entries.add(new Entry(
                        bid.index(), bid.label(), accepted.containsKey(bid) ? State.ACCEPTED : State.STORED)));
        entries.sort(Comparator.comparingLong(Entry::index));
        return entries;
    }

    /** Follows a failover. When the nominee has adopted a log, it explains the choice if that concerns a bid. */
    Optional<Adoption> observe(TraceEvent event) {
        if (!event.isFrom(TraceProtocol.REPLICATION)) {
            return Optional.empty();
        }
        switch (event.type()) {
            case CANDIDATE -> {
                fetching.remove(event.node());
                lateForChoice.remove(event.node());
            }
            case FETCH_SENT -> fetching.add(event.node());
            case PROMISE_RECEIVED -> {
                if (fetching.contains(event.node())) {
                    lateForChoice
                            .computeIfAbsent(event.node(), node -> new HashSet<>())
                            .add(event.peer());
                }
            }
            case PROMISED -> {
                return explainAdoption(event);
            }
            default -> {
                // No other event bears on the choice.
            }
        }
        return Optional.empty();
    }

    private Optional<Adoption> explainAdoption(TraceEvent promised) {
        String nominee = world.nameOf(promised.node());
        Set<Uid> late = lateForChoice.getOrDefault(promised.node(), Set.of());
        List<String> promisers = promised.facts().parties().stream()
                .filter(uid -> !late.contains(uid))
                .map(world::nameOf)
                .sorted()
                .toList();
        return accepted.keySet().stream()
                .filter(bid -> logs.containsKey(nominee)
                        && accepted.get(bid) == logs.get(nominee).group())
                .filter(bid -> promisers.stream().anyMatch(name -> !had(name, bid)))
                .findFirst()
                .map(bid -> new Adoption(
                        nominee,
                        nominee + " compares the logs of the only "
                                + (promisers.size() == 1 ? "node that has" : promisers.size() + " nodes that have")
                                + " answered so far: " + holders(promisers, bid) + ".",
                        tie(promisers, bid, nominee) + nominee + " adopts a log "
                                + (LoggedBid.in(world, world.node(nominee)).contains(bid) ? "with" : "without")
                                + " the bid."));
    }

    private String tie(List<String> promisers, LoggedBid bid, String nominee) {
        long having = promisers.stream().filter(name -> had(name, bid)).count();
        boolean isKept = LoggedBid.in(world, world.node(nominee)).contains(bid);
        return 2 * having == promisers.size() && !isKept && !tieBreak.isEmpty() ? tieBreak + " " : "";
    }

    private String holders(List<String> promisers, LoggedBid bid) {
        List<String> having = promisers.stream().filter(name -> had(name, bid)).toList();
        List<String> lacking =
                promisers.stream().filter(name -> !having.contains(name)).toList();
        String entry = bid.phrase() + " #" + bid.index();
        return having.isEmpty()
                ? "none of them (" + String.join(", ", lacking) + ") has " + entry
                : "they differ, " + having.size() + " with " + entry + " (" + String.join(", ", having) + ") and "
                        + lacking.size() + " without (" + String.join(", ", lacking) + ")";
    }

    private boolean had(String name, LoggedBid bid) {
        return beforeAdoption.containsKey(name)
                && beforeAdoption.get(name).bids().contains(bid);
    }

    List<LogFrame> frames() {
        return frames;
    }
}
