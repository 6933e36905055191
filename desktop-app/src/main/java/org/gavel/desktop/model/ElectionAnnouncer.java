package org.gavel.desktop.model;

import java.util.List;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.TraceEvent;

/**
 * Decides which election's summary appears beside the ring. A summary appears once the election's tokens have been
 * animated, and stays long enough to be read.
 */
final class ElectionAnnouncer {
    /** The time needed to read two lines. A summary stays longer if no other is waiting. */
    static final long READ_MS = 5_000;
    /** The longest wait for the animation, which never ends if elections follow each other without a pause. */
    static final long PLAY_MAX_MS = 15_000;
    /** At most this many summaries wait for their turn. Older ones appear only in the event log. */
    private static final int WAITING_MAX = 3;

    private final ElectionSource source;
    private Election shown;
    private long sinceMs;

    ElectionAnnouncer(ElectionSource source) {
        this.source = source;
    }

    void onFrame(FeedFrame frame) {
        source.learnNames(frame.nodes(), frame.market());
        source.addPastEvents(frame.remembered(), frame.nowMs());
    }

    void absorb(TraceEvent event) {
        source.add(event);
    }

    ElectionsView at(long now, TokenTheatre tokens) {
        List<Election> all = source.until(now);
        int last = shown == null ? -1 : all.lastIndexOf(shown);
        int next = Math.max(last + 1, all.size() - WAITING_MAX);
        while (next < all.size() - 1 && now - all.get(next).atMs() > PLAY_MAX_MS) {
            next++;
        }
        boolean wasOld = shown != null
                && sinceMs - shown.atMs()
                        > PLAY_MAX_MS; // It predates the app's start, so it gives way to a current election.
        boolean read = shown == null || wasOld || now - sinceMs >= READ_MS;
        if (read
                && next < all.size()
                && (isPlayed(all.get(next), tokens) || now - all.get(next).atMs() > PLAY_MAX_MS)) {
            shown = all.get(next);
            sinceMs = now;
        }
        return new ElectionsView(all, shown, ElectionScene.NONE);
    }

    /**
     * Returns whether the election's animation is over. A ring's first manager is elected before the ring exists, so
     * its tokens belong to the node group.
     */
    private static boolean isPlayed(Election election, TokenTheatre tokens) {
        return !tokens.isPlaying(election.account().group())
                && !(election.account().isOfRing() && tokens.isPlaying(Links.NODE_GROUP));
    }

    void clear() {
        source.clear();
        shown = null;
    }
}
