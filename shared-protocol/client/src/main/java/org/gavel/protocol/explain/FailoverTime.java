package org.gavel.protocol.explain;

import static org.gavel.protocol.wire.Succession.UNKNOWN;

import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Succession;
import org.gavel.protocol.wire.Succession.Phases;

/**
 * How long a change of leader took, from the first suspicion that the winner knows of until it served. The times are
 * those of the winner's monotonic clock. Only an earlier suspicion of another member comes from the tokens. A time that
 * nobody has measured is {@link Succession#UNKNOWN}.
 *
 * @param lastHeardMs the silence before all this: from the winner's last message from its predecessor
 * @param suspicionMs from the first suspicion until the winner sent or received its first token
 * @param electionMs from then until its own token returned
 * @param recoveryMs from then until it served, with the promises, the log and its no-op
 * @param mayBeginEarlier true if the first suspicion may have been earlier than the winner knows
 * @param mayEndLater true if the winner's own report is missing, so that the time for its no-op is
 */
public record FailoverTime(
        long totalMs,
        long lastHeardMs,
        long suspicionMs,
        long electionMs,
        long recoveryMs,
        boolean mayBeginEarlier,
        boolean mayEndLater) {
    /** The ages in a token lack its time on the network. After a lap this quick, that does not matter. */
    public static final long QUICK_LAP_MS = 25;

    /** Creates a time whose phases are unknown. */
    public static FailoverTime withoutPhases(long totalMs) {
        return new FailoverTime(totalMs, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, false, false);
    }

    /** Reads the record in a winner's report, or in a replica's. */
    static FailoverTime in(TraceEvent report) {
        Succession record = report.succession();
        Phases phases = record.phases();
        if (phases.equals(Phases.NONE)) {
            return withoutPhases(record.sinceAgoMs());
        }
        boolean isOwn = report.is(TraceKind.SERVING);
        long noOpMs = isOwn ? report.facts().recordedAgoMs() : 0;
        long beganAgoMs = beganAgoMs(record);
        long electionMs =
                record.own() == null ? phases.electionMs() : record.own().joinedAgoMs() - phases.recoveryMs();
        long lastHeardMs = phases.totalMs() - beganAgoMs;
        boolean mayBeginEarlier = record.own() == null
                ? electionMs == UNKNOWN && !record.election().parts().isEmpty()
                : beganAgoMs > ownAgoMs(record.own()) && electionMs > QUICK_LAP_MS;
        return new FailoverTime(
                beganAgoMs + noOpMs,
                phases.silenceMs() <= 0 || lastHeardMs < 0 ? UNKNOWN : lastHeardMs,
                electionMs == UNKNOWN ? UNKNOWN : beganAgoMs - electionMs - phases.recoveryMs(),
                electionMs,
                phases.recoveryMs() + noOpMs,
                mayBeginEarlier,
                !isOwn);
    }

    /** Returns how long before its record the change began, as far as the winner knows. */
    static long beganAgoMs(Succession record) {
        return Math.max(record.sinceAgoMs(), record.own() == null ? 0 : ownAgoMs(record.own()));
    }

    private static long ownAgoMs(Succession.OwnTimes own) {
        return Math.max(own.suspectedAgoMs(), own.joinedAgoMs());
    }

    public boolean isLowerBound() {
        return mayBeginEarlier || mayEndLater;
    }

    /** Returns the whole time in words, such as "66 ms" or "at least 3.4 s". */
    public String total() {
        return text(totalMs, isLowerBound());
    }

    public String suspicion() {
        return text(suspicionMs, mayBeginEarlier);
    }

    public String election() {
        return text(electionMs, false);
    }

    public String recovery() {
        return text(recoveryMs, mayEndLater);
    }

    private static String text(long ms, boolean isLowerBound) {
        if (ms == UNKNOWN) {
            return "unknown";
        }
        // A lower bound must not be rounded up.
        return isLowerBound
                ? "at least " + ElectionAccount.duration(ms < ElectionAccount.TENTHS_FROM_MS ? ms : ms - ms % 100)
                : ElectionAccount.duration(ms);
    }

    /** Returns a sentence about the silence before the first suspicion, or an empty string if it is unknown. */
    public String lastHeard(String former) {
        return lastHeardMs == UNKNOWN ? "" : lastHeardBriefly(former) + " the first suspicion.";
    }

    /** Returns a text such as "ember was last heard 1.1 s before", or an empty string. */
    public String lastHeardBriefly(String former) {
        return lastHeardMs == UNKNOWN
                ? ""
                : former + " was last heard " + (mayBeginEarlier ? "up to " : "")
                        + ElectionAccount.duration(lastHeardMs) + " before";
    }
}
