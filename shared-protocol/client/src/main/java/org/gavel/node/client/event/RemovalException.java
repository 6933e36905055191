package org.gavel.node.client.event;

import java.util.List;
import org.gavel.protocol.web.Computer;

/** Says why computers cannot be removed from an event now. */
public final class RemovalException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** What is in the way. */
    public enum Obstacle {
        /** No other computer is on. */
        ONLY_COMPUTER,
        /** The named computer is leaving, and only one may at a time. */
        OTHER_LEAVING,
        /** The named computers are off, and the others would be no majority. */
        PAUSED,
        /** The event is electing a leader, so it is not known yet what the removal would cost. */
        RECONNECTING,
        /** Too few computers have a trusted copy, so a running one cannot hand over. */
        STRANDED,
        /** The event is not paused, so there is nothing to continue. */
        RUNNING,
        /** Other computers answer than when the user was asked. */
        CHANGED,
        /** The removal was confirmed, but the event did not complete it in time. */
        UNFINISHED
    }

    private final Obstacle obstacle;
    private final transient List<Computer> computers;

    RemovalException(Obstacle obstacle, List<Computer> computers) {
        super(obstacle + " " + computers.stream().map(Computer::name).toList());
        this.obstacle = obstacle;
        this.computers = computers;
    }

    public Obstacle obstacle() {
        return obstacle;
    }

    /** Returns the computers that the obstacle names, or else those that were to be removed. */
    public List<Computer> computers() {
        return computers;
    }
}
