package org.gavel.protocol.monitor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.GroupMember.Vote;
import org.gavel.protocol.monitor.Observation.Observer;
import org.gavel.protocol.monitor.Observation.Sighting;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.replication.Replicas;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.Trust;

/**
 * Merges the reports of a group into its account, for nodes and apps alike. The most up-to-date table of replicas names
 * the voters. They are counted as the leader reaches them, or, if that is no quorum, as the voter that reaches the most
 * does. A viewpoint of NOBODY is the observer's own.
 *
 * <p>Each replica says what it believes in a {@code GroupReport}: its state, its leader and epoch, and its table of
 * replicas with the tally of the epoch's quorum. The app merges the reports in the statuses. The node that answers
 * clients merges its own with those that replicas without a working leader send at every heartbeat
 * ({@code CopyReport}). A group is paused only if the voters that are out of sight cannot be a quorum, and is otherwise
 * unknown. The remedy is the least that restores a quorum in every configuration. It loses data only if no restart can
 * help.
 */
public final class Accounting {
    /**
     * The group that is accounted for.
     *
     * @param auctionId empty for the ring
     * @param number 0 if its nodes do not report it
     */
    public record Group(String auctionId, long number, String title) {
        public static final Group RING = new Group("", Links.RING_GROUP, "");
    }

    private final Group group;
    private final Map<Uid, GroupReport> reports;
    private final Observation seen;
    private final Uid leader;
    /** This is null if no report has one. */
    private final Replicas table;

    private final Map<Uid, Replicas.Row> rows = new LinkedHashMap<>();
    private final List<List<Uid>> configurations;
    private final boolean countsDoubtful;

    private Accounting(Group group, Beliefs beliefs, Observation seen) {
        this.group = group;
        this.seen = seen;
        reports = beliefs.reports();
        leader = reports.keySet().stream()
                .filter(node -> reports.get(node).leads() && responds(node) && !beliefs.isDeposed(reports.get(node)))
                .max(Comparator.comparingLong(node -> reports.get(node).epoch()))
                .orElse(Uid.NOBODY);
        table = tableOf(leader)
                .or(() -> reports.keySet().stream()
                        .filter(node -> tableOf(node).isPresent())
                        .max(Comparator.comparingLong(this::commitIndex).thenComparing(this::responds))
                        .flatMap(this::tableOf))
                .orElse(null);
        if (table != null) {
            table.rows().forEach(row -> rows.putIfAbsent(row.id(), row));
        }
        configurations = table == null ? List.of(List.copyOf(reports.keySet())) : votersIn(table);
        Set<Uid> voters = voters(Uid.NOBODY);
        countsDoubtful = leader.isNobody() && voters.stream().allMatch(this::responds) && canResolveDoubt(voters);
    }

    /** Returns the account. It depends on nothing but the arguments. */
    public static GroupAccount merge(Group group, Beliefs beliefs, Observation seen) {
        return new Accounting(group, beliefs, seen).account();
    }

    private GroupAccount account() {
        if (claimsToServe()) {
            GroupAccount serving = count(leader, GroupState.SERVING, Remedy.NONE);
            if (!serving.lacksQuorum() || !serving.isCounted()) {
                return serving;
            }
        }
        Set<Uid> voters = voters(Uid.NOBODY);
        Uid best = reports.keySet().stream()
                .filter(node -> responds(node) && voters.contains(node))
                .map(node -> Map.entry(node, reached(voters, node)))
                .max(Map.Entry.<Uid, Long>comparingByValue().thenComparing(each -> commitIndex(each.getKey())))
                .map(Map.Entry::getKey)
                .orElse(Uid.NOBODY);
        GroupAccount counted = count(best, GroupState.ELECTING, Remedy.NONE);
        if (!counted.lacksQuorum()) {
            return isLeaderHidden() ? count(best, GroupState.UNKNOWN, Remedy.NONE) : counted;
        }
        return count(
                best,
                mayServeUnseen(counted) ? GroupState.UNKNOWN : GroupState.PAUSED,
                // The nodes that such a watcher misses may be healthy.
                seen.observer() == Observer.CUT_OFF_WATCHER ? Remedy.NONE : remedy(best));
    }

    private boolean claimsToServe() {
        return !leader.isNobody() && !reports.get(leader).isPaused();
    }

