package org.gavel.node.verification.simulation.campaign;

import java.util.concurrent.TimeUnit;
import org.gavel.protocol.host.simulation.Faults;

/**
 * The loss and delay that a wireless network has throughout a run. A fault can make them worse, but never better.
 *
 * @param lossPercent the share of the datagrams that are lost, or 0 for a wired network
 */
record Wifi(int lossPercent) {
    private static final long DELAY_MIN_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long DELAY_MAX_NS = TimeUnit.MILLISECONDS.toNanos(30);

    boolean isOn() {
        return lossPercent > 0;
    }

    /** Raises the loss and the delays to those of this network, where they are lower. */
    Faults degrade(Faults faults) {
        if (!isOn()) {
            return faults;
        }
        return faults.withLoss(Math.max(faults.lossPercent(), lossPercent))
                .withDelayNs(Math.max(faults.minDelayNs(), DELAY_MIN_NS), Math.max(faults.maxDelayNs(), DELAY_MAX_NS));
    }
}
