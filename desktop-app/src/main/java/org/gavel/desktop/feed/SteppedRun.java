package org.gavel.desktop.feed;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gavel.desktop.feed.steps.DatagramAction;
import org.gavel.desktop.feed.steps.DatagramView;
import org.gavel.desktop.feed.steps.PausedInstant;
import org.gavel.desktop.feed.steps.StepFilter;
import org.gavel.desktop.feed.steps.StepReport;
import org.gavel.protocol.monitor.NodeStatus;

/** The run on show, and the steps that can be taken back. Only the simulation's thread uses it. */
final class SteppedRun {
    /** Each press of Back uses up one spare run. */
    private static final int SPARES_PLAYING = 2;

    private static final int SPARES_STEPPING = 6;
    /** A larger cluster is too expensive to run several times over. It gets one spare run, and only while paused. */
    private static final int SMALL_CLUSTER_NODES = 12;
    /** Two runs of a larger cluster might not fit into the app's heap, so it cannot go back. */
    private static final int REPEATED_NODES_MAX = 30;
    /** The spare runs wait this many steps behind. */
    private static final int SPARE_DISTANCE = 12;

    private static final int UNDO_MAX = 1_000;

    private final RunScript script;
    private final List<Undo> undos = new ArrayList<>();
    private SimulatedRun run;
    /** This is null unless the user is stepping. */
    private StepReport report;

    private record Undo(RunScript.Point point, StepReport report) {}

    SteppedRun(Supplier<SimulatedRun> fromSeed) {
        script = new RunScript(fromSeed);
        run = fromSeed.get();
    }

    SimulatedRun run() {
        return run;
    }

    Optional<PausedInstant> instant() {
        return Optional.ofNullable(report).map(last -> run.stepper().instant(last, canGoBack()));
    }

    void beginStepping() {
        if (report == null) {
            report = script.isComplete()
                    ? new StepReport.Paused()
                    : new StepReport.Remark(
                            "The simulation is paused. Back is off, because this run is too large or too long to repeat.");
        }
    }

    void endStepping() {
        if (!undos.isEmpty()) {
            // The watcher's reports are older than the picture, which must not jump back.
            for (NodeReport exact : run.exactReports()) {
                NodeStatus status = exact.status();
                if (exact.isLost()) {
                    run.buffer().lost(status.uid(), status.incarnation(), exact.lostCause(), exact.lostMs());
                } else {
                    run.buffer().status(status, exact.heardMs());
                }
            }
        }
        report = null;
        undos.clear();
    }

    /** Does something that cannot be repeated, after which there is no way back. */
    void performOnce(Consumer<SimulatedRun> action) {
        script.abandon();
        endStepping();
        run.perform(action);
    }

    void perform(Consumer<SimulatedRun> action) {
        script.add(run, action);
        run.perform(action);
        if (run.world().nodes().size() > REPEATED_NODES_MAX) {
            script.abandon();
        }
    }

    /** Performs a user's command. Between steps it is a step of its own, which the sentence reports. */
    void command(String sentence, Consumer<SimulatedRun> action) {
        if (report == null) {
            perform(action);
            return;
        }
        remember();
        perform(action);
        run.world().run(0);
        report = new StepReport.Remark(sentence);
    }

    void playOneMs() {
        run.world().run(1);
        script.keepPace(run);
    }

    /** Corrects the report of the last command. */
    void onRefused() {
        if (report != null) {
            report = new StepReport.Remark("That was refused, so nothing has changed.");
        }
    }

    void step(StepFilter filter) {
        remember();
        report = run.stepper().step(filter);
    }

    /** Delays the visible datagrams until a timer has done something visible. */
    void awaitTimer(StepFilter filter) {
        remember();
        List<Long> delayed = run.stepper().datagrams().stream()
                .filter(datagram -> filter.shows(datagram) && !datagram.held())
                .map(DatagramView::id)
                .toList();
        delayed.forEach(id -> apply(DatagramAction.HOLD, id));
        report = run.stepper().step(filter);
        delayed.forEach(id -> apply(DatagramAction.RELEASE, id));
    }

    /** Does nothing if the datagram has gone, as after a double click. */
    void handle(DatagramAction action, long id, StepFilter filter) {
        run.stepper().datagrams().stream()
                .filter(datagram -> datagram.id() == id)
                .findFirst()
                .ifPresent(datagram -> {
                    remember();
                    apply(action, id);
                    report = action == DatagramAction.DELIVER
                            ? run.stepper().awaitArrival(id, filter)
                            : new StepReport.Handled(action, datagram);
                });
    }

    private void apply(DatagramAction action, long id) {
        perform(each -> each.stepper().apply(action, id));
    }

    private void remember() {
        beginStepping();
        if (undos.size() == UNDO_MAX) {
            undos.remove(0);
        }
        undos.add(new Undo(script.pointOf(run), report));
    }

    boolean canGoBack() {
        return script.isComplete() && !undos.isEmpty();
    }

    /** Replaces the run with one that has not made the last steps, and returns whether that succeeded. */
    boolean back(int steps, BooleanSupplier stop) {
        List<Undo> undone = undos.subList(Math.max(0, undos.size() - steps), undos.size());
        Undo undo = undone.get(0);
        undone.clear();
        Optional<SimulatedRun> earlier = script.rewind(undo.point(), stop);
        run = earlier.orElse(run);
        report = earlier.isPresent()
                ? undo.report()
                : new StepReport.Remark("This run cannot be repeated exactly, so it cannot go back.");
        return earlier.isPresent();
    }

    /** Works on the spare runs, and returns whether all are ready. */
    boolean prepareSpares(BooleanSupplier stop) {
        boolean small = run.world().nodes().size() <= SMALL_CLUSTER_NODES;
        int count = report == null ? small ? SPARES_PLAYING : 0 : small ? SPARES_STEPPING : 1;
        return script.prepare(
                count,
                undos.isEmpty()
                        ? script.pointOf(run)
                        : undos.get(Math.max(0, undos.size() - SPARE_DISTANCE)).point(),
                stop);
    }
}
