package org.gavel.desktop.screens.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.TokenView;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.replay.Recorder;
import org.gavel.desktop.model.replay.ReplayControls;
import org.gavel.desktop.model.replay.ReplayFeed;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.explain.ElectionMessages;
import org.gavel.protocol.explain.FailoverTime;
import org.gavel.protocol.explain.HigherIds;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.wire.Succession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("release")
class StoryPlayerTest {
    private final SteppedCluster cluster = new SteppedCluster(3, 7);
    private final StoryPlayer player = cluster.player();
    private final String auctionId = cluster.startAuction("lamp");

    @AfterEach
    void close() {
        cluster.close();
    }

    private Uid killAuctioneer() {
        return cluster.call(world -> {
            SimulatedNode auctioneer = world.active(auctionId);
            auctioneer.kill();
            return auctioneer.uid();
        });
    }

    private Playback playback() {
        return player.current().orElseThrow();
    }

    private void awaitFinishedScript() {
        cluster.until("the election has finished", () -> player.current()
                .filter(shown -> shown.script().isFinished())
                .isPresent());
    }

    private void awaitResult() {
        cluster.until(
                "the result is due",
                () -> player.current().isEmpty() && player.outcome().isPresent());
    }

    @Test
    void shouldStayAtAStepWhilePausedAndLetTheAuctionContinue() {
        killAuctioneer();
        awaitFinishedScript();
        player.goTo(Stage.TOKENS);
        int index = playback().index();
        cluster.pass(8_000);
        assertThat(playback().index()).isEqualTo(index);
        assertThat(cluster.bid(auctionId, 9_000)).as("the bid is accepted").isTrue();

        ClusterView view = cluster.presented();
        assertThat(view.group(auctionId).orElseThrow().active()).isEqualTo(Uid.NOBODY);
        assertThat(view.nodes()).filteredOn(NodeView::electing).hasSize(3);
        assertThat(view.nodes())
                .filteredOn(node -> node.health().isLiving() && !node.electing())
                .as("the others, the replacement included")
                .hasSize(3)
                .allMatch(node -> view.elections().scene().note(node.uid()).equals("not in this auction"));

        player.forward();
        assertThat(playback().index()).isEqualTo(index + 1);
        player.back();
        cluster.frame();
        assertThat(cluster.presented().tokens()).isNotEmpty().isEqualTo(view.tokens());
    }

    @ParameterizedTest
    @CsvSource({"50, 0", "50, 700", "50, 1400", "450, 0", "450, 700", "450, 1400"})
    void shouldEndEachOfTwoSimultaneousElectionsOnItsOwnResult(long frameMs, long laterMs) {
        cluster.run(world -> world.startNodes(2).runUntil(world::isSettled, 30_000));
        cluster.pass(12_000);
        player.skipAll();
        player.dismissOutcome();
        cluster.slowDown(frameMs);
        cluster.run(world -> {
            world.run(laterMs);
            List.of(world.active(auctionId), world.manager()).forEach(SimulatedNode::kill);
            world.run(4_000);
        });

        List<String> results = new ArrayList<>();
        for (int election = 0; election < 2; election++) {
            cluster.until("steps are shown", player::isPresenting);
            Playback played = playback();
            cluster.until("they are over", () -> !player.current().equals(Optional.of(played)));
            ElectionScript result = player.outcome().orElseThrow().script();
            assertThat(result.id()).isEqualTo(played.script().id());
            results.add(result.office());
        }

        assertThat(results).containsExactlyInAnyOrder("manager", "auctioneer");
    }

