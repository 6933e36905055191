package org.gavel.desktop.shell;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Pane;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.replay.Recorder;
import org.gavel.desktop.model.replay.ReplayControls;
import org.gavel.desktop.model.replay.ReplayFeed;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Rewind;
import org.gavel.desktop.ui.Screen;
import org.gavel.desktop.ui.ScreenId;

/**
 * Switches between the live feed and a replay of what the app has recorded. The live feed continues in the background,
 * so typed text, auctions and nodes are unchanged when the user returns. A simulation is paused during the replay.
 */
final class RewindController implements Rewind {
    private final Desk live;
    private final Keys.Window window;
    private final Executor fx;
    private final Node toasts;
    private final Recorder recorder = new Recorder();
    private final ObjectProperty<Election> unrecordedElection = new SimpleObjectProperty<>();
    private BorderPane frame;
    private Node inside;
    private Pane toastsHome;
    private Screen behind;
    private ClusterFeed recorded;
    /** The replay's screens, which are created on first use. */
    private RewindScreens replayScreens;

    private boolean replaying;
    private boolean simulationRan;

    /**
     * Creates the controller.
     *
     * @param toasts the notifications, which stay visible during a replay
     * @param fx runs tasks on the JavaFX thread
     */
    <W extends Desk & Keys.Window> RewindController(W window, Node toasts, Executor fx) {
        this.live = window;
        this.window = window;
        this.toasts = toasts;
        this.fx = fx;
    }

    /**
     * Attaches the controller to the window's layout.
     *
     * @param layout the pane whose centre shows the live screens
     */
    void attachTo(BorderPane layout) {
        frame = layout;
        inside = layout.getCenter();
        toastsHome = (Pane) toasts.getParent();
    }

    void record(Tick tick) {
        if (!tick.reset()) {
            recorder.record(tick);
            return;
        }
        leave();
        if (live.feed() == recorded && recorded.simulation().isPresent()) {
            recorder.stepBack(tick);
        } else {
            recorded = live.feed();
            recorder.clear();
            recorder.record(tick);
        }
    }

    @Override
    public Recorder recorder() {
        return recorder;
    }

    @Override
    public ReadOnlyObjectProperty<Election> unrecordedElection() {
        return unrecordedElection;
    }

    private Optional<RewindScreens> activeReplay() {
        return replaying ? Optional.of(replayScreens) : Optional.empty();
    }

    /** Returns the current screen during a replay. */
    Optional<Screen> front() {
        return activeReplay().map(RewindScreens::inFront);
    }

    /** Returns the recording during a replay. */
    Optional<ClusterFeed> feed() {
        return activeReplay().map(RewindScreens::feed);
    }

    /** Returns the root of the current screen during a replay. */
    Optional<Node> frontRoot() {
        return activeReplay().map(RewindScreens::rootInFront);
    }

    @Override
    public void show(Election election) {
        Optional<ReplayControls> recording = ReplayControls.of(live.feed());
        if (recording.isPresent()) {
            recording.get().show(election);
        } else if (!recorder.reaches(election.atMs())) {
            leave();
            live.open(ScreenId.TIMELINE);
            unrecordedElection.set(null);
            unrecordedElection.set(election);
            live.notify(
                    Notice.of(
                            "This election was not recorded",
                            "It happened before the app's recording begins. The nodes' own events from that time are on the Timeline."));
            return;
        } else if (!replaying) {
            recorder.replay(live.feed().cluster(), live.view().get().elections().all(), live.clock())
                    .ifPresent(replay -> {
                        // Otherwise the first frame shows the beginning of the recording.
                        replay.seek(election.fromMs());
                        enter(replay);
                    });
        }
        activeReplay().ifPresent(there -> there.to(election));
        live.open(ScreenId.CLUSTER);
    }

    @Override
    public void election(boolean next) {
        Optional<ReplayControls> recording =
                !replaying ? ReplayControls.of(live.feed()) : ReplayControls.of(replayScreens.feed());
        List<Election> all = live.view().get().elections().all();
        Optional<Election> wanted = recording
                .map(controls -> next ? controls.electionAfter() : controls.electionBefore())
                .orElseGet(() -> all.stream().reduce((first, second) -> second));
        wanted.ifPresentOrElse(
                this::show,
                () -> live.notify(Notice.of(
                        recording.isEmpty() ? "No election yet" : next ? "No later election" : "No earlier election",
                        recording.isEmpty()
                                ? "Kill the Idle Node Manager (INM) or an auctioneer to see who takes over."
                                : "The recording contains no other election in that direction.")));
    }

    private void enter(ReplayFeed recording) {
        behind = window.front();
        behind.hidden();
        live.feed().simulation().ifPresent(dials -> {
            simulationRan = !dials.dials().paused();
            dials.paused(true);
        });
        replayScreens = replayScreens == null ? new RewindScreens(live, fx, window::help, this::leave) : replayScreens;
        replayScreens.showRecording(recording);
        replaying = true;
        frame.setCenter(replayScreens.root(toasts));
    }

    /**
     * Opens a screen in the replay, and returns whether the replay is still active. Asking for a screen that the replay
     * does not have returns to the live feed.
     */
    boolean open(ScreenId id) {
        if (replaying && !replayScreens.opens(id)) {
            leave();
        }
        return replaying;
    }

    @Override
    public boolean leave() {
        if (!replaying) {
            return false;
        }
        replaying = false;
        replayScreens.release();
        toastsHome.getChildren().add(toasts);
        frame.setCenter(inside);
        if (simulationRan) {
            live.feed().simulation().ifPresent(dials -> dials.paused(false));
            simulationRan = false;
        }
        live.open(behind.id());
        behind.shown();
        return true;
    }

    /** Releases the replay's screens when the window closes. */
    void close() {
        leave();
        if (replayScreens != null) {
            replayScreens.closeScreens();
        }
    }
}
