package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A computer that runs nodes. It is known only by the IP address that they share.
 *
 * @param tag the end of the address that tells it from the other machines, such as ".12"
 * @param nodes its nodes, by name
 */
public record MachineView(String address, String tag, List<NodeView> nodes) {
    /** Returns the machines of a view in the order of their addresses, or none if there is only one. */
    public static List<MachineView> several(ClusterView view) {
        Map<String, List<NodeView>> hosts =
                new TreeMap<>(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
        view.nodes().stream()
                .filter(node -> !host(node).isEmpty())
                .sorted(Comparator.comparing(NodeView::name))
                .forEach(node -> hosts.computeIfAbsent(host(node), host -> new ArrayList<>())
                        .add(node));
        if (hosts.size() < 2) {
            return List.of();
        }
        int shared = sharedLength(hosts.keySet());
        return hosts.entrySet().stream()
                .map(host ->
                        new MachineView(host.getKey(), host.getKey().substring(shared), List.copyOf(host.getValue())))
                .toList();
    }

    /** Returns the node's IP address, or an empty string if it is not known. */
    private static String host(NodeView node) {
        String address = node.status().address();
        return address == null || !address.matches("[1-9][0-9.]{6,14}:[0-9]+")
                ? ""
                : address.substring(0, address.indexOf(':'));
    }

    /** Returns the length of the whole numbers with which all addresses begin. */
    private static int sharedLength(Set<String> addresses) {
        String first = addresses.iterator().next();
        for (int dot = first.lastIndexOf('.'); dot > 0; dot = first.lastIndexOf('.', dot - 1)) {
            String prefix = first.substring(0, dot + 1);
            if (addresses.stream().allMatch(address -> address.startsWith(prefix))) {
                return dot;
            }
        }
        return 0;
    }

    /** Returns whether any of its nodes responds. */
    public boolean isResponding() {
        return nodes.stream().anyMatch(node -> node.health().isLiving() && node.health() != Health.LATE);
    }

    /** Returns how long ago any of its nodes was last heard. */
    public long silentMs() {
        return nodes.stream().mapToLong(NodeView::seenMsAgo).min().orElse(0);
    }
}
