package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.faults.DeposedLeader;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.model.log.LogCell;
import org.gavel.desktop.model.log.ReportedLog;
import org.gavel.desktop.screens.ring.NodeWords;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.GroupMember;
import org.gavel.protocol.monitor.NodePresence;
import org.gavel.protocol.monitor.NodeStatus.LogStatus;
import org.gavel.protocol.text.Plurals;

/**
 * What the panel "Votes and logs" says about one group.
 *
 * @param deposed the leaders that have not heard of their successors
 * @param others counts the replicas that have no row; empty if all have one
 * @param reason names the first entry at which the logs differ, or explains the group's present state
 */
record VotesModel(
        VoteCount count, LogColumns columns, List<Row> rows, List<Row> deposed, String others, String reason) {
    /**
     * An auction has this many replicas while one is being replaced. A larger group shows only the rows that differ.
     */
    static final int ROWS_MAX = 5;

    private static final int NAMES_MAX = 3;

    private static final Comparator<ReportedLog> MOST_UP_TO_DATE = Comparator.comparingLong(
                    (ReportedLog log) -> log.epochAt(log.last()))
            .thenComparingLong(ReportedLog::last)
            .reversed()
            .thenComparingLong(ReportedLog::first);

    /**
     * One replica.
     *
     * @param tone the style class of its standing
     * @param note stands in for the cells if it has none of the entries on show; otherwise empty
     */
    record Row(
            Uid uid,
            String name,
            Kind kind,
            String standing,
            String tone,
            LogColumns columns,
            List<EntryCell> cells,
            String note) {}

    private static final VotesModel NO_REPLICAS = new VotesModel(
            VoteCount.NONE,
            LogColumns.NONE,
            List.of(),
            List.of(),
            "",
            "No node in reach has this auction's log. It has ended, or has yet to begin.");

    /** @param auctionId the auction in focus, or an empty string for the manager's group */
    static VotesModel of(ClusterView view, String auctionId, MoneyFormat money) {
        GroupAccount account = view.accounts().inFocus(auctionId);
        return account.auctionId().equals(auctionId) ? of(account, view, money) : NO_REPLICAS;
    }

    static VotesModel of(GroupAccount account, ClusterView view, MoneyFormat money) {
        List<DeposedLeader> deposed = DeposedLeader.of(account, view);
        List<GroupMember> members = account.members().stream()
                .filter(member ->
                        deposed.stream().noneMatch(leader -> leader.node().uid().equals(member.uid())))
                .toList();
        List<GroupMember> shown = shown(account, members);
        Map<String, ReportedLog> logs = new LinkedHashMap<>();
        shown.stream()
                .sorted(Comparator.comparing(VotesModel::log, MOST_UP_TO_DATE))
                .forEach(member -> logs.put(member.name(), log(member)));
        deposed.forEach(leader -> logs.put(leader.node().name(), ReportedLog.of(leader.log())));
        long last = Stream.concat(
                        shown.stream()
                                .filter(member -> member.presence().isHeard())
                                .map(VotesModel::log),
                        deposed.stream().map(leader -> ReportedLog.of(leader.log())))
                .mapToLong(ReportedLog::last)
                .max()
                .orElse(0);
        LogColumns columns = columns(List.copyOf(logs.values()), last, view, money);
        return new VotesModel(
                VoteCount.of(account),
                columns,
                shown.stream()
                        .map(member -> row(member, columns, account, view, money))
                        .toList(),
                deposed.stream()
                        .map(leader -> row(leader, columns, view, money))
                        .toList(),
                others(members, shown),
                difference(logs, money, view)
                        .map(sentence ->
                                account.state() == GroupState.SERVING ? sentence : sentence + " " + reason(account))
                        .orElse(reason(account)));
    }

    // ---------------------------------------------------------------- choosing rows and columns

    private static List<GroupMember> shown(GroupAccount account, List<GroupMember> members) {
        if (members.size() <= ROWS_MAX) {
            return members;
        }
        GroupMember first = reference(account, members);
        Stream<GroupMember> different = members.stream()
                .filter(member -> member != first && !isLike(member, first))
                .sorted(Comparator.comparing(GroupMember::counts).thenComparing(member -> !member.isVoter()));
        // The count of the others takes the room of one row.
        return Stream.concat(Stream.of(first), different).limit(ROWS_MAX - 1).toList();
    }

    /** Returns the leader, or else a voter with which the others can be compared. */
    private static GroupMember reference(GroupAccount account, List<GroupMember> members) {
        return account.member(account.leader())
                .or(() -> members.stream().filter(GroupMember::counts).findFirst())
                .orElse(members.get(0));
    }

    private static boolean isLike(GroupMember member, GroupMember reference) {
        return member.counts()
                && member.log()
                        .map(VotesModel::lastEntry)
                        .equals(reference.log().map(VotesModel::lastEntry));
    }

    private static List<String> lastEntry(LogStatus log) {
        return log.tail().subList(Math.max(0, log.tail().size() - 1), log.tail().size());
    }

    private static String others(List<GroupMember> members, List<GroupMember> shown) {
        if (shown.size() == members.size()) {
            return "";
        }
        Map<String, Long> counts = members.stream()
                .filter(member -> !shown.contains(member))
                .collect(Collectors.groupingBy(
                        member -> likeness(member, shown.get(0)), TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(each -> each.getValue() + " more " + each.getKey())
                .collect(Collectors.joining("\n"));
    }

    private static String likeness(GroupMember member, GroupMember reference) {
        if (member.presence() != NodePresence.RESPONDING) {
            return member.presence() == NodePresence.CUT_OFF ? "cut off" : "not responding";
        } else if (!member.counts()) {
            return "without a vote";
        }
        return isLike(member, reference) ? "with the same log as " + reference.name() : "at another entry";
    }

    private static ReportedLog log(GroupMember member) {
        return member.log().map(ReportedLog::of).orElse(ReportedLog.NONE);
    }

    /** The columns follow the most up-to-date log, and reach to the end of every responding replica's. */
    private static LogColumns columns(List<ReportedLog> logs, long last, ClusterView view, MoneyFormat money) {
        return logs.isEmpty()
                ? LogColumns.NONE
                : LogColumns.of(
                        logs, Math.max(last, logs.get(0).last()), cell -> EntryCell.words(cell.summary(), money, view)
                                .brief());
    }

    // ---------------------------------------------------------------- words

    /** Names the entry with the lowest index that a more up-to-date log contradicts. */
    private static Optional<String> difference(Map<String, ReportedLog> logs, MoneyFormat money, ClusterView view) {
        List<ReportedLog> newer = new ArrayList<>();
        NavigableMap<Long, String> sentences = new TreeMap<>();
        logs.forEach((name, log) -> {
            log.cells().values().stream()
                    .filter(cell -> LogColumns.differs(cell, newer))
                    .findFirst()
                    .ifPresent(cell -> {
                        boolean isBid = cell.summary() != null && cell.summary().cents() != null;
                        boolean isRuledOut = cell.state() == LogCell.State.HELD
                                && newer.stream().anyMatch(other -> other.rulesOut(cell));
                        sentences.putIfAbsent(
                                cell.index(),
                                "Entry " + cell.index() + " differs: " + name + "'s "
                                        + (isBid ? money.format(cell.summary().cents()) : "entry")
                                        + (isRuledOut
                                                ? " was never committed."
                                                : " is from epoch " + cell.epoch() + "."));
                    });
            newer.add(log);
        });
        return sentences.values().stream().findFirst();
    }

    private static Row row(DeposedLeader leader, LogColumns columns, ClusterView view, MoneyFormat money) {
        ReportedLog log = ReportedLog.of(leader.log());
        boolean isHeard = leader.node().presence(view.power()).isHeard();
        return new Row(
                leader.node().uid(),
                leader.node().name(),
                Kind.of(leader.office()),
                (isHeard ? "Still in epoch " : "Last seen in epoch ")
                        + leader.log().epoch(),
                VoteCount.Tone.PAUSED.styleClass(),
                columns,
                columns.cells(log, isHeard, cell -> EntryCell.of(cell, isHeard, money, view)),
                "");
    }

    private static Row row(
            GroupMember member, LogColumns columns, GroupAccount account, ClusterView view, MoneyFormat money) {
        boolean isHeard = member.presence().isHeard();
        ReportedLog log = log(member);
        List<EntryCell> cells = columns.cells(log, isHeard, cell -> {
            EntryCell shown = EntryCell.of(cell, isHeard, money, view);
            boolean isRuledOut = cell.state() == LogCell.State.HELD
                    && account.members().stream().anyMatch(other -> log(other).rulesOut(cell));
            return isRuledOut ? shown.superseded() : shown;
        });
        boolean isBlank = cells.stream().allMatch(cell -> cell.look() == EntryCell.Look.ABSENT);
        String note = member.log()
                .map(own ->
                        own.lastIndex() == 0 ? "Its log is empty." : "Its log ends at entry " + own.lastIndex() + ".")
                .orElse("It has not reported its log.");
        return new Row(
                member.uid(),
                member.name(),
                view.node(member.uid())
                        .map(node -> Kind.of(node.in(account.auctionId()), view))
                        .orElse(Kind.UNKNOWN),
                standing(member, account, view),
                tone(member, account).styleClass(),
                columns,
                isBlank ? List.of() : cells,
                isBlank ? note : "");
    }

    private static VoteCount.Tone tone(GroupMember member, GroupAccount account) {
        if (member.vote() == GroupMember.Vote.CATCHING_UP) {
            return VoteCount.Tone.AT_RISK;
        } else if (!member.isVoter() || !account.isCounted()) {
            return VoteCount.Tone.UNKNOWN;
        } else if (member.counts()) {
            return VoteCount.Tone.SAFE;
        }
        return account.state() == GroupState.UNKNOWN ? VoteCount.Tone.UNKNOWN : VoteCount.Tone.PAUSED;
    }

    private static String standing(GroupMember member, GroupAccount account, ClusterView view) {
        boolean leads = member.uid().equals(account.leader());
        String vote = !account.isCounted() ? "" : member.isVoter() ? " · has a vote" : " · no vote";
        return switch (member.presence()) {
            case RESPONDING ->
                account.isCounted()
                        ? lag(member, account)
                                .map(lag -> (leads ? "Leads" : "Votes") + " · " + lag)
                                .orElse(part(member.vote(), leads))
                        : leads ? "Leads" : "";
            case CUT_OFF -> "Cut off" + vote;
            case STARTING -> "Starting" + vote;
            case FROZEN -> "Frozen" + vote;
            case ISOLATED -> "Isolated" + vote;
            case SILENT ->
                member.seenMsAgo() == 0 ? "Not seen" + vote : "Silent for " + NodeWords.roughTime(member.seenMsAgo());
            case DOWN -> howDown(member, view) + vote;
        };
    }

    /** Says why a row lacks committed entries. It is really behind only if they were committed before its report. */
    private static Optional<String> lag(GroupMember member, GroupAccount account) {
        long last = member.log().map(LogStatus::lastIndex).orElse(Long.MAX_VALUE);
        boolean leads = member.uid().equals(account.leader());
        return account.members().stream()
                .filter(other ->
                        other.log().filter(log -> log.commitIndex() > last).isPresent())
                .map(GroupMember::seenMsAgo)
                .max(Long::compare)
                .filter(any -> account.state() == GroupState.SERVING && (leads || member.counts()))
                .map(ageMs -> ageMs > member.seenMsAgo() && !leads ? "catching up" : "older report");
    }

    private static String howDown(GroupMember member, ClusterView view) {
        NodePower power = view.power().of(member.uid());
        if (power == NodePower.OFF || power == NodePower.ABSENT) {
            return "Off";
        }
        return view.node(member.uid())
                        .filter(node -> node.cause() == DownCause.CRASHED)
                        .isPresent()
                ? "Crashed"
                : "Down";
    }

    private static String part(GroupMember.Vote vote, boolean leads) {
        return switch (vote) {
            case VOTES -> leads ? "Leads and votes" : "Votes";
            case DOUBTFUL -> "Votes once refilled";
            case LOST -> "Has lost its log";
            case CATCHING_UP -> "Catching up · no vote";
            case NONE -> leads ? "Leads, has no vote" : "Has no vote";
        };
    }

    private static String reason(GroupAccount account) {
        if (!account.isCounted()) {
            return "These nodes do not report which of them vote.";
        }
        String quorum = Plurals.count(account.needed(), "voter");
        return switch (account.state()) {
            case SERVING ->
                (account.isOfRing() ? "A change is committed once " : "A bid is accepted once ")
                        + quorum
                        + (account.needed() == 1 ? " stores it." : " store it.");
            case ELECTING -> "A new leader needs promises from " + quorum + ", and fetches the most up-to-date log.";
            case PAUSED -> whyPaused(account);
            case UNKNOWN -> "A silent node may still be running where this app cannot reach it.";
        };
    }

    private static String whyPaused(GroupAccount account) {
        List<GroupMember> present = account.present();
        if (present.isEmpty()) {
            return "Nothing can be committed until enough voters are back.";
        }
        return names(present, " voters") + " cannot continue alone, because "
                + names(account.missing(), " others") + " may have "
                + (account.isOfRing() ? "committed a change" : "accepted a bid")
                + (present.size() == 1 ? " that it does not have." : " that they do not have.");
    }

    private static String names(List<GroupMember> members, String ifMany) {
        return members.size() > NAMES_MAX || members.isEmpty()
                ? members.size() + ifMany
                : ClusterPhrases.list(members.stream().map(GroupMember::name).toList());
    }
}
