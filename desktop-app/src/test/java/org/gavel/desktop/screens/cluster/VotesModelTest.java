package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.cluster.EntryCell.Look;
import org.gavel.desktop.screens.cluster.VoteCount.Tone;
import org.gavel.desktop.screens.cluster.VotesModel.Row;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.EntrySummary;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.GroupMember;
import org.gavel.protocol.monitor.GroupMember.Vote;
import org.gavel.protocol.monitor.NodePresence;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.Remedy;
import org.gavel.protocol.replication.GroupStatus;
import org.junit.jupiter.api.Test;

/** Tests what the panel "Votes and logs" says about constructed accounts. */
class VotesModelTest {
    private static final EntrySummary BID = new EntrySummary("bid", 4_500L, null);

    /** Creates a replica whose entries are committed up to the given index. */
    private static GroupMember member(
            String name, Vote vote, NodePresence presence, int commit, EntrySummary... entries) {
        List<String> tail = IntStream.rangeClosed(1, entries.length)
                .mapToObj(index -> "3." + index + (index <= commit ? "+" : "-"))
                .toList();
        var log = new NodeStatus.LogStatus(
                GroupStatus.Role.FOLLOWER, 3, entries.length, commit, tail, "", List.of(entries), null);
        return new GroupMember(new Uid(name.hashCode()), name, vote, presence, Optional.of(log), 4_000);
    }

    private static GroupMember voter(String name, NodePresence presence) {
        return member(name, Vote.VOTES, presence, 1, BID);
    }

    private static VotesModel model(GroupState state, boolean isCounted, GroupMember... members) {
        List<GroupMember> down = Stream.of(members)
                .filter(member -> member.presence() == NodePresence.DOWN)
                .toList();
        Uid leader = state == GroupState.SERVING ? members[0].uid() : Uid.NOBODY;
        Remedy remedy = new Remedy(false, List.of(), Math.min(1, down.size()), down, false, false);
        var account = new GroupAccount("lamp-1", 2, "Lamp", state, leader, List.of(members), 2, isCounted, remedy);
        return VotesModel.of(account, ClusterView.EMPTY, new MoneyFormat("€"));
    }

    private static VotesModel withTwoVoters(NodePresence presence, GroupState state) {
        return model(
                state,
                true,
                voter("haven", NodePresence.RESPONDING),
                voter("delta", presence),
                voter("fjord", presence));
    }

    @Test
    void shouldSayWhoVotesAndAlignTheLogs() {
        VotesModel model = model(
                GroupState.SERVING,
                true,
                member("arbor", Vote.NONE, NodePresence.RESPONDING, 2, BID, EntrySummary.REJECTED, BID),
                voter("fig", NodePresence.RESPONDING),
                voter("adder", NodePresence.RESPONDING),
                voter("azure", NodePresence.SILENT),
                member("koala", Vote.CATCHING_UP, NodePresence.RESPONDING, 0));

        assertThat(model.count().brief()).isEqualTo("2/3");
        assertThat(model.count().tone()).isEqualTo(Tone.AT_RISK);
        assertThat(model.count().detail()).contains("no other may fail", "takes bids");
        assertThat(model.rows())
                .extracting(Row::standing)
                .containsExactly(
                        "Leads, has no vote",
                        "Votes · older report",
                        "Votes · older report",
                        "Silent for 4 s",
                        "Catching up · no vote");
        assertThat(model.columns().columns())
                .extracting(LogColumns.Column::from)
                .containsExactly(1L, 2L, 3L);
        assertThat(model.rows().get(0).cells())
                .extracting(EntryCell::look)
                .containsExactly(Look.COMMITTED, Look.REJECTED, Look.STORED);
        assertThat(model.rows().get(3).cells())
                .hasSize(3)
                .startsWith(new EntryCell(
                        1,
                        "3",
                        "€45",
                        Look.COMMITTED,
                        true,
                        "Entry 1, epoch 3: a bid of €45. Committed, as last seen."));
        assertThat(model.rows().get(4).note()).isEqualTo("Its log is empty.");
    }

    @Test
    void shouldFoldTheEntriesThatAreNotBids() {
        EntrySummary noOp = new EntrySummary("empty", null, null);
        VotesModel model = model(
                GroupState.SERVING, true, member("fig", Vote.VOTES, NodePresence.RESPONDING, 4, noOp, BID, noOp, noOp));
        assertThat(model.rows().get(0).cells()).extracting(EntryCell::text).containsExactly("no-op", "€45", "+2");
        assertThat(model.columns().explainFolds()).isEqualTo("+2 is 2 entries not shown");
    }

    @Test
    void shouldSayHowManyMoreMayFail() {
        VoteCount count =
                withTwoVoters(NodePresence.RESPONDING, GroupState.SERVING).count();
        assertThat(count.tone()).isEqualTo(Tone.SAFE);
        assertThat(count.detail()).contains("1 more may fail");
    }

    @Test
    void shouldSayWhyAnAuctionIsPausedAndWhatToRestart() {
        VotesModel model = withTwoVoters(NodePresence.DOWN, GroupState.PAUSED);
        assertThat(model.count().tone()).isEqualTo(Tone.PAUSED);
        assertThat(model.count().detail()).contains("paused", "Restart delta or fjord.");
        assertThat(model.reason()).startsWith("haven cannot continue alone, because delta and fjord may have");
    }

    @Test
    void shouldNotCallAnUnknownStatePausedOrCrashed() {
        VotesModel model = withTwoVoters(NodePresence.SILENT, GroupState.UNKNOWN);
        assertThat(model.count().brief()).isEqualTo("?/3");
        assertThat(model.toString()).doesNotContainIgnoringCase("paused", "crashed", "restart");
    }

    @Test
    void shouldCountNothingInAnOldRecording() {
        VotesModel model = model(
                GroupState.SERVING, false, voter("haven", NodePresence.RESPONDING), voter("delta", NodePresence.DOWN));
        assertThat(model.count()).isEqualTo(VoteCount.NONE);
        assertThat(model.rows()).extracting(Row::standing).containsExactly("Leads", "Down");
    }

    @Test
    void shouldShowOnlyTheLeaderAndTheRowsThatDifferOfALargeGroup() {
        GroupMember[] members = IntStream.range(0, 30)
                .mapToObj(i -> voter("n" + i, i < 25 ? NodePresence.RESPONDING : NodePresence.SILENT))
                .toArray(GroupMember[]::new);
        VotesModel model = model(GroupState.SERVING, true, members);
        assertThat(model.rows()).extracting(Row::name).containsExactly("n0", "n25", "n26", "n27");
        assertThat(model.others()).isEqualTo("2 more not responding\n24 more with the same log as n0");
    }

    @Test
    void shouldSayThatAVoterIsCatchingUpOnlyIfItsReportIsTheNewerOne() {
        GroupMember fig = voter("fig", NodePresence.RESPONDING);
        VotesModel model = model(
                GroupState.SERVING,
                true,
                member("arbor", Vote.VOTES, NodePresence.RESPONDING, 2, BID, BID),
                member("adder", Vote.VOTES, NodePresence.RESPONDING, 2, BID, BID),
                new GroupMember(fig.uid(), fig.name(), fig.vote(), fig.presence(), fig.log(), 100));

        assertThat(model.rows())
                .extracting(Row::standing)
                .containsExactly("Leads and votes", "Votes", "Votes · catching up");
    }
}
