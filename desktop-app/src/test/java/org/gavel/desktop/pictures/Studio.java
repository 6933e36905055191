package org.gavel.desktop.pictures;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextInputControl;
import org.gavel.desktop.feed.AuctionLog;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.EqualBidders;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.NodeCommands;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.event.EventAccess;
import org.gavel.desktop.model.event.KnownEvent;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.shell.FeedSource;
import org.gavel.desktop.shell.MainWindow;
import org.gavel.desktop.shell.Pump;
import org.gavel.desktop.testing.FakeEvent;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.monitor.NodeStatus;

/** The app's window on a simulated cluster, whose clock moves only when a picture needs it to. */
final class Studio implements AutoCloseable {
    static final String BIDDER = "Sam Lee";
    private static final Uid BIDDER_UID = new Uid(7);
    private static final long SEED = 7;
    /** The IDs differ at first sight, as they do in the demo. */
    private static final List<Long> NODE_IDS = List.of(0xc8d0L, 0xf25cL, 0x83d9L, 0x55e2L, 0xe93aL, 0xb04fL, 0x2c71L);
    /** The window sees the cluster at least this often, so that the charts have their samples. */
    private static final long SLICE_MS = 500;

    private static final long WARM_UP_MS = 3_000;
    private static final long ANSWER_MS_MAX = 30_000;

    private final SimulatedFeed simulation = SimulatedFeed.open(VirtualTime.clock(), SEED, 0, BIDDER_UID, BIDDER);
    private final Map<String, AuctionClient> bidders = new HashMap<>();
    private final TestWindow window;
    private volatile Optional<EventAccess> event = Optional.empty();
    private volatile long ticks;

    /** Starts seven nodes, each on its own machine. */
    Studio(int width, int height) {
        this(width, height, world -> NODE_IDS.forEach(id -> world.startNode(new Uid(id << 48 | id * id))));
    }

    Studio(int width, int height, Consumer<World> startNodes) {
        simulation.paused(true);
        int nodes = inWorld(world -> {
            startNodes.accept(world);
            world.runUntil(world::isSettled, ANSWER_MS_MAX);
            return world.nodes().size();
        });
        ClusterFeed feed = new WithoutControls();
        FeedSettings settings =
                new FeedSettings(feed.cluster(), 45_454, "loopback", List.of(), BIDDER_UID, BIDDER, null);
        Preferences preferences = Preferences.defaults().withName(BIDDER).withDark(true);
        window = TestWindow.open(feed, settings, new Source(), preferences, false, width, height);
        TestWindow.run(() -> app().afterEachTick(() -> ticks++));
        passUntil(
                "the nodes and items are known",
                () -> view().alive() == nodes && view().market().list() != null);
        pass(WARM_UP_MS);
    }

    /** Opens an event whose computers are faked, and whose sales run in the simulation. */
    void openEvent(FakeEvent fake, String title) {
        event = Optional.of(fake);
        KnownEvent known = FakeEvent.known(simulation.cluster(), title, true, "lan");
        fake.remembered.add(known);
        TestWindow.run(() -> app().openEvent(known));
        passUntil("the event is open", () -> app().event().isPresent() && shows("overview-add-sale"));
    }

    void dismissBidders() {
        simulation.dismissBidders();
    }

    MainWindow app() {
        return window.window();
    }

    ClusterView view() {
        return app().view().get();
    }

    String text(String id) {
        return TestWindow.call(() -> window.find(id, Labeled.class).getText());
    }

    /** Works on the simulation's thread, and waits for the result. */
    <T> T inWorld(Function<World, T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        simulation.stage(world -> result.completeAsync(() -> work.apply(world), Runnable::run));
        return result.orTimeout(ANSWER_MS_MAX, TimeUnit.MILLISECONDS).join();
    }

    /** Returns the client of another bidder. Call it on the simulation's thread. */
    AuctionClient bidder(World world, String name) {
        return bidders.computeIfAbsent(name, any -> world.newClient(name).client());
    }

    /** Runs the simulation until the request is answered, and returns the answer. */
    <T> T answer(CompletableFuture<T> request) {
        if (!inWorld(world -> world.runUntil(request::isDone, ANSWER_MS_MAX))) {
            throw new AssertionError("a request was not answered in " + ANSWER_MS_MAX + " ms of simulated time");
        }
        return request.join();
    }

    /** Lets simulated time pass, faster than the app's time. */
    void pass(long ms) {
        pass(ms, SLICE_MS);
    }

    /** Lets simulated time pass at the app's pace, so that the ring's animations keep up with it. */
    void watch(long ms) {
        pass(ms, Pump.PERIOD_MS);
    }

    private void pass(long ms, long perTickMs) {
        for (long leftMs = ms; leftMs > 0; leftMs -= perTickMs) {
            long sliceMs = Math.min(leftMs, perTickMs);
            inWorld(world -> {
                world.run(sliceMs);
                return null;
            });
            awaitTick();
        }
    }

