package org.gavel.node.verification.simulation;

import java.util.SplittableRandom;

/**
 * Gives a simulated node a fraction of a core. Each datagram costs time, and so does an occasional garbage collection
 * or compilation. The node is then frozen until it has earned that time, so more traffic means longer stalls.
 */
public final class SlowProcessor {
    /** A node that has only just started needs about this long per datagram, including the compiler's work. */
    private static final long DATAGRAM_MICROS = 400;

    private static final long HICCUP_MICROS_MAX = 40_000;
    private static final int SLICES_PER_HICCUP = 20;
    private static final long SLICE_MS = 5;

    private final World world;
    private final SimulatedNode node;
    private final SplittableRandom random;
    private final long slowdown;
    private long paidDatagrams;

    /** Makes the node this many times slower than on a core of its own. */
    public SlowProcessor(World world, SimulatedNode node, long slowdown, SplittableRandom random) {
        this.slowdown = slowdown;
        this.world = world;
        this.node = node;
        this.random = random;
    }

    public void start() {
        paidDatagrams = datagrams();
        world.in(random.nextLong(SLICE_MS), this::endSlice);
    }

    private long datagrams() {
        return node.host().datagramsSent() + node.inside().linkCounters().received();
    }

    private void endSlice() {
        if (!node.isAlive()) {
            return;
        }
        long micros = (datagrams() - paidDatagrams) * DATAGRAM_MICROS;
        paidDatagrams = datagrams();
        if (micros > 0 && random.nextInt(SLICES_PER_HICCUP) == 0) {
            micros += random.nextLong(HICCUP_MICROS_MAX);
        }
        long stallMs = micros * slowdown / 1_000;
        if (stallMs > 0) {
            node.pause(stallMs);
        }
        world.in(stallMs + SLICE_MS, this::endSlice);
    }
}
