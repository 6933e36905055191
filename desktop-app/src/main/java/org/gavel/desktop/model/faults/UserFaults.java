package org.gavel.desktop.model.faults;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.gavel.desktop.model.NodeEpisode;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;

/** Remembers the faults that the user has caused or ended in this app. It is used on the JavaFX thread. */
public final class UserFaults {
    /** The charts show only the last minutes, and the Activity list twenty lines. */
    private static final int FAULTS_MAX = 200;
    /** A node that goes down later than this after a fault has another cause. */
    private static final long NOTICED_MS_MAX = 10_000;

    /**
     * One action, at a time of the feed's clock, in words such as "You killed amber".
     *
     * @param victim the node that it takes down, or {@link Uid#NOBODY}
     */
    public record Fault(long atMs, String text, Uid victim) {
        private boolean isToldBy(NodeEpisode episode) {
            return episode.node().equals(victim)
                    && episode.isDown()
                    && episode.untilMs() > atMs
                    && episode.fromMs() < atMs + NOTICED_MS_MAX
                    && (episode.cause() == DownCause.SHUT_DOWN
                            || episode.fault()
                                    .filter(fault -> !fault.by().isEmpty())
                                    .isPresent());
        }
    }

    private final Deque<Fault> faults = new ArrayDeque<>();
    private long requests;

    /** Counts a request, which may still fail. */
    public void onRequested() {
        requests++;
    }

    public long requests() {
        return requests;
    }

    public void add(Fault fault) {
        if (faults.size() == FAULTS_MAX) {
            faults.removeFirst();
        }
        faults.addLast(fault);
    }

    /** Returns the faults, oldest first. */
    public List<Fault> all() {
        return List.copyOf(faults);
    }

    /** Leaves out each fault whose episode says the same, as "amber was killed by Mika" does. */
    public List<Fault> notToldBy(List<NodeEpisode> episodes) {
        return faults.stream()
                .filter(fault -> episodes.stream().noneMatch(fault::isToldBy))
                .toList();
    }

    public void clear() {
        faults.clear();
    }
}
