package org.gavel.protocol.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.election.ElectionCluster.VIEW;
import static org.gavel.protocol.election.ElectionCluster.uids;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageType;
import org.junit.jupiter.api.Test;

/** Elections on a ring that changes, over a network that loses, doubles and reorders (protocol.md section 6, 'Under change'). */
class LcrElectionFaultTest {
    private static final long VERDICT_MS = 60;

    @Test
    void shouldElectALivingMemberWhicheverMemberCrashesAtWhicheverMessage() {
        long[] ring = {4, 9, 2, 7, 5};
        for (long victim : ring) {
            for (int atMessage = 0; atMessage < 30; atMessage++) {
                ElectionCluster cluster = ElectionCluster.of(ring);
                cluster.network.withoutTraces();
                crashWhenSending(cluster, victim, atMessage);
                cluster.startAll(1);
                boolean crashed = runUntilCrash(cluster, victim);
                cluster.network.runFor(VERDICT_MS);
                if (crashed) {
                    cluster.tellDead(new Uid(victim));
                }
                boolean ended = runUntilNominatedLives(cluster, 3_000);
                assertThat(ended).as("%d crashes at message %d", victim, atMessage).isTrue();
                assertAtMostOneNomineePerEpoch(cluster, "victim " + victim + " at message " + atMessage);
            }
        }
    }

    /** The verdict on the nominee overtakes its announcement. */
    @Test
    void shouldElectAgainAtOnceWhenOneIsAnnouncedWhoIsKnownDead() {
        ElectionCluster cluster = ElectionCluster.of(1, 2, 3);
        ElectionCluster.Member first = cluster.member(1);
        cluster.member(3).party.crash();
        cluster.start(first, 1);
        cluster.network.runFor(0);
        first.party.pass(() -> first.dead(new Uid(3)));
        cluster.member(2).party.crash();
        first.party.pass(() -> first.dead(new Uid(2)));
        NodeRef second = cluster.member(2).party.ref();
        long before = first.election.status().epoch();
        first.party.pass(() -> first.election.onMessage(second.peer(), new Message.Elected(VIEW, before + 1, second.uid(), 1, 7, null)));
        cluster.network.runFor(5);
        assertThat(cluster.nominees().get(before + 2)).as("alone, in the epoch behind: %s", first.election.status()).containsExactly(first.uid());
    }

    @Test
    void shouldNotRetryWhenTheTokenArrivesRightBehindTheLastPreVote() {
        ElectionCluster cluster = ElectionCluster.of(1, 2);
        ElectionCluster.Member candidate = cluster.member(2);
        Runnable retry = retryAfterASlowLap(cluster);

        candidate.party.pass(() -> {
            retry.run();
            candidate.election.onMessage(cluster.member(1).party.ref().peer(), new Message.Token(VIEW, 1, candidate.uid(), candidate.uid(), 2, 7, null));
        });

        assertThat(candidate.nominated).containsExactly(1L);
        assertThat(candidate.noResult).isEmpty();
    }

    @Test
    void shouldNotRetryWhenALeaderIsHeardRightBehindTheLastPreVote() {
        ElectionCluster cluster = ElectionCluster.of(1, 2);
        ElectionCluster.Member candidate = cluster.member(2);
        Runnable retry = retryAfterASlowLap(cluster);

        candidate.party.pass(() -> {
            retry.run();
            candidate.election.concluded(1);
        });

        assertThat(candidate.election.isRunning()).isFalse();
    }

    /** Member 1 acknowledges the token of member 2 and keeps it, until member 2 asks whether it may retry. */
    private static Runnable retryAfterASlowLap(ElectionCluster cluster) {
        ElectionCluster.Member slow = cluster.member(1);
        ElectionCluster.Member candidate = cluster.member(2);
        slow.party.receiver((from, address, group, message) -> {
            if (message instanceof Message.Token token) {
                slow.party.sendUnreliable(candidate.party.ref(), group, new Message.TokenAck(token.number()));
            }
        });
        List<Runnable> retries = new ArrayList<>();
        candidate.preVote = retries::add;
        cluster.start(candidate, 1);
        cluster.network.runFor(1_500);
        assertThat(retries).hasSize(1);
        return retries.get(0);
    }

