package org.gavel.protocol.link;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.InjectedFault;

/**
 * Applies injected faults to the datagrams of one endpoint. It works above the host, so it needs no privileges and is
 * the same in a simulation. A partition names node IDs, so it also holds for relayed datagrams and after a restart.
 */
final class Impairment {
    /** Further datagrams are lost, as from a full queue. */
    private static final int DELAYED_MAX = 10_000;

    private final Host host;
    private final Tally tally;
    private final Set<Uid> unheard = new HashSet<>();
    private final Set<Uid> unreached = new HashSet<>();
    private boolean any;
    private boolean isolated;
    private int lostPercent;
    private Predicate<PeerId> isClient = peer -> false;
    private int lostToClientsPercent;
    private long clientResendMs;
    private int delayedPercent;
    private long delayMs;
    private int delayed;

    Impairment(Host host, Tally tally) {
        this.host = host;
        this.tally = tally;
    }

    /** Replaces the faults. Their durations are the caller's concern. */
    void set(Collection<InjectedFault> faults) {
        any = !faults.isEmpty();
        isolated = false;
        lostPercent = 0;
        lostToClientsPercent = 0;
        delayedPercent = 0;
        unheard.clear();
        unreached.clear();
        faults.forEach(this::add);
    }

    private void add(InjectedFault fault) {
        switch (fault.kind()) {
            case ISOLATE -> isolated = true;
            case PARTITION -> {
                unheard.addAll(fault.peers());
                unreached.addAll(fault.peers());
            }
            case MUTE -> unreached.addAll(fault.peers());
            case DEAF -> unheard.addAll(fault.peers());
            case LOSE -> lostPercent = fault.percent();
            case LOSE_TO_CLIENTS -> {
                lostToClientsPercent = fault.percent();
                clientResendMs = fault.delayMs();
            }
            case DELAY -> {
                delayedPercent = fault.percent();
                delayMs = fault.delayMs();
            }
            default -> {
                // The other faults concern the process.
            }
        }
    }

    boolean isIsolated() {
        return isolated;
    }

    /** Returns whether a datagram for this receiver is dropped. */
    boolean dropsTo(PeerId receiver) {
        return concerns(receiver)
                && count(isolated
                        || unreached.contains(receiver.uid())
                        || losesTo(receiver) && chance(lostToClientsPercent));
    }

    /** Returns how long a resend to this peer waits at least, so that people can watch the gap. */
    long resendPauseMs(PeerId receiver) {
        return losesTo(receiver) ? clientResendMs : 0;
    }

    private boolean losesTo(PeerId receiver) {
        return lostToClientsPercent > 0 && isClient.test(receiver);
    }

    void clients(Predicate<PeerId> test) {
        isClient = test;
    }

    /** Returns whether a datagram from this sender is dropped. */
    boolean dropsFrom(PeerId sender) {
        return concerns(sender) && count(isolated || unheard.contains(sender.uid()) || chance(lostPercent));
    }

    /** Returns whether a round trip to this peer fails, so that not even the news of its closed port could arrive. */
    boolean separatesFrom(PeerId peer) {
        return isolated || unheard.contains(peer.uid()) || unreached.contains(peer.uid());
    }

    /** Returns whether a datagram from this sender has to go through {@link #delay}. */
    boolean delays(PeerId sender) {
        return concerns(sender) && chance(delayedPercent);
    }

    void delay(Runnable arrival) {
        if (!count(delayed >= DELAYED_MAX)) {
            delayed++;
            host.schedule(delayMs, () -> {
                delayed--;
                arrival.run();
            });
        }
    }

    private boolean concerns(PeerId peer) {
        return any && peer.incarnation() != PeerId.CONSOLE;
    }

    private boolean chance(int percent) {
        return percent > 0 && Math.floorMod(host.random(), 100) < percent;
    }

    private boolean count(boolean drops) {
        tally.faulted += drops ? 1 : 0;
        return drops;
    }
}
