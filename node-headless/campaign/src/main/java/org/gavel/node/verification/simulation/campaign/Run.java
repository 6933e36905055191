package org.gavel.node.verification.simulation.campaign;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.gavel.node.verification.simulation.SimulatedDatabase;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.SimulatedSecurity;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.node.verification.simulation.check.DatabaseCheck;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.node.verification.simulation.check.Invariants;
import org.gavel.node.verification.simulation.check.LedgerCheck;
import org.gavel.node.verification.simulation.check.ResultsCheck;
import org.gavel.node.verification.simulation.check.ResumeCheck;
import org.gavel.node.verification.simulation.check.SpreadCheck;
import org.gavel.node.verification.simulation.check.StoredDataCheck;
import org.gavel.node.verification.simulation.check.Violation;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.replication.InvariantViolation;

/** Plays one {@link RunSpec} from the founding to the quiet end. */
public final class Run {
    /** Kept for the report of a failure. */
    public static final int RECENT_EVENTS = 50;
    private static final long HEALED_EVERY_MS = 250;
    /** The nodes of an auction that is over answer for 30 s, from the election of an active or INM on if there was one since; and elections take a while. */
    private static final long FREED_MS = 40_000;
    /** An auction may end in the last moment of a run, and its result needs this long at most to reach the database. */
    private static final long DATABASE_MS = 2_000;
    private static final long NODE_START_SPREAD_MS = 400;
    private static final long ONSET_MS_MAX = 3_000;
    private static final int ITEMS = 120;

    private final RunSpec spec;
    private final Coverage coverage = new Coverage();
    private final World world;
    private final Plan plan;
    private final StoredDataCheck stored;
    private final Invariants invariants;
    private final Tolerance tolerance;
    private final Healing healing;
    private final RunHistory history;
    private final ResumeCheck goesOn;
    private final ResultsCheck results;
    private final LedgerCheck ledger;
    /** Null with the built-in catalogue. */
    private final DatabaseCheck database;
    private boolean oneHistory = true;

    private Run(RunSpec spec, int recentEvents, Consumer<World> beforehand) {
        this.spec = spec;
        plan = Plan.of(spec);
        world = new World(spec.seed(), (spec.shared() ? WorldSettings.DEFAULTS.asEvent() : WorldSettings.DEFAULTS).withItems(items()).withFounders(plan.founders()).withLasting(spec.disasters() || plan.isLasting(spec.seed()))
            .withExtendWindowMs(spec.seed() % 3 == 0 ? 3_000 : 0).withRecentEvents(recentEvents));
        world.fixVoters(false);
        if (spec.secured()) {
            SimulatedSecurity.secure(world);
        } else if (spec.mode() != Mode.LIVENESS && spec.seed() % 5 != 0) {
            world.network().withoutDetours(); // Relays would hide most cut links from the protocols.
        }
        stored = new StoredDataCheck(world, this::onSecondRing);
        invariants = new Invariants(world);
        world.traces(event -> Paths.count(coverage, event));
        history = new RunHistory(world);
        database = spec.catalogue() ? connectDatabase() : null;
        beforehand.accept(world);
        Customers customers = new Customers(world, spec, coverage);
        invariants.onAuctionOver(customers::over);
        tolerance = new Tolerance(world);
        if (spec.disasters()) {
            tolerance.lift();
        }
        healing = new Healing(world, invariants, tolerance, customers);
        goesOn = new ResumeCheck(world);
        results = new ResultsCheck(world);
        ledger = new LedgerCheck(world);
        new CheckoutDesks(world, spec, ledger, coverage);
        Restarts comebacks = new Restarts(world, spec, tolerance, coverage);
        Killer killer = new Killer(world, plan, tolerance, comebacks, invariants, coverage);
        new FaultDriver(world, spec, plan, customers, killer, new PowerCuts(world, spec, comebacks, killer, goesOn, coverage),
            new Disasters(world, spec, this::onSecondHistory, coverage), coverage);
    }

    /** Without disasters this must not happen, and the invariants will object. */
    private void onSecondRing() {
        if (spec.disasters()) {
            coverage.count("met a second ring with data");
            onSecondHistory();
        }
    }

