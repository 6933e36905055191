package org.gavel.desktop.screens.election;

import org.gavel.desktop.model.election.ElectionScript;

/** A position in the steps of an election. */
final class Playback extends StepCursor<ElectionScript> {
    Playback(ElectionScript script) {
        super(script);
    }
}
