package org.gavel.desktop.feed;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.gavel.desktop.feed.steps.DatagramAction;
import org.gavel.desktop.feed.steps.DatagramView;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.InjectedFault;

/** Faults, starts and restarts of simulated nodes. What is alive is looked up on the simulation's thread, where the command acts. */
final class SimulatedCommands implements NodeCommands {
    private final SimulatedCalls calls;
    private final Random uids = new Random();

    SimulatedCommands(SimulatedCalls calls) {
        this.calls = calls;
    }

    @Override
    public CompletableFuture<Void> kill(Uid node) {
        return onNode(node, SimulatedNode::isAlive, "is already dead", "killed", (run, found) -> found.kill());
    }

    @Override
    public CompletableFuture<Void> inject(Map<Uid, InjectedFault> plan) {
        return onSimulation(run -> "You injected a fault.", run -> {
            run.world().livingNodes().stream().filter(node -> plan.containsKey(node.uid())).forEach(node -> node.inject(plan.get(node.uid())));
            return null;
        });
    }

    @Override
    public CompletableFuture<Void> healAll() {
        return onSimulation(run -> "You healed all faults.", run -> {
            // A cluster from a lesson may have faults in the network itself.
            run.world().heal();
            run.world().faults(Faults.NONE);
            run.stepper().datagrams().stream().filter(DatagramView::held).forEach(held -> run.stepper().apply(DatagramAction.RELEASE, held.id()));
            for (SimulatedNode node : List.copyOf(run.world().nodes())) {
                if (node.isAlive()) {
                    node.inject(InjectedFault.HEAL);
                } else {
                    restart(run, node);
                }
            }
            return null;
        });
    }

    @Override
    public CompletableFuture<Void> forget(Uid node) {
        return calls.forget(node.toString()).thenApply(info -> null);
    }

    @Override
    public CompletableFuture<Uid> startNode(Uid wanted) {
        Uid uid = wanted.isNobody() ? new Uid(uids.nextLong() | 1) : wanted;
        return onSimulation(run -> "You started a node.", run -> {
            if (run.world().nodes().size() >= SimulatedFeed.NODES_MAX) {
                throw new RefusedException("the simulation already has " + SimulatedFeed.NODES_MAX + " nodes, which is the maximum");
            }
            if (run.world().nodes().stream().anyMatch(node -> node.uid().equals(uid))) {
                throw new RefusedException(ShortIds.takenSentence(uid));
            }
            return run.world().startNode(uid).uid();
        });
    }

    @Override
    public CompletableFuture<Void> restart(Uid node) {
        return onNode(node, found -> !found.isAlive(), "is still running", "restarted", SimulatedCommands::restart);
    }

    private static void restart(SimulatedRun run, SimulatedNode node) {
        run.buffer().starting(node.uid().toString(), run.wallClockMs());
        run.world().restart(node, false, true);
    }

    @Override
    public CompletableFuture<Void> cutPower() {
        return onSimulation(run -> "You cut the power.", run -> {
            synchronized (run.buffer()) { // No frame shows only some of the nodes without power.
                for (SimulatedNode node : run.world().livingNodes()) {
                    run.buffer().poweredOff(node.uid().toString(), run.wallClockMs());
                    node.powerOff();
                }
            }
            return null;
        });
    }

    @Override
    public Optional<String> whyNoPowerCut() {
        return Optional.empty();
    }

    @Override
    public Optional<String> whyNoStart() {
        return Optional.empty();
    }

    @Override
    public Optional<String> whyNoRestart(Uid node) {
        return Optional.empty();
    }

    private CompletableFuture<Void> onNode(Uid uid, Predicate<SimulatedNode> fit, String unfit, String verb, BiConsumer<SimulatedRun, SimulatedNode> act) {
        return onSimulation(run -> "You " + verb + " " + run.world().nameOf(uid) + ".", run -> {
            SimulatedNode node = run.world().nodes().stream().filter(n -> n.uid().equals(uid)).findFirst()
                .orElseThrow(() -> new RefusedException(uid.shortForm() + " is not in this simulation"));
            if (!fit.test(node)) {
                throw new RefusedException(node.name() + " " + unfit);
            }
            act.accept(run, node);
            return null;
        });
    }

    private <T> CompletableFuture<T> onSimulation(Function<SimulatedRun, String> sentence, Function<SimulatedRun, T> work) {
        return calls.call(sentence, run -> {
            try {
                return CompletableFuture.completedFuture(work.apply(run));
            } catch (RefusedException e) {
                return CompletableFuture.failedFuture(e);
            }
        });
    }
}
