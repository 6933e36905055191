package org.gavel.node.server.api;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * Says who joins or leaves a group with a configuration entry, and who gains or loses a vote.
 *
 * @param members reads the members from a configuration's payload
 */
record ConfigurationChanges(Function<String, List<NodeRef>> members) {
    private static final int NAMES_MAX = 3;

    /** Returns the changes, or the members and voters of the first configuration. */
    List<String> of(ReplicatedGroup log, LogEntry entry) {
        Configuration previous = log.configurationBefore(entry);
        try {
            Configuration after = Configuration.of(entry);
            return (previous == null
                            ? Stream.concat(
                                    clause(members.apply(after.payload()), "is the member", "are the members"),
                                    clause(voters(after), "is the voter", "are the voters"))
                            : between(previous, after))
                    .toList();
        } catch (MalformedException e) {
            return List.of();
        }
    }

    private Stream<String> between(Configuration before, Configuration after) {
        List<NodeRef> were = members.apply(before.payload());
        List<NodeRef> are = members.apply(after.payload());
        List<NodeRef> left = without(were, are);
        return Stream.of(
                        clause(left, "leaves", "leave"),
                        clause(without(are, were), "joins", "join"),
                        clause(without(without(voters(before), voters(after)), left), "stops voting", "stop voting"),
                        clause(without(voters(after), voters(before)), "becomes a voter", "become voters"))
                .flatMap(Function.identity());
    }

    private static List<NodeRef> voters(Configuration configuration) {
        return configuration.acceptors().stream().map(Acceptor::node).toList();
    }

    private static List<NodeRef> without(List<NodeRef> these, List<NodeRef> those) {
        return these.stream()
                .filter(node -> those.stream().noneMatch(other -> other.peer().equals(node.peer())))
                .toList();
    }

    private static Stream<String> clause(List<NodeRef> nodes, String ofOne, String ofSeveral) {
        String names = nodes.stream().limit(NAMES_MAX).map(NodeRef::name).collect(Collectors.joining(", "));
        String others = nodes.size() > NAMES_MAX ? " and " + (nodes.size() - NAMES_MAX) + " more" : "";
        return nodes.isEmpty()
                ? Stream.empty()
                : Stream.of(names + others + " " + (nodes.size() == 1 ? ofOne : ofSeveral));
    }
}
