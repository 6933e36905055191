package org.gavel.desktop.shell;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.stage.Window;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FailedFeed;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.model.replay.ReplayControls;
import org.gavel.desktop.model.replay.ReplayFeed;
import org.gavel.desktop.shell.bars.Bars;
import org.gavel.desktop.shell.bars.ReplayBar;
import org.gavel.desktop.shell.bars.TopBar;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Feeds;
import org.gavel.desktop.ui.FileChoice;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlays;
import org.gavel.desktop.ui.Rewind;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.glossary.GlossaryTerm;

/**
 * A second set of screens that shows a recording while the live feed continues. Actions that need the live cluster are
 * delegated to the main window.
 *
 * <p>The screens are created once and reused, because they never stop listening to the font size and the preferences.
 */
final class RewindScreens extends ScreenHost {
    private final Desk live;
    private final Executor fx;
    private final Runnable back;
    private final Bars bars;
    private ClusterFeed feed;
    private Pump pump;

    RewindScreens(Desk live, Executor fx, Runnable help, Runnable back) {
        this.live = live;
        this.fx = fx;
        this.back = back;
        feed = emptyFeed();
        bars = new Bars(this, new TopBar(this, help), new ReplayBar(past()::show, back));
        Screens.ofThePast().forEach(this::add);
    }

    private ClusterFeed emptyFeed() {
        return new FailedFeed(live.settings(), "no recording is open");
    }

    void showRecording(ReplayFeed recording) {
        feed = recording;
        pump = new Pump(live.clock(), fx, tick -> onTick(recording, tick), failure -> back.run());
        pump.feed(recording);
        pump.start();
    }

    /** Stops the replay and releases the recording. */
    void release() {
        pump.close();
        hideCurrent();
        feed = emptyFeed();
        show(new Tick(ClusterView.EMPTY, List.of(), List.of(), true));
    }

    Parent root(Node toasts) {
        BorderPane root = frame(bars, toasts);
        root.getStyleClass().add("past");
        // A filter is needed because a list would consume Esc.
        root.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE
                    && !(event.getTarget() instanceof Node at && GlossaryTerm.returnsFocus(at))) {
                event.consume();
                back.run();
            }
        });
        return root;
    }

    private void onTick(ClusterFeed from, Tick tick) {
        if (from == feed) {
            show(tick);
        }
    }

    private void show(Tick tick) {
        if (tick.reset()) {
            selectedAuction().set("");
        }
        setView(tick.view());
        dispatch(tick);
    }

    void to(Election election) {
        ReplayControls.of(feed).ifPresent(recording -> recording.show(election));
    }

    /** Brings a screen to the front, or returns false if the replay does not have it. */
    boolean opens(ScreenId id) {
        boolean isHere = screen(id) != null;
        if (isHere) {
            bringForward(id);
        }
        return isHere;
    }

    // ---------------------------------------------------------------- served by the replay

    @Override
    public ClusterFeed feed() {
        return feed;
    }

    @Override
    public AppClock clock() {
        return live.clock();
    }

    @Override
    public Executor ui() {
        return live.ui(); // An export must be able to finish after the replay has been left.
    }

    // ---------------------------------------------------------------- delegated to the main window

    @Override
    public void newAuction() {
        live.newAuction();
    }

    @Override
    public ObjectProperty<Preferences> preferences() {
        return live.preferences();
    }

    @Override
    public ReadOnlyObjectProperty<PhoneStatus> phones() {
        return live.phones();
    }

    @Override
    public ReadOnlyIntegerProperty letters() {
        return live.letters();
    }

    @Override
    public boolean readOnly() {
        return live.readOnly();
    }

    @Override
    public void open(ScreenId screen) {
        live.open(screen);
    }

    @Override
    public void findClusters() {
        live.findClusters();
    }

    @Override
    public Feeds feeds() {
        return live.feeds();
    }

    @Override
    public Rewind past() {
        return live.past();
    }

    @Override
    public void notify(Notice notice) {
        live.notify(notice);
    }

    @Override
    public void withdraw(Notice notice) {
        live.withdraw(notice);
    }

    @Override
    public Overlays overlays() {
        return live.overlays();
    }

    @Override
    public void choose(FileChoice choice, Consumer<Optional<Path>> answer) {
        live.choose(choice, answer);
    }

    @Override
    public Window window() {
        return live.window();
    }
}
