package org.gavel.desktop.testing;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.model.preferences.PreferencesStore;
import org.gavel.desktop.shell.FeedSource;
import org.gavel.desktop.shell.MainWindow;
import org.gavel.desktop.shell.Pump;
import org.gavel.protocol.identity.Uid;
import org.gavel.testing.Eventually;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

/** A window on a feed of the test's choice, with reduced motion and on {@link VirtualTime}. Opened and closed by the test. */
public final class TestWindow implements AutoCloseable {
    private static final FeedSettings SETTINGS = new FeedSettings("test", 45_454, "loopback", List.of(), new Uid(7), "mika", null);

    private final MainWindow window;
    private final Stage stage;

    private TestWindow(Stage stage, MainWindow window) {
        this.stage = stage;
        this.window = window;
    }

    public static TestWindow open(ClusterFeed feed) {
        return open(feed, preferences(), false);
    }

    public static Preferences preferences() {
        return Preferences.defaults().withName("mika").withReducedMotion(true);
    }

    public static TestWindow open(ClusterFeed feed, Preferences preferences, boolean readOnly) {
        return open(feed, SETTINGS, sameFeed(feed), preferences, readOnly);
    }

    public static TestWindow open(ClusterFeed feed, Preferences preferences, int width, int height) {
        return open(feed, SETTINGS, sameFeed(feed), preferences, false, width, height);
    }

    public static TestWindow open(ClusterFeed feed, FeedSettings settings, FeedSource source, Preferences preferences, boolean readOnly) {
        return open(feed, settings, source, preferences, readOnly, 1_200, 780);
    }

    /** Opens a window on the system's clock, for real nodes and for measurements. */
    public static TestWindow openInRealTime(ClusterFeed feed, Preferences preferences, int width, int height) {
        return openInRealTime(feed, SETTINGS, preferences, width, height);
    }

    static TestWindow openInRealTime(ClusterFeed feed, FeedSettings settings, Preferences preferences, int width, int height) {
        return show(stage -> new MainWindow(stage, feed, settings, sameFeed(feed), PreferencesStore.inMemory(preferences), false, AppClock.SYSTEM), width, height);
    }

    /** Of this size from the start: Monocle does not like a window that changes its size while it draws. */
    public static TestWindow open(ClusterFeed feed, FeedSettings settings, FeedSource source, Preferences preferences, boolean readOnly, int width, int height) {
        return show(stage -> new MainWindow(stage, feed, settings, source, PreferencesStore.inMemory(preferences), readOnly, VirtualTime.clock()), width, height);
    }

    private static TestWindow show(Function<Stage, MainWindow> create, int width, int height) {
        try {
            FxToolkit.registerPrimaryStage();
        } catch (TimeoutException e) {
            throw new IllegalStateException("no toolkit", e);
        }
        return call(() -> {
            Stage stage = new Stage();
            MainWindow window = create.apply(stage);
            Tooltips.suppressIn(window.scene());
            stage.setWidth(width);
            stage.setHeight(height);
            stage.show();
            return new TestWindow(stage, window);
        });
    }

    /** A source that gives this feed, whatever is asked for. */
    public static FeedSource sameFeed(ClusterFeed feed) {
        return new FeedSource() {
            @Override
            public Uid uidOf(String name) {
                return new Uid(7);
            }

            @Override
            public ClusterFeed live(FeedSettings settings) {
                return feed;
            }

            @Override
            public ClusterFeed demo(FeedSettings settings) {
                return feed;
            }
        };
    }

    public MainWindow window() {
        return window;
    }

    public Stage stage() {
        return stage;
    }

    /** Runs on the FX thread and waits. */
    public static <T> T call(Callable<T> work) {
        return WaitForAsyncUtils.waitFor(WaitForAsyncUtils.asyncFx(work));
    }

    /** Runs on the FX thread and waits. */
    public static void run(Runnable work) {
        call(() -> {
            work.run();
            return null;
        });
    }

    /** Lets virtual time pass until it holds, asked on the FX thread. What it asks for may not be in the window yet. */
    public static void await(String what, Callable<Boolean> condition) {
        Eventually.USUALLY.holds(() -> what + "; the windows show: " + call(ShownTexts::ofAllWindows), () -> {
            if (holds(condition)) {
                return true;
            }
            awaitFrame();
            for (int ticks = 0; !holds(condition); ticks++) {
                if (ticks == VirtualTime.TICKS_PER_LOOK || !VirtualTime.clock().isInUse()) {
                    return false;
                }
                tick();
            }
            return true;
        });
    }

    /** Lets this much virtual time pass, and then draws a frame. */
    public static void pass(long ms) {
        for (long passedMs = 0; passedMs < ms; passedMs += Pump.PERIOD_MS) {
            tick();
        }
        awaitFrame();
    }

    /** Lays out what a tick has brought, because the screen's frames cannot keep up with virtual time. */
    private static void tick() {
        VirtualTime.tick();
        run(() -> List.copyOf(Window.getWindows()).forEach(shown -> {
            shown.getScene().getRoot().applyCss();
            shown.getScene().getRoot().layout();
        }));
    }

    /** JavaFX moves the focus and runs animations only in a frame. */
    private static void awaitFrame() {
        CompletableFuture<Void> drawn = new CompletableFuture<>();
        run(() -> new AnimationTimer() {
            @Override
            public void handle(long pulseNs) {
                stop();
                drawn.complete(null);
            }
        }.start());
        WaitForAsyncUtils.waitFor(drawn);
    }

    private static boolean holds(Callable<Boolean> condition) {
        return call(() -> {
            try {
                return condition.call();
            } catch (AssertionError missing) {
                return false;
            }
        });
    }

    /** The node with this id, wherever in the window. */
    public <T extends javafx.scene.Node> T find(String id, Class<T> type) {
        javafx.scene.Node found = call(() -> window.scene().lookup("#" + id));
        if (found == null) {
            throw new AssertionError("there is no #" + id + " in the window");
        }
        return type.cast(found);
    }

    @Override
    public void close() {
        Platform.setImplicitExit(false);
        run(() -> {
            stage.close();
            window.close();
        });
    }
}
