package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Failure;
import org.gavel.desktop.model.LogCell;
import org.gavel.desktop.model.LogCells;
import org.gavel.desktop.model.MoneyFormat;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.screens.ring.NodeWords;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.protocol.client.GroupState;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.GroupMember;
import org.gavel.protocol.monitor.NodePresence;
import org.gavel.protocol.monitor.NodeStatus.LogStatus;

/**
 * What the panel "Votes and logs" says about one group.
 *
 * @param indexes the log index of each column
 * @param others counts the replicas that have no row; empty if all have one
 * @param reason explains the group's present state
 */
record VotesModel(VoteCount count, List<Long> indexes, List<Row> rows, String others, String reason) {
    /**
     * An auction has this many replicas while one is being replaced. A larger group shows only the rows that differ.
     */
    static final int ROWS_MAX = 5;

    private static final int COLUMNS_MAX = 6;
    /** A row has room for this many characters, with one for each gap. Large amounts therefore get fewer columns. */
    private static final int ROW_CHARS = 36;

    private static final int NAMES_MAX = 3;

    /**
     * One replica.
     *
     * @param tone the style class of its standing
     * @param note stands in for the cells if it has none of the entries on show; otherwise empty
     */
    record Row(String name, Kind kind, String standing, String tone, List<EntryCell> cells, String note) {}

    private static final VotesModel NO_REPLICAS = new VotesModel(
            VoteCount.NONE, List.of(), List.of(), "", "This auction has ended, or none of its nodes is in reach.");

    /** @param auctionId the auction in focus, or an empty string for the manager's group */
    static VotesModel of(ClusterView view, String auctionId, MoneyFormat money) {
        GroupAccount account = view.accounts().inFocus(auctionId);
        return account.auctionId().equals(auctionId) ? of(account, view, money) : NO_REPLICAS;
    }

    static VotesModel of(GroupAccount account, ClusterView view, MoneyFormat money) {
        LogCells columns = new LogCells(account.members().stream()
                .flatMap(member -> member.log().stream())
                .toList());
        List<GroupMember> shown = shown(account);
        List<List<EntryCell>> logs =
                shown.stream().map(member -> cells(member, columns, money)).toList();
        List<Long> indexes = indexes(logs.stream().flatMap(List::stream).toList());
        List<Row> rows = IntStream.range(0, shown.size())
                .mapToObj(i -> row(shown.get(i), logs.get(i), indexes, account, view))
                .toList();
        return new VotesModel(VoteCount.of(account), indexes, rows, others(account, shown), reason(account));
    }

    // ---------------------------------------------------------------- choosing rows and columns

    private static List<GroupMember> shown(GroupAccount account) {
        if (account.members().size() <= ROWS_MAX) {
            return account.members();
        }
        GroupMember first = reference(account);
        Stream<GroupMember> different = account.members().stream()
                .filter(member -> member != first && !isLike(member, first))
                .sorted(Comparator.comparing(GroupMember::counts).thenComparing(member -> !member.isVoter()));
        // The count of the others takes the room of one row.
        return Stream.concat(Stream.of(first), different).limit(ROWS_MAX - 1).toList();
    }

    /** Returns the leader, or else a voter with which the others can be compared. */
    private static GroupMember reference(GroupAccount account) {
        return account.member(account.leader())
                .or(() -> account.present().stream().findFirst())
                .orElse(account.members().get(0));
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

    private static String others(GroupAccount account, List<GroupMember> shown) {
        if (shown.size() == account.members().size()) {
            return "";
        }
        Map<String, Long> counts = account.members().stream()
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

    private static List<EntryCell> cells(GroupMember member, LogCells columns, MoneyFormat money) {
        List<EntryCell> cells = new ArrayList<>();
        String epoch = "";
        for (LogCell cell : member.log().map(log -> columns.of(log, false)).orElse(List.of())) {
            boolean beginsEpoch = cell.index() == 1 || !epoch.isEmpty() && !epoch.equals(cell.epoch());
            cells.add(EntryCell.of(cell, beginsEpoch, member.presence().isHeard(), money));
            epoch = cell.epoch();
        }
        return cells;
    }

    private static List<Long> indexes(List<EntryCell> cells) {
        List<Long> all = cells.stream().map(EntryCell::index).distinct().toList();
        int chars = cells.stream()
                .mapToInt(cell -> Math.max(
                        cell.text().length(), Long.toString(cell.index()).length()))
                .max()
                .orElse(0);
        int columns = Math.max(1, Math.min(COLUMNS_MAX, ROW_CHARS / (chars + 1)));
        return all.subList(Math.max(0, all.size() - columns), all.size());
    }

    // ---------------------------------------------------------------- words

    private static Row row(
            GroupMember member, List<EntryCell> log, List<Long> indexes, GroupAccount account, ClusterView view) {
        List<EntryCell> cells =
                log.stream().filter(cell -> indexes.contains(cell.index())).toList();
        boolean isBlank = cells.stream().allMatch(cell -> cell.look() == EntryCell.Look.ABSENT);
        String note = member.log()
                .map(own ->
                        own.lastIndex() == 0 ? "Its log is empty." : "Its log ends at entry " + own.lastIndex() + ".")
                .orElse("It has not reported its log.");
        return new Row(
                member.name(),
                view.node(member.uid()).map(node -> Kind.of(node, view)).orElse(Kind.UNKNOWN),
                standing(member, account, view),
                tone(member, account).styleClass(),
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
        if (view.power().of(member.uid()) == NodePower.OFF) {
            return "Off";
        }
        return switch (Failure.of(view.node(member.uid()).map(NodeView::why).orElse(""))) {
            case CRASHED -> "Crashed";
            case SHUT_DOWN, SILENT -> "Down";
        };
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
        String quorum = ClusterPhrases.count(account.needed(), "voter");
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
