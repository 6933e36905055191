package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.gavel.protocol.text.PlainText;

/**
 * A computer that runs nodes. The IP address that they share identifies it.
 *
 * @param tag its host name. If it has none, or the same as another machine, this is the end of the address that tells
 *     it from the others, such as ".12"
 * @param nodes its nodes, by name
 */
public record MachineView(String address, String tag, List<NodeView> nodes) {
    private static final Pattern ADDRESS = Pattern.compile("[1-9][0-9.]{6,14}:[0-9]+");

    /** A longer name would crowd the ring. Its end is kept, where a lab's names differ. */
    private static final int NAME_CHARS_MAX = 12;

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
        List<String> names = hosts.values().stream().map(MachineView::hostName).toList();
        List<MachineView> machines = new ArrayList<>();
        hosts.forEach((address, nodes) -> {
            String name = names.get(machines.size());
            boolean telling = !name.isEmpty() && Collections.frequency(names, name) == 1;
            machines.add(new MachineView(address, telling ? name : address.substring(shared), List.copyOf(nodes)));
        });
        return machines;
    }

    /** Returns the host name that the nodes report, without its domain, or an empty string. */
    private static String hostName(List<NodeView> nodes) {
        String name = nodes.stream()
                .map(node -> node.status().details())
                .filter(details -> details != null && details.hostName() != null)
                .map(details -> PlainText.line(details.hostName()).split("\\.", 2)[0])
                .filter(label -> !label.equals("localhost"))
                .findFirst()
                .orElse("");
        return name.length() <= NAME_CHARS_MAX ? name : "…" + name.substring(name.length() - NAME_CHARS_MAX + 1);
    }

    /** Returns the node's IP address, or an empty string if it is not known. */
    static String host(NodeView node) {
        String address = node.status().address();
        return address == null || !ADDRESS.matcher(address).matches() ? "" : address.substring(0, address.indexOf(':'));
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
        return nodes.stream().anyMatch(node -> node.health().isLiving() && node.health() != NodeHealth.LATE);
    }

    /** Counts its nodes that the header does not count as responding. */
    public long silentNodes(ClusterView view) {
        return nodes.stream()
                .filter(node -> view.node(node.uid()).filter(view::responds).isEmpty())
                .count();
    }
}