    @Test
    void shouldElectALivingMemberThoughNobodyTellsOfACrash() {
        long[] ring = {4, 9, 2, 7, 5};
        for (long victim : ring) {
            for (int atMessage = 0; atMessage < 30; atMessage += 3) {
                ElectionCluster cluster = ElectionCluster.of(ring);
                cluster.network.withoutTraces();
                crashWhenSending(cluster, victim, atMessage);
                cluster.startAll(1);
                runUntilCrash(cluster, victim);
                boolean ended = runUntilNominatedLives(cluster, 8_000);
                assertThat(ended).as("%d crashes at message %d", victim, atMessage).isTrue();
            }
        }
    }

    @Test
    void shouldElectTheHighestThoughMessagesAreLostDoubledAndReordered() {
        long first = Long.getLong("gavel.seed", 1);
        for (long seed = first; seed < first + (Long.getLong("gavel.seed") == null ? 300 : 1); seed++) {
            Random random = new Random(seed);
            int n = 2 + random.nextInt(9);
            ElectionCluster cluster = shuffled(seed, n, random);
            cluster.network.withoutTraces();
            cluster.network.fate((from, to, message) -> lossy(random, 10));
            for (ElectionCluster.Member member : cluster.members) {
                if (random.nextInt(3) > 0 || member == cluster.members.get(0)) {
                    cluster.start(member, 1 + random.nextInt(2));
                }
            }
            boolean ended = runUntilNominatedLives(cluster, 10_000);
            String replay = "n=" + n + ", replay with -Dgavel.seed=" + seed;
            assertThat(ended).as(replay).isTrue();
            cluster.network.runFor(300);
            assertAtMostOneNomineePerEpoch(cluster, replay);
            // With 10 % loss a hop fails six times in a row once in 20,000: then a member is skipped, and another one may be nominated.
            if (cluster.members.stream().allMatch(member -> member.skipped.isEmpty())) {
                cluster.nominees().values().forEach(nominees -> assertThat(nominees).as(replay).containsExactly(new Uid(n)));
            }
        }
    }

    @Test
    void shouldElectOneOfTheLivingThoughMembersCrashOnALossyNetwork() {
        long first = Long.getLong("gavel.seed", 1);
        for (long seed = first; seed < first + (Long.getLong("gavel.seed") == null ? 300 : 1); seed++) {
            Random random = new Random(seed);
            int n = 4 + random.nextInt(6);
            ElectionCluster cluster = shuffled(seed, n, random);
            cluster.network.withoutTraces();
            cluster.network.fate((from, to, message) -> lossy(random, 10));
            cluster.startAll(1);
            int crashes = 1 + random.nextInt(n / 2);
            for (int i = 0; i < crashes; i++) {
                cluster.network.runFor(random.nextInt(40));
                ElectionCluster.Member victim = cluster.living().get(random.nextInt(cluster.living().size()));
                victim.party.crash();
                if (random.nextInt(4) > 0) {
                    cluster.network.runFor(random.nextInt(120));
                    cluster.tellDead(victim.uid());
                }
            }
            assertThat(runUntilNominatedLives(cluster, 20_000)).as("n=%d, replay with -Dgavel.seed=%d", n, seed).isTrue();
            assertAtMostOneNomineePerEpoch(cluster, "n=" + n + ", replay with -Dgavel.seed=" + seed);
        }
    }

    @Test
    void shouldSendTheBestCandidateSeenToTheNextOneWhenTheSuccessorDies() {
        ElectionCluster cluster = ElectionCluster.of(9, 2, 3, 5);
        // 3 acknowledges the token of 9 and dies with it.
        cluster.network.fate((from, to, message) ->
                from.uid().value() == 3 && message.type() == MessageType.TOKEN ? List.of() : List.of(1L));
        cluster.start(cluster.member(9), 1);
        cluster.network.runFor(20);
        assertThat(cluster.nominees()).isEmpty();
        cluster.member(3).party.crash();
        cluster.tellDead(new Uid(3));
        cluster.network.runFor(20);
        assertThat(cluster.nominees().get(1L)).containsExactly(new Uid(9));
        assertThat(cluster.member(2).election.counters().repairs()).isEqualTo(1);
    }

    @Test
    void shouldGiveExtraTimeOnASlowMachineOnlyToASuccessorThatIsNotSuspected() {
        for (Health health : List.of(Health.ALIVE, Health.SUSPECTED)) {
            ElectionCluster cluster = ElectionCluster.of(9, 2, 3);
            cluster.member(9).latenessMs = 1_000;
            cluster.member(9).healthOfLiving = health;
            cluster.member(2).party.crash();
            cluster.start(cluster.member(9), 1);
            cluster.network.runFor(310);
            assertThat(cluster.member(9).skipped).hasSize(health == Health.SUSPECTED ? 1 : 0);
        }
    }

