package org.gavel.protocol.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.gavel.protocol.election.ElectionCluster.VIEW;
import static org.gavel.protocol.election.ElectionCluster.uids;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.gavel.protocol.heartbeat.Waits;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.testing.VirtualNetwork;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Message;
import org.junit.jupiter.api.Test;

/** Fault-free runs: who wins, and with how many messages (protocol.md section 6; Chang and Roberts 1979). */
class LcrElectionTest {
    private static final int N_MAX = 12;

    @Test
    void shouldNominateTheHighestUidWhenTwoStartTogether() {
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2, 7);
        cluster.start(cluster.member(2), 1);
        cluster.start(cluster.member(4), 1);
        cluster.network.runFor(500);
        assertThat(cluster.nominees()).containsOnlyKeys(1L);
        assertThat(cluster.nominees().get(1L)).containsExactly(new Uid(9));
        for (ElectionCluster.Member member : cluster.members) {
            if (member.uid().value() != 9) {
                assertThat(member.elected).containsEntry(1L, new Uid(9));
            }
        }
    }

    @Test
    void shouldElectTheNewStartOfAMemberWhoseOlderStartIsKnownDead() {
        // A view in which a member has restarted takes its uid out and in again at once: nothing that was said of the older start holds for the newer.
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2, 7);
        cluster.tellDead(new Uid(9));
        NodeRef restarted = VirtualNetwork.node(9, 2, 1_001);
        List<NodeRef> ring = cluster.ring.stream().map(ref -> ref.uid().equals(restarted.uid()) ? restarted : ref).toList();
        ElectionCluster.Member again = new ElectionCluster.Member(cluster.network.party(restarted));
        cluster.members.set(1, again);
        cluster.members.forEach(member -> member.party.pass(() -> member.election.installRing(new ViewId(7, 1, 2), ring, uids(4, 9, 2, 7))));
        cluster.start(cluster.member(4), 1);
        cluster.network.runFor(500);
        assertThat(cluster.nominees().get(1L)).containsExactly(new Uid(9));
    }

    @Test
    void shouldListenToAMemberThatCountsItsTokensAnewSinceItCameBack() {
        // Put out of the ring and taken in again, the very same start has a new copy of everything, and its first token the number of an old one.
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2, 7);
        cluster.startAll(1);
        cluster.network.runFor(500);
        cluster.members.forEach(member -> member.party.pass(() -> member.election.concluded(1)));
        cluster.members.set(1, new ElectionCluster.Member(cluster.network.party(cluster.ring.get(1))));
        cluster.members.forEach(member -> member.party.pass(() -> member.election.installRing(new ViewId(7, 1, 3), cluster.ring, uids(4, 9, 2, 7))));
        cluster.start(cluster.member(9), 2);
        cluster.network.runFor(500);
        assertThat(cluster.nominees()).containsKey(2L);
        assertThat(cluster.nominees().get(2L)).containsExactly(new Uid(9));
    }

    @Test
    void shouldCompareUidsUnsigned() {
        ElectionCluster cluster = ElectionCluster.of(0x8000000000000001L, 5, 0x7fffffffffffffffL);
        cluster.startAll(1);
        cluster.network.runFor(500);
        assertThat(cluster.nominees().get(1L)).containsExactly(new Uid(0x8000000000000001L));
    }

    @Test
    void shouldSendTwoNMinusOneTokensAtBestWhenAllStartAtOnce() {
        for (int n = 1; n <= N_MAX; n++) {
            long[] ascending = LongStream.rangeClosed(1, n).toArray();
            assertThat(tokensWhenAllStart(ascending)).as("n=%d", n).isEqualTo(n == 1 ? 0 : 2L * n - 1);
        }
    }

    @Test
    void shouldSendNTimesNPlusOneHalvesTokensAtWorstWhenAllStartAtOnce() {
        for (int n = 2; n <= N_MAX; n++) {
            int size = n;
            long[] descending = LongStream.rangeClosed(1, n).map(i -> size + 1 - i).toArray();
            assertThat(tokensWhenAllStart(descending)).as("n=%d", n).isEqualTo(n * (n + 1L) / 2);
        }
    }

    @Test
    void shouldSendNTimesHarmonicNTokensOnAverageOverAllArrangements() {
        for (int n = 2; n <= 6; n++) {
            List<Long> uids = new ArrayList<>(LongStream.rangeClosed(1, n).boxed().toList());
            long[] sumAndCount = new long[2];
            permute(uids, 0, sumAndCount);
            assertThat((double) sumAndCount[0] / sumAndCount[1]).as("n=%d", n).isCloseTo(n * harmonic(n), within(1e-9));
        }
    }

    @Test
    void shouldSendAboutNTimesHarmonicNTokensOnAverageOverSampledArrangements() {
        Random random = new Random(42);
        for (int n = 7; n <= N_MAX; n++) {
            List<Long> uids = new ArrayList<>(LongStream.rangeClosed(1, n).boxed().toList());
            long sum = 0;
            for (int sample = 0; sample < 400; sample++) {
                Collections.shuffle(uids, random);
                long tokens = tokensWhenAllStart(array(uids));
                assertThat(tokens).isBetween(2L * n - 1, n * (n + 1L) / 2);
                sum += tokens;
            }
            assertThat(sum / 400.0).as("n=%d, seed 42", n).isCloseTo(n * harmonic(n), within(0.05 * n * harmonic(n)));
        }
    }

    @Test
    void shouldSendAtMostTwoNMinusOneTokensForASingleStarter() {
        Random random = new Random(43);
        for (int n = 2; n <= N_MAX; n++) {
            List<Long> uids = new ArrayList<>(LongStream.rangeClosed(1, n).boxed().toList());
            long most = 0;
            for (int sample = 0; sample < 60; sample++) {
                Collections.shuffle(uids, random);
                ElectionCluster cluster = ElectionCluster.of(array(uids));
                cluster.network.withoutTraces();
                cluster.start(cluster.members.get(random.nextInt(n)), 1);
                cluster.network.runFor(900);
                assertThat(cluster.nominees().get(1L)).containsExactly(new Uid(n));
                assertThat(cluster.electedSent()).isEqualTo(n);
                most = Math.max(most, cluster.tokensSent());
            }
            assertThat(most).as("n=%d, seed 43", n).isBetween((long) n, 2L * n - 1);
        }
    }

    @Test
    void shouldReachTwoNMinusOneTokensWhenTheSingleStarterIsBehindTheHighest() {
        ElectionCluster cluster = ElectionCluster.of(1, 2, 3, 4);
        cluster.start(cluster.member(1), 1);
        cluster.network.runFor(900);
        assertThat(cluster.tokensSent()).isEqualTo(7);
    }

    @Test
    void shouldNominateALoneMemberAfterTheCallReturned() {
        ElectionCluster cluster = ElectionCluster.of(3);
        ElectionCluster.Member alone = cluster.member(3);
        alone.party.pass(() -> {
            alone.election.start(4, "test");
            assertThat(alone.nominated).isEmpty();
        });
        assertThat(alone.nominated).containsExactly(4L);
        assertThat(cluster.network.sent).isEmpty();
    }

    @Test
    void shouldPassTokensUnchangedWhereAMemberIsNoCandidate() {
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2, 7);
        cluster.members.forEach(member -> member.election.installRing(VIEW, cluster.ring, uids(2, 7)));
        cluster.start(cluster.member(9), 1);
        cluster.network.runFor(900);
        assertThat(cluster.nominees().get(1L)).containsExactly(new Uid(7));
        assertThat(cluster.member(4).election.status().state()).isEqualTo(ElectionState.DECIDED);
        assertThat(cluster.member(9).election.status().candidate()).isFalse();
    }

    @Test
    void shouldLetAllMembersStandWhenNoCandidateLives() {
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2, 7);
        cluster.members.forEach(member -> member.election.installRing(VIEW, cluster.ring, uids(9)));
        cluster.member(9).party.crash();
        cluster.tellDead(new Uid(9));
        cluster.start(cluster.member(2), 1);
        cluster.network.runFor(900);
        assertThat(cluster.nominees().get(1L)).containsExactly(new Uid(7));
    }

    @Test
    void shouldStandAtOnceWhenTheLastCandidateDiesDuringTheElection() {
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2, 7);
        cluster.members.forEach(member -> member.election.installRing(VIEW, cluster.ring, uids(9)));
        cluster.member(9).party.crash();
        cluster.start(cluster.member(2), 1);
        cluster.network.runFor(20);
        cluster.tellDead(new Uid(9));
        cluster.network.runFor(200);
        assertThat(cluster.nominees()).containsOnlyKeys(2L);
        assertThat(cluster.nominees().get(2L)).containsExactly(new Uid(7));
    }

    @Test
    void shouldIgnoreASecondStartOfTheSameOrALowerEpoch() {
        ElectionCluster cluster = ElectionCluster.of(1, 2, 3);
        for (long epoch : new long[] {5, 5, 4}) {
            cluster.start(cluster.member(3), epoch);
        }
        cluster.network.runFor(500);
        assertThat(cluster.tokensSent()).isEqualTo(3);
        assertThat(cluster.nominees()).containsOnlyKeys(5L);
    }

    @Test
    void shouldChooseAnEpochAboveAllThatWereConcluded() {
        ElectionCluster cluster = ElectionCluster.of(1, 2);
        cluster.members.forEach(member -> member.election.concluded(8));
        cluster.start(cluster.member(1), 3);
        cluster.network.runFor(500);
        assertThat(cluster.nominees()).containsOnlyKeys(9L);
    }

    /** A member of an older view asked the others for ever higher epochs; theirs stayed below, and brought nobody. */
    @Test
    void shouldChooseAnEpochAboveThoseThatItsMembersHavePromisedWhenOneBroughtNoLeader() {
        ElectionCluster cluster = ElectionCluster.of(1, 2);
        cluster.startAll(3);
        cluster.network.runFor(500);
        cluster.member(2).promised = 30;
        cluster.network.runFor(10_000);
        assertThat(cluster.nominees().keySet()).startsWith(3L, 31L);
    }

    @Test
    void shouldTakePartInAViewThatItsRoleFirstInstalledWithoutIt() {
        ElectionCluster cluster = ElectionCluster.of(1, 2);
        ElectionCluster.Member late = cluster.member(2);
        ViewId next = new ViewId(7, 1, 2);
        cluster.members.forEach(m -> m.election.installRing(next, m == late ? List.of(cluster.member(1).party.ref()) : cluster.ring, Set.of(new Uid(1), new Uid(2))));
        late.election.installRing(next, cluster.ring, Set.of(new Uid(1), new Uid(2)));
        cluster.start(late, 3);
        cluster.network.runFor(500);
        assertThat(cluster.nominees()).containsOnlyKeys(3L);
    }

    @Test
    void shouldStayQuietOnceALeaderServes() {
        ElectionCluster cluster = ElectionCluster.of(1, 2, 3);
        cluster.startAll(1);
        cluster.network.runFor(100);
        cluster.members.forEach(member -> member.election.concluded(1));
        cluster.network.runFor(60_000);
        assertThat(cluster.nominees()).containsOnlyKeys(1L);
        assertThat(cluster.members).noneMatch(member -> member.election.isRunning());
    }

    @Test
    void shouldTellWhoPassedAndWhoSwallowed() {
        ElectionCluster cluster = ElectionCluster.of(0x83d9L << 48, 0x55e2L << 48, 0x9f00L << 48);
        cluster.startAll(1);
        cluster.network.runFor(500);
        assertThat(cluster.network.traces).allMatch(event -> event.group() == 5 && event.isFrom(TraceProtocol.ELECTION));
        assertThat(cluster.network.traces).extracting(event -> event.kind() + ": " + event.sentence())
                .contains("token-swallowed: discarded the token of 83d9, lower than 9f00", "nominated: own token returned: nominated for epoch 1",
                        "token-passed: forwarded the token of 9f00, hop 1", "elected: 9f00 was elected for epoch 1");
    }

    @Test
    void shouldIgnoreMembersOfNoRing() {
        ElectionCluster cluster = ElectionCluster.of(1, 2);
        NodeRef stranger = VirtualNetwork.node(99, 99);
        cluster.member(1).election.onMessage(stranger.peer(), new Message.Token(VIEW, 9, stranger.uid(), stranger.uid(), 1, 1, null));
        assertThat(cluster.member(1).election.isRunning()).isFalse();
        assertThat(cluster.member(1).election.counters().dropped()).isEqualTo(1);
    }

    private static long tokensWhenAllStart(long[] uids) {
        ElectionCluster cluster = ElectionCluster.of(uids);
        cluster.network.withoutTraces();
        cluster.startAll(1);
        cluster.network.runFor(900);
        assertThat(cluster.nominees()).containsOnlyKeys(1L);
        assertThat(cluster.nominees().get(1L)).containsExactly(new Uid(uids.length));
        assertThat(cluster.electedSent()).isEqualTo(uids.length == 1 ? 0 : uids.length);
        return cluster.tokensSent();
    }

    private static void permute(List<Long> uids, int from, long[] sumAndCount) {
        if (from == uids.size()) {
            sumAndCount[0] += tokensWhenAllStart(array(uids));
            sumAndCount[1]++;
            return;
        }
        for (int i = from; i < uids.size(); i++) {
            Collections.swap(uids, from, i);
            permute(uids, from + 1, sumAndCount);
            Collections.swap(uids, from, i);
        }
    }

    private static long[] array(List<Long> uids) {
        return uids.stream().mapToLong(Long::longValue).toArray();
    }

    private static double harmonic(int n) {
        return LongStream.rangeClosed(1, n).mapToDouble(i -> 1.0 / i).sum();
    }

    /** One member's verdict was wrong, and 500 epochs passed in a second. */
    @Test
    void shouldGiveTimeToTakeOverToOneWhoIsNominatedAgainThoughAMemberTakesItForDead() {
        ElectionCluster cluster = ElectionCluster.of(4, 1, 3, 2);
        ElectionCluster.Member mistaken = cluster.member(1);
        mistaken.party.pass(() -> mistaken.dead(new Uid(4)));
        cluster.startAll(1);
        cluster.network.runFor(Waits.unmeasured(0).takeOverMs() - 200);
        assertThat(cluster.member(4).nominated).as("in the epoch behind the one in which its token met the verdict").containsExactly(2L);
        assertThat(mistaken.election.status().leader()).isEqualTo(new Uid(4));
    }
    /** The others had heard of the end of 4 and elected 3, a member that had not began anew when it did, in an epoch that nobody needed. */
    @Test
    void shouldNotElectAgainWhenACandidateDiesThatLostToTheNominee() {
        ElectionCluster cluster = ElectionCluster.of(1, 2, 3, 4);
        ElectionCluster.Member first = cluster.member(1);
        NodeRef third = cluster.member(3).party.ref();
        NodeRef fourth = cluster.member(4).party.ref();
        first.party.pass(() -> first.election.onMessage(fourth.peer(), new Message.Token(VIEW, 1, fourth.uid(), fourth.uid(), 1, 1, null)));
        first.party.pass(() -> first.election.onMessage(third.peer(), new Message.Elected(VIEW, 1, third.uid(), 1, 1, null)));
        first.party.pass(() -> first.dead(fourth.uid()));
        assertThat(first.election.status()).satisfies(status -> {
            assertThat(status.epoch()).isEqualTo(1);
            assertThat(status.leader()).isEqualTo(third.uid());
        });
    }
    /** The verdict on a candidate overtook its token, all passed it on, and nobody was elected before the second was over that an election may take. */
    @Test
    void shouldNotWaitForACandidateThatIsKnownDead() {
        ElectionCluster cluster = ElectionCluster.of(1, 2, 3, 4);
        NodeRef fourth = cluster.member(4).party.ref();
        cluster.member(4).party.crash();
        cluster.tellDead(fourth.uid());
        ElectionCluster.Member first = cluster.member(1);
        first.party.pass(() -> first.election.onMessage(fourth.peer(), new Message.Token(VIEW, 1, fourth.uid(), fourth.uid(), 1, 1, null)));
        cluster.network.runFor(20);
        assertThat(cluster.member(3).nominated).isNotEmpty();
    }
    /** The other two end, and one of them had begun a second epoch that the last one hears of last. */
    @Test
    void shouldNotWaitForAnybodyWhenNobodyElseIsLeft() {
        ElectionCluster cluster = ElectionCluster.of(1, 3, 2);
        ElectionCluster.Member last = cluster.member(1);
        NodeRef second = cluster.member(2).party.ref();
        last.party.pass(() -> last.dead(second.uid()));
        for (int epoch = 1; epoch <= 2; epoch++) {
            Message token = new Message.Token(VIEW, epoch, second.uid(), second.uid(), 1, epoch, null);
            last.party.pass(() -> last.election.onMessage(second.peer(), token));
        }
        cluster.member(2).party.crash();
        cluster.member(3).party.crash();
        last.party.pass(() -> last.dead(new Uid(3)));
        cluster.network.runFor(5);
        assertThat(last.nominated).containsExactly(3L);
    }
}
