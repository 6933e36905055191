package org.gavel.protocol.host.simulation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The datagrams in flight, which a user may deliver, drop, hold or duplicate. Listing them does not change the run. */
public final class Transits {
    private final SimulatedNetwork network;
    private final Map<Long, Arrival> pending = new LinkedHashMap<>();
    private final List<Consumer<Transit>> dropListeners = new ArrayList<>();
    private long lastId;

    private final class Arrival extends VirtualClock.Event {
        private final Transit transit;
        private final Runnable arrive;
        private boolean held;

        Arrival(Transit transit, Runnable arrive) {
            this.transit = transit;
            this.arrive = arrive;
        }

        @Override
        void run() {
            pending.remove(transit.id());
            arrive.run();
        }
    }

    Transits(SimulatedNetwork network) {
        this.network = network;
    }

    void add(SimulatedHost from, SimulatedHost to, byte[] bytes, long arrivalNs, Runnable arrive) {
        Arrival arrival = new Arrival(new Transit(++lastId, from, to, bytes), arrive);
        pending.put(lastId, arrival);
        network.enqueue(arrival, arrivalNs);
    }

    /** Returns the datagrams in the order in which they were sent. */
    public List<Transit> all() {
        return pending.values().stream().map(arrival -> arrival.transit).toList();
    }

    public boolean isHeld(long id) {
        return find(id).held;
    }

    /** Makes a datagram due now, even if it is held. */
    public void deliver(long id) {
        schedule(find(id), network.nowNs());
    }

    public void drop(long id) {
        hold(id);
        Transit dropped = pending.remove(id).transit;
        dropListeners.forEach(listener -> listener.accept(dropped));
    }

    /** Reports each datagram that {@link #drop} takes out. */
    public void onDrop(Consumer<Transit> listener) {
        dropListeners.add(listener);
    }

    /** Keeps a datagram in flight until it is released, delivered or dropped. Later ones overtake it. */
    public void hold(long id) {
        Arrival arrival = find(id);
        network.cancel(arrival);
        arrival.held = true;
    }

    public void release(long id) {
        Arrival arrival = find(id);
        schedule(arrival, freeInstantAfter(arrival));
    }

    /** Adds a copy that arrives just after the original is due. */
    public void duplicate(long id) {
        Arrival original = find(id);
        Transit transit = original.transit;
        add(transit.from(), transit.to(), transit.bytes(), freeInstantAfter(original), original.arrive);
    }

    /** Finds a future instant at which nothing else arrives, so that the arrival is a step of its own. */
    private long freeInstantAfter(Arrival arrival) {
        Set<Long> taken = pending.values().stream().map(Arrival::deadlineNs).collect(Collectors.toSet());
        long atNs = Math.max(arrival.deadlineNs(), network.nowNs()) + 1;
        while (taken.contains(atNs)) {
            atNs++;
        }
        return atNs;
    }

    private void schedule(Arrival arrival, long atNs) {
        network.cancel(arrival);
        arrival.held = false;
        network.enqueue(arrival, atNs);
    }

    private Arrival find(long id) {
        Arrival arrival = pending.get(id);
        if (arrival == null) {
            throw new IllegalArgumentException("datagram " + id + " is not in flight");
        }
        return arrival;
    }
}