    @Test
    void shouldSkipASilentSuccessorAfterFiveResends() {
        ElectionCluster cluster = ElectionCluster.of(9, 2, 3);
        cluster.member(2).party.crash();
        cluster.start(cluster.member(9), 1);
        cluster.network.runFor(299);
        assertThat(cluster.member(9).skipped).isEmpty();
        cluster.network.runFor(10);
        assertThat(cluster.member(9).skipped).containsExactly(new Uid(2));
        assertThat(cluster.member(9).election.counters().resends()).isEqualTo(5);
        assertThat(cluster.nominees().get(1L)).containsExactly(new Uid(9));
        assertThat(cluster.network.traces).anyMatch(event -> event.kind().equals("skipped") && event.subject().equals(new Uid(2)));
    }

    @Test
    void shouldNotWaitForMembersThatHaveLeftProbesUnanswered() {
        ElectionCluster cluster = ElectionCluster.of(9, 2, 3, 4, 5, 6);
        for (long uid : new long[] {2, 3, 5}) {
            cluster.member(uid).party.crash();
            cluster.members.forEach(member -> member.silent.add(new Uid(uid)));
        }
        cluster.start(cluster.member(9), 1);
        cluster.network.runFor(20);

        assertThat(cluster.member(9).nominated).containsExactly(1L);
    }

    @Test
    void shouldReturnATokenToItsCandidateEvenIfThatHasLeftProbesUnanswered() {
        ElectionCluster cluster = ElectionCluster.of(9, 2, 3);
        cluster.member(3).silent.add(new Uid(9));
        cluster.start(cluster.member(9), 1);
        cluster.network.runFor(20);

        assertThat(cluster.member(9).nominated).containsExactly(1L);
    }

    @Test
    void shouldNotRestartAnElectionThatIsMakingProgress() {
        ElectionCluster cluster = ElectionCluster.of(9, 1, 2, 3, 4, 5, 6, 7, 8);
        LongStream.rangeClosed(1, 7).forEach(uid -> cluster.member(uid).party.crash());
        cluster.start(cluster.member(9), 1);
        cluster.network.runFor(2_200);

        assertThat(cluster.nominees()).containsOnlyKeys(1L);
        assertThat(cluster.member(9).noResult).isEmpty();
    }

    @Test
    void shouldGiveTokensAgainToASkippedMemberThatSpeaks() {
        ElectionCluster cluster = ElectionCluster.of(9, 2, 3);
        cluster.member(2).party.pause();
        cluster.start(cluster.member(9), 1);
        cluster.network.runFor(400);
        assertThat(cluster.member(9).election.status().successor()).isEqualTo(new Uid(3));
        cluster.member(2).party.resume();
        cluster.network.runFor(100);
        assertThat(cluster.member(9).election.status().successor()).isEqualTo(new Uid(2));
    }

