package org.gavel.node.recording;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.ElectionCause;
import org.gavel.protocol.wire.ElectionCause.Kind;
import org.gavel.protocol.wire.ElectionRecord;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Finding;
import org.junit.jupiter.api.Test;

/** Tests that the elections of old recordings, which have no winner's record, are still told as they were. */
class InferredElectionsTest {
    private static final long LAMP = 77;
    private static final Finding CRASH = new Finding(FailureCause.PORT_UNREACHABLE, true, true);
    private static final Finding SILENCE = new Finding(FailureCause.HEARTBEATS_MISSED, false, false);
    private long ring = 9;
    private static final Uid AMBER = new Uid(0xc000L << 48);
    private static final Uid FJORD = new Uid(0xb04fL << 48);
    private static final Uid CEDAR = new Uid(0x5000L << 48);
    private static final Map<Uid, String> NAMES = Map.of(AMBER, "amber", FJORD, "fjord", CEDAR, "cedar");

    private final List<TraceEvent> recording = new ArrayList<>();
    private int told;
    private long nowMs = 1_000;
    private long group = LAMP;
    private long epoch = 1;
    private long message;
    private final Map<Uid, Part> others = new HashMap<>();

    /** The cause that the next nomination records, as of time 0. */
    private ElectionCause cause = ElectionCause.NONE;

    private void happens(
            Uid node, String protocol, String kind, Uid subject, Uid peer, long number, long index, Uid... parties) {
        TraceEvent event = TraceEvent.ofMessage(nowMs++, node, protocol, kind, group, subject, kind, peer, number, "");
        Map<Uid, Part> parts = new HashMap<>(others);
        Arrays.stream(parties).forEach(party -> parts.put(party, Part.CANDIDATE));
        recording.add(event.with(group == Links.RING_GROUP ? ring : group, epoch, index, null)
                .withRecord(parties.length == 0 ? null : new ElectionRecord(cause.after(event.atMs()), parts)));
    }

    private void hop(Uid from, Uid to, Uid candidate, String receipt, Uid... parties) {
        happens(from, "election", "token-sent", candidate, to, ++message, 0);
        happens(to, "election", receipt, candidate, from, message, 0, parties);
    }

    private void leads(Uid leader, long taken, Uid... followers) {
        happens(leader, "replication", "candidate", Uid.NOBODY, Uid.NOBODY, 0, taken);
        happens(leader, "replication", "promised", Uid.NOBODY, Uid.NOBODY, 0, taken);
        Arrays.stream(followers)
                .forEach(follower -> happens(follower, "replication", "follows", leader, Uid.NOBODY, 0, taken));
        happens(leader, "replication", "serving", leader, Uid.NOBODY, 0, taken + 1);
    }

    private void verdict(Uid witness, Uid on, Finding finding) {
        cause = new ElectionCause(Kind.FAILED, on, 1, witness, finding, -nowMs, 0);
        recording.add(TraceEvent.of(nowMs++, witness, "heartbeat", "dead", Links.NODE_GROUP, on, "dead")
                .with(finding));
    }

    private void stepsDown(Uid leader) {
        cause = new ElectionCause(Kind.STEPPED_DOWN, leader, 1, leader, null, -nowMs, 0);
    }

    /** Returns the accounts that no earlier call has returned. */
    private List<ElectionAccount> newAccounts() {
        ElectionAccounts accounts = new ElectionAccounts();
        InferredElections.complete(recording).forEach(accounts::add);
        List<ElectionAccount> all = accounts.take(Long.MAX_VALUE);
        List<ElectionAccount> fresh = all.subList(told, all.size());
        told = all.size();
        return fresh;
    }

    private List<String> sentences() {
        return newAccounts().stream()
                .map(account -> account.sentence(new ElectionAccount.Names() {
                    @Override
                    public String node(Uid uid) {
                        return NAMES.get(uid);
                    }

                    @Override
                    public String auction(long number) {
                        return "lamp-1";
                    }
                }))
                .toList();
    }

    private void amberLeadsFirst() {
        leads(AMBER, 0, FJORD, CEDAR);
        assertThat(sentences()).containsExactly("amber (c000) is the first auctioneer of lamp-1.");
    }

