package org.gavel.desktop.shell;

import java.util.Comparator;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.replay.Recorder;
import org.gavel.desktop.model.replay.ReplayControls;
import org.gavel.desktop.model.story.Story;
import org.gavel.desktop.model.story.StoryBook;
import org.gavel.desktop.model.story.StoryKind;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Replays;
import org.gavel.desktop.ui.ScreenId;

/** Keeps the feed's stories and its recording, and has the Cluster screen play what the user asks for. */
final class ReplayController implements Replays {
    /** A node's process starts and joins within this time, even on a busy laptop. */
    private static final long EXPECTED_MS = 30_000;

    private final Desk desk;
    private final BooleanSupplier showsCluster;
    private final Recorder recorder = new Recorder();
    private final StoryBook stories = new StoryBook();
    private final ObjectProperty<Election> unwatchedElection = new SimpleObjectProperty<>();
    private ClusterFeed recorded;

    /** This is null until the Cluster screen has been built. */
    private Theatre theatre;

    private StoryKind expected;
    private long expectedSinceMs;

    /** @param showsCluster says whether the Cluster screen is in front */
    ReplayController(Desk desk, BooleanSupplier showsCluster) {
        this.desk = desk;
        this.showsCluster = showsCluster;
    }

    void record(Tick tick) {
        if (!tick.reset()) {
            // The user's own action ends any steps on show, so its story may begin only in a later tick.
            playExpected(tick.view().nowMs());
            stories.absorb(tick);
            recorder.record(tick);
            return;
        }
        stories.absorb(tick);
        expected = null;
        if (desk.feed() == recorded && recorded.simulation().isPresent()) {
            recorder.stepBack(tick);
        } else {
            recorded = desk.feed();
            recorder.clear();
            recorder.record(tick);
        }
    }

    /** A user who has gone on to another screen is not called back. */
    private void playExpected(long nowMs) {
        if (expected == null || nowMs - expectedSinceMs > EXPECTED_MS || !showsCluster.getAsBoolean()) {
            expected = null;
            return;
        }
        stories.all().stream()
                .filter(story -> story.kind() == expected && story.atMs() >= expectedSinceMs)
                .findFirst()
                .ifPresent(story -> show(story.id()));
    }

    @Override
    public void expect(StoryKind kind) {
        expected = kind;
        expectedSinceMs = desk.view().get().nowMs();
    }

    @Override
    public void expectNothing() {
        expected = null;
    }

    @Override
    public void playIn(Theatre cluster) {
        theatre = cluster;
    }

    @Override
    public void show(Story.Id id) {
        expected = null;
        stories.find(id).ifPresent(story -> {
            desk.open(ScreenId.CLUSTER);
            theatre.play(story);
        });
    }

    @Override
    public void show(Election election) {
        Optional<ReplayControls> recording = ReplayControls.of(desk.feed());
        Optional<ElectionScript> watched = desk.view().get().elections().scripts().stream()
                .filter(election::isOf)
                .min(Comparator.comparingLong(script -> Math.abs(script.endedMs() - election.atMs())));
        if (recording.isPresent()) {
            recording.get().show(election);
            desk.open(ScreenId.CLUSTER);
        } else if (watched.isPresent()) {
            desk.open(ScreenId.CLUSTER);
            theatre.replay(watched.get());
        } else {
            desk.open(ScreenId.TIMELINE);
            unwatchedElection.set(null);
            unwatchedElection.set(election);
            desk.notify(
                    Notice.of(
                            "This election cannot be replayed",
                            "The app has not watched it, or many others have followed. The nodes' own events from that time are on the Timeline."));
        }
    }

    @Override
    public void election(boolean next) {
        Optional<ReplayControls> recording = ReplayControls.of(desk.feed());
        recording
                .map(controls -> next ? controls.electionAfter() : controls.electionBefore())
                .orElseGet(desk.view().get().elections()::latest)
                .ifPresentOrElse(
                        this::show,
                        () -> desk.notify(Notice.of(
                                recording.isEmpty()
                                        ? "No election yet"
                                        : next ? "No later election" : "No earlier election",
                                recording.isEmpty()
                                        ? "Kill the manager or an auctioneer to see who takes over."
                                        : "The recording contains no other election in that direction.")));
    }

    @Override
    public StoryBook stories() {
        return stories;
    }

    @Override
    public Recorder recorder() {
        return recorder;
    }

    @Override
    public ReadOnlyObjectProperty<Election> unwatchedElection() {
        return unwatchedElection;
    }
}
