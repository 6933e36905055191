package org.gavel.desktop.screens.cluster;

import java.util.Optional;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.story.Story;

/**
 * One line of the Activity list.
 *
 * @param atMs the time, by the feed's clock
 * @param before the headline up to its emphasised part
 * @param strong the emphasised part
 * @param after the rest of the headline
 * @param detail the second line
 * @param election the election that can be replayed from this line, or null
 * @param story any other story that can be replayed from this line, or null
 */
record ActivityEntry(
        long atMs,
        Kind kind,
        String before,
        String strong,
        String after,
        String detail,
        Election election,
        Story.Id story) {
    /** Determines the entry's mark. */
    enum Kind {
        BID,
        MANAGER,
        AUCTIONEER,
        DOWN,
        UP,
        FOLLOWER,
        BIDDER,
        FAULT,
        PAUSED,
        STARTED,
        ENDED
    }

    /** Returns a line that has nothing to replay. */
    static ActivityEntry of(long atMs, Kind kind, String before, String strong, String after, String detail) {
        return new ActivityEntry(atMs, kind, before, strong, after, detail, null, null);
    }

    static ActivityEntry of(Kind kind, Story story) {
        Story.Summary summary = story.summary();
        boolean hasSubject = !summary.who().isEmpty();
        return of(
                        story.atMs(),
                        kind,
                        hasSubject ? "" : summary.what(),
                        summary.who(),
                        hasSubject ? summary.what() : "",
                        summary.detail())
                .replaying(Optional.of(story));
    }

    ActivityEntry replaying(Optional<Story> told) {
        return new ActivityEntry(
                atMs,
                kind,
                before,
                strong,
                after,
                detail,
                election,
                told.map(Story::id).orElse(null));
    }

    String headline() {
        return before + strong + after;
    }
}