    private void fjordIsElected() {
        hop(CEDAR, FJORD, CEDAR, "token-swallowed");
        hop(FJORD, CEDAR, FJORD, "token-passed");
        hop(CEDAR, FJORD, FJORD, "nominated", FJORD, CEDAR);
    }

    @Test
    void shouldGiveAReceiptALaterTimeThanItsSending() {
        happens(FJORD, "election", "token-passed", CEDAR, CEDAR, 1, 0);
        happens(CEDAR, "election", "token-sent", CEDAR, FJORD, 1, 0);

        assertThat(InferredElections.complete(recording))
                .extracting(event -> event.atMs() + " L" + event.logicalTime())
                .containsExactly("1001 L2", "1001 L1");
    }

    @Test
    void shouldNotWaitForASendingThatNeverComes() {
        happens(FJORD, "election", "token-passed", CEDAR, CEDAR, 1, 0);
        happens(FJORD, "election", "token-sent", CEDAR, CEDAR, 2, 0);
        happens(CEDAR, "election", "token-passed", CEDAR, FJORD, 2, 0);
        happens(CEDAR, "election", "token-sent", CEDAR, FJORD, 1, 0);

        assertThat(CausalOrder.of(recording)).containsExactlyInAnyOrderElementsOf(recording);
    }

    /** Cedar's last events were lost when it crashed, and it numbers its messages from the start after its restart. */
    @Test
    void shouldNotDelayAReceiptUntilItsNumberIsUsedAgain() {
        happens(FJORD, "election", "token-passed", CEDAR, CEDAR, 1, 0);
        leads(FJORD, 0);
        nowMs += 60_000;
        hop(CEDAR, FJORD, CEDAR, "token-swallowed");

        assertThat(InferredElections.complete(recording))
                .map(TraceEvent::atMs)
                .isEqualTo(recording.stream().map(TraceEvent::atMs).toList());
    }

    @Test
    void shouldIgnoreADamagedReportThatNamesNoLeader() {
        epoch = 2;
        happens(FJORD, "replication", "serving", Uid.NOBODY, Uid.NOBODY, 0, 13);

        assertThat(newAccounts()).isEmpty();
    }

    @Test
    void shouldSayWhoCrashedWhoTookOverAndWhy() {
        amberLeadsFirst();
        epoch = 2;
        verdict(CEDAR, AMBER, CRASH);
        nowMs += 1_500;
        fjordIsElected();
        leads(FJORD, 12, CEDAR);

        assertThat(sentences())
                .containsExactly(
                        "amber crashed. fjord (b04f) took over lamp-1 in 1.5 s (highest ID of 2 candidates, 3 messages). No bids lost.");
        assertThat(sentences()).as("reported once").isEmpty();
    }

    @Test
    void shouldLeaveOutAnAttemptFromBeforeTheLeaderWasSuspected() {
        amberLeadsFirst();
        epoch = 2;
        hop(CEDAR, CEDAR, CEDAR, "nominated", CEDAR);
        nowMs += 9_000;
        epoch = 3;
        verdict(CEDAR, AMBER, CRASH);
        nowMs += 1_500;
        fjordIsElected();
        leads(FJORD, 12, CEDAR);

        assertThat(sentences())
                .containsExactly("amber crashed. fjord (b04f) took over lamp-1 in 1.5 s"
                        + " (highest ID of 2 candidates, 3 messages). No bids lost.");
    }

    @Test
    void shouldLeaveOutTheAttemptOfANodeThatFollowedTheLeaderAgain() {
        amberLeadsFirst();
        epoch = 2;
        verdict(CEDAR, AMBER, SILENCE);
        hop(CEDAR, FJORD, CEDAR, "token-swallowed");
        nowMs += 2_000;
        epoch = 1;
        happens(CEDAR, "replication", "follows", AMBER, Uid.NOBODY, 0, 12);
        nowMs += 4_000;
        epoch = 2;
        verdict(FJORD, AMBER, CRASH);
        nowMs += 1_500;
        fjordIsElected();
        leads(FJORD, 12, CEDAR);

        assertThat(sentences())
                .containsExactly("amber crashed. fjord (b04f) took over lamp-1 in 1.5 s"
                        + " (highest ID of 2 candidates, 3 messages). No bids lost.");
    }

