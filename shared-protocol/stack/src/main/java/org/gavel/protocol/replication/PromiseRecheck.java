package org.gavel.protocol.replication;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Message;

/**
 * Makes sure that the promises of a quorum have all held at one moment (protocol.md section 7, doubtful data).
 *
 * <p>Without it, this could happen among five acceptors. X promises epoch 10 to candidate C, which then sleeps. X is
 * restored, and leader L refills it in epoch 4. A command commits on L, P and X. C wakes, gets the promise of Q, and
 * wins without that command.
 *
 * <p>So a candidate that has its quorum asks once more, and needs the same answers. A restored acceptor is doubtful,
 * and a refilled one has another last epoch. Any refill that begins later meets this quorum, and so takes a higher
 * epoch.
 */
final class PromiseRecheck {

    private final Set<Uid> awaited = new HashSet<>();
    private int round;

    /**
     * Returns false if no promise can have been forgotten and made up for, as in an ordinary failover. A refill takes a
     * new epoch, which some member of each quorum has promised. The candidate's own promise and one other have held
     * together anyway.
     *
     * @param ownLastEpoch the epoch of the candidate's last entry when it began
     */
    static boolean isNeeded(Collection<PromisedLog> promises, long ownLastEpoch) {
        return promises.size() > 2 && promises.stream().anyMatch(log -> log.earlierEpoch() > ownLastEpoch);
    }

    void begin(List<NodeRef> promisers) {
        round++;
        promisers.forEach(node -> awaited.add(node.uid()));
    }

    void cancel() {
        awaited.clear();
    }

    int round() {
        return round;
    }

    boolean isRunning() {
        return !awaited.isEmpty();
    }

    boolean awaits(Uid node) {
        return awaited.contains(node);
    }

    /** Handles an unchanged promise, and returns true if it completes the check. */
    boolean onRepeated(Uid node, Message.Promise promise) {
        return promise.round() == round && awaited.remove(node) && awaited.isEmpty();
    }
}
