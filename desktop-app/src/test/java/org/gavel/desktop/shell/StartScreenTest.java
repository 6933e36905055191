package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.FoundCluster;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.wire.ClusterListing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.api.FxRobot;

/** Tests the first screen in a window whose searches and connections are faked. */
@Tag("release")
class StartScreenTest {
    private static final String PASSPHRASE = "amber kite lemon otter wire";

    private final List<FoundCluster> inReach = new CopyOnWriteArrayList<>();
    private final List<FeedSettings> opened = new CopyOnWriteArrayList<>();

    private final FxRobot robot = new FxRobot();

    private volatile Supplier<FakeFeed> next = () -> FakeFeed.ringOf(3);
    private Phrase given;

    private TestWindow open(ClusterFeed first) {
        FeedSource source = new FeedSource() {
            @Override
            public List<FoundCluster> search(String bind, FeedSettings settings) {
                return inReach.stream().filter(one -> one.bind().equals(bind)).toList();
            }

            @Override
            public ClusterFeed live(FeedSettings settings) {
                opened.add(settings);
                return next.get();
            }

            @Override
            public ClusterFeed demo(FeedSettings settings) {
                return live(settings);
            }

            @Override
            public Uid uidOf(String name) {
                return new Uid(7);
            }
        };
        FeedSettings settings = new FeedSettings("gavel", 45_454, "loopback", List.of(), new Uid(7), "Sam", given);
        return TestWindow.open(first, settings, source, TestWindow.preferences(), false, 1_366, 768);
    }

    private void answers(String name, boolean secured, String bind) {
        inReach.add(new FoundCluster(new ClusterListing(name, 6, 3, secured, true, null), bind));
    }

    private static List<String> texts(TestWindow window, String selector) {
        return window.window().scene().getRoot().lookupAll(selector).stream()
                .sorted(Comparator.comparingDouble(
                        node -> node.localToScene(0, 0).getY()))
                .filter(Label.class::isInstance)
                .map(node -> ((Label) node).getText().replaceAll("\\p{Cf}", ""))
                .toList();
    }

    private static FakeFeed refusing(String cluster) {
        FakeFeed feed = new FakeFeed();
        feed.cluster(cluster);
        feed.turnAway();
        return feed;
    }

    private static boolean shows(TestWindow window, String id) {
        Node node = window.window().scene().lookup("#" + id);
        return node != null && Visibility.isVisible(node);
    }

    private static void press(TestWindow window, String id) {
        TestWindow.await(id, () -> shows(window, id));
        TestWindow.run(window.find(id, Button.class)::fire);
    }

    /** Opens the start screen, and presses the button with this accessible text as soon as it is listed. */
    private static void choose(TestWindow window, String text) {
        TestWindow.run(window.window()::findClusters);
        TestWindow.await(text, () -> {
            Optional<Node> button = window.window().scene().getRoot().lookupAll(".start-choice").stream()
                    .filter(one -> text.equals(one.getAccessibleText()))
                    .findFirst();
            button.ifPresent(one -> ((Button) one).fire());
            return button.isPresent();
        });
    }

    /** Waits for the question about a passphrase, and returns its texts. */
    private static List<String> question(TestWindow window) {
        TestWindow.await("the question", () -> shows(window, Ids.WORDS_QUESTION));
        return TestWindow.call(() -> texts(window, "#" + Ids.WORDS_QUESTION + " .label"));
    }

    private static void assertThatNothingIsAsked(TestWindow window) {
        AtomicInteger ticks = new AtomicInteger();
        TestWindow.run(() -> window.window().afterEachTick(ticks::incrementAndGet));
        TestWindow.await("a tick", () -> ticks.get() > 0);
        assertThat(TestWindow.call(() -> shows(window, Ids.WORDS_QUESTION))).isFalse();
    }

    private FeedSettings awaitOpened(int count) {
        TestWindow.await("connection " + count, () -> opened.size() == count);
        return opened.get(count - 1);
    }

    @Test
    void shouldAskForThePassphraseAgainAfterCancel() {
        answers("spring", true, "lan");
        next = () -> refusing("spring");
        try (TestWindow window = open(FakeFeed.ringOf(0))) {
            choose(window, "Join spring");
            assertThat(question(window)).contains("Cluster 'spring' is secured");
            press(window, Ids.no(Ids.WORDS_QUESTION));
            assertThatNothingIsAsked(window);

            choose(window, "Join spring");
            assertThat(question(window)).contains("Cluster 'spring' is secured");
        }
    }

    @ParameterizedTest
    @CsvSource({"autumn, lan", "spring, loopback"})
    void shouldNotTryATypedPassphraseOnAnotherCluster(String name, String bind) {
        answers("spring", true, "lan");
        next = () -> refusing("spring");
        try (TestWindow window = open(FakeFeed.ringOf(0))) {
            choose(window, "Join spring");
            question(window);
            next = () -> FakeFeed.ringOf(3);
            TestWindow.run(() -> window.find(Ids.WORDS_FIELD, TextField.class).setText(PASSPHRASE));
            press(window, Ids.yes(Ids.WORDS_QUESTION));
            TestWindow.await("the ring", () -> window.window().view().get().alive() == 3);
            assertThat(opened.get(1).words()).isEqualTo(Phrase.parse(PASSPHRASE));

            inReach.clear();
            answers(name, true, bind);
            next = () -> refusing(name);
            choose(window, "Join " + name);
            assertThat(awaitOpened(3).words()).isNull();
            assertThat(question(window)).contains("Cluster '" + name + "' is secured");
        }
    }