    /** Returns whether followers still hear a leader that the observer does not hear. */
    private boolean isLeaderHidden() {
        return table != null
                && reports.keySet().stream()
                        .filter(node -> responds(node) && reports.get(node).state() == GroupReport.State.FOLLOWING)
                        .anyMatch(node -> {
                            Uid followed = reports.get(node).leader();
                            return !seen.nodes().containsKey(followed)
                                    || ownPresence(followed) == NodePresence.SILENT
                                            && seen.nodes()
                                                    .get(node)
                                                    .vouchesFor()
                                                    .contains(followed);
                        });
    }

    /** A node that was last seen down may have been restarted beyond the same partition as the silent ones. */
    private boolean mayServeUnseen(GroupAccount account) {
        List<GroupMember> unseen = account.voters().stream()
                .filter(voter -> voter.vote() != Vote.LOST && mayBeUnplugged(voter))
                .toList();
        boolean isBlind = seen.observer() == Observer.CUT_OFF_WATCHER
                || unseen.stream().anyMatch(voter -> voter.presence() == NodePresence.SILENT);
        return isBlind && (unseen.size() >= account.needed() || isLeaderHidden() || claimsToServe());
    }

    private boolean mayBeUnplugged(GroupMember member) {
        return member.presence() == NodePresence.SILENT
                || member.presence() == NodePresence.DOWN && seen.mayBeUnplugged(member.uid());
    }

    private Remedy remedy(Uid viewpoint) {
        Set<Uid> voters = voters(viewpoint);
        List<GroupMember> all = members(voters, viewpoint);
        boolean needsAll = table == null || !table.namesVoters();
        List<Remedy.Need> needs = new ArrayList<>();
        for (List<Uid> configuration : configurations(viewpoint)) {
            List<GroupMember> trusted = all.stream()
                    .filter(one -> configuration.contains(one.uid()) && one.vote() == Vote.VOTES)
                    .toList();
            int needed = needed(configuration);
            needs.add(
                    trusted.size() < needed && canResolveDoubt(voters)
                            ? new Remedy.Need(
                                    all.stream().filter(GroupMember::isVoter).toList(), voters.size())
                            : new Remedy.Need(trusted, needsAll ? Math.max(needed, trusted.size()) : needed));
        }
        List<Uid> known =
                Stream.concat(voters.stream(), reports.keySet().stream()).toList();
        boolean isSplit =
                known.stream().anyMatch(one -> known.stream().anyMatch(other -> seen.areSeparated(one, other)));
        return Remedy.of(needs, isSplit, this::mayBeUnplugged);
    }

    // ---------------------------------------------------------------- voters

    private Optional<Replicas> tableOf(Uid node) {
        return Optional.ofNullable(reports.get(node)).map(GroupReport::replicas);
    }

    private long commitIndex(Uid node) {
        return reports.get(node).commitIndex();
    }

    private static List<List<Uid>> votersIn(Replicas replicas) {
        return replicas.voters().stream()
                .map(voters -> voters.stream().map(Uid::parseHex).toList())
                .toList();
    }

    /** A voter that has missed a commit also needs a quorum of the earlier voters in its own table. */
    private List<List<Uid>> configurations(Uid viewpoint) {
        return tableOf(viewpoint)
                .filter(own -> own != table)
                .map(own -> Stream.concat(configurations.stream(), votersIn(own).stream())
                        .distinct()
                        .toList())
                .orElse(configurations);
    }

    private Set<Uid> voters(Uid viewpoint) {
        return configurations(viewpoint).stream().flatMap(List::stream).collect(Collectors.toSet());
    }

    /** Without a leader, only a replica itself may know that its log is doubtful or has been replaced. */
    private Replicas.Log log(Uid voter) {
        Replicas.Row row = rows.get(voter);
        if (row == null) {
            return Replicas.Log.TRUSTED;
        }
        // A node without a report may be about to get the log, but only from a replica that is running.
        boolean hasNone = seen.observer() != Observer.NODE
                && !group.auctionId().isEmpty()
                && responds(voter)
                && reports.keySet().stream().noneMatch(this::responds);
        if (hasNone || row.state() == Replicas.Log.LOST || row.inMemory() && ownPresence(voter) == NodePresence.DOWN) {
            return Replicas.Log.LOST;
        }
        return claimsToServe() || !responds(voter) || !reports.containsKey(voter)
                ? row.state()
                : reports.get(voter)
                        .rows()
                        .filter(own ->
                                own.uid().equals(row.uid()) && own.logId().equals(row.logId()))
                        .findFirst()
                        .orElse(row)
                        .state();
    }

