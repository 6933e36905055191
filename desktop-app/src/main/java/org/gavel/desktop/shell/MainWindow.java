package org.gavel.desktop.shell;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import javafx.application.Platform;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.InputEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Pane;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.event.EventAccess;
import org.gavel.desktop.model.event.EventStatus;
import org.gavel.desktop.model.event.KnownEvent;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.desktop.model.phones.PhoneWatcher;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.model.preferences.PreferencesStore;
import org.gavel.desktop.screens.auctions.AuctionsScreen;
import org.gavel.desktop.screens.start.StartScreen;
import org.gavel.desktop.shell.bars.Bars;
import org.gavel.desktop.shell.bars.EventBar;
import org.gavel.desktop.shell.bars.Header;
import org.gavel.desktop.shell.bars.ReplayBar;
import org.gavel.desktop.shell.bars.TopBar;
import org.gavel.desktop.shell.help.HelpSheet;
import org.gavel.desktop.ui.AppIcon;
import org.gavel.desktop.ui.Feeds;
import org.gavel.desktop.ui.FileChoice;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlays;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Replays;
import org.gavel.desktop.ui.Screen;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.web.EventProfile;

/** The window: rail, bars, and the screens of which one is in front. Lives on the FX thread. */
@SuppressWarnings("this-escape") // Only the test fixture EveryExport extends it.
public class MainWindow extends ScreenHost implements Keys.Window {
    private final AppClock clock;
    private final Stage stage;
    private final PreferencesStore store;
    private final boolean readOnly;
    private final Pump pump;
    private final ObjectProperty<Preferences> preferences;
    private final Rail rail = new Rail(this::open);
    private final TickPace pace = new TickPace();
    private final Toasts toasts;
    private final WindowSize size;
    private final ReplayController replays;
    private final LeaveConfirmation departure = new LeaveConfirmation(this, Platform::runLater);
    private final Connection connection;
    private final Scene scene;
    private final Overlays overlays;
    private final FontSize letters;
    private final ReadOnlyObjectWrapper<PhoneStatus> phones = new ReadOnlyObjectWrapper<>(PhoneStatus.SEARCHING);
    private final FeedSource source;
    private final BorderPane content;
    private final StackPane root;
    /** Maps a cluster's name to the passphrase that the app was started with, or to null if that is not meant for it. */
    private Function<String, Phrase> givenPassphrase;
    /** Null unless the start screen is in front. */
    private StartScreen start;
    /** The networks that the start screen searches; null: this computer, and the local network or the one in use. */
    private List<String> searched;
    /** Where the notifications return to after the start screen. */
    private Pane toastsHome;
    private PhoneWatcher phoneWatcher;
    private Runnable afterTick = () -> { };
    private BiFunction<FileChoice, Window, Optional<ChosenFile>> chooser = SystemChooser::show;
    private boolean choosing;
    private boolean closed;

    /**
     * @param stage    not yet shown
     * @param feed     what is looked at first
     * @param settings where to look when live
     */
    public MainWindow(Stage stage, ClusterFeed feed, FeedSettings settings, FeedSource source, PreferencesStore store, boolean readOnly, AppClock clock) {
        this.clock = clock;
        this.stage = stage;
        this.store = store;
        this.source = source;
        this.readOnly = readOnly;
        pump = new Pump(clock, Platform::runLater, this::onTick, this::onPumpFailure);
        toasts = new Toasts(clock);
        replays = new ReplayController(this, () -> start == null && inFront().id() == ScreenId.CLUSTER);
        givenPassphrase = cluster -> settings.withCluster(cluster).words();
        preferences = new SimpleObjectProperty<>(store.load());
        connection = new Connection(this, source, pump, departure, feed, settings);
        AuctionsScreen auctions = new AuctionsScreen();
        Bars bars = new Bars(this, new TopBar(this, this::help), new ReplayBar(election -> past().show(election)));
        bars.addEventBar(new EventBar(this, auctions.saleControls(), this::help));
        StackPane.setAlignment(toasts, Pos.BOTTOM_LEFT);
        bars.keepAboveBanners(toasts);
        content = new BorderPane(frame(bars, toasts), null, null, null, rail);
        content.setMinSize(0, 0);
        root = new StackPane(content);
        root.getStyleClass().add("gavel");
        scene = new Scene(root, 1_440, 900);
        stage.setScene(scene);
        overlays = new Overlays(root, this::frontRoot);
        Presentation presentation = new Presentation(stage, this);
        letters = new FontSize(scene, presentation.isOn(), preferences);
        Screens.create(auctions, clock, store.folder()).forEach(this::add);
        preferences.addListener((property, before, now) -> onPreferences(now));
        letters.px().addListener(change -> dress());
        dress();
        stage.addEventFilter(InputEvent.ANY, input -> pace.onActivity());
        Keys.install(scene, this, presentation);
        showTitle();
        AppIcon.install(stage);
        size = WindowSize.keep(stage, preferences, clock);
        FocusKeeper.install(scene, this::frontRoot);
        FocusScroller.install(scene);
        FocusMarker.install(root, presentation.isOn()::get);
        departure.guard(stage);
        open(ScreenId.CLUSTER);
        pump.start();
        FirstFrame.of(stage, connection::begin);
    }

