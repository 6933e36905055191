package org.gavel.node.event;

import java.util.List;
import java.util.stream.Stream;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.MachineId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.wire.Worded;

/**
 * Says in one true sentence which failures an event survives.
 *
 * @param advice what would improve matters, or an empty string
 */
public record Protection(Level level, String sentence, String advice) {
    /** An event survives the loss of any one computer if it runs on this many. */
    public static final int COMPUTERS_MIN = 3;

    static final Protection CUT_OFF = new Protection(
            Level.PAUSED,
            "This computer is cut off from the others",
            "Check its network connection, and that the event is running on the other computers.");

    static final Protection SILENT = new Protection(
            Level.PAUSED,
            "The event does not answer",
            "It needs half a minute to start, or to move to another network.");

    /** How safe the event is. */
    public enum Level implements Worded {
        /** Any one computer may fail. */
        PROTECTED,
        /** Bidding works, but the failure of a computer could pause it. */
        UNPROTECTED,
        /** The same, and a computer has already failed. */
        DEGRADED,
        /** Nobody can bid. */
        PAUSED
    }

    /**
     * Judges an event.
     *
     * @param own this computer's ID
     */
    static Protection of(ClusterStatus status, List<Computer> computers, Uid own) {
        List<Computer> on =
                computers.stream().filter(one -> Presence.isUp(status, one)).toList();
        List<Computer> off = computers.stream().filter(one -> !on.contains(one)).toList();
        if (!Presence.hasQuorum(status) || status.auctions().stream().anyMatch(AuctionInfo::standsStill)) {
            return paused(status, on, off, own);
        }
        List<Computer> leaving = computers.stream()
                .filter(one -> one.leaving() && on.contains(one))
                .toList();
        if (!leaving.isEmpty()) {
            return new Protection(
                    Level.DEGRADED,
                    names(leaving) + " is handing over its copies",
                    "Leave it on until it is no longer listed.");
        }
        long machines = machines(status).count();
        boolean survives = machines >= COMPUTERS_MIN && status.machineRisks().isEmpty();
        if (off.isEmpty()) {
            return complete(on, machines, survives, own);
        }
        return survives
                ? new Protection(
                        Level.PROTECTED,
                        areOff(off) + ": bidding continues, and one more computer may fail",
                        switchOn(off))
                : new Protection(
                        Level.DEGRADED,
                        areOff(off) + ": bidding continues, but " + (off.size() == 1 ? "a second" : "another")
                                + " failure would pause it",
                        switchOn(off));
    }

    private static Stream<MachineId> machines(ClusterStatus status) {
        return status.nodes().stream()
                .filter(node -> !node.isMissing())
                .map(node -> MachineId.of(Address.parse(node.address())))
                .distinct();
    }

    private static Protection complete(List<Computer> on, long machines, boolean survives, Uid own) {
        if (survives) {
            return new Protection(Level.PROTECTED, "Protected: any one computer may fail", "");
        } else if (machines >= COMPUTERS_MIN) {
            return new Protection(
                    Level.UNPROTECTED,
                    "Not protected yet: the event is being copied",
                    "This takes less than a minute.");
        } else if (machines == 2) {
            return new Protection(
                    Level.UNPROTECTED, "Two computers: if either fails, bidding pauses", "Add a third computer.");
        }
        boolean here = on.isEmpty() || on.stream().anyMatch(one -> one.id().equals(own));
        return new Protection(
                Level.UNPROTECTED,
                "Runs on " + (here ? "this computer" : on.get(0).name()) + " only",
                "That is enough to prepare. For the evening, add two more computers.");
    }

    private static Protection paused(ClusterStatus status, List<Computer> on, List<Computer> off, Uid own) {
        if (off.isEmpty() || isElecting(status)) {
            return new Protection(Level.PAUSED, "The computers are reconnecting", "This takes a few seconds.");
        }
        // One silent computer may simply be off, unless this one has no network at all.
        boolean isAlone = on.size() == 1 && on.get(0).id().equals(own);
        if (isAlone && (off.size() > 1 || machines(status).allMatch(MachineId::isLocal))) {
            return CUT_OFF;
        }
        // A computer that the ring has evicted has no current copy, so it cannot end the pause.
        List<Computer> awaited = off.stream()
                .filter(one -> !Presence.members(status, one).isEmpty())
                .toList();
        return new Protection(
                Level.PAUSED, areOff(off) + ": bidding is paused", switchOn(awaited.isEmpty() ? off : awaited));
    }

    private static boolean isElecting(ClusterStatus status) {
        return status.inm() == null
                && 2 * status.nodes().stream().filter(NodeInfo::isMissing).count()
                        < status.nodes().size();
    }

    private static String areOff(List<Computer> off) {
        return names(off) + (off.size() == 1 ? " is off" : " are off");
    }

    private static String switchOn(List<Computer> off) {
        return "Switch on " + names(off) + ", and resume the event there.";
    }

    static String names(List<Computer> computers) {
        List<String> names = computers.stream().map(Computer::name).toList();
        int last = names.size() - 1;
        return (last == 0 ? "" : String.join(", ", names.subList(0, last)) + " and ") + names.get(last);
    }
}
