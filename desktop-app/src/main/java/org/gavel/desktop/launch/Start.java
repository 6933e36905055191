package org.gavel.desktop.launch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import javafx.application.Platform;
import javafx.scene.image.Image;
import javafx.stage.Stage;
import org.gavel.desktop.export.Picture;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.AppHistory;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.DemoShow;
import org.gavel.desktop.feed.FailedFeed;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.Identities;
import org.gavel.desktop.feed.LiveFeed;
import org.gavel.desktop.model.event.EventAccess;
import org.gavel.desktop.model.event.KnownEvent;
import org.gavel.desktop.model.event.LocalEvents;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.model.preferences.PreferencesFile;
import org.gavel.desktop.model.preferences.PreferencesStore;
import org.gavel.desktop.model.preferences.SessionOverrides;
import org.gavel.desktop.model.replay.ReplayControls;
import org.gavel.desktop.model.replay.ReplayFeed;
import org.gavel.desktop.shell.FeedSource;
import org.gavel.desktop.shell.LiveFeedSource;
import org.gavel.desktop.shell.MainWindow;
import org.gavel.desktop.shell.NotesExport;
import org.gavel.desktop.shell.snapshot.ReplayedPicture;
import org.gavel.desktop.ui.NotesPart;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.SaveDialog;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.credentials.AccountFolders;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.node.event.EventException;
import org.gavel.node.event.Events;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.system.SystemText;
import org.gavel.node.text.Durations;
import org.gavel.protocol.web.Computer;

/** From options to a window, or to a picture. */
public final class Start {
    private static final int DONE = 0;
    private static final int FAILED = 1;
    private static final long MS_PER_S = 1_000;
    /** Longer than any picture waits for its cluster. */
    private static final long PICTURE_S_MAX = 180;
    /** Kept here: a logger that nobody holds may be collected, and its level with it. */
    private static final Logger JAVAFX = Logger.getLogger("javafx");

    private final DesktopOptions options;
    private final PreferencesStore store;
    private final FeedSettings settings;
    private final FeedSource source;
    private final AppHistory history;
    private final Optional<KnownEvent> event;
    private final StorageWarnings warnings = new StorageWarnings();

    public Start(DesktopOptions options, Map<String, String> environment, Computer.Platform platform) {
        this.options = options;
        String home = SystemText.home();
        AccountFolders.settingsWarning(environment, platform).ifPresent(warnings);
        Identities identities = new Identities(IdentityFile.ofPerson(environment, platform, home), warnings);
        Optional<EventAccess> events = options.snapshot != null ? Optional.empty()
            : Optional.of(new LocalEvents(new Events(SecondProcess.original(), environment, platform, home, progress -> {})));
        history = options.history == null ? AppHistory.NONE : AppHistory.appendTo(options.history);
        source = new LiveFeedSource(JvmLauncher.current(), identities, options.port, events, history);
        event = events.filter(any -> options.event != null).map(access -> find(access, options.event));
        PreferencesStore file = new PreferencesFile(IdentityFile.directory(environment, platform, home).resolve(PreferencesFile.NAME),
            Preferences.defaults(), warnings);
        Preferences kept = file.load();
        Preferences preferences = options.dark == null ? kept : kept.withDark(options.dark);
        // A picture, or a theme for once, is no wish for all days to come.
        store = options.snapshot != null ? PreferencesStore.inMemory(preferences.withPlace("")) : options.dark == null ? file : new SessionOverrides(file, options.dark);
        String name = options.as == null ? preferences.name() : options.as;
        settings = new FeedSettings(options.cluster, options.port == null ? preferences.port() : options.port,
            options.bind == null ? preferences.bind() : options.bind, options.peers,
            identities.uidOf(name.isEmpty() ? IdentityFile.defaultName() : name), name, options.words);
    }

    private static KnownEvent find(EventAccess events, String name) {
        try {
            return events.find(name);
        } catch (EventException e) {
            throw new UncheckedIOException(e.getMessage(), new IOException(e));
        }
    }

    public static void window(DesktopOptions options, Map<String, String> environment) {
        Start start = new Start(options, environment, Computer.Platform.current());
        ClusterFeed feed = start.feed();
        if (feed instanceof LiveFeed live) {
            live.beginBesideWindow();
        }
        startToolkit(feed, () -> start.open(feed, AppClock.SYSTEM).show());
    }