    public Scene scene() {
        return scene;
    }

    private Node frontRoot() {
        return start != null ? start.root() : rootInFront();
    }

    /** Makes the start screen search only this network. */
    public void searchOnly(String bind) {
        searched = List.of(bind);
    }

    /** Makes the start screen the first screen. No cluster was named, so a given passphrase is meant for any. */
    @Override
    public void startWithChoice() {
        Phrase given = settings().words();
        givenPassphrase = cluster -> given;
        showStart(null);
    }

    @Override
    public void findClusters() {
        showStart(this::leaveStart);
    }

    private void showStart(Runnable onBack) {
        if (start == null) {
            String network = settings().bind().equals(FeedSettings.LOOPBACK) ? "lan" : settings().bind();
            List<String> binds = searched == null ? List.of(network, FeedSettings.LOOPBACK) : searched;
            start = new StartScreen(this, binds, givenPassphrase, () -> open(ScreenId.CLUSTER), onBack, this::help);
            content.setVisible(false);
            toastsHome = (Pane) toasts.getParent();
            root.getChildren().addAll(1, List.of(start.root(), toasts));
            start.focus();
        }
    }

    @Override
    public boolean isAtStart() {
        return start != null;
    }

    private void leaveStart() {
        if (start != null) {
            root.getChildren().remove(start.root());
            toastsHome.getChildren().add(toasts);
            content.setVisible(true);
            start = null;
        }
    }

    /** Ends pump, screens, feed and the processes that it started; waits for them. */
    public void close() {
        if (!closed) {
            closed = true;
            pump.close();
            closeScreens();
            connection.close();
            MoneyFormat.use(EventProfile.NONE);
        }
    }

    // ---------------------------------------------------------------- what the pump brings

    private void onTick(Tick tick) {
        if (closed) {
            return;
        }
        // A step back resets the screens, but the user still looks at the same auction.
        String keptAuction = tick.reset() && phoneWatcher != null && phoneWatcher.watches(feed()) && feed().simulation().isPresent() ? selectedAuction().get() : "";
        if (tick.reset()) {
            selectedNode().set(Uid.NOBODY);
            selectedAuction().set("");
        }
        setView(tick.view());
        if (phoneWatcher == null || !phoneWatcher.watches(feed())) {
            phoneWatcher = new PhoneWatcher(feed(), source::probe, pump);
        }
        phones.set(phoneWatcher.update(!tick.view().nodes().isEmpty(), tick.view().nowMs()));
        connection.watchEvent(tick.view(), phones.get().directory());
        MoneyFormat.use(event().map(EventStatus::profile).orElse(phones.get().directory().event()));
        replays.record(tick);
        showTitle();
        dispatch(tick);
        if (tick.view().group(keptAuction).isPresent()) {
            selectedAuction().set(keptAuction);
        }
        rail.arrange(event().isPresent(), tick.view().market().hasSale());
        if (start == null) {
            connection.askForPassphrase();
        } else {
            start.tick();
        }
        toasts.expire();
        size.settle();
        setPace(tick);
        afterTick.run();
    }

    /** Simulations, replays and lessons move by themselves, without an event of the live cluster. */
    private void setPace(Tick tick) {
        boolean plays = feed().mode() != FeedMode.LIVE || inFront().id() == ScreenId.LEARN;
        if (plays || tick.reset() || !tick.events().isEmpty() || tick.view().elections().scene().isShown()) {
            pace.onActivity();
        }
        pump.setPauseMs(pace.nextMs(Stage.getWindows().stream().allMatch(window -> window instanceof Stage shown && shown.isIconified())));
    }

