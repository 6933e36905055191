package org.gavel.desktop.screens.learn.lesson;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;

/** Selects nodes by a phrase in a lesson, such as 'the manager', 'the largest follower', '2 idle nodes' or 'them'. */
final class NodeSelector {
    static final String USAGE =
            "the manager, the manager's successor, the auctioneer, a follower, 2 followers, the largest follower, the smallest idle node, all nodes, node 7000, 'it' or 'them' for the previous nodes, "
                    + "or several of these joined by 'and'";
    private static final Pattern PHRASE =
            Pattern.compile("(?i)(?<one>the|an?|\\d{1,3}|all)(?:\\s+(?<size>largest|smallest))?\\s+"
                    + "(?<kind>manager|auctioneer|followers?|idle nodes?|nodes?)");

    private static final Pattern BY_ID = Pattern.compile("(?i)node ([0-9a-f]{4})");

    private interface Picker {
        List<SimulatedNode> of(LessonCluster cluster, boolean stopped);
    }

    private final Picker picker;
    private final boolean single;
    private final boolean ofAuction;

    private NodeSelector(Picker picker, boolean single, boolean ofAuction) {
        this.picker = picker;
        this.single = single;
        this.ofAuction = ofAuction;
    }

    /** Parses a phrase, or returns empty if it does not describe nodes. */
    static Optional<NodeSelector> parse(String text) {
        List<Optional<NodeSelector>> parts =
                Stream.of(text.split(" and ")).map(part -> one(part.strip())).toList();
        if (parts.size() < 2 || parts.stream().anyMatch(Optional::isEmpty)) {
            return parts.get(0).filter(selector -> parts.size() == 1);
        }
        List<NodeSelector> all = parts.stream().map(Optional::orElseThrow).toList();
        return Optional.of(new NodeSelector(
                (cluster, stopped) -> all.stream()
                        .flatMap(selector -> selector.picker.of(cluster, stopped).stream())
                        .distinct()
                        .toList(),
                false,
                all.get(0).ofAuction));
    }

    private static Optional<NodeSelector> one(String text) {
        if (text.equalsIgnoreCase("them") || text.equalsIgnoreCase("it")) {
            return Optional.of(
                    new NodeSelector((cluster, stopped) -> cluster.chosen(), text.equalsIgnoreCase("it"), false));
        }
        if (text.equalsIgnoreCase("the manager's successor")) {
            return Optional.of(new NodeSelector((cluster, stopped) -> managersSuccessor(cluster), true, false));
        }
        Matcher id = BY_ID.matcher(text);
        if (id.matches()) {
            return Optional.of(new NodeSelector(
                    (cluster, stopped) -> all("nodes", cluster, stopped).stream()
                            .filter(node -> node.uid().shortForm().equalsIgnoreCase(id.group(1)))
                            .toList(),
                    true,
                    false));
        }
        Matcher phrase = PHRASE.matcher(text);
        return phrase.matches() ? of(phrase) : Optional.empty();
    }

    private static Optional<NodeSelector> of(Matcher phrase) {
        String one = phrase.group("one").toLowerCase(Locale.ROOT);
        String kind = phrase.group("kind").toLowerCase(Locale.ROOT);

        String size = phrase.group("size") == null ? "" : phrase.group("size").toLowerCase(Locale.ROOT);
        boolean leader = kind.equals("manager") || kind.equals("auctioneer");
        boolean many = one.equals("all") || Character.isDigit(one.charAt(0));
        if (leader && !(one.equals("the") && size.isEmpty())) {
            return Optional.empty();
        }
        long count = one.equals("all") ? Long.MAX_VALUE : many ? Long.parseLong(one) : 1;
        Comparator<SimulatedNode> order = Comparator.comparing(SimulatedNode::uid);
        return Optional.of(new NodeSelector(
                (cluster, stopped) -> {
                    List<SimulatedNode> all = all(kind, cluster, stopped);
                    return (size.isEmpty()
                                    ? all.stream()
                                    : all.stream().sorted(size.equals("largest") ? order.reversed() : order))
                            .limit(count)
                            .toList();
                },
                !many,
                kind.equals("auctioneer") || kind.startsWith("follower")));
    }

    private static List<SimulatedNode> managersSuccessor(LessonCluster cluster) {
        SimulatedNode manager = cluster.world().manager();
        return cluster.world().livingNodes().stream()
                .filter(node -> manager != null
                        && node.status().uid().equals(manager.status().successor()))
                .toList();
    }

    private static List<SimulatedNode> all(String kind, LessonCluster cluster, boolean stopped) {
        World world = cluster.world();
        return switch (kind) {
            case "manager" -> Optional.ofNullable(world.manager()).stream().toList();
            case "auctioneer" -> cluster.auctioneer().stream().toList();
            case "follower", "followers" -> world.followers(cluster.auctionId());
            case "idle node", "idle nodes" ->
                world.livingNodes().stream()
                        .filter(node -> node.facts().auctionId() == null
                                && !node.facts().isManager())
                        .toList();
            default ->
                stopped ? world.nodes().stream().filter(node -> !node.isAlive()).toList() : world.livingNodes();
        };
    }

    List<SimulatedNode> in(LessonCluster cluster) {
        return picker.of(cluster, false);
    }

    /** Selects among the stopped nodes. They have no role, so a phrase such as 'a follower' selects none. */
    List<SimulatedNode> stoppedIn(LessonCluster cluster) {
        return picker.of(cluster, true).stream().filter(node -> !node.isAlive()).toList();
    }

    /** Returns whether the phrase selects at most one node. */
    boolean isSingle() {
        return single;
    }

    /** Returns whether the phrase can select only members of the auction's group. */
    boolean isOfAuction() {
        return ofAuction;
    }

    String names(LessonCluster cluster) {
        return SimulatedNode.names(in(cluster));
    }
}
