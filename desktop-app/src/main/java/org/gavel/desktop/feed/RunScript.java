package org.gavel.desktop.feed;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gavel.protocol.host.simulation.RunPosition;
import org.gavel.protocol.host.simulation.SimulatedNetwork;

/**
 * Records what was done to a simulation, and repeats it to reach an earlier state. A replay from the seed takes as long
 * as the run's computation did, so spare runs follow behind while the simulation's thread is idle.
 */
final class RunScript {
    /** The app's own queries add about one action per simulated second. */
    private static final int ACTIONS_MAX = 200_000;

    private final Supplier<SimulatedRun> fromSeed;
    private final List<Action> actions = new ArrayList<>();
    /** The spare runs give way when the app's heap is full. */
    private final List<SoftReference<Spare>> spares = new ArrayList<>();

    private int sparesMax = Integer.MAX_VALUE;
    private boolean complete = true;

    /** A state of the run. The hash covers everything that led to it. */
    record Point(int actions, RunPosition position, long hash) {}

    private record Action(RunPosition position, Consumer<SimulatedRun> work) {}

    private final class Spare {
        private final SimulatedRun run = fromSeed.get();
        private final SimulatedNetwork network = run.world().network();
        private int done;

        boolean isPast(Point point) {
            return done > point.actions()
                    || network.steps() > point.position().steps()
                    || network.nowNs() > point.position().nowNs();
        }

        /** Returns true on reaching the point, and false if it was stopped. */
        boolean runTo(Point point, BooleanSupplier stop) {
            while (!stop.getAsBoolean()) {
                RunPosition next = done < point.actions() ? actions.get(done).position() : point.position();
                if (network.steps() >= next.steps() || !network.step()) {
                    network.runTo(next);
                    if (done == point.actions()) {
                        return true;
                    }
                    run.perform(actions.get(done++).work());
                }
            }
            return false;
        }
    }

    RunScript(Supplier<SimulatedRun> fromSeed) {
        this.fromSeed = fromSeed;
    }

    /** Records an action that is about to be performed on this run. */
    void add(SimulatedRun run, Consumer<SimulatedRun> work) {
        if (actions.size() >= ACTIONS_MAX) {
            abandon();
        }
        if (complete) {
            actions.add(new Action(run.world().network().position(), work));
        }
    }

    /** Ends the recording, because the run can no longer be repeated. */
    void abandon() {
        complete = false;
        actions.clear();
        spares.clear();
    }

    boolean isComplete() {
        return complete;
    }

    Point pointOf(SimulatedRun run) {
        SimulatedNetwork network = run.world().network();
        return new Point(actions.size(), network.position(), network.traceHash());
    }

    /** Brings this many spare runs up to a point, and returns false if it was stopped first. */
    boolean prepare(int count, Point point, BooleanSupplier stop) {
        if (spares.stream().anyMatch(spare -> spare.get() == null)) {
            sparesMax = spares.size() / 2;
            spares.clear();
        }
        int wanted = Math.min(count, sparesMax);
        spares.subList(Math.min(wanted, spares.size()), spares.size()).clear();
        for (int i = 0; complete && i < wanted; i++) {
            if (i == spares.size()) {
                spares.add(new SoftReference<>(new Spare()));
            }
            Spare spare = spares.get(i).get();
            if (spare == null || !spare.isPast(point) && !replay(spare, point, stop)) {
                return false;
            }
        }
        return true;
    }

    /** Returns a run at this point and forgets the later actions. It is empty if the replay was stopped or differed. */
    Optional<SimulatedRun> rewind(Point point, BooleanSupplier stop) {
        Spare spare = takeSpareBefore(point);
        if (!replay(spare, point, stop)
                || !pointOf(spare.run).position().equals(point.position())
                || spare.network.traceHash() != point.hash()) {
            abandon();
            return Optional.empty();
        }
        actions.subList(point.actions(), actions.size()).clear();
        return Optional.of(spare.run);
    }

    /** Advances the first spare run by more than a millisecond, so that it keeps up even on a busy machine. */
    void keepPace(SimulatedRun run) {
        Spare first = spares.isEmpty() ? null : spares.get(0).get();
        if (first != null) {
            long untilNs = first.network.nowNs() + TimeUnit.MILLISECONDS.toNanos(2);
            replay(first, pointOf(run), () -> first.network.nowNs() > untilNs);
        }
    }

    private Spare takeSpareBefore(Point point) {
        while (!spares.isEmpty()) {
            Spare spare = spares.remove(0).get();
            if (spare != null && !spare.isPast(point)) {
                return spare;
            }
        }
        return new Spare();
    }

    private boolean replay(Spare spare, Point point, BooleanSupplier stop) {
        try {
            return spare.runTo(point, stop);
        } catch (IllegalArgumentException e) {
            // Secret tokens do not come from the seed, so a replay can differ and lack a datagram that an action names.
            abandon();
            return false;
        }
    }
}
