package org.gavel.desktop.ui;

import javafx.beans.property.ReadOnlyObjectProperty;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.replay.Recorder;
import org.gavel.desktop.model.story.Story;
import org.gavel.desktop.model.story.StoryBook;
import org.gavel.desktop.model.story.StoryKind;

/** What the app has kept of the past, and the way to play it on the Cluster screen. */
public interface Replays {
    /** The player of the Cluster screen. */
    interface Theatre {
        void replay(ElectionScript script);

        void play(Story story);
    }

    void playIn(Theatre theatre);

    /** Plays an election. One that the app has not watched is shown on the Timeline instead. */
    void show(Election election);

    /** Plays any other story. */
    void show(Story.Id story);

    /** Lets the next story of this kind play by itself, because the user is about to cause it. */
    void expect(StoryKind kind);

    /** Lets no story but an election play by itself, because the user has gone on. */
    void expectNothing();

    /** Plays the last election. In a recording, it moves to the next or the previous one. */
    void election(boolean next);

    StoryBook stories();

    Recorder recorder();

    /** Holds the last requested election that the app has not watched, so that only its events are known; or null. */
    ReadOnlyObjectProperty<Election> unwatchedElection();
}
