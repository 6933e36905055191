package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.feed.NodePower;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.protocol.wire.InjectedFault.Kind;

/** The faults that users have injected and that still last, as the nodes themselves report them. */
public final class InjectedFaults {
    private static final int NAMES_MAX = 3;
    private static final long SAME_END_MS = 3_000;

    /** One fault as a user has asked for it, which may concern many nodes. A one-way partition has the kind MUTE. */
    public record Line(String text, long leftMs, Kind kind) {
        public boolean canHeal() {
            return kind != Kind.PAUSE;
        }

        public boolean isPartition() {
            return kind.separates();
        }

        public boolean isKeptDown() {
            return kind == Kind.KEEP_DOWN;
        }
    }

    private record Hit(NodeView node, InjectedFault fault) {}

    private final ClusterView view;
    private final List<Hit> hits = new ArrayList<>();

    private InjectedFaults(ClusterView view) {
        this.view = view;
        for (NodeView node : view.nodes()) {
            node.status().faultsAfter(node.seenMsAgo()).stream()
                    .filter(fault -> isCurrent(node, fault.kind()))
                    .forEach(fault -> hits.add(new Hit(node, fault)));
        }
        hits.sort(Comparator.comparing(hit -> hit.node().name()));
    }

    public static InjectedFaults of(ClusterView view) {
        return new InjectedFaults(view);
    }

    /** Returns whether a node looks dead only because it is paused or isolated, so that there is nothing to restart. */
    public static boolean isOnlySilenced(NodeView node, PowerView power) {
        // The app needs a few heartbeats to find a node again once its fault has ended.
        List<Kind> kinds = node.status().faultsAfter(Math.max(0, node.seenMsAgo() - OwnReach.RETURN_MS)).stream()
                .map(InjectedFault::kind)
                .toList();
        return power.of(node.uid()) == NodePower.ON
                && node.cause() == DownCause.SILENT
                && (kinds.contains(Kind.PAUSE) || kinds.contains(Kind.ISOLATE))
                && !kinds.contains(Kind.KEEP_DOWN);
    }

    /** A fault may keep a node from renewing its report. A partition does not, so its report ends with silence. */
    private boolean isCurrent(NodeView node, Kind kind) {
        return switch (kind) {
            case KILL, SHUTDOWN, HEAL -> false;
            case KEEP_DOWN ->
                view.power().of(node.uid()) == NodePower.ON || view.power().of(node.uid()) == NodePower.ABSENT;
            case PAUSE, ISOLATE -> view.power().of(node.uid()) == NodePower.ON;
            case LOSE, LOSE_TO_CLIENTS, DELAY -> node.health().isLiving() || node.cause() == DownCause.SILENT;
            default ->
                node.seenMsAgo() <= ClusterModel.MISSED_BEATS * ClusterModel.heartbeatMs(node.status())
                        && (node.health().isLiving() || node.seenMsAgo() < node.downMs());
        };
    }

    public Partition partition() {
        Map<Uid, Set<Uid>> peers = new LinkedHashMap<>();
        where(Kind::separates)
                .forEach(hit ->
                        peers.put(hit.node().uid(), Set.copyOf(hit.fault().peers())));
        return peers.isEmpty()
                ? Partition.NONE
                : (one, other) -> peers.getOrDefault(one, Set.of()).contains(other)
                        || peers.getOrDefault(other, Set.of()).contains(one);
    }

    /** Returns whether a one-way partition drops what these nodes send. */
    public boolean isMuted(List<Uid> side) {
        return end(Kind.MUTE, Kind.DEAF).stream().map(NodeView::uid).anyMatch(side::contains);
    }

    /** Returns a few words for a node's label, or an empty string. Of a partition, only the smaller side gets them. */
    public String note(Uid node) {
        return hits.stream()
                .filter(hit -> hit.node().uid().equals(node))
                .map(this::note)
                .filter(note -> !note.isEmpty())
                .findFirst()
                .orElse("");
    }

    private String note(Hit hit) {
        boolean few = 2 * hit.fault().peers().size() >= view.nodes().size();
        return switch (hit.fault().kind()) {
            case KEEP_DOWN -> "kept down";
            case PAUSE -> "paused";
            case ISOLATE -> isUnplugged(hit.node()) ? "unplugged" : "isolated";
            case PARTITION -> few ? "cut off" : "";
            case MUTE -> few ? "cannot send" : "";
            case DEAF -> few ? "cannot receive" : "";
            default -> "";
        };
    }

    private boolean isUnplugged(NodeView node) {
        List<NodeView> isolated = nodes(where(Kind.ISOLATE::equals));
        return wholeMachines(isolated).stream()
                .anyMatch(machine -> machine.nodes().contains(node));
    }

