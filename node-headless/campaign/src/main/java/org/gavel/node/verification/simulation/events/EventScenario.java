package org.gavel.node.verification.simulation.events;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.NextStep;
import org.gavel.node.verification.simulation.MachineFault;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;

/**
 * Takes an event through numbered steps that its seed chooses, and checks what its computers say in between.
 *
 * <p>In two of seven seeds, some nodes get a quarter or a tenth of a core, which doubles the time limits.
 *
 * <p>Files are damaged, deleted, rolled back and cloned. The checks try what each Overview promises, and in the end the
 * organiser does only what the Overviews advise. The event must then work, and show every loss. No invariant is
 * suspended, but a history may fork after a continuation, a clone, or a rollback that is unnoticed or reaches back to
 * other voters or other damage.
 */
public final class EventScenario {
    /** A step and the pause after it take about this long. */
    private static final long STEP_MS = 10_000;

    private static final long SHORT_PAUSE_MS_MAX = 2_000;
    private static final long LONG_PAUSE_MS = ProtectionCheck.NOTICE_MS + 3_000;
    private static final long JOIN_MS = 30_000;
    private static final long BUSY_MS = 15_000;
    private static final long STALL_MS_MAX = 1_500;
    private static final long ABSENCE_MS_MAX = 120_000;
    private static final long UPGRADE_MS = 12_000;
    private static final int PHOTOS_MAX = 6;
    private static final int READABLE_ENTRIES_MAX = 30;
    private static final long CENSUS_MS = 1_000;
    private static final long INTERRUPTION_MS_MAX = 4_096;

    /** Five computers can lose two, and more would only make a run slower. */
    private static final int COMPUTERS_MAX = 5;

    private static final int SALES_MAX = 6;

    /** What can happen, with its relative frequency. */
    private enum Step {
        JOIN(4),
        RESUME(6),
        STOP(2),
        POWER_CUT(2),
        LOSS(2),
        REMOVAL(4),
        REMOVAL_WHILE_BUSY(1),
        SALE(1),
        SLEEP(2),
        UNPLUGGING(2),
        DAMAGE(3),
        WIPE(1),
        BACKUP(1),
        ROLLBACK(2),
        CLONE(1),
        OTHER_VERSION(1),
        ADVICE(3),
        BLACKOUT(1),
        NETWORK_FAULT(2);

        private static final List<Step> DRAW = Stream.of(values())
                .flatMap(step -> Collections.nCopies(step.weight, step).stream())
                .toList();

        private final int weight;

        Step(int weight) {
            this.weight = weight;
        }
    }

    private static final List<MachineFault> NETWORK_FAULTS =
            List.of(MachineFault.DEAF, MachineFault.MUTE, MachineFault.FIREWALL, MachineFault.FIREWALL);

    private final long seed;
    private final Venue venue;
    private final Sales sales;
    private final Organiser organiser;
    private final DiskFaults disks;
    private final ProtectionCheck protection;

    /**
     * Prepares the event in an empty world with the {@link #settings}.
     *
     * @param coverage counts what the run meets
     */
    public EventScenario(World world, long seed, Consumer<String> coverage) {
        this.seed = seed;
        world.clientTimeoutMs(ClientSettings.TIMEOUT_MS);

        venue = new Venue(world, coverage);
        sales = new Sales(venue);
        organiser = new Organiser(venue);
        disks = new DiskFaults(venue);
        protection = new ProtectionCheck(venue, sales);
    }

    /** Returns the settings with which an event starts its nodes. */
    public static WorldSettings settings() {
        return WorldSettings.DEFAULTS.asEvent().withLasting(true).withFounders(1);
    }

    /** Returns how many steps fit into this much simulated time. */
    public static int steps(long durationMs) {
        return (int) Math.max(1, durationMs / STEP_MS);
    }

