package org.gavel.desktop.screens.cluster;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.MachineView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.NumberField;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.wire.InjectedFault;

/** The forms for faults of a machine or of the network. They offer the nodes that responded when they opened. */
final class FaultForms {
    private static final int SECONDS = 60;
    private static final int LOST_PERCENT = 20;
    private static final int LOST_TO_BIDDERS_PERCENT = 40;
    private static final int DELAY_MS = 300;

    /** Says which datagrams a partition drops. */
    private enum Direction {
        BOTH("Nothing passes in either direction"),
        MUTE("The ticked nodes cannot send to the others"),
        DEAF("The ticked nodes cannot receive from the others");

        private final String text;

        Direction(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private final Desk desk;
    private final ClusterView view;
    private final List<NodeView> nodes;
    private final NumberField seconds = NumberField.seconds(SECONDS);

    FaultForms(Desk desk, List<NodeView> nodes) {
        this.desk = desk;
        this.nodes = nodes;
        view = desk.view().get();
    }

    void unplug() {
        List<MachineView> machines = MachineView.several(view).stream()
                .filter(machine -> !own(machine).isEmpty())
                .toList();
        Uid selected = desk.selectedNode().get();
        Uid suggested = nodes.stream()
                .filter(node -> selected.isNobody() && node.leadsAuction())
                .map(NodeView::uid)
                .findFirst()
                .orElse(selected);
        ChoiceBox<String> choice = new ChoiceBox<>();
        choice.setId(ClusterIds.FAULT_MACHINE);
        choice.setAccessibleText("Machine");
        choice.setMaxWidth(Double.MAX_VALUE);
        for (MachineView machine : machines) {
            List<NodeView> leaders =
                    own(machine).stream().filter(node -> node.role().leads()).toList();
            choice.getItems()
                    .add("Machine " + machine.tag() + ": "
                            + Plurals.count(own(machine).size(), "node")
                            + (leaders.isEmpty() ? "" : ", with the " + roles(leaders)));
            if (choice.getValue() == null || uids(own(machine)).contains(suggested)) {
                choice.getSelectionModel().selectLast();
            }
        }
        ask(
                "Unplug a machine?",
                "All its nodes fall silent, as if its cable had been pulled. The others notice only by missed"
                        + " heartbeats and probes.",
                "Unplug",
                "You unplugged a machine",
                () -> FaultPlans.each(
                        uids(own(machines.get(choice.getSelectionModel().getSelectedIndex()))),
                        InjectedFault.of(InjectedFault.Kind.ISOLATE, forMs())),
                choice);
    }

    private String roles(List<NodeView> leaders) {
        return ClusterPhrases.list(leaders.stream()
                .flatMap(node -> Stream.concat(Stream.of(node.role()), node.otherRole().filter(Role::leads).stream()))
                .map(Role::word)
                .distinct()
                .toList());
    }

    private List<NodeView> own(MachineView machine) {
        return machine.nodes().stream().filter(nodes::contains).toList();
    }

    void partition() {
        NodePicker side = new NodePicker(view, nodes);
        uids(nodes).stream().filter(desk.selectedNode().get()::equals).forEach(side.picked()::add);
        ChoiceBox<Direction> direction = new ChoiceBox<>();
        direction.setId(ClusterIds.FAULT_DIRECTION);
        direction.setAccessibleText("Direction");
        direction.getItems().addAll(Direction.values());
        direction.setValue(Direction.BOTH);
        Button yes = ask(
                "Partition the network?",
                "Tick the nodes of one side. The rest form the other. This app, the bidders and new nodes reach both.",
                "Partition",
                "You partitioned the network",
                () -> split(List.copyOf(side.picked()), direction.getValue()),
                side,
                direction);
        yes.disableProperty()
                .bind(Bindings.isEmpty(side.picked())
                        .or(Bindings.size(side.picked()).isEqualTo(nodes.size())));
    }

    private Map<Uid, InjectedFault> split(List<Uid> ticked, Direction direction) {
        List<Uid> others = uids(view.nodes()).stream()
                .filter(node -> !ticked.contains(node))
                .toList();
        return switch (direction) {
            case BOTH -> FaultPlans.partition(List.of(ticked, others), forMs());
            case MUTE -> FaultPlans.oneWay(ticked, others, forMs());
            case DEAF -> FaultPlans.oneWay(others, ticked, forMs());
        };
    }

    void lose() {
        NodePicker hit = everyNode();
        NumberField percent = percent("Lose", LOST_PERCENT);
        ask(
                        "Lose datagrams?",
                        "The ticked nodes lose a random share of what is sent to them. The senders repeat it.",
                        "Lose datagrams",
                        "You caused a loss of datagrams",
                        () -> FaultPlans.loss(hit.picked(), percent.value(), forMs()),
                        hit,
                        percent)
                .disableProperty()
                .bind(Bindings.isEmpty(hit.picked()));
    }

    /** Every node gets this fault, so that it outlasts a failover. */
    void loseToBidders() {
        NumberField percent = percent("Lose", LOST_TO_BIDDERS_PERCENT);
        ask(
                "Lose datagrams to bidders?",
                "The auctioneer loses a random share of what it sends to bidders. It waits "
                        + FaultPlans.VISIBLE_RESEND_MS
                        + " ms before it repeats a datagram, so that you can watch the gap under Deliveries.",
                "Lose datagrams",
                "You caused a loss of datagrams to bidders",
                () -> FaultPlans.lossToBidders(uids(nodes), percent.value(), forMs()),
                percent);
    }

    void delay() {
        NodePicker hit = everyNode();
        NumberField percent = percent("Delay", 100);
        NumberField delay = new NumberField(
                ClusterIds.FAULT_DELAY, "by", DELAY_MS, (int) InjectedFault.DELAY_MS_MAX, "milliseconds");
        ask(
                        "Delay datagrams?",
                        "The ticked nodes receive a random share of their datagrams late, so the others overtake them.",
                        "Delay datagrams",
                        "You delayed datagrams",
                        () -> FaultPlans.delay(hit.picked(), percent.value(), delay.value(), forMs()),
                        hit,
                        percent,
                        delay)
                .disableProperty()
                .bind(Bindings.isEmpty(hit.picked()));
    }

    private NodePicker everyNode() {
        NodePicker picker = new NodePicker(view, nodes);
        picker.picked().addAll(uids(nodes));
        return picker;
    }

    private static NumberField percent(String verb, int usual) {
        return new NumberField(ClusterIds.FAULT_PERCENT, verb, usual, 100, "percent");
    }

    private Button ask(
            String heading,
            String text,
            String verb,
            String done,
            Supplier<Map<Uid, InjectedFault>> plan,
            Node... fields) {
        VBox form = new VBox(12, fields);
        form.getChildren().add(seconds);
        return Dialogs.ask(
                desk,
                new Dialogs.Question(Ids.Cluster.QUESTION, heading, text, verb, "Cancel"),
                form,
                () -> inject(plan.get(), done));
    }

    /** A node that does not respond gets no command. If it returns during a partition, the other side ignores it. */
    private void inject(Map<Uid, InjectedFault> plan, String done) {
        plan.keySet().retainAll(uids(nodes));
        desk.notifyFailure(
                desk.noteFault(done, desk.feed().nodes().inject(plan)), "The fault has not reached every node");
    }

    private long forMs() {
        return seconds.value() * 1_000L;
    }

    private static List<Uid> uids(List<NodeView> nodes) {
        return nodes.stream().map(NodeView::uid).toList();
    }
}
