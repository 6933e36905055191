package org.gavel.desktop.screens.start;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.desktop.feed.FoundCluster;
import org.gavel.protocol.identity.RestoredName;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.wire.ClusterListing;

/** The clusters that the start screen lists. New ones come last, so that no row moves under the pointer. */
final class FoundClusters {
    /** A cluster stays listed until it has missed this many searches, because datagrams get lost. */
    static final int MISSES_MAX = 3;

    private record Key(String name, boolean secured, String bind) {}

    private record Entry(FoundCluster cluster, int misses) {}

    private final Map<Key, Entry> entries = new LinkedHashMap<>();

    /** Takes the result of one search of one network. */
    void update(String bind, List<FoundCluster> found) {
        entries.replaceAll(
                (key, entry) -> key.bind().equals(bind) ? new Entry(entry.cluster(), entry.misses() + 1) : entry);
        for (FoundCluster cluster : found) {
            entries.put(new Key(cluster.listing().name(), cluster.listing().secured(), bind), new Entry(cluster, 0));
        }
        entries.values().removeIf(entry -> entry.misses() >= MISSES_MAX);
    }

    List<FoundCluster> all() {
        return entries.values().stream().map(Entry::cluster).toList();
    }

    /** A restored event has the title of the original, so its row says which one it is. */
    static String eventKind(String name) {
        String suffix = RestoredName.suffix(name);
        return suffix.isEmpty() ? "Event" : "Restored event " + suffix;
    }

    static String describe(ClusterListing cluster) {
        String access = !cluster.compatible()
                ? "Runs another version of Gavel"
                : cluster.isEvent()
                        ? "You need its five words to join"
                        : cluster.secured() ? "You need its passphrase to join" : "Open to anyone";
        String computers = Plurals.count(cluster.machines(), "computer");
        return (cluster.isEvent() ? eventKind(cluster.name()) + " · " + computers : "Cluster · " + cluster.size())
                + " · " + access;
    }
}