    @Test
    void shouldLeaveOutAnOutsidersVerdictThatHadNoEffect() {
        amberLeadsFirst();
        epoch = 2;
        verdict(new Uid(1), AMBER, SILENCE);
        nowMs += 7_000;
        verdict(CEDAR, AMBER, CRASH);
        nowMs += 1_500;
        fjordIsElected();
        leads(FJORD, 12, CEDAR);

        assertThat(sentences()).singleElement().asString().contains("took over lamp-1 in 1.5 s");
    }

    @Test
    void shouldLeaveOutAnAttemptFromBeforeTheLeaderSteppedDown() {
        amberLeadsFirst();
        epoch = 2;
        hop(CEDAR, FJORD, CEDAR, "token-swallowed");
        nowMs += 9_000;
        stepsDown(AMBER);
        fjordIsElected();
        nowMs += 1_500;
        leads(FJORD, 12, CEDAR);

        assertThat(sentences())
                .containsExactly("amber stepped down. fjord (b04f) took over lamp-1 in 1.5 s"
                        + " (highest ID of 2 candidates, 3 messages). No bids lost."
                        + " amber has a higher ID but was not a candidate.");
    }

    @Test
    void shouldCountAReelectionFromTheLossOfContactAndSaySo() {
        amberLeadsFirst();
        epoch = 2;
        verdict(CEDAR, AMBER, SILENCE);
        nowMs += 3_100;
        happens(AMBER, "election", "nominated", AMBER, Uid.NOBODY, 0, 0, AMBER, CEDAR);
        leads(AMBER, 12, FJORD, CEDAR);

        assertThat(sentences())
                .containsExactly("cedar lost contact with amber. After 3.1 s, amber (c000) was re-elected auctioneer"
                        + " of lamp-1 (highest ID of 2 candidates). No bids lost.");
    }

    @Test
    void shouldNameTheDeadNodeThatANewEpochLeavesOut() {
        amberLeadsFirst();
        happens(AMBER, "replication", "fresh-epoch", CEDAR, Uid.NOBODY, 0, 0);
        epoch = 2;
        leads(AMBER, 12, FJORD);

        assertThat(sentences())
                .singleElement()
                .asString()
                .startsWith("cedar was confirmed dead and had to be left out of the quorum. amber (c000) was");
    }

    @Test
    void shouldNameTheNodeThatCalledAReelection() {
        amberLeadsFirst();
        epoch = 2;
        happens(CEDAR, "election", "started", CEDAR, Uid.NOBODY, 0, 0);
        leads(AMBER, 12, FJORD, CEDAR);

        assertThat(sentences()).singleElement().asString().startsWith("cedar called an election. amber (c000) was");
    }

    @Test
    void shouldNotCallAGracefulShutdownACrash() {
        amberLeadsFirst();
        epoch = 2;
        verdict(CEDAR, AMBER, new Finding(FailureCause.SHUTDOWN, true, true));
        fjordIsElected();
        leads(FJORD, 7, CEDAR);

        assertThat(sentences()).singleElement().asString().startsWith("amber shut down. fjord (b04f) took over lamp-1");
    }

    /** A node that serves an auction becomes a candidate for manager only when it knows that no idle node is left. */
    @Test
    void shouldNotCallAHigherNodeUnresponsiveThatWasNoCandidate() {
        amberLeadsFirst();
        epoch = 2;
        verdict(FJORD, AMBER, CRASH);
        hop(CEDAR, FJORD, CEDAR, "token-passed");
        others.put(FJORD, Part.RELAY);
        hop(FJORD, CEDAR, CEDAR, "nominated", CEDAR);
        leads(CEDAR, 12, FJORD);

        assertThat(sentences())
                .singleElement()
                .asString()
                .endsWith(
                        "(only candidate, 2 messages). No bids lost. fjord has a higher ID but was a spare without a vote.");
    }