    private void showTitle() {
        String title = event().map(event -> ReadingOrder.leftToRight(event.title() + " – Gavel"))
            .orElseGet(() -> Header.title(feed(), readOnly ? "" : settings().name()));
        if (!title.equals(stage.getTitle())) {
            stage.setTitle(title);
        }
    }

    /** Runs whenever all that a tick brought is shown, also if nothing has changed. */
    public void afterEachTick(Runnable look) {
        afterTick = look;
    }

    private void onPumpFailure(Throwable failure) {
        notify(Notice.warning("The app has stopped updating", "An unexpected error occurred (" + failure + "). Please report it and restart the app."));
    }

    private void onPreferences(Preferences now) {
        store.save(now);
        dress();
    }

    private void dress() {
        Theme.apply(scene, preferences.get(), letters.px().get(), sheets());
    }

    // ---------------------------------------------------------------- the desk

    @Override
    public ClusterFeed feed() {
        return connection.feed();
    }

    @Override
    public Optional<EventStatus> event() {
        return connection.event();
    }

    @Override
    public Optional<EventAccess> events() {
        return source.events();
    }

    @Override
    public void openEvent(KnownEvent event) {
        openEvent(event, ScreenId.OVERVIEW);
    }

    /** Opens an event's workspace on this screen. */
    public void openEvent(KnownEvent event, ScreenId first) {
        connection.openEvent(event, () -> {
            open(first);
            rail.arrange(true, true);
            screen(first).shown();
        });
    }

    @Override
    public AppClock clock() {
        return clock;
    }

    @Override
    public Executor ui() {
        return pump;
    }

    @Override
    public void newAuction() {
        open(ScreenId.AUCTIONS);
        screen(ScreenId.AUCTIONS).begin();
    }

    @Override
    public ObjectProperty<Preferences> preferences() {
        return preferences;
    }

    @Override
    public ReadOnlyObjectProperty<PhoneStatus> phones() {
        return phones.getReadOnlyProperty();
    }

    @Override
    public ReadOnlyIntegerProperty letters() {
        return letters.px();
    }

    @Override
    public ReadOnlyIntegerProperty ringFontPx() {
        return letters.ringPx();
    }

    @Override
    public boolean readOnly() {
        return readOnly;
    }

    @Override
    public void open(ScreenId id) {
        leaveStart();
        rail.select(id);
        toasts.keepClearOf(id);
        bringForward(id);
    }

    @Override
    public Feeds feeds() {
        return connection;
    }

    @Override
    public Replays past() {
        return replays;
    }

    /** The same with a file that this screen is to open. */
    public void open(ScreenId id, Path file) {
        open(id);
        screen(id).open(file);
    }

    @Override
    public void notify(Notice notice) {
        if (preferences.get().sound()) {
            Chime.play();
        }
        String plain = notice.cause() != null && !front().id().isTechnical() ? explain(notice.cause(), notice.sentence()) : notice.sentence();
        toasts.show(plain.equals(notice.sentence()) ? notice : Notice.warning(notice.title(), plain));
    }

    @Override
    public void withdraw(Notice notice) {
        toasts.withdraw(notice);
    }

    @Override
    public Overlays overlays() {
        return overlays;
    }

    @Override
    public void choose(FileChoice choice, Consumer<Optional<Path>> answer) {
        pump.runBetweenTicks(() -> {
            Optional<ChosenFile> chosen = choosing ? Optional.empty() : openChooser(choice);
            chosen.ifPresentOrElse(file -> file.confirm(this, choice, answer), () -> answer.accept(Optional.empty()));
        });
    }

    /** A second request, as from a double click, arrives while the first chooser is open. */
    private Optional<ChosenFile> openChooser(FileChoice choice) {
        choosing = true;
        try {
            return chooser.apply(choice, stage);
        } finally {
            choosing = false;
        }
    }

    /** Replaces the system's file chooser, which a window without a display does not have. */
    public void useChooser(BiFunction<FileChoice, Window, Optional<ChosenFile>> other) {
        chooser = other;
    }

    @Override
    public Window window() {
        return stage;
    }

    @Override
    public Screen front() {
        return inFront();
    }

    @Override
    public void letters(IntUnaryOperator change) {
        preferences.set(preferences.get().withFontPx(change.applyAsInt(preferences.get().fontPx())));
    }

    @Override
    public void quit() {
        departure.close(stage);
    }

    @Override
    public void help() {
        HelpSheet.show(this, front().id());
    }
}
