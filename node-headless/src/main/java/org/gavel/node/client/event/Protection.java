package org.gavel.node.client.event;

import java.util.List;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.identity.MachineId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.wire.Worded;

/**
 * Says whether an event takes bids, and which failures it survives.
 *
 * @param computers the computers that the kind is about
 * @param awaited those of them that should be switched on
 * @param afterBidding whether all sales have ended, so that a failure affects only the checkout
 * @param photos how far the photos have been copied
 */
public record Protection(
        Kind kind, List<Computer> computers, List<Computer> awaited, boolean afterBidding, PhotoCopies photos) {
    /** An event survives the loss of any one computer if it runs on this many. */
    public static final int COMPUTERS_MIN = 3;

    /** Phones need the page on a second computer when the first is lost. */
    private static final int PAGES_MIN = 2;

    /** How safe the event is. */
    public enum Level implements Worded {
        /** Any one computer may fail. */
        PROTECTED,
        /** Bidding works, but the failure of a computer could pause it. */
        UNPROTECTED,
        /** The same, and a computer has already failed. */
        DEGRADED,
        /** Bidding or the checkout has stopped. */
        PAUSED
    }

    /** The state of the event. */
    public enum Kind {
        /** All computers are on, and any one may fail. */
        PROTECTED(Level.PROTECTED),
        /** The computers are off, and one more may fail. */
        STILL_PROTECTED(Level.PROTECTED),
        /** Phones cannot open the page on the computers, and at most one other serves it. */
        PAGES_BLOCKED(Level.UNPROTECTED),
        /** There are enough computers, but the replicas or the photos are not spread over them yet. */
        COPYING(Level.UNPROTECTED),
        TWO_COMPUTERS(Level.UNPROTECTED),
        ONLY_HERE(Level.UNPROTECTED),
        /** The event runs on the named computer alone, and this one is a desk. */
        ONLY_THERE(Level.UNPROTECTED),
        /** The event has not been asked yet. */
        CONNECTING(Level.UNPROTECTED),
        /** The computer is leaving. */
        HANDING_OVER(Level.DEGRADED),
        /** The computers are off. Bidding continues, but the next failure may pause it. */
        VULNERABLE(Level.DEGRADED),
        /** The computers are off. The sales take bids, but the ring records nothing. */
        ONLY_BIDDING(Level.PAUSED),
        /** The computers are off, and nobody can bid. */
        BIDDING_PAUSED(Level.PAUSED),
        /** All computers are on, but a sale is waiting for one that has been removed. */
        SALE_STRANDED(Level.PAUSED),
        /** Enough computers are on, and they are electing their leaders. */
        RECONNECTING(Level.PAUSED),
        /** This computer reaches none of the others. */
        CUT_OFF(Level.PAUSED),
        /** The event does not answer, and no other computer is known. */
        SILENT(Level.PAUSED),
        /** The user has stopped the event on this computer. */
        STOPPED(Level.PAUSED);

        private final Level level;

        Kind(Level level) {
            this.level = level;
        }
    }

    private Protection(Kind kind, List<Computer> computers, List<Computer> awaited) {
        this(kind, computers, awaited, false, PhotoCopies.NONE);
    }

    /** Returns a state in which all the named computers are awaited. */
    public static Protection of(Kind kind, List<Computer> computers) {
        return new Protection(kind, computers, computers);
    }

    /** Returns a state that names no computer. */
    public static Protection of(Kind kind) {
        return of(kind, List.of());
    }

    public Level level() {
        return kind.level;
    }

    /** Returns true if nobody can bid here. The level is also {@code PAUSED} while only the checkout has stopped. */
    public boolean isBiddingPaused() {
        return level() == Level.PAUSED && kind != Kind.ONLY_BIDDING;
    }

    /**
     * Judges an event.
     *
     * @param withoutPage the computers on which phones cannot open the page
     * @param own this computer's ID
     */
    static Protection judge(
            Presence presence, List<Computer> computers, List<Computer> withoutPage, PhotoCopies photos, Uid own) {
        Protection found = classify(presence, computers, withoutPage, photos, own);
        return new Protection(found.kind, found.computers, found.awaited, presence.haveAllSalesEnded(), photos);
    }

    private static Protection classify(
            Presence presence, List<Computer> computers, List<Computer> withoutPage, PhotoCopies photos, Uid own) {
        List<Computer> on = computers.stream().filter(presence::isUp).toList();
        List<Computer> off = computers.stream().filter(one -> !on.contains(one)).toList();
        if (!presence.isWritable() || presence.isAnySalePaused()) {
            return paused(presence, on, off, own);
        }
        List<Computer> leaving = on.stream().filter(Computer::leaving).toList();
        if (!leaving.isEmpty()) {
            return new Protection(Kind.HANDING_OVER, leaving, List.of());
        }
        // A leaving computer stays listed for a few seconds after it has stopped its last node.
        List<Computer> failed = off.stream()
                .filter(one -> !one.leaving() || presence.missing(one).size() > 1)
                .toList();
        // The nodes of an unlisted computer do not count, because it is about to leave if it is not about to join.
        int machines = Math.min(presence.machines().size(), on.size());
        if (machines >= COMPUTERS_MIN && hasNoRisk(presence)) {
            List<Computer> blocked = on.stream().filter(withoutPage::contains).toList();
            if (!blocked.isEmpty() && on.size() - blocked.size() < PAGES_MIN) {
                return of(Kind.PAGES_BLOCKED, blocked);
            }
            if (!photos.isComplete()) {
                return of(Kind.COPYING);
            }
            return of(failed.isEmpty() ? Kind.PROTECTED : Kind.STILL_PROTECTED, failed);
        }
        return failed.isEmpty() ? unprotected(machines, on, own) : of(Kind.VULNERABLE, failed);
    }

    /** The status lists no risk for a sale whose acceptors are unknown or already too few, so they are counted here. */
    private static boolean hasNoRisk(Presence presence) {
        return presence.hasAcceptors(Presence.ACCEPTORS)
                && presence.status().machineRisks().isEmpty();
    }

    private static Protection unprotected(int machines, List<Computer> on, Uid own) {
        if (machines > 1) {
            return of(machines >= COMPUTERS_MIN ? Kind.COPYING : Kind.TWO_COMPUTERS);
        }
        return on.isEmpty() || on.stream().anyMatch(one -> one.id().equals(own))
                ? of(Kind.ONLY_HERE)
                : new Protection(Kind.ONLY_THERE, on, List.of());
    }

    private static Protection paused(Presence presence, List<Computer> on, List<Computer> off, Uid own) {
        if (off.isEmpty() && presence.isWritable() && presence.isAnySaleStranded()) {
            return of(Kind.SALE_STRANDED);
        }
        if (off.isEmpty() || !presence.isWritable() && presence.hasMajority()) {
            return of(Kind.RECONNECTING);
        }
        // One silent computer may simply be off, unless this one has no network at all.
        boolean isAlone = on.size() == 1 && on.get(0).id().equals(own);
        if (isAlone
                && !takesBids(presence)
                && (off.size() > 1 || presence.machines().stream().allMatch(MachineId::isLocal))) {
            return of(Kind.CUT_OFF);
        }
        // A computer that the ring has evicted has no current replica, so it cannot restore the ring's quorum.
        List<Computer> counted =
                off.stream().filter(one -> !presence.missing(one).isEmpty()).toList();
        return new Protection(
                takesBids(presence) ? Kind.ONLY_BIDDING : Kind.BIDDING_PAUSED,
                off,
                presence.isWritable() || counted.isEmpty() ? off : counted);
    }

    /** A sale needs only two of its own acceptors, so it may outlast the ring's quorum. */
    private static boolean takesBids(Presence presence) {
        return !presence.sales().isEmpty()
                && presence.sales().stream().allMatch(sale -> sale.status() == AuctionStatus.RUNNING);
    }
}
