package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeEpisode;
import org.gavel.desktop.model.NodeSituation;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.story.Story;
import org.gavel.desktop.screens.cluster.ActivityEntry.Kind;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.protocol.identity.Uid;

/** Words the nodes' episodes and joins for the Activity list. */
final class NodeActivity {
    /** This holds a power cut of the largest cluster, and what came just before it. */
    private static final int EPISODES_MAX = 256;
    /** Like changes within this time share an entry, so that a power cut does not fill the list. */
    private static final long TOGETHER_MS = 3_000;

    /** The entry for one node, and the words that follow the count if several nodes share it. */
    private record Change(ActivityEntry entry, String plural) {
        long atMs() {
            return entry.atMs();
        }
    }

    private NodeActivity() {}

    /** Returns the entries, newest first. */
    static List<ActivityEntry> entries(
            ClusterView view, Map<Uid, Long> joinedMs, List<BoardLine> board, StoryLines stories) {
        List<NodeEpisode> all = view.episodes();
        List<Change> changes = new ArrayList<>();
        for (NodeEpisode episode : all.subList(Math.max(0, all.size() - EPISODES_MAX), all.size())) {
            String name = view.node(episode.node()).map(NodeView::name).orElse(episode.name());
            if (!episode.name().isEmpty()) {
                String was = episode.before() == null ? "" : "It was " + duties(episode.before(), board);
                String words = " " + episode.predicate(false);
                ActivityEntry down = ActivityEntry.of(episode.fromMs(), Kind.DOWN, "", name, words, was);
                changes.add(new Change(down, " " + episode.predicate(true)));
                if (!episode.isOpen()) {
                    changes.add(up(episode.untilMs(), episode.node(), name, " responded again", stories));
                }
            }
        }
        joinedMs.forEach((uid, atMs) -> view.node(uid)
                .filter(node -> atMs <= view.nowMs())
                .filter(node -> all.stream().noneMatch(one -> one.node().equals(uid) && one.fromMs() <= atMs))
                .ifPresent(node -> changes.add(up(atMs, uid, node.name(), " joined the ring", stories))));
        changes.sort(Comparator.comparingLong(Change::atMs));

        List<ActivityEntry> entries = new ArrayList<>();
        int first = 0;
        for (int next = 1; next <= changes.size(); next++) {
            if (next == changes.size()
                    || !changes.get(next).plural().equals(changes.get(first).plural())
                    || changes.get(next).atMs() - changes.get(next - 1).atMs() > TOGETHER_MS) {
                entries.add(0, together(changes.subList(first, next)));
                first = next;
            }
        }
        return entries;
    }

    private static Change up(long atMs, Uid node, String name, String words, StoryLines stories) {
        Optional<Story> story = stories.joining(node, atMs);
        String detail = story.map(told -> told.summary().detail()).orElse("Its ID is " + node.shortForm());
        return new Change(
                ActivityEntry.of(atMs, Kind.UP, "", name, words, detail).replaying(story), words);
    }

    private static ActivityEntry together(List<Change> run) {
        ActivityEntry first = run.get(0).entry();
        List<String> names =
                run.stream().map(change -> change.entry().strong()).distinct().toList();
        String who = names.size() + " nodes";
        return names.size() == 1
                ? first
                : ActivityEntry.of(
                        first.atMs(), first.kind(), "", who, run.get(0).plural(), ClusterPhrases.list(names));
    }

    private static String duties(NodeSituation node, List<BoardLine> board) {
        if (node.auctionId().isEmpty()) {
            return node.isManager() ? "the manager" : "idle";
        }
        String inAuction =
                ClusterPhrases.duty(node.isAuctioneer() ? Role.ACTIVE : Role.FOLLOWER, node.auctionId(), board);
        return (node.isManager() ? "the manager and " : node.isAuctioneer() ? "the " : "a ") + inAuction;
    }
}
