package org.gavel.node.verification.simulation.campaign;

import java.util.function.UnaryOperator;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.simulation.Faults;

/** The faults of the whole network: each lasts for a while, several at once. */
final class NetworkDials {
    private final World world;
    private final long quietFromMs;
    private final Wifi wifi;
    private boolean quiet;

    NetworkDials(World world, long quietFromMs, Wifi wifi) {
        this.world = world;
        this.quietFromMs = quietFromMs;
        this.wifi = wifi;
    }

    /** Turns a dial for so long; {@code back} turns it to where it belongs. */
    void turn(UnaryOperator<Faults> on, UnaryOperator<Faults> back, long forMs) {
        world.faults(wifi.degrade(on.apply(world.faults())));
        world.at(Math.min(quietFromMs, world.nowMs() + forMs), () -> {
            if (!quiet) {
                world.faults(wifi.degrade(back.apply(world.faults())));
            }
        });
    }

    void quiet() {
        quiet = true;
        world.faults(wifi.degrade(Faults.NONE));
        world.network().blockBroadcast(false);
        world.heal();
    }
}
