package org.gavel.node.verification.simulation.campaign;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.gavel.node.verification.simulation.SimulatedSecurity;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.node.verification.simulation.check.Violation;
import org.gavel.node.verification.simulation.events.EventScenario;
import org.gavel.protocol.replication.InvariantViolation;

/** Plays one {@link RunSpec} of {@link Mode#EVENTS}. The steps of the event take the place of the faults. */
final class EventRun {
    private EventRun() {}

    static int steps(RunSpec spec) {
        return EventScenario.steps(spec.quietFromMs());
    }

    static RunResult play(RunSpec spec, int recentEvents, Consumer<World> beforehand) {
        World world = new World(spec.seed(), EventScenario.settings().withRecentEvents(recentEvents));
        if (spec.secured()) {
            SimulatedSecurity.secure(world);
        }
        Coverage coverage = new Coverage();
        EventScenario event = new EventScenario(world, spec.seed(), coverage::count);
        beforehand.accept(world);
        List<Integer> played = new ArrayList<>();
        String invariant = null;
        String sentence = null;
        try {
            event.begin();
            for (int step = 1; step <= steps(spec); step++) {
                if (spec.faults() == null || spec.faults().contains(step)) {
                    played.add(step);
                    event.play(step);
                }
            }
            event.end();
        } catch (Violation e) {
            invariant = e.invariant();
            sentence = e.getMessage();
        } catch (InvariantViolation e) {
            invariant = e.invariant();
            sentence = e.getMessage();
        } catch (RuntimeException | AssertionError e) {
            invariant = InvariantNames.NO_EXCEPTION;
            sentence = e + Run.origin(e);
        }
        return new RunResult(
                spec,
                invariant,
                sentence,
                world.nowMs(),
                world.network().traceHash(),
                world.network().steps(),
                coverage,
                world.recentEvents(),
                invariant == null ? List.of() : world.states(),
                played,
                "");
    }
}
