package org.gavel.desktop.model.faults;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Remembers the faults that the user has caused or ended in this app. It is used on the JavaFX thread. */
public final class UserFaults {
    /** The charts show only the last minutes, and the Activity list twenty lines. */
    private static final int FAULTS_MAX = 200;

    /** One action, at a time of the feed's clock, in words such as "You killed amber". */
    public record Fault(long atMs, String text) {}

    private final Deque<Fault> faults = new ArrayDeque<>();
    private long requests;

    /** Counts a request, which may still fail. */
    public void onRequested() {
        requests++;
    }

    public long requests() {
        return requests;
    }

    public void add(long atMs, String text) {
        if (faults.size() == FAULTS_MAX) {
            faults.removeFirst();
        }
        faults.addLast(new Fault(atMs, text));
    }

    /** Returns the faults, oldest first. */
    public List<Fault> all() {
        return List.copyOf(faults);
    }

    public void clear() {
        faults.clear();
    }
}
