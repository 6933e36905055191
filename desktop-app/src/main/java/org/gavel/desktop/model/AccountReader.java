package org.gavel.desktop.model;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.model.GroupAccount.State;
import org.gavel.desktop.model.GroupMember.Vote;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.NodeStatus.LogReport;
import org.gavel.protocol.monitor.NodeStatus.LogStatus;
import org.gavel.protocol.monitor.Replicas;

/**
 * Works out one {@link GroupAccount}. The most up-to-date table of replicas names the voters. They are counted as the
 * leader reaches them, or, if that is no quorum, as the voter that reaches the most does.
 */
final class AccountReader {
    /** One node's report of its replica. The log and the table may be null. */
    private record Report(NodeView node, LogStatus log, String leader, Replicas table) {
        long commitIndex() {
            return log == null ? 0 : log.commitIndex();
        }

        /** A candidate's epoch has no leader yet, so it deposes nobody. */
        long ledEpoch() {
            return log == null || "candidate".equals(log.role()) ? 0 : log.epoch();
        }

        boolean isPaused() {
            return log != null && log.notice() != null && log.notice().startsWith("paused");
        }
    }

    private final Served group;
    private final String title;
    private final Map<String, NodeView> nodes = new HashMap<>();
    private final Map<String, NodePresence> presences = new HashMap<>();
    private final Map<String, Report> reports = new LinkedHashMap<>();

    private final Optional<Report> leader;
    private final Optional<Report> source;
    private final Map<String, Replicas.Row> rows = new LinkedHashMap<>();

    AccountReader(Served group, String title, List<NodeView> holders, List<NodeView> all, PowerView power) {
        this.group = group;
        this.title = title;
        for (NodeView node : all) {
            nodes.put(node.status().uid(), node);
            presences.put(node.status().uid(), NodePresence.of(node, power));
        }
        holders.forEach(node -> reports.put(node.status().uid(), report(node)));
        leader = reports.values().stream()
                .filter(report -> serves(report) && responds(report) && !isDeposed(report))
                .max(Comparator.comparingLong(Report::ledEpoch));
        source = leader.filter(report -> report.table() != null).or(() -> reports.values().stream()
                .filter(report -> report.table() != null)
                .max(Comparator.comparingLong(Report::commitIndex).thenComparing(this::responds)));
        source.ifPresent(report -> report.table().rows().forEach(row -> rows.putIfAbsent(row.uid(), row)));
    }

    private boolean isOfRing() {
        return group.auctionId().isEmpty();
    }

    private Report report(NodeView node) {
        NodeStatus status = node.status();
        Optional<LogReport> details = Optional.ofNullable(status.details())
                .map(isOfRing() ? NodeStatus.Details::ringLog : NodeStatus.Details::auctionLog);
        return new Report(
                node,
                isOfRing() ? status.ringLog() : status.auction(),
                details.map(LogReport::leader).orElse(""),
                details.map(LogReport::replicas).orElse(null));
    }

    private boolean serves(Report report) {
        return isOfRing() ? report.node().role() == Role.INM : report.node().leadsAuction();
    }

    /** Only its own group's epochs count, because the app may still show the nodes of an earlier cluster. */
    private boolean isDeposed(Report claimant) {
        Stream<String> members = claimant.table() == null
                ? reports.keySet().stream()
                : claimant.table().rows().stream().map(Replicas.Row::uid);
        return members.map(reports::get).anyMatch(report -> report != null && report.ledEpoch() > claimant.ledEpoch());
    }

    private boolean responds(Report report) {
        return presences.get(report.node().status().uid()) == NodePresence.RESPONDING;
    }

