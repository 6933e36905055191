package org.gavel.node.server.auction;

import java.nio.ByteBuffer;
import java.util.List;
import org.gavel.protocol.auction.ClockStamp;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.replication.SubmitResult;
import org.gavel.protocol.wire.Message;

/**
 * Appends commands to the log of an auction, and adds the wall clock to some, so that its history has the time of day.
 */
final class StampedLog {
    private final ReplicatedGroup log;
    private final Host host;
    private ClockStamp stamps = new ClockStamp();

    StampedLog(ReplicatedGroup log, Host host) {
        this.log = log;
        this.host = host;
    }

    /** Makes the next command carry the clock. */
    void start() {
        stamps = new ClockStamp();
    }

    SubmitResult submit(Message.Submit command, long timeMs) {
        byte[] stamped = stamps.stampIfDue(command.bytes(), timeMs, host.wallClockMs());
        if (stamped == command.bytes()) {
            return log.submit(command, timeMs);
        }
        SubmitResult result = log.submit(command.withBytes(stamped), timeMs);
        if (result.kind() == SubmitResult.Kind.APPENDED) {
            stamps.onLogged(stamped, timeMs);
        }
        return result;
    }

    /** The effect of these commands depends on their time, so a later one does not repeat an earlier one. */
    long propose(byte[] command, long timeMs) {
        byte[] stamped = stamps.stampIfDue(command, timeMs, host.wallClockMs());
        long index = log.propose(List.of(ByteBuffer.wrap(command), timeMs), stamped, timeMs);
        if (index > 0) {
            stamps.onLogged(stamped, timeMs);
        }
        return index;
    }
}