    /**
     * Creates the event on one computer, opens up to four sales, and lets up to four more computers join. Every fifth
     * seed does that in the manner of version 0.4, on up to three computers, and then upgrades.
     */
    public void begin() {
        SplittableRandom random = random(0);
        venue.setUpgraded(Math.floorMod(seed, 5) != 0);
        sales.employClerks();
        SimulatedComputer first = add(random);
        if (!venue.await(() -> first.isStaying() && venue.world().isSettled(), JOIN_MS)
                || !LongStream.rangeClosed(0, Math.floorMod(seed, 4)).allMatch(sale -> sales.start(first))) {
            throw venue.violation(InvariantNames.EVENT_SETTLES, "the first computer could not open its sales");
        }
        int photos = 1 + random.nextInt(PHOTOS_MAX);
        // Copying photos takes longer than copying logs, and would hide a claim that is made too early.
        if (Math.floorMod(seed, 3) != 0) {
            sales.addPhotos(first, photos);
        }
        protection.requireBids(first, "a sale has opened, but");
        new MajorityCheck(venue, sales, random.split()).look();
        for (int joins = venue.isUpgraded() ? 1 + random.nextInt(COMPUTERS_MAX - 1) : random.nextInt(3);
                joins > 0;
                joins--) {
            SimulatedComputer next = add(random);
            if (!venue.await(next::isStaying, JOIN_MS)) {
                throw venue.violation(InvariantNames.EVENT_SETTLES, next + " could not join");
            }
        }
        if (!venue.isUpgraded()) {
            upgrade(random);
        }
        pause(random);
        venue.computers(SimulatedComputer::isStaying).forEach(disks::backUp);
    }

    private SimulatedComputer add(SplittableRandom random) {
        return venue.add(random, computer -> {
            if (venue.isUpgraded() && Math.floorMod(seed, 7) < 2 && random.nextBoolean()) {
                computer.slowDown(random.nextBoolean() ? 4 : 10);
                venue.count("slow computers");
            }
            if (venue.isUpgraded() && computer.id().equals(new Uid(3)) && random.nextInt(4) == 0) {
                computer.cable().addOtherNetwork();
            }
        });
    }

    /** Stops the computers in turn, so that some are evicted, and then interrupts the upgrade with power cuts. */
    private void upgrade(SplittableRandom random) {
        for (int left = venue.computers(any -> true).size(); left > 0; left--) {
            venue.world().run(1 + random.nextLong(UPGRADE_MS));
            disturb(
                    SimulatedComputer::isOn,
                    random.nextBoolean() ? SimulatedComputer::stop : SimulatedComputer::cutPower,
                    random);
        }
        venue.world().run(SHORT_PAUSE_MS_MAX);
        venue.setUpgraded(true);
        venue.count("upgrades");
        for (int cuts = random.nextInt(4); cuts > 0; cuts--) {
            venue.computers(one -> one.canResume() && random.nextInt(4) > 0).forEach(SimulatedComputer::switchOn);
            venue.world().run(1 + random.nextLong(UPGRADE_MS));
            venue.computers(one -> one.isOn() && random.nextInt(4) > 0).forEach(SimulatedComputer::cutPower);
        }
        venue.computers(SimulatedComputer::canResume).forEach(SimulatedComputer::switchOn);
        venue.disturb(0);
        if (!venue.await(() -> !venue.electorate().isChanging(), JOIN_MS)) {
            throw venue.violation(InvariantNames.EVENT_SETTLES, "the upgrade has not ended in " + JOIN_MS + " ms");
        }
    }

    /**
     * Plays the step with this number, counted from 1. Each step has its own random numbers, so any may be left out.
     */
    public void play(int number) {
        SplittableRandom random = random(number);
        SplittableRandom interruptions = random.split();
        organiser.interruptWith(() -> interrupt(interruptions));
        Step step;
        do {
            step = Step.DRAW.get(random.nextInt(Step.DRAW.size()));
        } while (!take(step, random));
        venue.count(step.toString());
        pause(random);
    }

    /** Requires the event to recover from all that has happened. */
    public void end() {
        new Settlement(venue, organiser, sales).require(random(-1));
    }

    private SplittableRandom random(int step) {
        return new SplittableRandom(seed * 1_000_003 + step).split();
    }

