package org.gavel.node.verification.simulation.events;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.gavel.node.client.event.Networks;
import org.gavel.node.verification.simulation.World;

/** A computer's connection to the event's network. It may have a second interface, on which nobody else is. */
final class SimulatedCable implements Networks {
    private static final String CABLE = "cable";
    private static final String OTHER = "wifi";

    private final World world;
    private final BooleanSupplier othersAnswer;
    private boolean prefersOther;
    private String used = LAN;
    private String wanted = LAN;
    private long unpluggedUntilMs;

    SimulatedCable(World world, BooleanSupplier othersAnswer) {
        this.world = world;
        this.othersAnswer = othersAnswer;
    }

    /** Adds an interface that the system ranks above the event's. */
    void addOtherNetwork() {
        prefersOther = true;
    }

    void unplug(long ms) {
        unpluggedUntilMs = world.nowMs() + ms;
    }

    private boolean isPlugged() {
        return world.nowMs() >= unpluggedUntilMs;
    }

    void use(String bind) {
        used = bind;
    }

    String used() {
        return used;
    }

    /** Returns false while the computer is unplugged, or has yet to move back to its network. */
    boolean isSteady() {
        return isPlugged() && used.equals(wanted);
    }

    /** Returns true if the computer's processes are on the event's network. */
    boolean isConnected() {
        return isPlugged() && (used.equals(CABLE) || used.equals(LAN) && !prefersOther);
    }

    @Override
    public String available(String preferred) {
        wanted = preferred;
        return isPlugged() ? preferred : prefersOther ? LAN : LOOPBACK;
    }

    @Override
    public CompletableFuture<Survey> survey() {
        return CompletableFuture.completedFuture(
                prefersOther && isPlugged()
                        ? new Survey(
                                List.of(isConnected() ? CABLE : OTHER),
                                othersAnswer.getAsBoolean() ? List.of(CABLE) : List.of())
                        : Survey.NOTHING);
    }
}
