package org.gavel.node.verification.modelcheck;

/**
 * The models in which a replica loses data or an operator gives replicas up. Every node is an acceptor, and the first
 * one has just sent a bid as their leader. The loss may happen at any moment after that.
 *
 * <p>The system property {@code worlds.failovers} sets the number of failovers.
 */
enum Loss {
    /** Any one of three nodes loses its log, and continues with a new log ID. */
    LOST_LOG(3),
    /** One of two nodes loses its log, and the other may continue alone once it has heard of that. */
    LOST_LOG_OF_TWO(2),
    /** Neither of two nodes loses anything, but each may get a delayed report that the other has lost its log. */
    LATE_REPORT_OF_LOSS(2),
    /**
     * Any one of three nodes forgets all its promises and entries. It keeps its log ID, and knows that it is doubtful.
     */
    DOUBTFUL_LOG(3),
    /** The same with two failovers, of which the build explores only the first states. */
    DOUBTFUL_LOG_TWO_FAILOVERS(3),
    /**
     * One of five nodes has promised an epoch to a candidate that sleeps, and has then become doubtful and been
     * refilled. The candidate wakes while the bid is in flight.
     */
    FORGOTTEN_PROMISE_OF_FIVE(5),
    /**
     * The leader is deposed without knowing it. Its request for a promise is still in flight when one of the three
     * becomes doubtful.
     */
    DELAYED_PREPARE(3),
    /** An operator makes the last node forget the leader, which is alive. The third acceptor makes that needless. */
    FORGOTTEN_MINORITY(3),
    /** An operator makes the last node forget both others, which are alive, and may hear from them again later. */
    FORGOTTEN_MAJORITY(3);

    final int nodes;

    Loss(int nodes) {
        this.nodes = nodes;
    }

    /** Returns how many nodes an operator forgets, counted from the first. */
    int forgotten() {
        return switch (this) {
            case FORGOTTEN_MINORITY -> 1;
            case FORGOTTEN_MAJORITY -> 2;
            default -> 0;
        };
    }

    boolean keepsLogId() {
        return nodes > 2 && this != LOST_LOG;
    }

    /** Opens the model. The system property {@code worlds.failovers} enlarges it. */
    LossWorld open() {
        int failovers =
                switch (this) {
                    case DOUBTFUL_LOG_TWO_FAILOVERS -> 2;
                    case FORGOTTEN_PROMISE_OF_FIVE, DELAYED_PREPARE -> 0;
                    default -> 1;
                };
        return new LossWorld(this, Integer.getInteger("worlds.failovers", failovers));
    }
}