    @Test
    void shouldPlayOnWhileTheSimulationIsPausedAndThenRepeat() {
        Uid killed = killAuctioneer();
        awaitFinishedScript();
        Uid winner = playback().script().leader();
        for (int frame = 0; frame < 1_000 && player.isPresenting(); frame++) {
            cluster.pausedFrame();
        }
        assertThat(player.outcome()).isPresent();

        player.repeat();
        cluster.pausedFrame();
        assertThat(playback().step().stage()).isEqualTo(Stage.CRASH);
        assertThat(cluster.presented().node(killed).orElseThrow().role()).isEqualTo(Role.ACTIVE);
        assertThat(cluster.presented().node(winner).orElseThrow().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldNotMoveTokensWithinAStepWhenMotionIsReduced() {
        player.reduceMotion(true);
        killAuctioneer();
        awaitFinishedScript();
        player.goTo(Stage.TOKENS);
        cluster.frame();
        List<TokenView> first = cluster.presented().tokens();
        cluster.pass(1_000);
        assertThat(cluster.presented().tokens()).isNotEmpty().isEqualTo(first);
    }

    @Test
    void shouldPlayOverlappingElectionsOneAfterTheOther() {
        Uid manager = cluster.call(world -> world.manager().uid());
        Uid auctioneer = killAuctioneer();
        cluster.run(world -> world.manager().kill());
        List<Boolean> decided = new ArrayList<>();
        cluster.onEachFrame(view -> {
            player.current()
                    .filter(shown -> shown.step().stage() == Stage.LEADER)
                    .map(shown -> shown.script().isOfRing())
                    .filter(ofRing -> !decided.contains(ofRing))
                    .ifPresent(decided::add);
            assertThat(view.nodes())
                    .filteredOn(node ->
                            node.role().leads() && !List.of(manager, auctioneer).contains(node.uid()))
                    .allMatch(node -> decided.contains(node.role() == Role.INM));
        });
        cluster.until("both have been shown", () -> decided.size() == 2);
        awaitResult();
    }

    @Test
    void shouldStopPresentingAnElectionThatCannotFinishAndResumeWhenItDoes() {
        cluster.run(world -> {
            world.followers(auctionId).subList(0, 2).forEach(follower -> follower.pause(40_000));
            world.active(auctionId).powerOff();
        });
        cluster.until(
                "the election has stalled",
                () -> player.current().filter(Playback::isStalled).isPresent());
        assertThat(player.isPresenting()).isFalse();
        assertThat(player.outcome()).isEmpty();
        assertThat(StepModel.of(playback(), player.latest(), false).timing()).isEqualTo("Not finished");
        awaitResult();
        assertThat(cluster.presented().group(auctionId).orElseThrow().active())
                .isEqualTo(player.outcome().orElseThrow().script().leader());
    }

    @Test
    void shouldSumUpTheElectionAndSayWhyAHigherIdDidNotWin() {
        // Which nodes serve the auction depends on the order in which they joined.
        List<Uid> outsiders = cluster.call(world -> world.livingNodes().stream()
                .filter(node -> node.status().auction() == null)
                .map(SimulatedNode::uid)
                .sorted(Comparator.reverseOrder())
                .toList());
        Uid killed = killAuctioneer();
        awaitFinishedScript();
        cluster.pass(1_000);
        player.skip();
        cluster.frame();
        ClusterView view = cluster.presented();
        ElectionScript script = player.outcome().orElseThrow().script();
        String winner = view.nameOf(script.leader());
        assertThat(view.node(killed).orElseThrow().health()).isEqualTo(NodeHealth.DEAD);

        List<String> higher = outsiders.stream()
                .filter(node -> node.compareTo(script.leader()) > 0)
                .map(view::nameOf)
                .toList();
        ResultModel result = ResultModel.of(script, view, view.elections().of(script), "Lamp");
        assertThat(result.headline()).isEqualTo(view.nameOf(killed) + " crashed. " + winner + " took over Lamp.");
        assertThat(result.detail().lines())
                .containsExactly(
                        winner + " had the highest ID of 3 candidates.",
                        String.join(", ", higher).replaceFirst(", (\\w+)$", " and $1")
                                + (higher.size() == 1 ? " has a higher ID but was" : " have higher IDs but were")
                                + " not in this auction.");
        assertThat(result.lastHeard()).isEqualTo(view.nameOf(killed) + " was last heard 2.0 s before");
        assertThat(result.figures())
                .extracting(ResultModel.Figure::label)
                .containsExactly("to take over", "messages", "bids lost");
        assertThat(ResultModel.of(script, view, Optional.empty(), "").figures())
                .as("without the events' summary")
                .isEmpty();
    }

    @Test
    void shouldEndThePresentationWhenThePowerIsCut() {
        killAuctioneer();
        awaitFinishedScript();
        player.goTo(Stage.TOKENS);
        cluster.cutPower();
        cluster.until("all nodes are off", () -> player.latest().alive() == 0);
        assertThat(player.current()).isEmpty();
        assertThat(player.outcome()).isEmpty();
        assertThat(cluster.presented().tokens()).isEmpty();
    }

    @Test
    void shouldLeaveAnElectionBehindWhenARecordingJumpsAhead() {
        player.inRecording(true);
        killAuctioneer();
        awaitFinishedScript();
        cluster.run(world -> world.run(StoryPlayer.JUMP_MS));
        cluster.frame();
        assertThat(player.current()).isEmpty();
        assertThat(player.outcome()).isEmpty();
    }

    @Test
    void shouldPlayNothingForAFollowersCrash() {
        cluster.onEachFrame(view -> assertThat(player.current()).isEmpty());
        cluster.run(world -> world.followers(auctionId).get(0).kill());
        cluster.pass(8_000);
        assertThat(cluster.presented().alive()).isEqualTo(6);
    }

    @Test
    void shouldPlayTheFirstElectionOfAnAuctionInARecording() {
        player.inRecording(true);
        List<Stage> stages = new ArrayList<>();
        cluster.onEachFrame(view -> {
            player.current().ifPresent(shown -> stages.add(shown.step().stage()));
            assertThat(view.nodes())
                    .filteredOn(node -> node.role() == Role.ACTIVE)
                    .hasSize(stages.contains(Stage.LEADER) ? 2 : 1);
        });
        cluster.run(world -> world.startNodes(2));
        cluster.until("the nodes have joined", () -> cluster.presented().alive() == 9);
        cluster.pass(2_000);
        cluster.startAuction("clock");
        awaitResult();
        assertThat(stages).containsSubsequence(Stage.TOKENS, Stage.NOMINATED, Stage.PROMISES, Stage.LEADER);
    }

    @Test
    void shouldCallAKilledAuctioneerCrashedInTheSummaryAndOnTheRing() {
        Uid killed = killAuctioneer();
        awaitResult();
        ClusterView view = cluster.presented();
        Election election =
                view.elections().of(player.outcome().orElseThrow().script()).orElseThrow();
        assertThat(election.sentence()).startsWith(view.nameOf(killed) + " crashed.");
        assertThat(view.node(killed).orElseThrow().cause()).isEqualTo(DownCause.CRASHED);
    }

    @Test
    void shouldShowAFrozenAuctioneerAsSilentAndNotCountItAsResponding() {
        Uid frozen = cluster.call(world -> {
            world.active(auctionId).pause(60_000);
            return world.active(auctionId).uid();
        });
        awaitFinishedScript();
        player.goTo(Stage.CRASH);
        cluster.pass(10_000);
        assertThat(cluster.presented().node(frozen).orElseThrow().health()).isEqualTo(NodeHealth.LATE);
        assertThat(cluster.presented().responding()).isEqualTo(6);
        player.goTo(Stage.SUSPECTED);
        cluster.frame();
        assertThat(cluster.presented().responding()).isEqualTo(6);
        assertThat(cluster.presented().node(frozen).orElseThrow().cause()).isEqualTo(DownCause.SILENT);
    }

    @Test
    void shouldNotCountAHealedPartitionInTheTimeOfAHandOver() {
        cluster.run(world -> world.manager().isolate(30_000));
        cluster.pass(60_000);
        assertThat(cluster.presented().elections().all())
                .map(Election::account)
                .filteredOn(account -> account.cause() == Cause.YIELDED)
                .isNotEmpty()
                .allMatch(account -> account.atMs() - account.sinceMs() < 5_000);
    }

    @Test
    void shouldShowTheElectionThatWasAskedForInPlaceOfAnEarlierOne() {
        long group = cluster.presented().market().status().auctions().get(0).group();
        Uid nobody = Uid.NOBODY;
        long atMs = cluster.presented().nowMs() + 60_000;
        ElectionAccount wanted = new ElectionAccount(
                group,
                1,
                2,
                nobody,
                nobody,
                1,
                Cause.ENDED,
                atMs,
                atMs,
                0,
                Succession.Phases.NONE,
                FailoverTime.withoutPhases(0),
                List.of(),
                ElectionMessages.NONE,
                1,
                0,
                false,
                false,
                false,
                null,
                null,
                HigherIds.NONE);
        player.focusOn(new Election(wanted, "", List.of(), List.of(), Map.of()));
        cluster.run(world -> world.manager().kill());
        cluster.pass(2_000);
        assertThat(cluster.presented().elections().scripts())
                .anyMatch(script -> script.isOfRing() && !script.former().isNobody());
        killAuctioneer();
        awaitFinishedScript();
        assertThat(playback().script().group()).isEqualTo(group);
    }

    @Test
    void shouldPauseTheStepsAndTheRecordingTogether(@TempDir Path folder) throws IOException {
        killAuctioneer();
        awaitFinishedScript();
        long overMs = playback().script().endedMs() + ElectionAccounts.SETTLE_MS;
        FakeFeed feed = FakeFeed.ringOf(1);
        ClusterModel model = new ClusterModel();
        Recorder recorder = new Recorder();
        for (long atMs : List.of(overMs, overMs + 600_000)) {
            feed.pass(atMs - feed.nowMs());
            feed.say(Statuses.member(0, 1));
            recorder.record(new Tick(model.absorb(feed.take()), List.of(), List.of(), false));
        }
        Path file = folder.resolve("recording.jsonl");
        recorder.write(file, "test");
        ReplayControls recording = ReplayFeed.open(file, AppClock.SYSTEM);
        RecordingHold hold = new RecordingHold();
        hold.update(recording, player);
        assertThat(recording.playing()).as("while it waits for the steps").isTrue();

        recording.play(false);
        hold.update(recording, player);
        assertThat(player.isPlaying()).isFalse();
        player.play(true);
        hold.update(recording, player);
        assertThat(recording.playing()).isTrue();
        player.play(false);
        hold.update(recording, player);
        assertThat(recording.playing()).isFalse();
    }

    @Test
    void shouldKeepTheCardWhenTheRestartedManagerTakesOverAgain() {
        SimulatedNode manager = cluster.call(world -> world.manager());
        cluster.run(world -> manager.kill());
        awaitFinishedScript();
        player.skip();
        ElectionScript read = player.outcome().orElseThrow().script();
        cluster.onEachFrame(view -> assertThat(player.current()).isEmpty());

        cluster.run(world -> world.restart(manager, false, true));
        cluster.until("it is the manager again", () -> player.latest().elections().latest().stream()
                .anyMatch(election -> election.account().cause() == Cause.YIELDED));

        assertThat(player.outcome().orElseThrow().script()).isSameAs(read);
        assertThat(player.successor()).contains(manager.uid());
    }
}
