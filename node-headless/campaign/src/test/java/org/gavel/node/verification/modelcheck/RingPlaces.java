package org.gavel.node.verification.modelcheck;

import java.util.function.IntPredicate;

/** Who stands where on the ring of an election's world. */
final class RingPlaces {
    private final int[] placeOf;
    private final int[] nodeAt;

    /** @param uidsInRingOrder a permutation of 1..n; node i has uid i + 1 */
    RingPlaces(int... uidsInRingOrder) {
        placeOf = new int[uidsInRingOrder.length];
        nodeAt = new int[uidsInRingOrder.length];
        for (int place = 0; place < uidsInRingOrder.length; place++) {
            nodeAt[place] = uidsInRingOrder[place] - 1;
            placeOf[nodeAt[place]] = place;
        }
    }

    int placeOf(int node) {
        return placeOf[node];
    }

    /** Bits of those behind a node on the ring, up to the first that is sure to live. */
    int successors(int node, IntPredicate isSure) {
        int some = 0;
        for (int step = 1; step < nodeAt.length; step++) {
            int next = nodeAt[(placeOf[node] + step) % nodeAt.length];
            some |= 1 << next;
            if (isSure.test(next)) {
                break;
            }
        }
        return some;
    }
}