    /** Returns false if the step is not possible now. Some computer can always be stopped or resumed. */
    private boolean take(Step step, SplittableRandom random) {
        return switch (step) {
            case JOIN -> join(random);
            case RESUME -> disturb(SimulatedComputer::canResume, SimulatedComputer::switchOn, random);
            case STOP -> disturb(SimulatedComputer::isAwake, SimulatedComputer::stop, random);
            case POWER_CUT -> disturb(SimulatedComputer::isOn, SimulatedComputer::cutPower, random);
            case LOSS -> disturb(one -> one.isOn() && venue.canSpare(one), SimulatedComputer::lose, random);
            case REMOVAL -> remove(false, random);
            case REMOVAL_WHILE_BUSY -> remove(true, random);
            case SALE -> startSale(random);
            case SLEEP -> disturb(SimulatedComputer::isAwake, one -> one.sleep(absenceMs(random)), random);
            case UNPLUGGING -> disturb(SimulatedComputer::isWorking, one -> one.unplug(absenceMs(random)), random);
            case DAMAGE -> disturb(this::hasOwnDisk, one -> damage(one, random), random);
            case WIPE -> disturb(one -> hasOwnDisk(one) && venue.canSpare(one), one -> wipe(one, random), random);
            case BACKUP -> disturb(this::hasOwnDisk, disks::backUp, random);
            case ROLLBACK ->
                disturb(
                        one -> hasOwnDisk(one) && disks.hasBackup(one) && venue.canSpare(one),
                        one -> rollBack(one, random),
                        random);
            case CLONE ->
                disturb(
                        one -> hasOwnDisk(one) && one.isWorking() && venue.canSpare(one),
                        one -> disks.runClone(one, random),
                        random);
            case OTHER_VERSION ->
                disturb(one -> one.canResume() && !one.runsOtherVersion(), SimulatedComputer::runOtherVersion, random);
            case ADVICE -> followAdvice(random);
            case BLACKOUT -> blackOut();
            case NETWORK_FAULT ->
                disturb(
                        one -> one.isWorking() && venue.canSpare(one),
                        one -> one.impair(NETWORK_FAULTS.get(random.nextInt(NETWORK_FAULTS.size())), random),
                        random);
        };
    }

    private boolean disturb(
            Predicate<SimulatedComputer> possible, Consumer<SimulatedComputer> action, SplittableRandom random) {
        Optional<SimulatedComputer> chosen = venue.pick(possible, random);
        chosen.ifPresent(computer -> {
            action.accept(computer);
            noteDisturbance();
        });
        return chosen.isPresent();
    }

    private boolean hasOwnDisk(SimulatedComputer computer) {
        return computer.role() == ComputerRole.MEMBER && !computer.isLost() && !computer.isRemoved();
    }

    /** The last computer that has the event keeps at least the beginning of each log, or only a backup could help. */
    private void damage(SimulatedComputer computer, SplittableRandom random) {
        boolean destroys = venue.canSpare(computer) && random.nextBoolean();
        disks.damage(computer, random.nextInt(), destroys ? -1 : random.nextInt(READABLE_ENTRIES_MAX));
        computer.switchOn();
    }

    /** The computer loses {@code node.json} or its node's folder, or its user deletes the event and joins again. */
    private void wipe(SimulatedComputer computer, SplittableRandom random) {
        int kind = random.nextInt(3);
        if (kind == 0) {
            computer.lose();
            add(random);
        } else {
            disks.loseIdentity(computer, kind == 1, random);
            computer.switchOn();
        }
    }

    /** In half of the cases, the event has been stopped everywhere, and resumes on only some of its computers. */
    private void rollBack(SimulatedComputer computer, SplittableRandom random) {
        boolean stopsAll = random.nextBoolean();
        List<SimulatedComputer> off = venue.computers(SimulatedComputer::canResume);
        venue.computers(one -> one.isOn() && (stopsAll || one == computer)).forEach(SimulatedComputer::cutPower);
        boolean detected = random.nextInt(3) > 0;
        disks.restore(computer, detected);
        venue.count(detected ? "rollbacks that were noticed" : "rollbacks that were not noticed");
        computer.switchOn();
        off.stream().filter(one -> stopsAll && one.canResume()).forEach(SimulatedComputer::switchOn);
    }

    /** The organiser presses the Overview's button, although a computer that is off might still return. */
    private boolean followAdvice(SplittableRandom random) {
        Optional<SimulatedComputer> desk = venue.pick(
                one -> one.isWorking()
                        && one.report()
                                .filter(report -> report.health().nextStep() != NextStep.NONE)
                                .isPresent(),
                random);
        desk.ifPresent(organiser::continueEvent);
        return desk.isPresent();
    }

