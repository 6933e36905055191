package org.gavel.node.verification.simulation.events;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.check.Invariants;
import org.gavel.node.verification.simulation.check.Violation;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;

/** The computers of a simulated event, and what has happened to them. */
final class Venue {
    private static final long STEP_MS = 100;

    private final World world;
    private final Consumer<String> coverage;
    private final List<SimulatedComputer> computers = new ArrayList<>();
    private final Electorate electorate = new Electorate(this);
    private final Invariants invariants;
    private final LossCheck losses = new LossCheck(this);
    private final Set<String> destroyed = new HashSet<>();
    private final Set<Uid> deleted = new HashSet<>();
    private boolean continued;
    private long disturbedAtMs;
    private boolean upgraded = true;

    /** Attaches the protocol's invariants to an empty world. */
    Venue(World world, Consumer<String> coverage) {
        this.world = world;
        this.coverage = coverage;
        invariants = new Invariants(world);
        invariants.disturbed(true);
    }

    Invariants invariants() {
        return invariants;
    }

    LossCheck losses() {
        return losses;
    }

    /** Notes that the organiser has continued the event without a majority. */
    void onContinuation() {
        continued = true;
    }

    /** Returns true if the event may have lost committed entries, through a fault or at the organiser's word. */
    boolean mayHaveLostEntries() {
        return continued || world.mayHaveTwoHistories();
    }

    /** Returns the disks that somebody could still read. */
    List<SimulatedHost> readableDisks() {
        return world.nodes().stream()
                .filter(node -> !destroyed.contains(node.machine()) && !deleted.contains(node.uid()))
                .map(SimulatedNode::host)
                .toList();
    }

    /** Notes that a computer has deleted the folder of a node that it has retired. */
    void delete(Uid node) {
        losses.destroying(() -> deleted.add(node));
    }

    /** Notes that nobody can read this machine's disk any more. */
    void destroy(String machine) {
        losses.destroying(() -> destroyed.add(machine));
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
        // A computer that has joined again has a new ID, and may have the node of its former self.
        return computers(one -> one.id().equals(listed.id())).stream()
                .findFirst()
                .orElseGet(() -> computers(one -> one.is(listed)).get(0));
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
