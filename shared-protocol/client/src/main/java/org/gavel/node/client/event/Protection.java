package org.gavel.node.client.event;

import java.util.List;
import java.util.function.Predicate;
import org.gavel.protocol.identity.MachineId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.wire.Worded;

/**
 * Says whether an event takes bids, and which failures it survives.
 *
 * @param computers the computers that the kind is about
 * @param afterBidding whether all sales have ended, so that a failure affects only the checkout
 * @param photos how far the photos have been copied
 */
public record Protection(Kind kind, List<Computer> computers, boolean afterBidding, PhotoCopies photos) {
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
        /** The computers are listed, but have no vote until they have caught up. */
        JOINING(Level.UNPROTECTED),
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

        /** The computers are off, and nobody can bid. */
        BIDDING_PAUSED(Level.PAUSED),
        /** All computers are on, but too few of them have a trusted copy. */
        STRANDED(Level.PAUSED),
        /** No computer that answers has any log of the ring, so the others are not even known. */
        NO_COPY(Level.PAUSED),
        /** Enough computers are on, and they are electing their leaders. */
        RECONNECTING(Level.PAUSED),
        /** This computer reaches none of the others, and cannot tell whether they are off. */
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

    /** Returns a state that names computers. */
    public static Protection of(Kind kind, List<Computer> computers) {
        return new Protection(kind, computers, false, PhotoCopies.NONE);
    }

    /** Returns a state that names no computer. */
    public static Protection of(Kind kind) {
        return of(kind, List.of());
    }

    public Level level() {
        return kind.level;
    }

    /** Returns true if nobody can bid here. */
    public boolean isBiddingPaused() {
        return level() == Level.PAUSED;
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
        return new Protection(found.kind, found.computers, presence.haveAllSalesEnded(), photos);
    }

    private static Protection classify(
            Presence presence, List<Computer> computers, List<Computer> withoutPage, PhotoCopies photos, Uid own) {
        List<Computer> on = having(presence, computers, state -> state == ComputerState.CONNECTED);
        List<Computer> refilling = having(presence, computers, state -> state == ComputerState.REFILLING);
        List<Computer> off = having(presence, computers, ComputerState::needsHelp);
        if (presence.isPaused()) {
            return paused(presence, on, refilling, off, own);
        }
        List<Computer> failed = off.stream().filter(presence::isMember).toList();
        List<Computer> leaving = computers.stream().filter(Computer::leaving).toList();
        if (!leaving.isEmpty() && failed.isEmpty()) {
            return of(Kind.HANDING_OVER, leaving);
        }
        int machines = Math.min(presence.machines().size(), on.size());
        // The ring's own account counts every voter that answers, even one that stores nothing.
        boolean isOverrated =
                !refilling.isEmpty() || computers.stream().anyMatch(one -> presence.isUp(one) && !on.contains(one));
        if (machines >= COMPUTERS_MIN && presence.canSpareAnyMachine() && !isOverrated) {
            List<Computer> blocked = on.stream().filter(withoutPage::contains).toList();
            if (!blocked.isEmpty() && on.size() - blocked.size() < PAGES_MIN) {
                return of(Kind.PAGES_BLOCKED, blocked);
            }
            if (!photos.isComplete()) {
                return of(Kind.COPYING);
            }
            return of(failed.isEmpty() ? Kind.PROTECTED : Kind.STILL_PROTECTED, failed);
        }
        if (!failed.isEmpty()) {
            return of(Kind.VULNERABLE, failed);
        }
        List<Computer> awaited = computers.stream()
                .filter(one -> refilling.contains(one) || off.contains(one))
                .toList();
        return awaited.isEmpty() ? unprotected(machines, on, own) : of(Kind.JOINING, awaited);
    }

    /** A computer that has handed over has no node left, and counts for nothing. */
    private static List<Computer> having(Presence presence, List<Computer> computers, Predicate<ComputerState> wanted) {
        return computers.stream()
                .filter(one -> !one.nodes().isEmpty() && wanted.test(presence.state(one)))
                .toList();
    }

    private static Protection unprotected(int machines, List<Computer> on, Uid own) {
        if (machines > 1) {
            return of(machines >= COMPUTERS_MIN ? Kind.COPYING : Kind.TWO_COMPUTERS);
        }
        return on.isEmpty() || on.stream().anyMatch(one -> one.id().equals(own))
                ? of(Kind.ONLY_HERE)
                : of(Kind.ONLY_THERE, on);
    }

    private static Protection paused(
            Presence presence, List<Computer> on, List<Computer> refilling, List<Computer> off, Uid own) {
        if (on.isEmpty() && refilling.isEmpty() && off.isEmpty() && presence.isStuck()) {
            return of(Kind.NO_COPY);
        }
        if (off.isEmpty() && presence.isStuck()) {
            return of(Kind.STRANDED, refilling);
        }
        if (off.isEmpty() || !presence.lacksQuorum()) {
            return of(Kind.RECONNECTING);
        }
        // One silent computer may simply be off, unless this one has no network at all.
        boolean isAlone = refilling.isEmpty()
                && on.size() == 1
                && on.get(0).id().equals(own)
                && off.stream().allMatch(one -> presence.state(one) == ComputerState.OFF);
        if (isAlone && (off.size() > 1 || presence.machines().stream().allMatch(MachineId::isLocal))) {
            return of(Kind.CUT_OFF, off);
        }
        return of(Kind.BIDDING_PAUSED, off);
    }
}