    /** Lets simulated time pass until the condition holds on the JavaFX thread. */
    void passUntil(String what, Callable<Boolean> condition) {
        for (long passedMs = 0; !TestWindow.call(condition); passedMs += SLICE_MS) {
            if (passedMs > ANSWER_MS_MAX * 2) {
                throw new AssertionError("not within " + passedMs + " ms of simulated time: " + what
                        + "; the window shows " + TestWindow.call(() -> texts(".gavel")));
            }
            pass(SLICE_MS);
        }
    }

    /** Lets the simulated clock follow the app's, or stops it again. */
    void play(boolean on) {
        simulation.paused(!on);
    }

    void awaitTick() {
        long wanted = ticks + 1;
        TestWindow.await("the window is updated", () -> ticks >= wanted);
    }

    void open(ScreenId screen) {
        TestWindow.run(() -> app().open(screen));
    }

    /** Returns whether the node with this ID is on show. Call it on the JavaFX thread. */
    boolean shows(String id) {
        Node node = app().scene().lookup("#" + id);
        return node != null && Visibility.isVisible(node);
    }

    /** Returns the texts on show within the nodes that match. It must be called on the JavaFX thread. */
    List<String> texts(String selector) {
        Parent root = app().scene().getRoot();
        root.applyCss();
        root.layout();
        return root.lookupAll(selector).stream()
                .flatMap(node -> node.lookupAll("*").stream())
                .filter(node -> node instanceof Labeled && Visibility.isVisible(node))
                .map(node -> Objects.toString(((Labeled) node).getText(), "").replaceAll("\\p{Cf}", ""))
                .toList();
    }

    void awaitText(String selector, String part) {
        passUntil(part, () -> texts(selector).stream().anyMatch(text -> text.contains(part)));
    }

    /** Replaces the text of a field as soon as it is on show. */
    void type(String id, String text) {
        passUntil("#" + id + " is on show", () -> shows(id));
        TestWindow.run(() -> window.find(id, TextInputControl.class).setText(text));
    }

    /** Takes a step of the guide, and skips the story that it plays. */
    void followGuide(String step) {
        press(step);
        press("election-skip");
        awaitTick();
    }

    /** Replays the story of the line in Activity that contains this text. */
    void replay(String headline) {
        passUntil("Activity offers to replay: " + headline, () -> button(".activity-replay", headline)
                .isPresent());
        TestWindow.run(() -> button(".activity-replay", headline).orElseThrow().fire());
    }

    /** Finds a visible button by what a screen reader says of it. Call it on the JavaFX thread. */
    Optional<Button> button(String selector, String spoken) {
        return app().scene().getRoot().lookupAll(selector).stream()
                .map(Button.class::cast)
                .filter(button -> Visibility.isVisible(button)
                        && button.getAccessibleText().contains(spoken))
                .findFirst();
    }

    /** Presses a button as soon as it is on show and enabled. */
    void press(String id) {
        passUntil(
                "#" + id + " can be pressed",
                () -> shows(id) && !window.find(id, Node.class).isDisabled());
        TestWindow.run(() -> window.find(id, ButtonBase.class).fire());
    }

    @Override
    public void close() {
        window.close();
        simulation.close();
    }

    private final class Source implements FeedSource {
        @Override
        public Uid uidOf(String name) {
            return BIDDER_UID;
        }

        @Override
        public ClusterFeed live(FeedSettings settings) {
            return new WithoutControls();
        }

        @Override
        public ClusterFeed demo(FeedSettings settings) {
            return live(settings);
        }

        @Override
        public Optional<EventAccess> events() {
            return event;
        }
    }

    /** The simulation without its bar of controls, which the screens of a real cluster do not have. */
    private final class WithoutControls implements ClusterFeed {
        @Override
        public FeedMode mode() {
            return simulation.mode();
        }

        @Override
        public String cluster() {
            return simulation.cluster();
        }

        @Override
        public String place() {
            return simulation.place();
        }

        @Override
        public FeedFrame take() {
            return simulation.take();
        }

        @Override
        public AuctionHouse house() {
            return simulation.house();
        }

        @Override
        public CompletableFuture<AuctionLog> readLog(NodeStatus auctioneer) {
            return simulation.readLog(auctioneer);
        }

        @Override
        public CompletableFuture<LogPage> readPage(NodeStatus node, LogPage.Query query) {
            return simulation.readPage(node, query);
        }

        @Override
        public CompletableFuture<List<EqualBidders.Placed>> bidEqually(String auctionId) {
            return simulation.bidEqually(auctionId);
        }

        @Override
        public NodeCommands nodes() {
            return simulation.nodes();
        }

        @Override
        public void dismiss(String uid) {
            simulation.dismiss(uid);
        }

        @Override
        public void close() {
            // The simulation outlives its feeds, because opening an event replaces the feed.
        }
    }
}
