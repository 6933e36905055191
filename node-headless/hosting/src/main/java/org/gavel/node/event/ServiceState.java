package org.gavel.node.event;

import com.google.gson.JsonObject;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.runtime.supervisor.NodeProblem;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Worded;

/**
 * What an event's background service reports about itself.
 *
 * @param bind the network that the nodes use, in the form of {@code --bind}
 * @param awake whether the service keeps the computer from sleeping
 * @param problem what keeps a node from working
 * @param photosStuck whether this computer cannot leave because no other one takes its photos
 */
public record ServiceState(Phase phase, String bind, boolean awake, NodeProblem problem, boolean photosStuck) {
    private static final int TEXT_CHARS_MAX = 10_000;
    private static final String PROTOCOL = "protocol";

    /** How far the start has come. */
    public enum Phase implements Worded {
        /** Some nodes are not listening yet. */
        STARTING,
        /** No node could start. */
        FAILED,
        /** All nodes are listening, but the event does not list this computer yet. */
        JOINING,
        /** The same, for so long that something must be in the way. */
        NOT_ADMITTED,
        /** Nodes are listening, and the event has listed this computer. */
        RUNNING;

        private static final long ADMISSION_MS = 45_000;

        /** Returns the phase once the nodes are listening. An event's first computer waits for no other. */
        static Phase listening(ComputerRole role, long forMs, NodeProblem problem) {
            if (role == ComputerRole.MEMBER) {
                return RUNNING;
            }
            boolean isOnlySlow = role == ComputerRole.CREATING && problem != NodeProblem.CANNOT_SEND;
            return isOnlySlow || forMs < ADMISSION_MS ? JOINING : NOT_ADMITTED;
        }
    }

    JsonObject toJson() {
        return Json.object(
                PROTOCOL,
                DatagramCodec.VERSION,
                "phase",
                phase.word(),
                "bind",
                bind,
                "awake",
                awake,
                "problem",
                problem.word(),
                "photosStuck",
                photosStuck);
    }

    /** Returns true if a service with an earlier protocol than this program's has written the report. */
    static boolean isOutdated(JsonFields in) throws MalformedException {
        return !in.has(PROTOCOL) || in.number(PROTOCOL) < DatagramCodec.VERSION;
    }

    static ServiceState fromJson(JsonFields in) throws MalformedException {
        return new ServiceState(
                in.word("phase", Phase.class),
                in.text("bind", TEXT_CHARS_MAX),
                in.flagOr("awake", false),
                problem(in.text("problem", TEXT_CHARS_MAX)),
                in.flagOr("photosStuck", false));
    }

    /** A service of an earlier version that is still running reports a sentence or an empty string. */
    private static NodeProblem problem(String word) {
        return word.isEmpty() ? NodeProblem.NONE : Worded.findOr(NodeProblem.class, word, NodeProblem.UNKNOWN);
    }
}
