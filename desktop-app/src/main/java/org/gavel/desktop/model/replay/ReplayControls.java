package org.gavel.desktop.model.replay;

import java.util.List;
import java.util.Optional;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.model.election.Election;

/** How a replay is driven; called on the FX thread. Times are ms of the recording's own clock. */
public interface ReplayControls {
    /** Whoever asks for the one before so soon means the one before that. */
    long LOOKED_AT_MS = 1_000;

    /** Returns the controls of the feed if it is a replay. */
    static Optional<ReplayControls> of(ClusterFeed feed) {
        return feed instanceof ReplayControls controls ? Optional.of(controls) : Optional.empty();
    }

    long beginMs();

    long endMs();

    long positionMs();

    /** All that the recording tells of, the oldest first. */
    List<Election> elections();

    /** Returns the uids of the recording's nodes in the order of their seats. */
    List<String> seats();

    boolean playing();

    void play(boolean on);

    /** @param factor 1 is as it was */
    void speed(double factor);

    /** Jumps there, forward or back. */
    void seek(long atMs);

    /** Plays the recording from shortly before this election. */
    void show(Election election);

    /** Returns the election that was last asked for, until the user jumps elsewhere. */
    Optional<Election> wanted();

    /** Keeps the position for a moment without pausing. A caller that needs longer calls this on every frame. */
    void hold();

    /** To the next event, and stands still there; {@code forward} false: to the one before. */
    void step(boolean forward);

    /** The one that begins next after the present place. */
    default Optional<Election> electionAfter() {
        long here = positionMs();
        return elections().stream().filter(election -> election.fromMs() > here).findFirst();
    }

    /** The one before the present place; once it has been looked at for a moment, that very one. */
    default Optional<Election> electionBefore() {
        long here = positionMs() - LOOKED_AT_MS;
        return elections().stream().filter(election -> election.fromMs() < here && election.atMs() >= beginMs()).reduce((first, second) -> second);
    }
}
