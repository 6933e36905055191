package org.gavel.protocol.monitor;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.replication.GroupReport;

/** The reports of a group's nodes, which may disagree about its leader. */
public record Beliefs(Map<Uid, GroupReport> reports) {
    public static final Beliefs NONE = new Beliefs(Map.of());

    /**
     * A leader that some nodes name.
     *
     * @param leader NOBODY stands for the nodes that name none
     */
    public record Claim(Uid leader, int by) {}

    /** Returns the most named leader first. */
    public List<Claim> claims() {
        Map<Uid, Integer> counts = new TreeMap<>();
        reports.values().forEach(report -> counts.merge(report.leader(), 1, Integer::sum));
        return counts.entrySet().stream()
                .map(each -> new Claim(each.getKey(), each.getValue()))
                .sorted(Comparator.comparingInt(Claim::by).reversed())
                .toList();
    }

    /** Returns whether all nodes name the same leader. */
    public boolean agreed() {
        List<Claim> claims = claims();
        return claims.size() == 1 && !claims.get(0).leader().isNobody();
    }

    /** Returns the nodes that believe that they lead. */
    public Set<Uid> claimants() {
        return reports.keySet().stream()
                .filter(node -> reports.get(node).leads())
                .collect(Collectors.toSet());
    }

    /** Returns whether this is the report of a leader, although another node leads a later epoch. */
    public boolean hasSuccessor(GroupReport claim) {
        return claim.leads()
                && reports.values().stream().anyMatch(other -> other.leads() && other.epoch() > claim.epoch());
    }

    /** Only a leader's own replicas can depose it, because the reports may include those of an earlier cluster. */
    boolean isDeposed(GroupReport claim) {
        Stream<GroupReport> members = claim.replicas() == null
                ? reports.values().stream()
                : claim.rows().map(row -> reports.get(row.id()));
        return members.anyMatch(report -> report != null && report.ledEpoch() > claim.ledEpoch());
    }

    /** Returns the beliefs as they would be if each node that names one of these leaders named the other instead. */
    public Beliefs replacing(Set<Uid> leaders, Uid other) {
        Map<Uid, GroupReport> changed = new LinkedHashMap<>(reports);
        changed.replaceAll((node, own) -> leaders.contains(own.leader())
                ? new GroupReport(own.state(), other, own.epoch(), own.commitIndex(), own.replicas())
                : own);
        return new Beliefs(changed);
    }
}
