package org.gavel.desktop.shell;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.FoundCluster;
import org.gavel.desktop.feed.SimulationSize;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.event.EventStatus;
import org.gavel.desktop.model.event.EventWatcher;
import org.gavel.desktop.model.event.KnownEvent;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Feeds;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.web.WebDirectory;

/**
 * The app's connection to a cluster, and the bidder that it acts as. Only this class opens, replaces and closes feeds.
 * It is used on the JavaFX thread.
 */
final class Connection implements Feeds {
    private final Desk desk;
    private final FeedSource source;
    private final Pump pump;
    private final LeaveConfirmation confirmation;
    private ClusterFeed feed;
    private FeedSettings settings;
    private boolean begun;
    /** The feed whose passphrase is not asked for, because the user has been asked or has chosen another cluster. */
    private ClusterFeed askedFor;
    /** The number of feeds that are being opened to replace the current one. */
    private int pending;

    private boolean closed;
    /** Follows the event that the feed shows. It is null for any other cluster. */
    private EventWatcher event;

    /**
     * Creates the connection.
     *
     * @param feed the initial feed
     * @param settings where to find a live cluster
     */
    Connection(
            Desk desk,
            FeedSource source,
            Pump pump,
            LeaveConfirmation confirmation,
            ClusterFeed feed,
            FeedSettings settings) {
        this.desk = desk;
        this.source = source;
        this.pump = pump;
        this.confirmation = confirmation;
        this.feed = feed;
        this.settings = settings;
        pump.feed(feed);
    }

    ClusterFeed feed() {
        return feed;
    }

    @Override
    public FeedSettings settings() {
        return settings;
    }

    Optional<EventStatus> event() {
        return Optional.ofNullable(event).map(EventWatcher::status);
    }

    /**
     * Connects to an event.
     *
     * @param onOpen runs once the feed shows the event, and not at all if the user decides to stay
     */
    void openEvent(KnownEvent known, Runnable onOpen) {
        EventWatcher watcher = new EventWatcher(known, source.events().orElseThrow(), desk.background(), pump);
        Runnable adopt = () -> {
            event = watcher;
            onOpen.run();
        };
        if (feed.isAt(known.settingsFor(settings))) {
            settings = known.settingsFor(settings);
            adopt.run();
        } else {
            confirmation.ask(false, () -> connectTo(known, adopt));
        }
    }

    private void connectTo(KnownEvent known, Runnable onOpen) {
        FeedSettings wanted = known.settingsFor(settings);
        settings = wanted;
        open(() -> source.live(wanted), onOpen);
    }

    /** Checks on the open event, and follows it when its service moves to another network. */
    void watchEvent(ClusterView view, WebDirectory directory) {
        if (event != null) {
            event.update(feed.house(), view, directory);
            KnownEvent known = event.status().local();
            if (pending == 0 && event.isForgotten()) {
                leaveEvent();
            } else if (pending == 0 && (event.takeErasure() || !known.bind().equals(settings.bind()))) {
                // Every screen starts afresh with a new feed, so none keeps an erased name.
                connectTo(known, () -> {});
            }
        }
    }

    /** Drops the passphrase and all that the screens know of an event that this computer has deleted. */
    private void leaveEvent() {
        desk.notify(Notice.of(event.status().title(), "This computer no longer has the event."));
        event = null;
        FeedSettings without = settings.withCluster(FeedSettings.CLUSTER).withWords(null);
        settings = without;
        open(() -> source.live(without), () -> {
            desk.open(ScreenId.CLUSTER);
            desk.startWithChoice();
        });
    }

    /** Lets the feed start its own work. Call it once the window is visible. */
    void begin() {
        begun = true;
        onThread(feed::begin);
    }

    /** Closes the feed and waits for the processes that it started to exit. */
    void close() {
        closed = true;
        feed.close();
    }

    /** Asks for the passphrase if a secured cluster has refused the app. It is called after each tick. */
    void askForPassphrase() {
        if (begun && event == null && pending == 0 && feed.isTurnedAway() && askedFor != feed) {
            askedFor = feed;
            FieldQuestion.passphrase(
                    desk,
                    feed.cluster(),
                    settings.words() != null,
                    passphrase -> connect(settings.withWords(passphrase)));
        }
    }

    @Override
    public void withName(Runnable then) {
        withName(FieldQuestion::name, then);
    }

    @Override
    public void withClerkName(Runnable then) {
        withName(FieldQuestion::clerkName, then);
    }

