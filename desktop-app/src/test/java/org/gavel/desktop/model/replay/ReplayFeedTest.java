package org.gavel.desktop.model.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.SampleElection;
import org.gavel.desktop.testing.Statuses;
import org.gavel.node.recording.TraceFile;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplayFeedTest {
    @TempDir
    Path folder;
    private long nowNs;

    /** Three nodes; after 1 s an event; after 2 s the last node is lost; after 3 s another event. */
    private Path recorded() throws IOException {
        FakeFeed feed = FakeFeed.ringOf(3);
        Recorder recorder = new Recorder();
        ClusterModel model = new ClusterModel();
        tick(feed, model, recorder);
        feed.pass(1_000);
        feed.happen(TraceEvent.ofMessage(1, new Uid(1), "election", "started", 1, Uid.NOBODY, "an election", new Uid(2), 9, ""));
        tick(feed, model, recorder);
        feed.pass(1_000);
        feed.lose(Statuses.member(2, 3), DownCause.CRASHED);
        tick(feed, model, recorder);
        feed.pass(1_000);
        feed.happen(TraceEvent.of(2, new Uid(1), "election", "elected", 1, Uid.NOBODY, "elected"));
        tick(feed, model, recorder);
        Path file = folder.resolve("trace.jsonl");
        recorder.write(file, "test");
        return file;
    }

    private static void tick(FakeFeed feed, ClusterModel model, Recorder recorder) {
        FeedFrame frame = feed.take();
        recorder.record(new Tick(model.absorb(frame), frame.events(), List.of(), frame.reset()));
    }

    private ReplayFeed open(Path file) throws IOException {
        return new ReplayFeed(TraceFile.read(file), "trace.jsonl", () -> nowNs);
    }

    @Test
    void shouldTellWhatAJumpPassesOverAsPast() throws IOException {
        ReplayFeed replay = open(recorded());
        replay.take();
        replay.play(false);
        replay.seek(replay.endMs());
        FeedFrame frame = replay.take();
        assertThat(frame.events()).extracting(TraceEvent::sentence).containsExactly("an election", "elected");
        assertThat(frame.past()).as("the first was two seconds earlier").isEqualTo(1);
        replay.seek(replay.beginMs() + 1_000);
        frame = replay.take();
        assertThat(frame.reset()).isTrue();
        assertThat(frame.past()).as("back to the moment of the first").isZero();
    }

    @Test
    void shouldKnowItsElectionsBeforeItIsPlayedAndGoFromOneToTheNext() throws IOException {
        FakeFeed feed = FakeFeed.ringOf(4);
        Recorder recorder = new Recorder();
        ClusterModel model = new ClusterModel();
        tick(feed, model, recorder);
        for (int epoch = 2; epoch <= 3; epoch++) {
            feed.pass(10_000);
            feed.happen(SampleElection.afterTheFirst(feed.nowMs() - 300, 4, epoch));
            tick(feed, model, recorder);
        }
        feed.pass(10_000);
        feed.say(Statuses.member(1, 4));
        tick(feed, model, recorder);
        Path file = folder.resolve("elections.jsonl");
        recorder.write(file, "test");
        ReplayFeed replay = open(file);
        List<Election> both = replay.elections();
        assertThat(both).hasSize(2).isEqualTo(model.absorb(feed.take()).elections().all());
        assertThat(replay.electionBefore()).isEmpty();
        replay.seek(replay.electionAfter().orElseThrow().fromMs());
        assertThat(replay.electionAfter()).contains(both.get(1));
        replay.seek(replay.endMs());
        assertThat(replay.electionAfter()).isEmpty();
        assertThat(replay.electionBefore()).contains(both.get(1));
    }

    private static long living(FeedFrame frame) {
        return frame.nodes().stream().filter(node -> !node.isLost()).count();
    }

    @Test
    void shouldPlayWhatWasRecordedAtItsOwnPace() throws IOException {
        ReplayFeed replay = open(recorded());
        assertThat(living(replay.take())).isEqualTo(3);
        nowNs += 1_500_000_000L;
        FeedFrame frame = replay.take();
        assertThat(frame.events()).extracting(TraceEvent::sentence).containsExactly("an election");
        assertThat(frame.events().get(0).message()).isEqualTo(9);
        assertThat(living(frame)).isEqualTo(3);
        nowNs += 5_000_000_000L;
        frame = replay.take();
        assertThat(living(frame)).isEqualTo(2);
        assertThat(replay.playing()).as("at its end").isFalse();
    }

    @Test
    void shouldStepBackToWhatWasBefore() throws IOException {
        ReplayFeed replay = open(recorded());
        replay.seek(replay.endMs());
        assertThat(living(replay.take())).isEqualTo(2);
        replay.step(false);
        FeedFrame frame = replay.take();
        assertThat(frame.reset()).isTrue();
        assertThat(living(frame)).isEqualTo(3);
        assertThat(frame.events()).extracting(TraceEvent::kind).containsExactly("started");
        replay.step(true);
        assertThat(replay.take().events()).extracting(TraceEvent::kind).containsExactly("elected");
        assertThat(replay.positionMs()).isEqualTo(replay.endMs());
    }

    @Test
    void shouldGoFasterOrSlowerAndStandStill() throws IOException {
        ReplayFeed replay = open(recorded());
        replay.take();
        replay.speed(0.5);
        nowNs += 1_000_000_000L;
        replay.take();
        assertThat(replay.positionMs() - replay.beginMs()).isEqualTo(500);
        replay.play(false);
        nowNs += 1_000_000_000L;
        replay.take();
        assertThat(replay.positionMs() - replay.beginMs()).isEqualTo(500);
        assertThat(replay.nodes().whyNoStart()).isPresent();
        assertThat(replay.nodes().kill(new Uid(1))).isCompletedExceptionally();
    }

    /** As editors and scripts save it. */
    @Test
    void shouldReadWhatWasSavedOtherwise() throws IOException {
        Path file = recorded();
        TraceFile.Recording clean = TraceFile.read(file);
        String text = Files.readString(file).replace("}\n", ",},\r\n").replaceFirst("\"atMs\":(\\d+)", "\"atMs\":\"$1\"");
        Files.write(file, ("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE));
        assertThat(TraceFile.read(file)).isEqualTo(clean);
        Files.write(file, "{\"gavelTrace\":1,\"cluster\":\"Caf\u00e9\"}".getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(() -> ReplayFeed.open(file, AppClock.SYSTEM)).hasMessage("the recording " + file + " cannot be read (it is not UTF-8 text; save it as UTF-8)");
        Files.writeString(file, "PK\u0003\u0004");
        assertThatThrownBy(() -> ReplayFeed.open(file, AppClock.SYSTEM)).hasMessage("the recording " + file + " cannot be read (it is a workbook, a document or an archive, not text)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "not json", "{\"a\":1}", "{\"gavelTrace\":2,\"cluster\":\"x\"}", "{\"gavelTrace\":1,\"cluster\":\"x\"}",
        "{\"gavelTrace\":1,\"cluster\":\"x\"}\n{\"atMs\":1}", "{\"gavelTrace\":1,\"cluster\":\"x\"}\n{\"atMs\":\"soon\",\"lost\":\"01\"}",
        "{\"gavelTrace\":1,\"cluster\":\"x\"}\n{\"atMs\":1,\"status\":{}}", "{\"gavelTrace\":1,\"cluster\":\"x\"}\n{\"atMs\":1,\"event\":7}"})
    void shouldSayWhichLineOfABadFileIsWrong(String text) throws IOException {
        Path file = folder.resolve("bad.jsonl");
        Files.writeString(file, text);
        assertThatThrownBy(() -> ReplayFeed.open(file, AppClock.SYSTEM)).isInstanceOf(UncheckedIOException.class).hasMessageContaining("line ").hasMessageContaining("to create a recording")
            .message().doesNotContain("Exception").doesNotContain("java").doesNotContain("Gson");
        Path missing = file.resolveSibling("missing.jsonl");
        assertThatThrownBy(() -> ReplayFeed.open(missing, AppClock.SYSTEM)).isInstanceOf(UncheckedIOException.class)
            .hasMessage("the recording " + missing + " cannot be read (no such file or folder)");
    }

    @Test
    void shouldRefuseWhatWouldNotFitIntoMemoryInsteadOfReadingForEver() throws IOException {
        Path file = recorded();
        long letters = Files.size(file);
        assertThat(TraceFile.read(file, letters).moments()).isNotEmpty();
        assertThatThrownBy(() -> TraceFile.read(file, letters / 2)).hasMessageContaining("split it into smaller files").hasMessageStartingWith("the recording " + file + " cannot be read (it is larger than");
    }

    @Test
    void shouldForgetTheOldestBeyondItsBound() throws IOException {
        FakeFeed feed = FakeFeed.ringOf(1);
        Recorder recorder = new Recorder();
        ClusterModel model = new ClusterModel();
        for (int i = 0; i < Recorder.MOMENTS_MAX / 1_000 + 2; i++) {
            TraceEvent[] many = new TraceEvent[1_000];
            java.util.Arrays.fill(many, TraceEvent.of(i, new Uid(1), "link", "dropped", 0, Uid.NOBODY, "x"));
            feed.happen(many);
            tick(feed, model, recorder);
        }
        assertThat(recorder.size()).isEqualTo(Recorder.MOMENTS_MAX);
        assertThat(living(replayOf(recorder).take())).as("who spoke long ago is still known").isEqualTo(1);
    }

    @Test
    void shouldKeepFewerStatusesThanEventsBecauseTheyAreLarger() {
        FakeFeed feed = FakeFeed.ringOf(1);
        Recorder recorder = new Recorder();
        ClusterModel model = new ClusterModel();
        for (int i = 0; i < Recorder.STATUSES_MAX + 2; i++) {
            feed.say(Statuses.member(0, 1));
            tick(feed, model, recorder);
        }
        assertThat(recorder.size()).isEqualTo(Recorder.STATUSES_MAX);
    }

    @Test
    void shouldKeepPlayingWhileHeldAndMoveOnByItself() throws IOException {
        ReplayFeed replay = open(recorded());
        replay.hold();
        nowNs += 400_000_000L;
        replay.take();
        assertThat(replay.positionMs()).isEqualTo(replay.beginMs());
        assertThat(replay.playing()).isTrue();
        nowNs += 400_000_000L;
        replay.take();
        assertThat(replay.positionMs()).isGreaterThan(replay.beginMs());
    }

    @Test
    void shouldReplayAPowerCutAsSuch() throws IOException {
        FakeFeed feed = FakeFeed.ringOf(3);
        Recorder recorder = new Recorder();
        ClusterModel model = new ClusterModel();
        tick(feed, model, recorder);
        feed.pass(1_000);
        feed.lose(Statuses.member(2, 3), DownCause.POWER_OFF);
        tick(feed, model, recorder);
        ReplayFeed replay = replayOf(recorder);
        replay.seek(replay.endMs());
        assertThat(new ClusterModel().absorb(replay.take()).power().of(Statuses.uid(2)))
                .isEqualTo(NodePower.OFF);
    }

    private ReplayFeed replayOf(Recorder recorder) throws IOException {
        Path file = folder.resolve("recorded.jsonl");
        recorder.write(file, "test");
        return ReplayFeed.open(file, AppClock.SYSTEM);
    }
}
