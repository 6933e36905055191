package org.gavel.desktop.screens.election;

import java.util.Optional;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.replay.ReplayControls;
import org.gavel.protocol.explain.ElectionAccounts;

/** Pauses a recording just after an election, and resumes it when the election's steps have been shown. */
final class RecordingHold {
    private ReplayControls held;
    private long heldFor = -1;

    /** Holds the recording once for each election, so that the user can let it run on. */
    void update(ReplayControls recording, Optional<ElectionScript> onShow) {
        Optional<ElectionScript> finished = onShow.filter(ElectionScript::isFinished);
        if (finished.isEmpty()) {
            if (held == recording && recording.positionMs() < recording.endMs()) {
                recording.play(true);
            }
            held = null;
            heldFor = -1;
        } else if (finished.get().id() != heldFor
                && recording.playing()
                && recording.positionMs() >= finished.get().endedMs() + ElectionAccounts.SETTLE_MS) {
            recording.play(false);
            held = recording;
            heldFor = finished.get().id();
        }
    }

    /** Leaves the recording as it is, because the user has jumped in it. */
    void reset() {
        held = null;
        heldFor = -1;
    }
}