    @Test
    void shouldNameAHigherCandidateThatWasSkipped() {
        amberLeadsFirst();
        epoch = 2;
        verdict(CEDAR, AMBER, CRASH);
        others.put(FJORD, Part.SILENT);
        happens(CEDAR, "election", "nominated", CEDAR, Uid.NOBODY, 0, 0, CEDAR);
        leads(CEDAR, 12, FJORD);

        assertThat(sentences())
                .singleElement()
                .asString()
                .endsWith(" (only candidate). No bids lost. fjord has a higher ID but did not answer.");
    }

    @Test
    void shouldNotReportACrashOfAnUnresponsiveNode() {
        amberLeadsFirst();
        epoch = 2;
        verdict(CEDAR, AMBER, SILENCE);
        fjordIsElected();
        leads(FJORD, 12, CEDAR);

        assertThat(sentences())
                .singleElement()
                .asString()
                .startsWith("amber stopped responding (three heartbeats were missed). fjord");
    }

    @Test
    void shouldSayWhatIsLostWhereTheNewLeaderLacksWhatWasCommitted() {
        amberLeadsFirst();
        happens(AMBER, "replication", "committed", Uid.NOBODY, Uid.NOBODY, 0, 14);
        epoch = 2;
        leads(FJORD, 12, CEDAR);

        assertThat(sentences()).singleElement().asString().endsWith(". 2 committed entries lost.");
    }

    /**
     * A restarted node has lost its events, so only the messages that its neighbours received from it can be counted.
     */
    @Test
    void shouldGiveALowerBoundWhenEventsAreMissing() {
        amberLeadsFirst();
        epoch = 2;
        happens(FJORD, "election", "token-swallowed", CEDAR, CEDAR, 4, 0);
        hop(FJORD, CEDAR, FJORD, "token-passed");
        recording.clear();
        told = 0;
        happens(FJORD, "election", "token-swallowed", CEDAR, CEDAR, 4, 0);
        leads(FJORD, 12);

        assertThat(sentences()).singleElement().asString().contains("at least 1 message)");
    }

    @Test
    void shouldDistinguishAHandOverFromACrash() {
        group = Links.RING_GROUP;
        leads(CEDAR, 0, FJORD);
        stepsDown(CEDAR);
        epoch = 2;
        fjordIsElected();
        leads(FJORD, 5, CEDAR);

        assertThat(sentences())
                .element(1)
                .asString()
                .startsWith("cedar stepped down. fjord (b04f) took over as manager in");
    }

    /** The leader's own events were lost when it crashed. */
    @Test
    void shouldReportACrashedLeaderFromItsFollowersEvents() {
        amberLeadsFirst();
        epoch = 2;
        verdict(CEDAR, AMBER, CRASH);
        happens(CEDAR, "election", "token-sent", CEDAR, FJORD, 1, 0);
        happens(CEDAR, "election", "elected-sent", FJORD, FJORD, 2, 0, FJORD, CEDAR);
        happens(CEDAR, "replication", "follows", FJORD, Uid.NOBODY, 0, 12);
        nowMs += 95;
        happens(CEDAR, "replication", "led", FJORD, Uid.NOBODY, 0, 13);
        nowMs += ElectionAccounts.LEADER_REPORT_WAIT_MS;

        assertThat(sentences())
                .containsExactly(
                        "amber crashed. fjord (b04f) took over lamp-1 in 99 ms (highest ID of 2 candidates, at least 2 messages).");
    }

    @Test
    void shouldNotReportAnElectionWhenAJoiningNodeLearnsItsLeader() {
        happens(CEDAR, "replication", "follows", FJORD, Uid.NOBODY, 0, 0);
        happens(CEDAR, "replication", "led", FJORD, Uid.NOBODY, 0, 13);
        nowMs += ElectionAccounts.LEADER_REPORT_WAIT_MS;

        assertThat(sentences()).isEmpty();
    }

    @Test
    void shouldIgnoreASuspicionThatWasClearedLongBefore() {
        amberLeadsFirst();
        recording.add(TraceEvent.of(nowMs, CEDAR, "heartbeat", "suspected", Links.NODE_GROUP, AMBER, "suspects amber"));
        recording.add(
                TraceEvent.of(nowMs + 200, CEDAR, "heartbeat", "cleared", Links.NODE_GROUP, AMBER, "amber was heard"));
        nowMs += 600_000;
        epoch = 2;
        verdict(CEDAR, AMBER, SILENCE);
        fjordIsElected();
        leads(FJORD, 12, CEDAR);

        assertThat(sentences())
                .singleElement()
                .asString()
                .startsWith(
                        "amber stopped responding (three heartbeats were missed). fjord (b04f) took over lamp-1 in 10 ms");
    }