    private boolean canResolveDoubt(Set<Uid> voters) {
        List<Replicas.Log> logs = voters.stream().map(this::log).toList();
        return !logs.contains(Replicas.Log.LOST)
                && Quorum.resolvesDoubt(logs.stream()
                        .map(log -> switch (log) {
                            case TRUSTED -> Trust.TRUSTED;
                            case MOVED -> Trust.CONFIRMED;
                            case DOUBTFUL, LOST -> Trust.DOUBTFUL;
                        })
                        .toList());
    }

    private Vote vote(Uid voter) {
        return switch (log(voter)) {
            case TRUSTED -> Vote.VOTES;
            case DOUBTFUL, MOVED -> countsDoubtful ? Vote.VOTES : Vote.DOUBTFUL;
            case LOST -> Vote.LOST;
        };
    }

    // ---------------------------------------------------------------- counting

    /** Counts the configuration that is closest to losing its quorum. */
    private GroupAccount count(Uid viewpoint, GroupState state, Remedy remedy) {
        List<Uid> voters = Collections.min(
                configurations(viewpoint), Comparator.comparingLong(one -> reached(one, viewpoint) - needed(one)));
        return new GroupAccount(
                group.auctionId(),
                group.number(),
                group.title(),
                state,
                leader,
                members(Set.copyOf(voters), viewpoint),
                needed(voters),
                table != null,
                remedy);
    }

    private int needed(List<Uid> voters) {
        return table != null && configurations.equals(List.of(voters))
                ? table.needed()
                : Quorum.majorityOf(voters.size());
    }

    private long reached(Collection<Uid> voters, Uid viewpoint) {
        Set<Uid> givenUp = presumedDead(viewpoint);
        return voters.stream()
                .filter(voter ->
                        presence(voter, viewpoint, givenUp) == NodePresence.RESPONDING && vote(voter) == Vote.VOTES)
                .count();
    }

    private List<GroupMember> members(Set<Uid> voters, Uid viewpoint) {
        Set<Uid> givenUp = presumedDead(viewpoint);
        return Stream.concat(
                        voters.stream(),
                        Stream.concat(Stream.of(leader), rows.keySet().stream()).filter(this::responds))
                .distinct()
                .map(node -> member(
                        node, voters.contains(node) ? vote(node) : progress(node), presence(node, viewpoint, givenUp)))
                .sorted(Comparator.comparing(
                                (GroupMember member) -> !member.uid().equals(leader))
                        .thenComparing(GroupMember::name)
                        .thenComparing(GroupMember::uid))
                .toList();
    }

    private Vote progress(Uid learner) {
        boolean isBehind = !leader.isNobody()
                && rows.containsKey(learner)
                && rows.get(learner).matchIndex() < commitIndex(leader);
        return isBehind ? Vote.CATCHING_UP : Vote.NONE;
    }

    private GroupMember member(Uid node, Vote vote, NodePresence presence) {
        Sighting sighting = seen.nodes().get(node);
        String name = sighting != null
                ? sighting.name()
                : Optional.ofNullable(rows.get(node))
                        .map(Replicas.Row::owner)
                        .map(owner -> PlainText.line(owner.name()))
                        .orElse(node.shortForm());
        return new GroupMember(
                node, name, vote, presence, Optional.empty(), sighting == null ? 0 : sighting.seenMsAgo());
    }

    // ---------------------------------------------------------------- presence

    private NodePresence ownPresence(Uid node) {
        Sighting sighting = seen.nodes().get(node);
        return sighting == null ? NodePresence.SILENT : sighting.presence();
    }

    private boolean responds(Uid node) {
        return ownPresence(node) == NodePresence.RESPONDING;
    }

    /** A follower reports no table, and reaches what its leader does. */
    private Set<Uid> presumedDead(Uid viewpoint) {
        Uid witness = viewpoint.isNobody() || tableOf(viewpoint).isPresent()
                ? viewpoint
                : reports.get(viewpoint).leader();
        return !responds(witness) || !reports.containsKey(witness) || seen.areSeparated(witness, viewpoint)
                ? Set.of()
                : reports.get(witness)
                        .rows()
                        .filter(row -> !row.up())
                        .map(Replicas.Row::id)
                        .collect(Collectors.toSet());
    }

    private NodePresence presence(Uid node, Uid viewpoint, Set<Uid> givenUp) {
        if (!responds(node)) {
            return ownPresence(node);
        }
        if (table != null && seen.observer() != Observer.NODE && !reports.containsKey(node)) {
            return NodePresence.STARTING;
        }
        return seen.areSeparated(viewpoint, node) || givenUp.contains(node)
                ? NodePresence.CUT_OFF
                : NodePresence.RESPONDING;
    }
}