    public static void snapshot(DesktopOptions options, Map<String, String> environment) {
        Start start = new Start(options, environment, Computer.Platform.current());
        ClusterFeed feed = start.feed();
        if (feed instanceof FailedFeed failed) {
            // A window says so and offers another card; nobody could answer a picture.
            throw new UncheckedIOException(failed.why(), new IOException(failed.why()));
        }
        CompletableFuture<SaveDialog.Writing> picture = new CompletableFuture<>();
        Platform.setImplicitExit(false);
        startToolkit(feed, () -> start.draw(feed, picture));
        int code = DONE;
        try {
            if (options.demo && feed instanceof LiveFeed live) {
                DemoShow.start(live.settings());
            }
            picture.get(PICTURE_S_MAX, TimeUnit.SECONDS).to(options.snapshot);
        } catch (ExecutionException | RuntimeException | OutOfMemoryError e) {
            System.err.println(options.snapshot + " was not written. " + Failures.message(e instanceof ExecutionException ? e.getCause() : e));
            code = FAILED;
        } catch (InterruptedException | TimeoutException e) {
            System.err.println("The picture was not ready within " + PICTURE_S_MAX + " s; please report this, and include the recording if there is one");
            code = FAILED;
        } catch (IOException e) {
            System.err.println(options.snapshot + " cannot be written (" + FileTrouble.reason(e) + "); choose another location for the picture");
            code = FAILED;
        }
        feed.close();
        // Everything of ours is closed. A toolkit that draws into memory complains when it is ended the usual way.
        System.out.flush();
        Runtime.getRuntime().halt(code);
    }

    private static void startToolkit(ClusterFeed feed, Runnable first) {
        // JavaFX warns of its own absence from the module path, which is how one jar works.
        JAVAFX.setLevel(Level.SEVERE);
        try {
            Platform.startup(() -> {
                QuietShutdown.install(Thread.currentThread());
                first.run();
            });
        } catch (RuntimeException | LinkageError e) {
            feed.close();
            throw new NoToolkitException(e);
        }
    }

    /** Opens the window, and completes the future with what writes its picture. The window must stay open until that is written. */
    public MainWindow draw(ClusterFeed feed, CompletableFuture<SaveDialog.Writing> picture) {
        long openedNs = System.nanoTime();
        Stage stage = new Stage();
        MainWindow window = new MainWindow(stage, feed, settings, source, store, options.readOnly, AppClock.SYSTEM);
        openScreen(window);
        stage.setWidth(options.pictureSize().width());
        stage.setHeight(options.pictureSize().height());
        stage.show();
        Picture live = new Picture(options.demo, options.screen());
        BooleanSupplier ready = ReplayControls.of(feed).map(recording -> (BooleanSupplier) new ReplayedPicture(recording, options.atMs == null ? recording.endMs() : recording.positionMs(), options.screen())::isReady)
            .orElse(() -> live.isReady(window.view().get(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - openedNs)));
        window.afterEachTick(() -> {
            if (!picture.isDone() && ready.getAsBoolean()) {
                window.scene().getRoot().applyCss();
                window.scene().getRoot().layout();
                picture.completeAsync(() -> NotesExport.isWebPage(options.snapshot) ? new NotesExport(window).of(NotesPart.PAGE) : png(window.scene().snapshot(null)), Runnable::run);
            }
        });
        return window;
    }

    private static SaveDialog.Writing png(Image drawn) {
        return file -> {
            PngFile.write(drawn, file);
            return Notice.of("Exported", file.toString());
        };
    }

    public ClusterFeed feed() {
        if (options.replay != null) {
            ReplayFeed recording = ReplayFeed.open(options.replay, AppClock.SYSTEM);
            if (options.atMs != null) {
                goTo(options.atMs, recording);
            }
            return recording;
        }
        return options.demo ? source.demo(settings) : source.live(event.map(known -> known.settingsFor(settings)).orElse(settings));
    }

    /** It stands still there. */
    private void goTo(long placeMs, ReplayFeed recording) {
        long lengthMs = recording.endMs() - recording.beginMs();
        if (placeMs / MS_PER_S > lengthMs / MS_PER_S) {
            String beyond = "--at " + Durations.clock(placeMs) + " is beyond the end of " + options.replay + ", which is " + Durations.clock(lengthMs) + " long";
            throw new UncheckedIOException(beyond, new IOException(beyond));
        }
        recording.play(false);
        recording.seek(recording.beginMs() + placeMs);
    }

    private void openScreen(MainWindow window) {
        if (event.isPresent()) {
            window.openEvent(event.get(), options.screen());
        } else if (options.lesson == null) {
            window.open(options.screen());
        } else {
            window.open(ScreenId.LEARN, options.lesson);
        }
    }

    /** Not yet shown. */
    public Stage open(ClusterFeed feed, AppClock clock) {
        Stage stage = new Stage();
        MainWindow window = new MainWindow(stage, feed, settings, source, store, options.readOnly, clock);
        openScreen(window);
        if (options.bind != null) {
            window.searchOnly(options.bind);
        }
        if (options.startsWithChoice()) {
            window.startWithChoice();
        }
        warnings.showIn(window);
        if (options.demo) {
            window.phones().map(status -> status.links().map(WebLinks::event).orElse("")).addListener((property, before, link) -> {
                if (!link.isEmpty()) {
                    System.out.println("Bidding page: " + link);
                }
            });
        }
        if (options.size != null) {
            stage.setMaximized(false);
            stage.setWidth(options.size.width());
            stage.setHeight(options.size.height());
        }
        stage.setOnHidden(event -> {
            window.close();
            history.close().ifPresent(System.err::println);
        });
        return stage;
    }
}