    private void onSecondHistory() {
        oneHistory = false;
        invariants.suspend();
        ledger.suspend();
    }

    private DatabaseCheck connectDatabase() {
        SimulatedDatabase catalogue = new SimulatedDatabase(world, spec.seed(), items());
        world.connect(catalogue::executor);
        new DatabaseFaults(world, spec, catalogue, coverage);
        return new DatabaseCheck(world, catalogue.tables());
    }

    private List<Item> items() {
        List<Item> items = new ArrayList<>();
        for (int i = 1; i <= ITEMS; i++) {
            items.add(Item.of("lot" + i, "Lot " + i, "", 10_00, 1_00, i % 4 == 0 ? 20_00L : null).withBuyNow(spec.guests() && i % 3 == 1 ? Offers.BUY_NOW_CENTS : null));
        }
        return items;
    }

    /** Plays it; a failure is played once more with its events kept, unless that would show nothing. */
    public static RunResult of(RunSpec spec) {
        return of(spec, RECENT_EVENTS);
    }

    /** @param recentEvents how many of its last events a failure shows */
    public static RunResult of(RunSpec spec, int recentEvents) {
        return of(spec, recentEvents, world -> { });
    }

    /** @param beforehand sees each world before anything happens in it: to observe it, to add to it */
    public static RunResult of(RunSpec spec, Consumer<World> beforehand) {
        return of(spec, RECENT_EVENTS, beforehand);
    }

    private static RunResult of(RunSpec spec, int recentEvents, Consumer<World> beforehand) {
        RunResult result = once(spec, 0, beforehand);
        return result.failed() ? once(spec, recentEvents, beforehand) : result;
    }

    private static RunResult once(RunSpec spec, int recentEvents, Consumer<World> beforehand) {
        return spec.mode() == Mode.EVENTS ? EventRun.play(spec, recentEvents, beforehand) : new Run(spec, recentEvents, beforehand).play();
    }

    private RunResult play() {
        String invariant = null;
        String sentence = null;
        try {
            playOut();
            if (oneHistory) {
                invariants.forAmendedLots(history::amended);
                invariants.forAmendedLots((sale, lots) -> coverage.count("lots that the ledger amended", lots.size()));
                history.judge();
            }
        } catch (Violation e) {
            invariant = e.invariant();
            sentence = e.getMessage();
        } catch (InvariantViolation e) {
            invariant = e.invariant();
            sentence = e.getMessage();
        } catch (RuntimeException | AssertionError e) {
            invariant = InvariantNames.NO_EXCEPTION;
            sentence = e + origin(e);
        }
        Paths.count(coverage, world.network().counters());
        invariants.ringCommands().forEach((command, times) -> coverage.count(command, times));
        coverage.count("elections measured without a fault", invariants.electionsMeasured());
        return new RunResult(spec, invariant, sentence, world.nowMs(), world.network().traceHash(), world.network().steps(), coverage, world.recentEvents(),
            invariant == null ? List.of() : world.states(),
            plan.faults().stream().filter(f -> f.atMs() <= world.nowMs()).map(PlannedFault::number).toList(), history.lines());
    }

    static String origin(Throwable failure) {
        StringBuilder text = new StringBuilder();
        for (StackTraceElement frame : failure.getStackTrace()) {
            if (frame.getClassName().startsWith("org.gavel.node.verification.simulation") || text.length() > 1_500) {
                break;
            }
            text.append("\n    at ").append(frame);
        }
        return text.toString();
    }

    private void playOut() {
        Wifi wifi = new Wifi(spec.wifiLossPercent());
        if (wifi.isOn()) {
            world.faults(wifi.degrade(world.faults()));
            invariants.disturbed(true); // The bound on an election's messages holds only without loss.
        }
        for (int i = 0; i < spec.nodes(); i++) {
            int node = i;
            world.in(Math.floorMod(spec.seed() * 31 + i * 97L, NODE_START_SPREAD_MS), () -> world.startNode(uid(node), plan.machineOf(node)));
        }
        long firstFaultMs = plan.faults().isEmpty() ? spec.quietFromMs() : plan.faults().get(0).atMs();
        world.at(firstFaultMs, () -> invariants.disturbed(true));
        world.run(spec.quietFromMs());
        world.faults(wifi.degrade(Faults.NONE));
        if (spec.disasters()) {
            world.run(RunSpec.HEALING_MS);
            new Aftermath(world, stored, ledger, results, coverage).judge(oneHistory);
            judgeHistories(node -> true);
        } else if (spec.mode() == Mode.LIVENESS) {
            requireLiveness();
        } else {
            heal();
            judgeHistories(node -> true);
        }
    }

