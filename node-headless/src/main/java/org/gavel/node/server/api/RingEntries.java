package org.gavel.node.server.api;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.membership.ViewPayload;
import org.gavel.protocol.monitor.EntrySummary;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/** Finds the joins, evictions and starts among the entries of the ring's log. */
final class RingEntries {
    /** Each view is compared with the one before it and the one after it. */
    private static final int VIEWS_MAX = 4;

    private final Map<Long, Optional<List<NodeRef>>> views = BoundedCollections.map(VIEWS_MAX);

    static EntrySummary ofOutcome(byte[] json) {
        try {
            RingOutcome outcome = json == null ? null : RingOutcome.fromJson(json);
            boolean starts =
                    outcome != null && outcome.type().equals("claim") && outcome.accepted() && !outcome.repeat();
            return starts ? new EntrySummary(EntrySummary.START, null, null) : EntrySummary.COMMAND;
        } catch (MalformedException e) {
            return EntrySummary.COMMAND;
        }
    }

    /** Returns nothing if the configuration keeps the members, or the log no longer has the one before it. */
    Optional<EntrySummary> change(ReplicatedGroup log, LogEntry entry) {
        LogEntry previous = log.entry(entry.index() - 1);
        while (previous != null && previous.kind() != LogEntry.Kind.CONFIG) {
            previous = log.entry(previous.index() - 1);
        }
        return Optional.ofNullable(previous).flatMap(this::members).flatMap(before -> members(entry)
                .flatMap(after -> difference(EntrySummary.ADMIT, after, before)
                        .or(() -> difference(EntrySummary.EVICT, before, after))));
    }

    private static Optional<EntrySummary> difference(String kind, List<NodeRef> these, List<NodeRef> without) {
        Set<PeerId> known = without.stream().map(NodeRef::peer).collect(Collectors.toSet());
        List<NodeRef> rest =
                these.stream().filter(node -> !known.contains(node.peer())).toList();
        return rest.stream()
                .findFirst()
                .map(node -> new EntrySummary(
                        kind, null, rest.size() == 1 ? node.uid().toString() : null));
    }

    /** Returns the members in a configuration's payload, or none if it is malformed. */
    static List<NodeRef> members(String payload) {
        try {
            return ViewPayload.read(payload).nodes();
        } catch (MalformedException e) {
            return List.of();
        }
    }

    private Optional<List<NodeRef>> members(LogEntry entry) {
        return views.computeIfAbsent(entry.checksum(), key -> {
            try {
                return Optional.of(
                        ViewPayload.read(Configuration.of(entry).payload()).nodes());
            } catch (MalformedException e) {
                return Optional.empty();
            }
        });
    }
}
