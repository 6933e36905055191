package org.gavel.node.server.api;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.node.server.state.directory.DirectoryCommand;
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
    private RingEntries() {}

    static EntrySummary ofOutcome(byte[] json) {
        try {
            RingOutcome outcome = json == null ? null : RingOutcome.fromJson(json);
            boolean starts = outcome != null
                    && outcome.type().equals(RingCommand.typeOf(DirectoryCommand.Claim.class))
                    && outcome.accepted()
                    && !outcome.repeat();
            return starts ? new EntrySummary(EntrySummary.START, null, null) : EntrySummary.COMMAND;
        } catch (MalformedException e) {
            return EntrySummary.COMMAND;
        }
    }

    /** Returns nothing if the configuration keeps the members. Every replica that has the entry gives one answer. */
    static Optional<EntrySummary> change(ReplicatedGroup log, LogEntry entry) {
        Configuration previous = log.configurationBefore(entry);
        List<NodeRef> before = previous == null ? List.of() : members(previous.payload());
        try {
            List<NodeRef> after = ViewPayload.in(entry).nodes();
            return difference(EntrySummary.ADMIT, after, before)
                    .or(() -> difference(EntrySummary.EVICT, before, after));
        } catch (MalformedException e) {
            return Optional.empty();
        }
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
}
