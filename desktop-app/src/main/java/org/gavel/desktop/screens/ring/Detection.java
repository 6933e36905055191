package org.gavel.desktop.screens.ring;

import java.util.List;
import org.gavel.protocol.identity.Uid;

/**
 * How far the failure detectors have got with one node.
 *
 * @param missed how many of its heartbeats in a row have not arrived; 0 once it is drawn as dead
 * @param silent whether the app misses its heartbeat too, which it does not if a partition is the cause
 * @param accusers the nodes that suspect it or have just declared it dead, in the order in which they began
 */
record Detection(int missed, boolean silent, List<Accuser> accusers) {
    static final Detection NONE = new Detection(0, false, List.of());

    /** A probe, which is sent either directly or through another node. */
    record Probe(long atMs, boolean direct) {}

    /**
     * A node that suspects another one.
     *
     * @param probes those that it has traced since its suspicion began
     * @param decided whether it has declared the other node dead
     */
    record Accuser(Uid uid, List<Probe> probes, boolean decided) {}

    boolean isEmpty() {
        return missed == 0 && accusers.isEmpty();
    }

    boolean isDecided() {
        return accusers.stream().anyMatch(Accuser::decided);
    }

    /** Returns the accusers that have got furthest. Of the verdicts, the first counts, since the others follow it. */
    List<Accuser> foremost() {
        return isDecided() ? accusers.stream().filter(Accuser::decided).limit(1).toList() : accusers;
    }
}