    /** The node was nominated and had followers, but a new election started before it served. */
    @Test
    void shouldNotCallALeaderTheFormerOneThatNeverServed() {
        amberLeadsFirst();
        epoch = 2;
        verdict(CEDAR, AMBER, CRASH);
        fjordIsElected();
        happens(FJORD, "replication", "candidate", Uid.NOBODY, Uid.NOBODY, 0, 12);
        happens(CEDAR, "replication", "follows", FJORD, Uid.NOBODY, 0, 12);
        epoch = 3;
        fjordIsElected();
        leads(FJORD, 12, CEDAR);

        assertThat(sentences())
                .singleElement()
                .asString()
                .startsWith("amber crashed. fjord (b04f) took over lamp-1 in")
                .contains(", second attempt, 6 messages");
    }

    /** Fjord may have served briefly. Only its own events could show that, and they were lost when it crashed. */
    @Test
    void shouldNotNameAFormerLeaderWhereNobodyKnowsWhetherALaterOneServed() {
        amberLeadsFirst();
        epoch = 2;
        happens(CEDAR, "replication", "follows", FJORD, Uid.NOBODY, 0, 12);
        epoch = 3;
        leads(CEDAR, 12);

        assertThat(sentences()).singleElement().asString().startsWith("cedar (5000) took over lamp-1. No bids");
    }

    /** Events of two rings may arrive at once, and each ring has its own first epoch. */
    @Test
    void shouldNotTakeAnAuctionForTheOneBefore() {
        amberLeadsFirst();
        group = LAMP + 1;
        leads(FJORD, 0, CEDAR);

        assertThat(sentences()).singleElement().asString().startsWith("fjord (b04f) is the first auctioneer");
    }

    /** Nodes that start together on a busy network may bootstrap two rings. The smaller ring then joins the other. */
    @Test
    void shouldTellTheFirstLeadersOfTwoRingsApart() {
        group = Links.RING_GROUP;
        leads(FJORD, 0);
        ring++;
        leads(AMBER, 0);
        leads(AMBER, 0, CEDAR);
        assertThat(sentences())
                .containsExactly(
                        "fjord (b04f) is the first manager.", "amber (c000) is the first manager of another ring.");
    }

    /** Fjord suspected the manager during a partition, followed it again, and then took over from it. */
    @Test
    void shouldNotCallAHandOverASilenceWhenTheFormerManagersEventsAreMissing() {
        group = Links.RING_GROUP;
        happens(FJORD, "replication", "led", CEDAR, Uid.NOBODY, 0, 1);
        verdict(FJORD, CEDAR, SILENCE);
        nowMs += 2_000;
        happens(FJORD, "replication", "follows", CEDAR, Uid.NOBODY, 0, 5);
        nowMs += 6_000;
        stepsDown(CEDAR);
        epoch = 2;
        happens(FJORD, "election", "token-sent", FJORD, CEDAR, 1, 0);
        happens(FJORD, "election", "nominated", FJORD, CEDAR, 2, 0, FJORD, CEDAR);
        leads(FJORD, 5);

        assertThat(sentences())
                .containsExactly("cedar stepped down. fjord (b04f) took over as manager in 4 ms"
                        + " (highest ID of 2 candidates, at least 2 messages).");
    }

    @Test
    void shouldCountTheRoundOfAWinnerWhoseOwnEventsAreLost() {
        amberLeadsFirst();
        epoch = 2;
        verdict(CEDAR, AMBER, CRASH);
        happens(CEDAR, "election", "elected", FJORD, FJORD, 1, 0, FJORD, CEDAR);
        happens(CEDAR, "replication", "led", FJORD, Uid.NOBODY, 0, 13);

        assertThat(newAccounts()).extracting(ElectionAccount::rounds).containsExactly(1);
    }
}
