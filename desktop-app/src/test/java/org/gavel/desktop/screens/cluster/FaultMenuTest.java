package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.RadioButton;
import javafx.scene.control.Spinner;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.InjectedFaults;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.screens.ring.RingPane;
import org.gavel.desktop.testing.LiveWindow;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.NodeLaunch;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.monitor.NodePhase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

/** Causes each fault from the menu, and checks that it acts, is drawn, and ends. */
@Tag("release")
class FaultMenuTest {
    private final FxRobot robot = new FxRobot();
    private TestWindow window;

    @Test
    void shouldCauseDrawAndEndEachFaultOnThreeSimulatedMachines() {
        SimulatedFeed feed = SimulatedFeed.open(VirtualTime.clock(), 3, 0, new Uid(7), "mika");
        feed.stage(world -> {
            for (int i = 0; i < 6; i++) {
                world.startNode(new Uid(0x1100_0000_0000_0000L * (i + 1)), "machine-" + i / 2);
            }
        });
        feed.speed(10);
        try (TestWindow opened = TestWindow.open(feed)) {
            window = opened;
            awaitWholeRing(6);
            unplugAMachine();
            partitionBothWays();
            partitionOneWay();
            loseAndDelay();
            isolateByKeyboard();
        }
    }

    private void isolateByKeyboard() {
        NodeView node = view().nodes().get(0);
        TestWindow.run(() -> window.window().selectedNode().set(node.uid()));
        choose("Isolate the selected node…");
        Spinner<?> seconds = window.find(Ids.Cluster.SECONDS, Spinner.class);
        TestWindow.await(
                "the number is selected", () -> "8".equals(seconds.getEditor().getSelectedText()));
        robot.write("900");
        assertThat(TestWindow.call(() -> seconds.getEditor().getText())).isEqualTo("900");
        robot.type(KeyCode.ENTER);
        awaitFault("Isolated: " + node.name());
    }

    private void unplugAMachine() {
        choose("Unplug a machine…");
        confirm(900);
        awaitFault("Unplugged: machine ");
        see("two dead nodes", view -> view.alive() == 4);
        assertThat(TestWindow.call(window.find(Ids.Cluster.SWITCH_ON, Node.class)::isVisible))
                .as("unplugged nodes still run, so they cannot be restarted")
                .isFalse();
        heal();
    }

    private void partitionBothWays() {
        NodeView manager = view().nodes().stream()
                .filter(node -> node.role().leads())
                .findFirst()
                .orElseThrow();
        choose("Partition the network…");
        assertThat(window.find(Ids.yes(Ids.Cluster.QUESTION), Button.class).isDisabled())
                .as("no side is chosen")
                .isTrue();
        robot.clickOn("#" + ClusterIds.pick(manager.name()));
        confirm(900);
        awaitFault(manager.name() + " is cut off from the other 5 nodes");
        see(
                "two sides whose nodes are all alive",
                view -> view.sides().size() == 2
                        && view.nodes().stream().allMatch(node -> node.health() == NodeHealth.ALIVE));
        awaitParts(".side-area", 2);
        awaitParts(".one-way", 0);
        heal();
        awaitParts(".side-area", 0);
    }

    private void partitionOneWay() {
        String name = view().nodes().get(0).name();
        choose("Partition the network…");
        robot.clickOn("#" + ClusterIds.pick(name));
        ChoiceBox<?> direction = window.find(ClusterIds.FAULT_DIRECTION, ChoiceBox.class);
        TestWindow.run(() -> direction.getSelectionModel().selectLast());
        confirm(900);
        awaitFault("5 nodes cannot send to " + name);
        awaitParts(".one-way", 1);
        heal();
    }

    private void loseAndDelay() {
        choose("Delay datagrams…");
        type(ClusterIds.FAULT_DELAY, 40);
        confirm(900);
        awaitFault("Delay of 40 ms: 100% of the datagrams to all nodes");
        choose("Lose datagrams…");
        type(ClusterIds.FAULT_PERCENT, 5);
        confirm(20);
        awaitFault("Loss: 5% of the datagrams to all nodes");
        TestWindow.await("the loss ends by itself", () -> news().contains("Delay") && !news().contains("Loss"));
        choose("Lose datagrams to bidders…");
        confirm(900);
        awaitFault("Loss: 40% of the datagrams to bidders");
        heal();
    }

    @Test
    void shouldKeepARealNodeDownUntilItIsRestarted() throws IOException {
        try (LiveWindow live = LiveWindow.open(0);
                NodeProcesses machine = new NodeProcesses(JvmLauncher.current())) {
            window = live.window();
            machine.start(NodeLaunch.onLoopback(
                    live.settings().cluster(),
                    live.settings().port(),
                    null,
                    "amber",
                    JvmFlags.SMALL_FOOTPRINT,
                    List.of("--nodes", "2", "--no-data")));
            see("two nodes", view -> view.alive() == 2);
            killTheManagerWithTheDefaults(live);
            Uid victim = view().nodes().get(0).uid();
            String name = view().nodes().get(0).name();
            TestWindow.run(() -> window.window().selectedNode().set(victim));
            choose("Kill the selected node…");
            robot.clickOn("#" + ClusterIds.KEEP_DOWN);
            robot.clickOn("#" + Ids.yes(Ids.Cluster.QUESTION));
            awaitFault("Kept down: " + name);
            see("one node", view -> view.alive() == 1);
            TestWindow.await(
                    "Activity has the kill once",
                    () -> window.window().userFaults().all().stream()
                                    .anyMatch(fault -> fault.victim().equals(victim))
                            && window.window()
                                    .userFaults()
                                    .notToldBy(window.window().view().get().episodes())
                                    .isEmpty());
            assertThat(machine.living().get(0).errorTail()).doesNotContain("restarts in");

            TestWindow.await("Restart is offered", () -> window.find(RingPane.restartId(victim), Node.class)
                    .isVisible());
            robot.clickOn("#" + RingPane.restartId(victim));
            see("both nodes again", view -> view.alive() == 2 && showsNoFault());
            shutDownAndKeepDown(machine);
        }
    }

