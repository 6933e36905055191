package org.gavel.desktop.screens.election;

import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.replay.ReplayControls;
import org.gavel.protocol.explain.ElectionAccounts;

/**
 * Holds a recording just after an election until the election's steps have been shown. Meanwhile, pausing or resuming
 * either the recording or the steps does the same to the other.
 */
final class RecordingHold {
    private boolean recordingPlayed;
    private boolean stepsPlayed = true;

    /** Call this on every frame, after the player has taken in the view. */
    void update(ReplayControls recording, StoryPlayer player) {
        ElectionScript script = player.current()
                .filter(any -> !player.isRequested())
                .map(Playback::script)
                .orElse(null);
        if (script != null && recording.positionMs() < recording.endMs()) {
            boolean over =
                    script.isFinished() && recording.positionMs() >= script.endedMs() + ElectionAccounts.SETTLE_MS;
            if (recording.playing() != recordingPlayed) {
                player.play(recording.playing());
            } else if (player.isPlaying() && !stepsPlayed) {
                recording.play(true);
            } else if (!player.isPlaying() && over) {
                // Before that, the recording must run on to supply the remaining steps.
                recording.play(false);
            }
            if (over) {
                recording.hold();
            }
        }
        recordingPlayed = recording.playing();
        stepsPlayed = script == null || player.isPlaying();
    }

    /** Forgets the steps, because the user has jumped in the recording. */
    void reset() {
        stepsPlayed = true;
    }
}
