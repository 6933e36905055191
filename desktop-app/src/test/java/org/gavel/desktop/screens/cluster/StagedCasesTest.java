package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TextField;
import javafx.scene.text.Text;
import org.gavel.desktop.feed.ShortIds;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.faults.UserFaults;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adds nodes with chosen IDs to a simulation, and shuts its manager down. */
@Tag("release")
class StagedCasesTest {
    private final SimulatedFeed feed = SimulatedFeed.open(VirtualTime.clock(), 7, 4, new Uid(7), "mika");
    private final TestWindow window = TestWindow.open(feed, TestWindow.preferences(), 1_366, 768);

    @BeforeEach
    void awaitRing() {
        awaitManager("0400", 4);
    }

    @AfterEach
    void close() {
        window.close();
    }

    private void awaitManager(String id, int nodes) {
        TestWindow.await(id + " is the manager of " + nodes, () -> {
            ClusterView view = window.window().view().get();
            return view.alive() == nodes
                    && view.nodes().stream()
                            .filter(node -> node.health().isLiving())
                            .allMatch(node -> node.status().inm().startsWith(id));
        });
    }

    private void choose(String text) {
        MenuButton menu = window.find(Ids.START_NODE, MenuButton.class);
        TestWindow.run(() -> menu.getItems().stream()
                .filter(item -> item.getText().contains(text))
                .findFirst()
                .orElseThrow()
                .fire());
    }

    private String activity() {
        return window.window().scene().lookup("#" + ClusterIds.SIDE).lookupAll("*").stream()
                .filter(node -> node instanceof Text && Visibility.isVisible(node))
                .map(node -> ((Text) node).getText())
                .collect(Collectors.joining(" "));
    }

    private void press(String id) {
        TestWindow.await(id, () -> window.find(id, Button.class).getParent().isVisible());
        TestWindow.run(() -> window.find(id, Button.class).fire());
    }

    @Test
    void shouldHandOverToAHigherIdAndBackWhenThatShutsDown() {
        choose("lowest");
        awaitManager("0400", 5);
        choose("highest");
        awaitManager("0500", 6);

        TestWindow.run(() -> window.window().selectedNode().set(ShortIds.parse("0500")));
        press(Ids.Cluster.SHUT_DOWN);
        press(Ids.yes(Ids.Cluster.QUESTION));
        awaitManager("0400", 5);

        assertThat(TestWindow.call(() -> window.window().userFaults().all()))
                .extracting(UserFaults.Fault::text)
                .satisfiesExactly(
                        text -> assertThat(text).isEqualTo("You added the node 0080"),
                        text -> assertThat(text).isEqualTo("You added the node 0500"),
                        text -> assertThat(text).startsWith("You shut down "));
        TestWindow.run(() -> window.window().selectedNode().set(Uid.NOBODY));
        TestWindow.await("Activity lists the shutdown", () -> activity().contains("It was the manager"));
        assertThat(TestWindow.call(this::activity)).contains("You added").doesNotContain("You shut down");
    }

    @Test
    void shouldChooseAnotherIdWhileTheLastNewNodeIsNotInView() {
        MenuButton menu = window.find(Ids.START_NODE, MenuButton.class);

        TestWindow.run(() -> {
            menu.getItems().get(0).fire();
            menu.getItems().get(0).fire();
        });

        awaitManager("0600", 6);
    }

    @Test
    void shouldRefuseATakenIdAndStartATypedOne() {
        choose("typed");
        TestWindow.await("the form", () -> window.find(AddNodeMenu.FIELD, TextField.class) != null);
        TextField field = window.find(AddNodeMenu.FIELD, TextField.class);
        TestWindow.run(() -> field.setText("0300"));
        assertThat(TestWindow.call(() -> ((Label) field.getParent().lookup(".field-message")).getText()))
                .isEqualTo("Another node has the ID 0300. Choose a different one.");

        TestWindow.run(() -> field.setText("02A0"));
        press(Ids.yes(AddNodeMenu.QUESTION));
        awaitManager("0400", 5);

        assertThat(TestWindow.call(() -> window.window().view().get().nodes()))
                .extracting(NodeView::shortUid)
                .contains("02a0");
        assertThatThrownBy(() -> VirtualTime.answer(feed.nodes().startNode(ShortIds.parse("02a0"))))
                .hasMessageContaining("Another node has the ID 02a0");
    }
}