    @Test
    void shouldStartOverAtOnceWhenTheLargestCandidateDies() {
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2, 7);
        cluster.startAll(1);
        cluster.network.runFor(2);
        cluster.member(9).party.crash();
        cluster.network.runFor(50);
        assertThat(cluster.nominees()).isEmpty();
        cluster.tellDead(new Uid(9));
        cluster.network.runFor(50);
        assertThat(cluster.nominees()).containsOnlyKeys(2L);
        assertThat(cluster.nominees().get(2L)).containsExactly(new Uid(7));
        assertThat(cluster.living()).allMatch(member -> member.noResult.contains(1L) || member.election.status().epoch() == 2);
    }

    @Test
    void shouldTryAgainWithTheNextEpochWhenTheNomineeNeverServes() {
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2);
        cluster.startAll(1);
        cluster.network.runFor(1_900);
        assertThat(cluster.nominees()).containsOnlyKeys(1L);
        cluster.network.runFor(700);
        assertThat(cluster.nominees()).containsOnlyKeys(1L, 2L);
    }

    @Test
    void shouldTryAgainAfterOneSecondAndAJitterWhenTokensVanish() {
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2);
        // 2 acknowledges the token, and all that it sends on, to whomever, is lost.
        cluster.network.fate((from, to, message) ->
                from.uid().value() == 2 && message.type() == MessageType.TOKEN && ((Message.Token) message).epoch() == 1
                        ? List.of() : List.of(1L));
        cluster.start(cluster.member(9), 1);
        cluster.network.runFor(999);
        assertThat(cluster.nominees()).isEmpty();
        cluster.network.runFor(120);
        assertThat(cluster.nominees()).containsOnlyKeys(2L);
        assertThat(cluster.nominees().get(2L)).containsExactly(new Uid(9));
    }

    @Test
    void shouldAdoptANewerEpochAndDropTheOlderOne() {
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2, 7);
        cluster.start(cluster.member(4), 3);
        cluster.start(cluster.member(2), 8);
        cluster.start(cluster.member(7), 5);
        cluster.network.runFor(500);
        assertThat(cluster.nominees()).containsOnlyKeys(8L);
        assertThat(cluster.nominees().get(8L)).containsExactly(new Uid(9));
    }

    @Test
    void shouldTellTheSenderOfAStaleTokenAndBeFollowed() {
        ElectionCluster cluster = ElectionCluster.of(4, 9);
        cluster.network.fate((from, to, message) -> // 9's own tokens are lost at first
                from.uid().value() == 9 && message.type() == MessageType.TOKEN && cluster.network.nowMs() < 1_000_040 ? List.of() : List.of(1L));
        cluster.start(cluster.member(9), 6);
        cluster.start(cluster.member(4), 2);
        cluster.network.runFor(10);
        assertThat(cluster.member(4).election.status().epoch()).isEqualTo(6);
        cluster.network.runFor(500);
        assertThat(cluster.nominees()).containsOnlyKeys(6L);
    }

    @Test
    void shouldNotRestartAnElectionThatALeaderConcluded() {
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2);
        cluster.member(9).election.concluded(5);
        cluster.member(2).election.concluded(5);
        cluster.start(cluster.member(4), 5);
        cluster.network.runFor(500);
        assertThat(cluster.nominees()).isEmpty();
        assertThat(cluster.member(9).election.isRunning()).isFalse();
        cluster.member(4).election.concluded(5);
        cluster.network.runFor(10_000);
        assertThat(cluster.nominees()).isEmpty();
    }

    @Test
    void shouldRestartInANewerViewAndIgnoreAnOlderOne() {
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2, 7);
        ViewId next = new ViewId(7, 1, 2);
        List<NodeRef> without9 = cluster.ring.stream().filter(ref -> ref.uid().value() != 9).toList();
        cluster.startAll(1);
        cluster.network.runFor(1);
        for (ElectionCluster.Member member : cluster.members) {
            member.party.pass(() -> {
                member.election.installRing(next, without9, uids(4, 2, 7));
                member.election.installRing(VIEW, cluster.ring, uids(4, 9, 2, 7));
            });
        }
        assertThat(cluster.member(9).election.isRunning()).as("not in the new view").isFalse();
        cluster.network.runFor(500);
        assertThat(cluster.nominees().get(1L)).containsExactly(new Uid(7));
    }

    @Test
    void shouldSurviveAViewThatArrivesWhileTokensAreUnderWay() {
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2, 7);
        ViewId next = new ViewId(7, 1, 2);
        int[] delay = {0, 90, 20, 60};
        cluster.startAll(1);
        for (int ms = 0; ms <= 100; ms++) {
            for (int i = 0; i < delay.length; i++) {
                ElectionCluster.Member member = cluster.members.get(i);
                if (delay[i] == ms) {
                    member.party.pass(() -> member.election.installRing(next, cluster.ring, uids(4, 9, 2, 7)));
                    cluster.start(member, 1);
                }
            }
            cluster.network.runFor(1);
        }
        cluster.network.runFor(500);
        assertThat(cluster.members).allMatch(member -> member.election.status().view().equals(next));
        assertThat(cluster.member(9).election.status().state()).isEqualTo(ElectionState.NOMINATED);
    }

    @Test
    void shouldEndThoughOneMemberNeverGetsTheNewerView() {
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2, 7);
        ViewId next = new ViewId(7, 1, 2);
        for (long uid : new long[] {4, 2, 7}) {
            cluster.member(uid).election.installRing(next, cluster.ring, uids(4, 9, 2, 7));
        }
        cluster.startAll(1);
        cluster.network.runFor(900);
        assertThat(cluster.member(7).nominated).containsExactly(1L);
    }

    @Test
    void shouldEndThoughOnlyOneMemberGotTheNewerView() {
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2, 7);
        cluster.member(2).election.installRing(new ViewId(7, 1, 2), cluster.ring, uids(4, 9, 2, 7));
        cluster.startAll(1);
        cluster.network.runFor(900);
        assertThat(cluster.member(9).nominated).as("the others go round without 2, which takes no token of theirs").containsExactly(1L);
    }

    @Test
    void shouldDropATokenThatHasTravelledTooFar() {
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2);
        NodeRef from = cluster.member(2).party.ref();
        LcrElection election = cluster.member(4).election;
        election.onMessage(from.peer(), new Message.Token(VIEW, 1, new Uid(9), new Uid(9), 7, 1, null));
        assertThat(election.isRunning()).isFalse();
        assertThat(election.counters().dropped()).isEqualTo(1);
    }

    @Test
    void shouldSwallowTokensOnceItIsDecided() {
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2);
        NodeRef from = cluster.member(2).party.ref();
        LcrElection election = cluster.member(4).election;
        election.onMessage(from.peer(), new Message.Elected(VIEW, 1, new Uid(2), 1, 1, null));
        election.onMessage(from.peer(), new Message.Token(VIEW, 1, new Uid(9), new Uid(9), 1, 2, null));
        assertThat(election.status().state()).isEqualTo(ElectionState.DECIDED);
        assertThat(election.status().swallowed()).isEqualTo(1);
        assertThat(election.counters().tokensSent()).isZero();
    }

    @Test
    void shouldNotBeNominatedTwiceByADoubledToken() {
        ElectionCluster cluster = ElectionCluster.of(4, 9, 2);
        cluster.network.fate((from, to, message) -> List.of(1L, 3L, 40L));
        cluster.startAll(1);
        cluster.network.runFor(900);
        assertThat(cluster.member(9).nominated).containsExactly(1L);
        ElectionCluster faultless = ElectionCluster.of(4, 9, 2);
        faultless.startAll(1);
        faultless.network.runFor(900);
        assertThat(cluster.tokensSent()).isEqualTo(faultless.tokensSent());
    }

    @Test
    void shouldRefuseEpochsBeyondCounting() {
        ElectionCluster cluster = ElectionCluster.of(4, 9);
        NodeRef from = cluster.member(9).party.ref();
        cluster.member(4).election.onMessage(from.peer(), new Message.Token(VIEW, Long.MAX_VALUE, new Uid(9), new Uid(9), 1, 1, null));
        assertThat(cluster.member(4).election.isRunning()).isFalse();
    }

    private static ElectionCluster shuffled(long seed, int n, Random random) {
        List<Long> uids = new ArrayList<>(LongStream.rangeClosed(1, n).boxed().toList());
        Collections.shuffle(uids, random);
        return new ElectionCluster(seed, uids.stream().mapToLong(Long::longValue).toArray());
    }

    private static List<Long> lossy(Random random, int lossPercent) {
        if (random.nextInt(100) < lossPercent) {
            return List.of();
        }
        long delayMs = 1 + random.nextInt(8);
        return random.nextInt(20) == 0 ? List.of(delayMs, 1L + random.nextInt(30)) : List.of(delayMs);
    }

    private static void crashWhenSending(ElectionCluster cluster, long victim, int atMessage) {
        int[] sent = new int[1];
        cluster.network.fate((from, to, message) -> {
            if (sent[0]++ == atMessage) {
                cluster.member(victim).party.crash();
            }
            return cluster.member(from.uid().value()).party.isAlive() ? List.of(1L) : List.of();
        });
    }

    private static boolean runUntilCrash(ElectionCluster cluster, long victim) {
        long endMs = cluster.network.nowMs() + 200;
        while (cluster.member(victim).party.isAlive() && cluster.network.nowMs() < endMs) {
            cluster.network.runFor(1);
        }
        return !cluster.member(victim).party.isAlive();
    }

    /** True once a living member is nominated in the newest epoch that any living member knows. */
    private static boolean runUntilNominatedLives(ElectionCluster cluster, long maxMs) {
        long endMs = cluster.network.nowMs() + maxMs;
        while (cluster.network.nowMs() < endMs) {
            long newest = cluster.living().stream().mapToLong(member -> member.election.status().epoch()).max().orElseThrow();
            if (cluster.living().stream().anyMatch(member -> member.nominated.contains(newest))) {
                return true;
            }
            cluster.network.runFor(1);
        }
        return false;
    }

    private static void assertAtMostOneNomineePerEpoch(ElectionCluster cluster, String what) {
        cluster.nominees().forEach((epoch, nominees) -> assertThat(nominees).as("epoch %d, %s", epoch, what).hasSize(1));
    }
}