    @Test
    void shouldUseThePassphraseOfANamedClusterForThatClusterOnly() {
        given = Phrase.parse(PASSPHRASE);
        answers("spring", true, "lan");
        answers("gavel", true, "loopback");
        try (TestWindow window = open(FakeFeed.ringOf(3))) {
            choose(window, "Join spring");
            assertThat(awaitOpened(1).words()).isNull();
            choose(window, "Join gavel");
            assertThat(awaitOpened(2).words()).isEqualTo(given);
        }
    }

    @Test
    void shouldTryAPassphraseThatWasGivenWithoutAClusterOnSecuredClusters() {
        given = Phrase.parse(PASSPHRASE);
        answers("lab", false, "lan");
        answers("spring", true, "lan");
        try (TestWindow window = open(FakeFeed.ringOf(0))) {
            TestWindow.run(window.window()::startWithChoice);
            choose(window, "Open lab");
            assertThat(awaitOpened(1).words()).isNull();
            choose(window, "Join spring");
            assertThat(awaitOpened(2).words()).isEqualTo(given);
        }
    }

    @Test
    void shouldNotAskAboutTheOldClusterWhileAnotherOpensOrAfterThatFails() {
        answers("lab", false, "lan");
        CompletableFuture<FakeFeed> opening = new CompletableFuture<>();
        next = opening::join;
        FakeFeed first = FakeFeed.ringOf(0);
        try (TestWindow window = open(first)) {
            TestWindow.await("the window has begun", first::hasBegun);
            TestWindow.run(window.window()::startWithChoice);
            first.turnAway();
            assertThatNothingIsAsked(window);

            choose(window, "Open lab");
            assertThatNothingIsAsked(window);

            opening.completeExceptionally(new IllegalStateException("the network is down"));
            TestWindow.await("the failure", () -> texts(window, ".label").contains("Could not open the cluster"));
            assertThatNothingIsAsked(window);
        } finally {
            opening.cancel(false);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void shouldReturnToTheSameScreenWithBackAndEscape(int nodes) {
        try (TestWindow window = open(FakeFeed.ringOf(nodes))) {
            TestWindow.run(() -> window.window().open(ScreenId.AUCTIONS));
            List<Runnable> ways = List.of(() -> robot.push(KeyCode.ESCAPE), () -> robot.clickOn("#start-back"));
            for (Runnable way : ways) {
                TestWindow.run(window.window()::findClusters);
                TestWindow.await(
                        "Back is laid out",
                        () -> shows(window, "start-back")
                                && window.find("start-back", Button.class).getWidth() > 0);
                way.run();
                TestWindow.await(
                        "the start screen is gone", () -> !window.window().isAtStart());
                assertThat(TestWindow.call(() -> window.window().front().id())).isEqualTo(ScreenId.AUCTIONS);
            }
            assertThat(opened).isEmpty();
        }
    }

    @Test
    void shouldPutStudentsFirstAndLinkToTheLessons() {
        try (TestWindow window = open(FakeFeed.ringOf(0))) {
            TestWindow.run(window.window()::startWithChoice);
            TestWindow.await("the offers", () -> texts(window, ".start-offer .headline")
                    .equals(List.of("See how it works", "Run an auction")));
            press(window, "start-lessons");
            TestWindow.await("the lessons", () -> shows(window, Ids.screen(ScreenId.LEARN)));
        }
    }

    @Test
    void shouldOfferNoWayBackFromTheFirstScreen() {
        try (TestWindow window = open(FakeFeed.ringOf(0))) {
            TestWindow.run(window.window()::startWithChoice);
            robot.push(KeyCode.ESCAPE);
            assertThat(TestWindow.call(() -> shows(window, "start-back"))).isFalse();
            assertThat(TestWindow.call(window.window()::isAtStart)).isTrue();
        }
    }

    @Test
    void shouldListClustersOfAnyNameAndOpenTheChosenOne() {
        try (TestWindow window = open(FakeFeed.ringOf(0))) {
            answers("spring", true, "lan");
            TestWindow.run(window.window()::findClusters);
            TestWindow.await("the first find", () -> texts(window, "#start-network .label")
                    .contains("Cluster · 6 nodes on 3 machines · You need its passphrase to join"));

            answers("lab", false, "lan");
            answers("mine", false, "loopback");
            TestWindow.await("new finds come last", () -> texts(window, ".start .cluster-name")
                    .equals(List.of("spring", "lab", "mine")));
            choose(window, "Open lab");

            TestWindow.await(
                    "the ring", () -> window.window().view().get().nodes().size() == 3);
            assertThat(opened).singleElement().satisfies(settings -> assertThat(
                            List.of(settings.cluster(), settings.bind()))
                    .containsExactly("lab", "lan"));
            assertThat(TestWindow.call(window.window()::isAtStart)).isFalse();
        }
    }

    @Test
    void shouldNameTheClustersThatAnsweredWhenTheGivenOneDoesNot() {
        answers("spring", false, "loopback");
        try (TestWindow window = open(FakeFeed.ringOf(0))) {
            TestWindow.await("the other cluster", () -> texts(window, "#listening").stream()
                    .anyMatch(text -> text.startsWith("Another cluster has answered: spring. The app is listening")));
        }
    }
}