    /**
     * Cuts the power of a computer during one continuation in three. Its steps follow a census, in quick succession.
     */
    private boolean interrupt(SplittableRandom random) {
        boolean interrupts = random.nextInt(3) == 0;
        if (interrupts) {
            venue.world().in(CENSUS_MS + random.nextLong(INTERRUPTION_MS_MAX >> random.nextInt(10)), () -> {
                venue.count("continuations with a power cut");
                disturb(SimulatedComputer::isOn, SimulatedComputer::cutPower, random);
            });
        }
        return interrupts;
    }

    /** Short absences are likelier than long ones. */
    private static long absenceMs(SplittableRandom random) {
        return 500 + random.nextLong(ABSENCE_MS_MAX >> random.nextInt(6));
    }

    private boolean blackOut() {
        List<SimulatedComputer> on = venue.computers(SimulatedComputer::isOn);
        on.forEach(SimulatedComputer::cutPower);
        on.forEach(SimulatedComputer::switchOn);
        noteDisturbance();
        return !on.isEmpty();
    }

    private void noteDisturbance() {
        venue.disturb(isDeafWithoutMajority() ? ProtectionCheck.DEAF_EXTRA_MS : 0);
    }

    private boolean isDeafWithoutMajority() {
        List<SimulatedComputer> counted = venue.computers(one -> one.role() == ComputerRole.MEMBER
                || one.role() == ComputerRole.JOINING && one.node().inside().isMember());
        return counted.stream().anyMatch(one -> one.isOn() && one.fault().equals(Optional.of(MachineFault.DEAF)))
                && 2
                                * counted.stream()
                                        .filter(one -> one.canTalk() && !one.isRemoved())
                                        .count()
                        <= counted.size();
    }

    /** A computer can only join an event that it finds on the network. */
    private boolean join(SplittableRandom random) {
        boolean isPossible =
                venue.computers(one -> one.isOn() || one.canResume()).size() < COMPUTERS_MAX
                        && desk(random).isPresent();
        if (isPossible) {
            add(random);
        }
        return isPossible;
    }

    private Optional<SimulatedComputer> desk(SplittableRandom random) {
        return venue.pick(
                one -> one.isStaying() && one.isWorking() && one.report().isPresent(), random);
    }

    private boolean startSale(SplittableRandom random) {
        Optional<SimulatedComputer> desk = desk(random).filter(any -> sales.started() < SALES_MAX);
        desk.ifPresent(computer -> {
            sales.start(computer);
            venue.disturb(0);
        });
        return desk.isPresent();
    }

    /** The organiser may remove any listed computer, even the one in use, and is likelier to choose one that is off. */
    private boolean remove(boolean isBusy, SplittableRandom random) {
        Optional<SimulatedComputer> desk = desk(random);
        List<Computer> choices = desk.flatMap(SimulatedComputer::report).stream()
                .flatMap(report -> report.health().computers().stream())
                .filter(row -> venue.canSpare(venue.behind(row.computer())))
                .flatMap(row -> Collections.nCopies(row.connected() ? 1 : 3, row.computer()).stream())
                .toList();
        if (choices.isEmpty()) {
            return false;
        }
        if (isBusy) {
            venue.disturb(BUSY_MS + STALL_MS_MAX);
            desk.get().keepBusy(venue.world().nowMs() + BUSY_MS, STALL_MS_MAX, random.split());
        }
        organiser.remove(desk.get(), choices.get(random.nextInt(choices.size())));
        return true;
    }

    /** The next step follows at once, or after the Overviews have been put to the test. */
    private void pause(SplittableRandom random) {
        switch (random.nextInt(3)) {
            case 0 -> venue.world().run(1 + random.nextLong(SHORT_PAUSE_MS_MAX));
            case 1 -> {
                venue.world().run(LONG_PAUSE_MS);
                protection.verify(random);
            }
            default -> {
                venue.await(() -> protection.promise().isPresent(), LONG_PAUSE_MS);
                protection
                        .promise()
                        .ifPresentOrElse(
                                promise -> protection.challenge(promise, random), () -> protection.verify(random));
            }
        }
    }
}
