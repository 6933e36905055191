package org.gavel.desktop.screens.election;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.model.Accounts;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.log.LogCell;
import org.gavel.desktop.model.log.ReportedLog;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.GroupMember;
import org.gavel.protocol.monitor.NodePresence;
import org.gavel.protocol.monitor.NodeStatus.LogStatus;
import org.gavel.protocol.monitor.Remedy;
import org.gavel.protocol.replication.GroupStatus;

/**
 * Keeps the votes and logs of an electing group at the step on show. The nodes' reports at that instant may already
 * contain the winner's first entries and its new voters.
 *
 * @param view the cluster as it is drawn in the step
 * @param isDecided whether the step shows the new leader
 */
record StepAccounts(ClusterView view, ElectionScript script, boolean isDecided) {
    private static final Set<GroupStatus.Role> LEADING = Set.of(GroupStatus.Role.LEADER, GroupStatus.Role.SERVING);

    /**
     * Returns the accounts for the step.
     *
     * @param origin the accounts just before the election ended
     */
    Accounts project(Accounts origin) {
        UnaryOperator<GroupAccount> atStep = account -> isElecting(account) ? rewind(account, origin) : account;
        return new Accounts(
                atStep.apply(view.accounts().ring()),
                view.accounts().auctions().stream().map(atStep).toList());
    }

    /** An election has consequences to hide once its events or, if those are late, the statuses name a winner. */
    private boolean isElecting(GroupAccount account) {
        return account.isOfRing() == script.isOfRing()
                && account.auctionId().equals(script.auctionId())
                && (script.isFinished()
                        ? account.member(script.leader()).isPresent()
                        : newEpoch(account).isPresent());
    }

    /** Returns the epoch that this election began, if a member already leads it. */
    private Optional<Long> newEpoch(GroupAccount account) {
        return account.members().stream()
                .filter(member -> script.nominees().contains(member.uid())
                        || member.uid().equals(script.former()) && member.presence() == NodePresence.RESPONDING)
                .flatMap(member -> member.log().stream())
                .filter(log -> LEADING.contains(log.role()) && log.epoch() > script.formerEpoch())
                .map(LogStatus::epoch)
                .max(Long::compare);
    }

    /** The earlier voters elected the winner, if the app saw them. */
    private GroupAccount rewind(GroupAccount now, Accounts origin) {
        GroupState state = isDecided ? GroupState.SERVING : GroupState.ELECTING;
        return Stream.concat(origin.all().filter(this::isElecting), Stream.of(now))
                .map(before -> withVotersOf(before, now, state, Remedy.NONE))
                .filter(account -> !account.lacksQuorum())
                .findFirst()
                .orElseGet(() -> withoutQuorum(now));
    }

    /** A step that lacked a quorum is shown without one, and also without the winner's entries. */
    private GroupAccount withoutQuorum(GroupAccount now) {
        return isDecided || newEpoch(now).isEmpty()
                ? now
                : withVotersOf(now, now, now.lacksQuorum() ? now.state() : GroupState.PAUSED, now.remedy());
    }

    private GroupAccount withVotersOf(GroupAccount before, GroupAccount now, GroupState state, Remedy remedy) {
        return new GroupAccount(
                now.auctionId(),
                now.group(),
                now.title(),
                state,
                isDecided ? script.leader() : Uid.NOBODY,
                before.members().stream().map(member -> member(member, now)).toList(),
                before.needed(),
                before.isCounted(),
                remedy);
    }

    private GroupMember member(GroupMember before, GroupAccount now) {
        Optional<GroupMember> current = now.member(before.uid());
        Optional<NodeView> node = view.node(before.uid());
        NodePresence presence = current.map(GroupMember::presence)
                .or(() -> node.map(one -> one.presence(view.power())).filter(own -> own != NodePresence.RESPONDING))
                .orElse(before.presence());
        boolean hasCrashed = before.uid().equals(script.former())
                && script.cause() == Cause.ENDED
                && node.filter(one -> one.health().isLiving()).isEmpty();
        return new GroupMember(
                before.uid(),
                before.name(),
                before.vote(),
                hasCrashed ? NodePresence.DOWN : presence,
                current.filter(one -> isDecided)
                        .flatMap(GroupMember::log)
                        .map(log -> untilNewEpoch(before.log().orElse(log), log))
                        .or(() -> before.log().map(log -> newEpoch(now)
                                .map(epoch -> beforeEpoch(log, epoch))
                                .orElse(log))),
                node.map(NodeView::seenMsAgo).orElse(before.seenMsAgo()));
    }

    /** Ends a log before the winner's first entry. */
    private static LogStatus beforeEpoch(LogStatus log, long epoch) {
        Map<Boolean, List<LogCell>> byAge =
                cells(log).collect(Collectors.partitioningBy(cell -> Long.parseLong(cell.epoch()) < epoch));
        return byAge.get(false).isEmpty()
                ? log
                : ending(log, byAge.get(false).get(0).index() - 1, byAge.get(true));
    }

    /**
     * Ends a log at the winner's first entry. The earlier report supplies the entries that have left the tail since.
     */
    private static LogStatus untilNewEpoch(LogStatus before, LogStatus now) {
        Optional<LogCell> first = cells(now)
                .filter(cell -> cell.epoch().equals(Long.toString(now.epoch())))
                .findFirst()
                .filter(cell -> cell.index() > before.commitIndex());
        if (first.isEmpty()) {
            return now;
        }
        long end = first.get().index();
        Map<Long, LogCell> entries = new TreeMap<>();
        Stream.concat(cells(before).filter(cell -> cell.index() <= before.commitIndex()), cells(now))
                .filter(cell -> cell.index() <= end)
                .forEach(cell -> entries.put(cell.index(), cell));
        return ending(now, end, entries.values());
    }

    private static LogStatus ending(LogStatus log, long end, Collection<LogCell> entries) {
        return new LogStatus(
                log.role(),
                log.epoch(),
                end,
                Math.min(end, log.commitIndex()),
                entries.stream()
                        .map(cell -> cell.label() + (cell.index() <= log.commitIndex() ? "+" : "-"))
                        .toList(),
                log.notice(),
                entries.stream().map(LogCell::summary).toList(),
                null);
    }

    private static Stream<LogCell> cells(LogStatus log) {
        return ReportedLog.of(log).cells().values().stream();
    }
}
