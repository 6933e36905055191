package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.feed.SimulationSize;
import org.gavel.desktop.testing.SeenFocus;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Presses random controls and keys on every screen of a simulation. Nothing may throw, the window must keep updating,
 * and the focus must stay in sight. {@code -Dgavel.seed} is the first seed, and {@code -Dgavel.seeds} their number.
 */
@Tag("release")
class RandomUseTest {
    private static final int ACTIONS_PER_SCREEN = 20;
    private static final int ACTIONS_TOLD = 12;
    private static final int NODES = 11;
    private static final Uid USER = new Uid(7);

    /** An idle window is updated less often than a busy one, but within this time. */
    private static final long UPDATE_MS_MAX = 2_000;

    private final List<String> actions = new CopyOnWriteArrayList<>();
    private final AtomicLong updates = new AtomicLong();

    static LongStream seeds() {
        long first = Long.getLong("gavel.seed", 1);
        return LongStream.range(first, first + Long.getLong("gavel.seeds", 1));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldSurviveRandomUse(long seed) {
        SimulatedFeed feed = simulate(seed);
        FeedSettings settings = new FeedSettings(feed.cluster(), 45_454, "loopback", List.of(), USER, "mika", null);
        try (TestWindow window = TestWindow.open(feed, settings, simulations(seed), TestWindow.preferences(), false)) {
            MainWindow app = window.window();
            TestWindow.run(() -> observe(app));
            startSale(app, feed);
            RandomUser user = new RandomUser(app.scene(), seed);
            TestWindow.run(() -> user.press(KeyCode.TAB));
            List<ScreenId> screens = new ArrayList<>(List.of(ScreenId.values()));
            Collections.shuffle(screens, new Random(seed));
            for (ScreenId screen : screens) {
                visit(app, screen, user);
            }
        } catch (RuntimeException | AssertionError e) {
            List<String> last = actions.subList(Math.max(0, actions.size() - ACTIONS_TOLD), actions.size());
            throw new AssertionError(
                    "-Dgavel.seed=" + seed + ": " + e.getMessage() + "\nafter\n" + String.join("\n", last), e);
        }
    }

    private void observe(MainWindow app) {
        // Painting would take most of the time.
        app.scene().getRoot().setOpacity(0);
        app.afterEachTick(updates::incrementAndGet);
        app.useChooser((choice, owner) -> {
            assertThat(new Throwable().getStackTrace())
                    .as("a chooser holds up the updates")
                    .noneMatch(frame -> frame.getClassName().equals(Pump.class.getName())
                            && frame.getMethodName().equals("handOver"));
            return Optional.empty();
        });
    }

    /** Gives the screens of a sale and the Checkout something to show. */
    private static void startSale(MainWindow app, SimulatedFeed feed) {
        feed.script(world -> world.runUntil(world::isSettled, 30_000));
        TestWindow.await("the nodes", () -> app.view().get().alive() == NODES);
        SaleTerms terms = new SaleTerms(SaleWay.LIVE, 0, 0, 0, 0, "EUR", Steps.USUAL);
        String id = VirtualTime.answer(feed.house().startSale(SaleRequest.of("fair", "Fair", terms)))
                .auctionId();
        List<SaleLot> lots = Stream.of("1", "2", "3")
                .map(lot ->
                        aLot(lot, "Cake " + lot).start(20_00).increment(5_00).build())
                .toList();
        for (SaleWord word : List.of(
                SaleWord.lots(lots),
                SaleWord.paddle(17, "Ada"),
                SaleWord.begin(),
                SaleWord.bid("1", 200_00, 17),
                SaleWord.sold("1"),
                SaleWord.next("2"))) {
            VirtualTime.answer(feed.house().say(id, word));
        }
    }

    private void visit(MainWindow app, ScreenId screen, RandomUser user) {
        for (int action = 0; action < ACTIONS_PER_SCREEN; action++) {
            Node focused = TestWindow.call(app.scene()::getFocusOwner);
            TestWindow.run(() -> {
                if (app.overlays().openProperty().get() || app.front().id() == screen && !app.isAtStart()) {
                    user.act(actions::add);
                } else {
                    actions.add("open " + screen);
                    app.open(screen);
                }
            });
            awaitUpdate();
            assertThat(TestWindow.call(() -> SeenFocus.whyNot(app.scene(), focused)))
                    .isEmpty();
        }
    }

    private void awaitUpdate() {
        long before = updates.get();
        for (long passedMs = 0; updates.get() == before; passedMs += 2 * Pump.PERIOD_MS) {
            assertThat(passedMs).as("the time without an update").isLessThan(UPDATE_MS_MAX);
            TestWindow.pass(2 * Pump.PERIOD_MS);
        }
    }

    private static SimulatedFeed simulate(long seed) {
        return SimulatedFeed.open(VirtualTime.clock(), seed, NODES, USER, "mika");
    }

    /** Whichever cluster the user turns to is another simulation. */
    private static FeedSource simulations(long seed) {
        return new FeedSource() {
            @Override
            public Uid uidOf(String name) {
                return USER;
            }

            @Override
            public ClusterFeed live(FeedSettings settings) {
                return simulate(seed);
            }

            @Override
            public ClusterFeed simulation(AppClock clock, FeedSettings settings, SimulationSize size) {
                return simulate(seed);
            }

            @Override
            public ClusterFeed demo(FeedSettings settings) {
                return simulate(seed);
            }
        };
    }
}