    /** Describes the faults, one line for each. */
    public List<Line> lines() {
        List<Line> lines = new ArrayList<>();
        if (hits.isEmpty()) {
            return lines;
        }
        List<Hit> split = where(Kind.PARTITION::equals);
        add(lines, split, "Partition: " + sides(split));
        add(
                lines,
                where(kind -> kind == Kind.MUTE || kind == Kind.DEAF),
                "One way: " + who(end(Kind.MUTE, Kind.DEAF)) + " cannot send to " + who(end(Kind.DEAF, Kind.MUTE)));
        for (List<Hit> isolated : together(Kind.ISOLATE)) {
            add(lines, isolated, (isUnplugged(isolated) ? "Unplugged: " : "Isolated: ") + who(nodes(isolated)));
        }
        together(Kind.PAUSE)
                .forEach(paused -> add(
                        lines,
                        paused,
                        paused.size() == 1
                                ? "Node " + who(nodes(paused)) + " is paused"
                                : "Paused: " + who(nodes(paused))));
        List<Hit> down = where(Kind.KEEP_DOWN::equals);
        add(lines, down, "Kept down: " + who(nodes(down)));
        where(kind -> kind == Kind.LOSE || kind == Kind.DELAY).stream()
                .collect(Collectors.groupingBy(hit -> hit.fault().lasting(0), LinkedHashMap::new, Collectors.toList()))
                .forEach((fault, same) -> add(
                        lines,
                        same,
                        share(fault) + " to " + (same.size() >= view.alive() ? "all nodes" : who(nodes(same)))));
        where(Kind.LOSE_TO_CLIENTS::equals).stream()
                .collect(Collectors.groupingBy(hit -> hit.fault().percent(), LinkedHashMap::new, Collectors.toList()))
                .forEach((percent, same) -> add(lines, same, "Loss: " + percent + "% of the datagrams to bidders"));
        return lines;
    }

    /** Groups the faults of one kind that end at about the same time. */
    private List<List<Hit>> together(Kind kind) {
        List<List<Hit>> groups = new ArrayList<>();
        for (Hit hit : where(kind::equals)) {
            groups.stream()
                    .filter(group ->
                            Math.abs(group.get(0).fault().forMs() - hit.fault().forMs()) < SAME_END_MS)
                    .findFirst()
                    .ifPresentOrElse(group -> group.add(hit), () -> groups.add(new ArrayList<>(List.of(hit))));
        }
        return groups;
    }

    private boolean isUnplugged(List<Hit> isolated) {
        return isolated.stream().allMatch(hit -> isUnplugged(hit.node()));
    }

    private static String share(InjectedFault fault) {
        return (fault.kind() == Kind.LOSE ? "Loss: " : "Delay of " + fault.delayMs() + " ms: ") + fault.percent()
                + "% of the datagrams";
    }

    private String sides(List<Hit> split) {
        List<List<NodeView>> sides = new ArrayList<>(split.stream()
                .collect(Collectors.groupingBy(
                        hit -> hit.fault().peers(),
                        LinkedHashMap::new,
                        Collectors.mapping(Hit::node, Collectors.toList())))
                .values());
        if (sides.size() == 1) {
            sides.add(peers(split).toList()); // No node of the other side reports the partition any more.
        }
        return sides.stream()
                .sorted(Comparator.comparingInt(List::size))
                .map(this::who)
                .collect(Collectors.joining(" | "));
    }

    /** Returns one end of a one-way partition, by its own reports or else by those of the opposite end. */
    private List<NodeView> end(Kind own, Kind opposite) {
        List<NodeView> reporting = nodes(where(own::equals));
        return reporting.isEmpty() ? peers(where(opposite::equals)).toList() : reporting;
    }

    private Stream<NodeView> peers(List<Hit> ends) {
        return view.nodes().stream().filter(node -> ends.stream()
                .anyMatch(hit -> hit.fault().peers().contains(node.uid())));
    }

    private static void add(List<Line> lines, List<Hit> hits, String text) {
        hits.stream().mapToLong(hit -> hit.fault().forMs()).max().ifPresent(leftMs -> {
            Kind kind = hits.get(0).fault().kind();
            String users = hits.stream()
                    .map(hit -> PlainText.line(hit.fault().by()))
                    .filter(user -> !user.isEmpty())
                    .distinct()
                    .collect(Collectors.joining(", "));
            lines.add(new Line(
                    users.isEmpty() ? text : text + " (by " + users + ")",
                    leftMs,
                    kind == Kind.DEAF ? Kind.MUTE : kind));
        });
    }

    /** Names whole machines as such, and a few nodes by their names. */
    private String who(List<NodeView> nodes) {
        List<MachineView> machines = wholeMachines(nodes);
        if (machines.size() <= NAMES_MAX
                && machines.size() < nodes.size()
                && nodes.stream().allMatch(node -> machines.stream()
                        .anyMatch(machine -> machine.nodes().contains(node)))) {
            return (machines.size() == 1 ? "machine " : "machines ")
                    + String.join(", ", machines.stream().map(MachineView::tag).toList());
        }
        if (nodes.isEmpty()) {
            return "absent nodes";
        }
        return nodes.size() > NAMES_MAX
                ? nodes.size() + " nodes"
                : String.join(", ", nodes.stream().map(NodeView::name).toList());
    }

    /** Returns the machines that have several nodes, if all of those that live are among the given ones. */
    private List<MachineView> wholeMachines(List<NodeView> nodes) {
        return MachineView.several(view).stream()
                .filter(machine -> machine.nodes().size() > 1
                        && machine.nodes().stream().anyMatch(nodes::contains)
                        && machine.nodes().stream()
                                .allMatch(node ->
                                        nodes.contains(node) || !node.health().isLiving()))
                .toList();
    }

    private List<Hit> where(Predicate<Kind> wanted) {
        return hits.stream().filter(hit -> wanted.test(hit.fault().kind())).toList();
    }

    private static List<NodeView> nodes(List<Hit> hits) {
        return hits.stream().map(Hit::node).toList();
    }
}