    private void shutDownAndKeepDown(NodeProcesses machine) {
        NodeView victim = view().nodes().get(0);
        TestWindow.run(() -> {
            skipElection();
            new NodeActions(window.window(), uid -> {}).perform(NodeAction.SHUT_DOWN, victim.uid());
        });
        TestWindow.run(window.find(ClusterIds.KEEP_DOWN, RadioButton.class)::fire);
        robot.clickOn("#" + Ids.yes(Ids.Cluster.QUESTION));
        see("it has left", view -> view.alive() == 1);
        awaitFault("Kept down: " + victim.name());
        assertThat(view().node(victim.uid()).orElseThrow().episode().predicate(false))
                .isEqualTo("was shut down by mika");
        assertThat(machine.living().get(0).errorTail()).doesNotContain("restarts in");

        TestWindow.run(() -> new NodeActions(window.window(), uid -> {}).perform(NodeAction.RESTART, victim.uid()));
        see("it has returned", view -> view.alive() == 2 && showsNoFault());
    }

    /** With the defaults, the machine does not restart a manager. The app does, once it has shown the election. */
    private void killTheManagerWithTheDefaults(LiveWindow live) {
        NodeView manager =
                view().nodes().stream().max(Comparator.comparing(NodeView::uid)).orElseThrow();
        see(
                "the highest ID manages",
                view -> view.leaders().agreed()
                        && view.accounts().ring().leader().equals(manager.uid()));
        assertThat(live.feed()
                        .readPage(manager.status(), new LogPage.Query(Links.RING_GROUP, 0))
                        .join()
                        .lines())
                .isNotEmpty();
        TestWindow.run(() -> {
            skipElection();
            window.window().selectedNode().set(manager.uid());
        });
        choose("Kill the selected node…");
        robot.clickOn("#" + Ids.yes(Ids.Cluster.QUESTION));
        see(
                "it is kept down",
                view -> view.alive() == 1
                        && InjectedFaults.of(view).note(manager.uid()).equals("kept down"));
        see("it returns after the election", view -> showsNoFault() && view.alive() == 2);
        awaitWholeRing(2);
    }

    private void choose(String item) {
        MenuButton menu = window.find(ClusterIds.FAULTS, MenuButton.class);
        TestWindow.run(() -> {
            menu.getItems().stream()
                    .filter(each -> item.equals(each.getText()))
                    .findFirst()
                    .orElseThrow()
                    .fire();
            menu.getScene().getRoot().applyCss();
            menu.getScene().getRoot().layout();
        });
    }

    private void type(String id, int number) {
        Spinner<?> spinner = window.find(id, Spinner.class);
        TestWindow.run(() -> spinner.getEditor().setText(Integer.toString(number)));
    }

    private void confirm(int seconds) {
        type(Ids.Cluster.SECONDS, seconds);
        robot.clickOn("#" + Ids.yes(Ids.Cluster.QUESTION));
    }

    private void heal() {
        TestWindow.await("Heal all is pressed", () -> {
            boolean offered = !news().isEmpty()
                    && window.find(ClusterIds.HEAL_ALL, Node.class).isVisible();
            if (offered) {
                window.find(ClusterIds.HEAL_ALL, Button.class).fire();
            }
            return offered;
        });
        TestWindow.await("no fault", this::showsNoFault);
        awaitWholeRing(6);
    }

    private void awaitWholeRing(int nodes) {
        see(
                "one ring",
                view -> view.alive() == nodes
                        && view.leaders().agreed()
                        && view.nodes().stream()
                                .allMatch(node -> node.status().phase() == NodePhase.MEMBER
                                        && node.status().view().equals(view.viewId())));
    }

    private void awaitFault(String beginning) {
        TestWindow.await(beginning, () -> news().contains(beginning));
    }

    private void awaitParts(String selector, int count) {
        TestWindow.await(selector, () -> {
            skipElection();
            return robot.lookup(selector).queryAll().size() == count;
        });
    }

    private void skipElection() {
        if (window.window().scene().lookup("#election-skip") instanceof Button skip && Visibility.isVisible(skip)) {
            skip.fire();
        }
    }

    private boolean showsNoFault() {
        return !news().contains("ends by itself in")
                && InjectedFaults.of(window.window().view().get()).lines().isEmpty();
    }

    private String news() {
        skipElection();
        return window.window().scene().getRoot().lookupAll(".news-words > .label").stream()
                .map(line -> ((Label) line).getText())
                .collect(Collectors.joining(" "));
    }

    private void see(String what, Predicate<ClusterView> condition) {
        TestWindow.await(what, () -> condition.test(window.window().view().get()));
    }

    private ClusterView view() {
        return TestWindow.call(() -> window.window().view().get());
    }
}
