package org.gavel.node.verification.simulation.events;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.check.Violation;
import org.gavel.protocol.web.Computer;

/** The computers of a simulated event, and what has happened to them. */
final class Venue {
    private static final long STEP_MS = 100;

    private final World world;
    private final Consumer<String> coverage;
    private final List<SimulatedComputer> computers = new ArrayList<>();
    private final Electorate electorate = new Electorate(this);
    private long disturbedAtMs;
    private boolean upgraded = true;

    Venue(World world, Consumer<String> coverage) {
        this.world = world;
        this.coverage = coverage;
    }

    World world() {
        return world;
    }

    /** Counts something that the run has met. */
    void count(String what) {
        coverage.accept("events: " + what);
    }

    Electorate electorate() {
        return electorate;
    }

    /** Chooses between this version and 0.4, with its four nodes and its evictions, for all later starts. */
    void setUpgraded(boolean now) {
        upgraded = now;
        world.fixVoters(now);
    }

    boolean isUpgraded() {
        return upgraded;
    }

    /** Doubles a time limit if any computer is slow, although that computer is slower still. */
    long stretched(long ms) {
        return computers.stream().anyMatch(SimulatedComputer::isSlow) ? 2 * ms : ms;
    }

    SimulatedComputer add(SplittableRandom random, Consumer<SimulatedComputer> preparation) {
        SimulatedComputer computer = new SimulatedComputer(this, computers.size() + 1, random);
        computers.add(computer);
        electorate.onChange(computer);
        preparation.accept(computer);
        computer.switchOn();
        return computer;
    }

    List<SimulatedComputer> computers(Predicate<SimulatedComputer> wanted) {
        return computers.stream().filter(wanted).toList();
    }

    Optional<SimulatedComputer> pick(Predicate<SimulatedComputer> wanted, SplittableRandom random) {
        List<SimulatedComputer> candidates = computers(wanted);
        return candidates.isEmpty() ? Optional.empty() : Optional.of(candidates.get(random.nextInt(candidates.size())));
    }

    SimulatedComputer behind(Computer listed) {
        return computers(one -> one.is(listed)).get(0);
    }

    /** Returns true if somebody could still continue the event without this computer. */
    boolean canSpare(SimulatedComputer computer) {
        return !computers(other -> other != computer && other.isStaying()).isEmpty();
    }

    /** Notes that something is happening which the computers need time to notice, and for how long. */
    void disturb(long forMs) {
        disturbedAtMs = Math.max(disturbedAtMs, world.nowMs() + forMs);
    }

    long disturbedAtMs() {
        return disturbedAtMs;
    }

    /** Runs the world until the condition holds, and returns false if that takes too long. */
    boolean await(BooleanSupplier condition, long maxMs) {
        long endMs = world.nowMs() + maxMs;
        while (!condition.getAsBoolean()) {
            if (world.nowMs() >= endMs) {
                return false;
            }
            world.run(STEP_MS);
        }
        return true;
    }

    /** Reports a failure with the state of each computer. */
    Violation violation(String invariant, String sentence) {
        return new Violation(
                invariant,
                computers.stream().map(Venue::describe).collect(Collectors.joining("; ", sentence + " (now: ", ")")));
    }

    private static String describe(SimulatedComputer computer) {
        if (!computer.isOn()) {
            return computer
                    + (computer.isLost() ? " is lost" : computer.role() == ComputerRole.DESK ? " has left" : " is off");
        }
        return computer.report().map(Object::toString).orElse(computer + " has no answer") + " as " + computer.role()
                + (computer.isSlow() ? ", slow" : "") + (computer.isConnected() ? "" : ", asleep or unplugged")
                + computer.fault().map(fault -> ", " + fault).orElse("");
    }
}