    /** The permanent faults meet either a cluster that has recovered from the earlier ones, or one that is still doing so. */
    private void requireLiveness() {
        SplittableRandom random = new SplittableRandom(spec.seed());
        world.run(1 + random.nextLong(ONSET_MS_MAX));
        if (random.nextBoolean() || world.livingNodes().stream().noneMatch(node -> node.inside().isMember() && node.inside().ringState().founded())) {
            awaitRecovery();
        }
        invariants.disturbed(true);
        Liveness liveness = new Liveness(world, spec.seed(), tolerance, ledger, coverage);
        liveness.require();
        judgeHistories(liveness.coreNodes()::contains);
    }

    private void judgeHistories(Predicate<SimulatedNode> isSound) {
        coverage.count("histories read and compared", invariants.judgeHistories(isSound));
    }

    private Uid uid(int node) {
        // Neither in the order of names nor of starts.
        return new Uid((0x0100L + Math.floorMod(node * 37L + spec.seed() * 11, 97) * 0x0100L << 48) + node);
    }

    private void awaitRecovery() {
        if (!comesWithin(RunSpec.HEALING_MS, healing::isHealed) && !isHealedButForLeftOvers()) {
            throw new Violation(InvariantNames.HEALS, "30 s after the last fault: " + String.join("; ", healing.problems()));
        }
        coverage.count("auctions beyond what is tolerated", healing.excused().size());
        SpreadCheck spread = new SpreadCheck(world);
        if (spec.nodesPerMachine() > 0 && !comesWithin(RunSpec.HEALING_MS, () -> spread.problems().isEmpty())) {
            throw new Violation(InvariantNames.SURVIVES_A_MACHINE, "30 s after healing: " + String.join("; ", spread.problems()));
        }
    }

    private void heal() {
        awaitRecovery();
        world.run(Math.max(0, spec.durationMs() - world.nowMs()));
        invariants.judgeMulticasts();
        coverage.count("verdicts agreed on", invariants.multicastsAgreed());
        coverage.count("auctions that went on after a power cut of all", goesOn.judge(invariants::isOver));
        coverage.count("results that were told and kept", results.judge());
        coverage.count("sales over and kept", invariants.judgeSales());
        coverage.count("ledger entries acknowledged and kept", ledger.judge());
        setFree();
        if (database != null) {
            comesWithin(DATABASE_MS, database::isSettled);
            coverage.count("results in the database", database.judge());
        }
    }

    /** They are switched off, as a person would; all others get no more time by that. */
    private boolean isHealedButForLeftOvers() {
        List<SimulatedNode> leftOver = healing.leftOver();
        coverage.count("machines left over from a ring that is no more", leftOver.size());
        leftOver.forEach(SimulatedNode::kill);
        return healing.isHealed();
    }

    /** What ends within the last 30 s binds its nodes beyond them: only then does the run go on, without a fault, until they are free. */
    private void setFree() {
        List<String> over = healing.over();
        coverage.count("auctions over at the end", over.size());
        if (!comesWithin(FREED_MS, () -> healing.stillServed(over).isEmpty())) {
            throw new Violation(InvariantNames.HEALS, "70 s after the last fault: " + String.join("; ", healing.stillServed(over)));
        }
    }

    private boolean comesWithin(long ms, BooleanSupplier wanted) {
        long endMs = world.nowMs() + ms;
        while (world.nowMs() < endMs) {
            if (wanted.getAsBoolean()) {
                return true;
            }
            world.run(HEALED_EVERY_MS);
        }
        return wanted.getAsBoolean();
    }
}
