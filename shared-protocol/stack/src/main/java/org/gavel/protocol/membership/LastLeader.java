package org.gavel.protocol.membership;

import java.util.Optional;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.heartbeat.Death;
import org.gavel.protocol.identity.MachineId;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.ElectionCause;
import org.gavel.protocol.wire.ElectionCause.Kind;
import org.gavel.protocol.wire.Finding;

/** Remembers how this node lost a group's last leader, for the record of the next election. It makes no decisions. */
final class LastLeader {
    private final NodeContext context;
    private final Uid uid;
    private final long epoch;
    private Kind kind = Kind.NONE;
    private long lostMs;
    private Finding finding;
    private MachineId machine;

    /** When its last message had arrived by the time at which it was given up, or null. */
    private Long lastMessageMs;

    LastLeader(NodeContext context, Uid uid, long epoch) {
        this.context = context;
        this.uid = uid;
        this.epoch = epoch;
    }

    /** Notes that this node gives up the leader, which is null if it is no member. */
    void onLost(NodeRef leader) {
        machine = leader == null ? null : context.machineOf(leader);
        Death death =
                leader == null ? null : context.health().death(leader.peer()).orElse(null);
        noteLastMessage(leader);
        kind = death == null ? Kind.NOT_LEADING : Kind.FAILED;
        lostMs = death == null ? context.host().nowMs() : death.suspectedMs();
        finding = death == null ? null : new Finding(death.cause(), death.crashed(), death.exited());
    }

    /** Notes when the silence began. A restarted leader sends again, so only the first call counts. */
    void noteLastMessage(NodeRef leader) {
        if (lastMessageMs == null && leader != null) {
            lastMessageMs = context.health().lastMessageMs(leader.peer()).orElse(null);
        }
    }

    Optional<Long> lastMessageMs() {
        return Optional.ofNullable(lastMessageMs);
    }

    Uid uid() {
        return uid;
    }

    long epoch() {
        return epoch;
    }

    void onSteppingDown() {
        kind = Kind.STEPPED_DOWN;
        lostMs = context.host().nowMs();
    }

    /** Returns how long ago this node began to doubt the leader, or 0 if it has nothing against it. */
    long doubtedAgoMs() {
        return kind == Kind.NONE ? 0 : context.host().nowMs() - lostMs;
    }

    ElectionCause cause(long lastLedMs) {
        long nowMs = context.host().nowMs();

        return uid.isNobody()
                ? ElectionCause.NONE
                : new ElectionCause(kind, uid, epoch, context.self().uid(), finding, doubtedAgoMs(), nowMs - lastLedMs);
    }

    /** Returns true if the member runs on the lost leader's machine, and so may have failed with it. */
    boolean sharedMachineWith(NodeRef member) {
        return context.machineOf(member).equals(machine);
    }
}
