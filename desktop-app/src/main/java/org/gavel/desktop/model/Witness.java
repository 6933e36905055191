package org.gavel.desktop.model;

import org.gavel.protocol.heartbeat.FailureDetector;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Finding;

/**
 * A member that suspects another node, or has declared it dead. Times are by the feed's clock.
 *
 * @param sinceMs when its suspicion began
 * @param lastMs when it sent its last probe, or reached its verdict
 * @param probes how many probes it has traced
 * @param finding its latest grounds, or null if no event names them
 */
public record Witness(Uid uid, long sinceMs, long lastMs, int probes, boolean hasVerdict, Finding finding) {
    /** Creates a witness that has only begun to suspect. */
    public static Witness of(Uid uid, long sinceMs) {
        return new Witness(uid, sinceMs, sinceMs, 0, false, null);
    }

    /** Returns whether its grounds are more than silence. */
    public boolean showsCrash() {
        return finding != null && finding.showsCrash();
    }

    /** Returns the witness after its next event. A node checks again when it hears of a verdict, but keeps its own. */
    Witness after(TraceKind step, long atMs, Finding grounds) {
        if (step == TraceKind.DEAD) {
            return new Witness(uid, sinceMs, hasVerdict ? lastMs : atMs, probes, true, grounds);
        } else if (hasVerdict) {
            return this;
        }
        return step == TraceKind.SUSPECTED
                ? new Witness(uid, atMs, atMs, 0, false, grounds)
                : new Witness(
                        uid, sinceMs, atMs, Math.min(probes + 1, FailureDetector.TRACED_PROBES_MAX), false, finding);
    }
}