    private void withName(BiConsumer<Desk, Consumer<String>> question, Runnable then) {
        if (feed.mode() != FeedMode.LIVE || !settings.name().isEmpty()) {
            then.run();
        } else {
            question.accept(desk, name -> rename(name, then));
        }
    }

    @Override
    public void rename(String name) {
        rename(name, () -> {});
    }

    @Override
    public void switchBidder(String typed) {
        String name = Names.parse(typed);
        Uid before = settings.bidder();
        introduce(
                name,
                () -> {
                    Uid bidder = source.uidOf(name);
                    if (bidder.equals(before)) {
                        throw new IllegalArgumentException(
                                "'" + name + "' is one of your own names. Choose a different one.");
                    }
                    return bidder;
                },
                () -> {});
    }

    private void rename(String typed, Runnable then) {
        String name = Names.parse(typed);
        String before = settings.name();
        introduce(name, () -> source.renamed(before, name), then);
    }

    private void introduce(String name, Supplier<Uid> identity, Runnable then) {
        ClusterFeed current = feed;
        CompletableFuture.supplyAsync(
                        () -> {
                            Uid bidder = identity.get();
                            current.introduce(bidder, name);
                            return bidder;
                        },
                        this::onThread)
                .whenCompleteAsync(
                        (bidder, failure) -> {
                            if (failure != null) {
                                desk.notify(Notice.failure("Your name was not changed", failure));
                            } else {
                                settings = settings.withBidder(bidder, name);
                                if (feed != current) {
                                    ClusterFeed other = feed;
                                    onThread(() -> other.introduce(bidder, name));
                                }
                                desk.preferences().set(desk.preferences().get().withName(name));
                                then.run();
                            }
                        },
                        pump);
    }

    @Override
    public void connect(FeedSettings newSettings, Runnable onConnected) {
        if (feed.isAt(newSettings) && !feed.isTurnedAway()) {
            onConnected.run();
            desk.notify(Notice.of("Nothing to change", "The app is already using these settings."));
            return;
        }
        show(() -> source.live(newSettings), () -> {
            settings = newSettings;
            onConnected.run();
        });
    }

    @Override
    public CompletableFuture<List<FoundCluster>> search(String bind, FeedSettings where) {
        return CompletableFuture.supplyAsync(() -> source.search(bind, where), this::onThread)
                .handleAsync((found, failure) -> failure == null ? found : List.of(), pump);
    }

    @Override
    public void startDemo() {
        FeedSettings current = event == null ? settings : settings.withCluster(FeedSettings.CLUSTER);
        show(() -> source.demo(current));
    }

    @Override
    public void startSimulation(SimulationSize size) {
        FeedSettings current = settings;
        show(() -> source.simulation(desk.clock(), current, size));
    }

    @Override
    public void show(Supplier<ClusterFeed> opening) {
        show(opening, () -> {});
    }

    private void show(Supplier<ClusterFeed> opening, Runnable onLeft) {
        confirmation.ask(false, () -> {
            onLeft.run();
            open(opening, () -> event = null);
        });
    }

    private void open(Supplier<ClusterFeed> opening, Runnable onOpen) {
        pending++;
        // Even if the opening fails, the settings may no longer be those of the current feed.
        askedFor = feed;
        CompletableFuture.supplyAsync(opening, this::onThread)
                .whenCompleteAsync(
                        (opened, failure) -> {
                            pending--;
                            if (failure != null) {
                                desk.notify(Notice.failure("Could not open the cluster", failure));
                            } else {
                                replace(opened);
                                onOpen.run();
                            }
                        },
                        pump);
    }

    private void replace(ClusterFeed opened) {
        ClusterFeed before = feed;
        onThread(before::close);
        if (closed) {
            onThread(opened::close);
            return;
        }
        feed = opened;
        pump.feed(opened);
        Uid bidder = settings.bidder();
        String name = settings.name();
        boolean seen = begun;
        onThread(() -> {
            // The name may have changed while the feed was opening.
            opened.introduce(bidder, name);
            if (seen) {
                opened.begin();
            }
        });
    }

    /** Runs work on a new thread, because opening and closing a feed may block on processes and sockets. */
    private void onThread(Runnable work) {
        Thread thread = desk.background().named("feed-change").newThread(work);
        thread.setDaemon(false); // The app must not exit while a feed is ending its nodes.
        thread.start();
    }
}
