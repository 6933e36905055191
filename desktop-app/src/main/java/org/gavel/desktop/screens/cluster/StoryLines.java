package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.desktop.model.story.Story;
import org.gavel.desktop.model.story.StoryKind;
import org.gavel.desktop.screens.cluster.ActivityEntry.Kind;
import org.gavel.desktop.ui.BidPanel;
import org.gavel.protocol.identity.Uid;

/**
 * Finds the stories that belong to the lines of the Activity list, and gives the others lines of their own.
 *
 * @param auctionBesideRing the auction whose bids the list shows
 */
record StoryLines(List<Story> stories, String auctionBesideRing) {
    static final StoryLines NONE = new StoryLines(List.of(), "");

    /** A node answers the app, and is admitted to the ring, within this time of each other. */
    private static final long SAME_JOIN_MS = 15_000;

    /** Bidders that return within this time of each other share a line, as they do after a failover. */
    private static final long TOGETHER_MS = 3_000;

    /** Under heavy loss every bid is sent again, so only the latest unusual bids get lines of their own. */
    private static final int NOTABLE_BIDS_MAX = 4;

    Optional<Story> joining(Uid node, long atMs) {
        return of(StoryKind.NODE_JOINS)
                .filter(story -> story.id().subject().equals(node) && Math.abs(story.atMs() - atMs) <= SAME_JOIN_MS)
                .min(Comparator.comparingLong(story -> Math.abs(story.atMs() - atMs)));
    }

    /** Returns the last story of this kind in an auction. */
    Optional<Story> last(StoryKind kind, String auctionId) {
        return last(of(kind).filter(story -> story.auctionId().equals(auctionId)));
    }

    /** Returns the story of the newest of these bids that has one. A busy auction reports only some of its bids. */
    Optional<Story> ofBids(List<BidPanel.Bid> bids) {
        return last(of(StoryKind.BID)
                .filter(story -> story.auctionId().equals(auctionBesideRing))
                .filter(story ->
                        bids.stream().anyMatch(bid -> bid.seq() == story.id().entry())));
    }

    /** Returns the lines of the stories that no other line stands for. */
    List<ActivityEntry> entries() {
        List<ActivityEntry> entries = new ArrayList<>();
        of(StoryKind.NEW_FOLLOWER).forEach(story -> entries.add(ActivityEntry.of(Kind.FOLLOWER, story)));
        notableBids().forEach(story -> entries.add(ActivityEntry.of(Kind.BID, story)));
        addTogether(StoryKind.BIDDER_JOINS, " joined", entries);
        addTogether(StoryKind.BIDDER_LEAVES, " left", entries);
        addTogether(StoryKind.BIDDER_RETURNS, " reconnected", entries);
        return entries;
    }

    /** Returns the bids that have no line of their own. */
    List<BidPanel.Bid> routine(List<BidPanel.Bid> bids) {
        List<Long> notable =
                notableBids().stream().map(story -> story.id().entry()).toList();
        return bids.stream().filter(bid -> !notable.contains(bid.seq())).toList();
    }

    private List<Story> notableBids() {
        List<Story> all = of(StoryKind.BID)
                .filter(story -> story.auctionId().equals(auctionBesideRing)
                        && !story.summary().isRoutine())
                .toList();
        return all.subList(Math.max(0, all.size() - NOTABLE_BIDS_MAX), all.size());
    }

    private void addTogether(StoryKind kind, String plural, List<ActivityEntry> entries) {
        List<Story> all = of(kind).toList();
        int first = 0;
        for (int next = 1; next <= all.size(); next++) {
            if (next == all.size() || all.get(next).atMs() - all.get(next - 1).atMs() > TOGETHER_MS) {
                entries.add(together(all.subList(first, next), plural));
                first = next;
            }
        }
    }

    /** The line replays the story that has the most to tell. */
    private static ActivityEntry together(List<Story> run, String plural) {
        Story fullest = Collections.max(
                run, Comparator.comparingInt(story -> story.steps().size()));
        List<String> names =
                run.stream().map(story -> story.summary().who()).distinct().toList();
        return names.size() == 1
                ? ActivityEntry.of(Kind.BIDDER, fullest)
                : ActivityEntry.of(
                                run.get(0).atMs(),
                                Kind.BIDDER,
                                "",
                                names.size() + " bidders",
                                plural,
                                ClusterPhrases.list(names))
                        .replaying(Optional.of(fullest));
    }

    private Stream<Story> of(StoryKind kind) {
        return stories.stream().filter(story -> story.kind() == kind);
    }

    private static Optional<Story> last(Stream<Story> some) {
        return some.reduce((first, second) -> second);
    }
}
