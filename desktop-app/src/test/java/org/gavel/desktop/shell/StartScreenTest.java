package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.FoundCluster;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.ClusterListing;
import org.junit.jupiter.api.Test;

/** Tests the first screen in a window whose searches and connections are faked. */
class StartScreenTest {
    private final List<FoundCluster> inReach = new CopyOnWriteArrayList<>();
    private final List<FeedSettings> opened = new CopyOnWriteArrayList<>();

    private Supplier<FakeFeed> next = () -> FakeFeed.ringOf(3);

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
        FeedSettings settings = new FeedSettings("gavel", 45_454, "loopback", List.of(), new Uid(7), "Sam", null);
        return TestWindow.open(first, settings, source, TestWindow.preferences(), false, 1_366, 768);
    }

    private void answers(String name, boolean secured, String bind) {
        inReach.add(new FoundCluster(new ClusterListing(name, 6, 3, secured, true), bind));
    }

    private static List<String> texts(TestWindow window, String selector) {
        return window.window().scene().getRoot().lookupAll(selector).stream()
                .sorted(Comparator.comparingDouble(
                        node -> node.localToScene(0, 0).getY()))
                .filter(Label.class::isInstance)
                .map(node -> ((Label) node).getText().replaceAll("\\p{Cf}", ""))
                .toList();
    }

    @Test
    void shouldListClustersOfAnyNameAndOpenTheChosenOne() {
        try (TestWindow window = open(FakeFeed.ringOf(0))) {
            answers("spring", true, "lan");
            TestWindow.run(window.window()::findClusters);
            TestWindow.await("the first find", () -> texts(window, "#start-network .label")
                    .contains("Cluster · 6 nodes on 3 machines · You need its five words to join"));

            answers("lab", false, "lan");
            answers("mine", false, "loopback");
            TestWindow.await("new finds come last", () -> texts(window, ".start .cluster-name")
                    .equals(List.of("spring", "lab", "mine")));
            TestWindow.run(() -> window.window().scene().getRoot().lookupAll(".start-choice").stream()
                    .filter(button -> button.getAccessibleText().equals("Open lab"))
                    .forEach(button -> ((Button) button).fire()));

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