    GroupAccount read() {
        Optional<GroupAccount> serving = leader.filter(report -> !report.isPaused())
                .map(report -> count(Optional.of(report), State.SERVING, Remedy.NONE))
                .filter(account -> !account.lacksQuorum() || !account.isCounted());
        if (serving.isPresent()) {
            return serving.get();
        }
        Set<String> voters = voters(Optional.empty());
        Optional<Report> best = reports.values().stream()
                .filter(report -> responds(report)
                        && voters.contains(report.node().status().uid()))
                .map(report -> Map.entry(report, reached(voters, Optional.of(report))))
                .max(Map.Entry.<Report, Long>comparingByValue()
                        .thenComparing(each -> each.getKey().commitIndex()))
                .map(Map.Entry::getKey);
        GroupAccount counted = count(best, State.ELECTING, Remedy.NONE);
        if (!counted.lacksQuorum()) {
            return isLeaderHidden() ? count(best, State.UNKNOWN, Remedy.NONE) : counted;
        }
        return count(best, mayServeUnseen(counted) ? State.UNKNOWN : State.PAUSED, remedy(voters(best), counted, best));
    }

    /** Returns whether followers still hear a leader that the app does not hear. */
    private boolean isLeaderHidden() {
        return source.isPresent()
                && reports.values().stream()
                        .filter(report -> responds(report)
                                && report.table() == null
                                && !report.leader().isEmpty())
                        .anyMatch(report -> !nodes.containsKey(report.leader())
                                || presences.get(report.leader()) == NodePresence.SILENT
                                        && report.node().vouchesFor(nodes.get(report.leader())));
    }

    /** A node that was last seen down counts too, because it may have been restarted beyond the same partition. */
    private boolean mayServeUnseen(GroupAccount account) {
        List<NodePresence> unseen = account.voters().stream()
                .filter(voter -> voter.vote() != Vote.LOST)
                .map(GroupMember::presence)
                .filter(presence -> presence == NodePresence.SILENT || presence == NodePresence.DOWN)
                .toList();
        boolean isBlind =
                unseen.contains(NodePresence.SILENT) || nodes.values().stream().anyMatch(NodeView::isOutOfReach);
        return isBlind
                && (unseen.size() >= account.needed()
                        || isLeaderHidden()
                        || leader.filter(one -> !one.isPaused()).isPresent());
    }

    /**
     * All voters are asked for while they are being changed, or while one is doubtful, because not any choice will do.
     */
    private Remedy remedy(Set<String> voters, GroupAccount counted, Optional<Report> best) {
        List<GroupMember> usable = members(voters, best).stream()
                .filter(member -> member.isVoter() && member.vote() != Vote.LOST)
                .toList();
        boolean needsAll =
                configurations(best).size() > 1 || usable.stream().anyMatch(one -> one.vote() == Vote.DOUBTFUL);
        List<NodeView> known = Stream.concat(voters.stream(), reports.keySet().stream())
                .map(nodes::get)
                .filter(Objects::nonNull)
                .toList();
        boolean isSplit = known.stream().anyMatch(one -> known.stream().anyMatch(one::blocks));
        Remedy remedy = Remedy.of(
                usable, Math.max(counted.needed(), needsAll ? usable.size() : 0), isSplit, this::mayBeUnplugged);
        return remedy.equals(Remedy.NONE) ? Remedy.GIVE_UP : remedy;
    }

    /** Only a responding node shows that its machine is still connected to the others. */
    private boolean mayBeUnplugged(GroupMember member) {
        if (member.presence() != NodePresence.DOWN) {
            return true;
        }
        String host = MachineView.host(nodes.get(member.uid().toString()));
        List<NodeView> neighbours = nodes.values().stream()
                .filter(node -> MachineView.host(node).equals(host))
                .toList();
        return neighbours.size() < nodes.size()
                && neighbours.stream()
                        .noneMatch(node -> presences.get(node.status().uid()).isHeard());
    }

    // ---------------------------------------------------------------- counting

    private List<List<String>> configurations() {
        return source.map(report -> report.table().voters()).orElse(List.of(List.copyOf(reports.keySet())));
    }

    /** A voter that has missed a commit also needs a quorum of the earlier voters in its own table. */
    private List<List<String>> configurations(Optional<Report> from) {
        Stream<List<String>> own = from.map(Report::table).stream().flatMap(table -> table.voters().stream());
        return Stream.concat(configurations().stream(), own).distinct().toList();
    }

    private Set<String> voters(Optional<Report> from) {
        return configurations(from).stream().flatMap(List::stream).collect(Collectors.toSet());
    }

