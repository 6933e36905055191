package org.gavel.desktop.ui;

import javafx.beans.property.ReadOnlyObjectProperty;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.replay.Recorder;

/** Replays what the app has recorded, while the live feed continues in the background. */
public interface Rewind {
    /** Replays an election, starting shortly before the failure that caused it. */
    void show(Election election);

    /** Replays the last election. During a replay, it moves to the next or the previous one. */
    void election(boolean next);

    /** Returns to the live feed. The result is false if no replay was active. */
    boolean leave();

    Recorder recorder();

    /** Holds the last requested election that predates the recording, so that only its events are known; or null. */
    ReadOnlyObjectProperty<Election> unrecordedElection();
}
