package org.gavel.node.server.account;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.context.MembershipPolicy;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.AccountWords;
import org.gavel.protocol.monitor.Accounting;
import org.gavel.protocol.monitor.Beliefs;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.NodePresence;
import org.gavel.protocol.monitor.Observation;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.replication.Replicas;

/**
 * Gives {@link Accounting} what one node knows about the others.
 *
 * @param ring the last state of the ring that this node knows, or null
 * @param isReachable whether a member of that ring is believed to be reachable
 * @param isKeptDown whether a node's supervisor has said so
 */
public record NodeObserver(
        NodeContext context, RingState ring, Predicate<NodeRef> isReachable, Predicate<Uid> isKeptDown) {

    public GroupAccount account(Accounting.Group group, Map<NodeRef, GroupReport> received) {
        Map<Uid, GroupReport> reports = new TreeMap<>();
        Map<Uid, NodeRef> nodes = new TreeMap<>();
        received.forEach((from, report) -> {
            reports.put(from.uid(), report);
            nodes.putIfAbsent(from.uid(), from);
            report.rows().forEach(row -> nodes.put(row.id(), row.node()));
        });
        Stream.ofNullable(ring)
                .flatMap(state -> state.view().nodes().stream())
                .forEach(member -> nodes.put(member.uid(), member));
        Map<Uid, List<Replicas.Row>> rows =
                reports.values().stream().flatMap(GroupReport::rows).collect(Collectors.groupingBy(Replicas.Row::id));
        Iterator<String> names =
                MissingNodes.each(List.copyOf(nodes.values()), ring).iterator();
        Map<Uid, Observation.Sighting> sightings = new HashMap<>();
        nodes.forEach((uid, node) -> sightings.put(
                uid,
                new Observation.Sighting(
                        names.next(),
                        context.machineOf(node).toString(),
                        presence(node, reports.containsKey(uid), rows.getOrDefault(uid, List.of())),
                        0,
                        context.partition().contains(uid) ? Set.of() : Set.copyOf(context.partition()),
                        Set.of())));
        return Accounting.merge(group, new Beliefs(reports), new Observation(Observation.Observer.NODE, sightings));
    }

    /**
     * The replicas monitor each other, and this node may monitor none of them. They count a node without a log as dead.
     */
    private NodePresence presence(NodeRef node, boolean hasReported, List<Replicas.Row> rows) {
        boolean isMember = ring != null && ring.view().contains(node.peer());
        boolean isVouchedFor = hasReported || rows.stream().anyMatch(Replicas.Row::up);
        boolean responds = isMember
                ? isReachable.test(node)
                        && (isVouchedFor || rows.stream().allMatch(row -> row.state() == Replicas.Log.LOST))
                : isVouchedFor;
        if (context.isSelf(node) || responds && !context.partition().contains(node.uid())) {
            return NodePresence.RESPONDING;
        }
        boolean hasExited = context.health().hasCrashed(node)
                || context.health().of(node.peer()).isGone()
                || rows.stream().anyMatch(Replicas.Row::hasCrashed);
        // A restart beyond a partition would go unnoticed.
        return isKeptDown.test(node.uid()) || hasExited && !context.partition().contains(node.uid())
                ? NodePresence.DOWN
                : NodePresence.SILENT;
    }

    /** Words the remedy for this node's kind of cluster. */
    public String advice(GroupAccount account) {
        return context.policy() == MembershipPolicy.EVENT
                ? AccountWords.eventAdvice(account)
                : AccountWords.advice(account);
    }

    /** Tells a bidder why an auction does not answer, and what helps. Like every notice, it has no final full stop. */
    public String refusal(GroupAccount account) {
        String text = (AccountWords.notice(account) + ". " + advice(account)).strip();
        return text.substring(0, text.length() - 1);
    }
}