    /** Counts the configuration that is closest to losing its quorum. */
    private GroupAccount count(Optional<Report> from, State state, Remedy remedy) {
        List<String> voters = Collections.min(
                configurations(from), Comparator.comparingLong(one -> reached(one, from) - needed(one)));
        return new GroupAccount(
                group.auctionId(),
                group.group(),
                title,
                state,
                leaderId(),
                members(Set.copyOf(voters), from),
                needed(voters),
                source.isPresent(),
                remedy);
    }

    private Uid leaderId() {
        return leader.map(report -> report.node().uid()).orElse(Uid.NOBODY);
    }

    private int needed(List<String> voters) {
        return source.isPresent() && configurations().equals(List.of(voters))
                ? source.get().table().needed()
                : Quorum.majorityOf(voters.size());
    }

    private long reached(Collection<String> voters, Optional<Report> from) {
        Set<String> givenUp = presumedDead(from);
        return voters.stream()
                .filter(uid -> vote(uid, true) == Vote.VOTES && presence(uid, from, givenUp) == NodePresence.RESPONDING)
                .count();
    }

    private List<GroupMember> members(Set<String> voters, Optional<Report> from) {
        Set<String> givenUp = presumedDead(from);
        Set<String> uids = new HashSet<>(voters);
        leader.ifPresent(report -> uids.add(report.node().status().uid()));
        rows.keySet().stream()
                .filter(uid -> presences.get(uid) == NodePresence.RESPONDING)
                .forEach(uids::add);
        return uids.stream()
                .map(uid -> member(uid, vote(uid, voters.contains(uid)), presence(uid, from, givenUp)))
                .sorted(Comparator.comparing(
                                (GroupMember member) -> !member.uid().equals(leaderId()))
                        .thenComparing(GroupMember::name))
                .toList();
    }

    private GroupMember member(String id, Vote vote, NodePresence presence) {
        Uid uid = Uid.parseHex(id);
        NodeView node = nodes.get(id);
        return new GroupMember(
                uid,
                node == null ? uid.shortForm() : node.name(),
                vote,
                presence,
                Optional.ofNullable(reports.get(id)).map(Report::log),
                node == null ? 0 : node.seenMsAgo());
    }

    private Vote vote(String uid, boolean isVoter) {
        Replicas.Row row = rows.get(uid);
        if (!isVoter) {
            boolean isBehind = row != null
                    && leader.filter(report -> row.matchIndex() < report.commitIndex())
                            .isPresent();
            return isBehind ? Vote.CATCHING_UP : Vote.NONE;
        }
        if (row != null && row.inMemory() && presences.get(uid) == NodePresence.DOWN) {
            return Vote.LOST;
        }
        return switch (row == null ? "" : row.state()) {
            case "lost" -> Vote.LOST;
            case "doubtful", "moved" -> Vote.DOUBTFUL;
            default -> Vote.VOTES;
        };
    }

    /** A follower reports no table, and reaches what its leader does. */
    private Set<String> presumedDead(Optional<Report> from) {
        return from
                .map(report -> report.table() != null ? report : reports.get(report.leader()))
                .filter(report -> responds(report)
                        && !report.node().isSeparatedFrom(from.get().node()))
                .map(Report::table)
                .stream()
                .flatMap(table -> table.rows().stream())
                .filter(row -> !row.up())
                .map(Replicas.Row::uid)
                .collect(Collectors.toSet());
    }

    private NodePresence presence(String uid, Optional<Report> from, Set<String> givenUp) {
        NodePresence own = presences.getOrDefault(uid, NodePresence.SILENT);
        if (own != NodePresence.RESPONDING) {
            return own;
        }
        if (source.isPresent() && (!reports.containsKey(uid) || reports.get(uid).log() == null)) {
            return NodePresence.STARTING;
        }
        boolean isSeparated = from.filter(report -> report.node().isSeparatedFrom(nodes.get(uid)))
                .isPresent();
        return isSeparated || givenUp.contains(uid) ? NodePresence.CUT_OFF : own;
    }
}
