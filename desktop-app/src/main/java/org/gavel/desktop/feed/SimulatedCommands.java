package org.gavel.desktop.feed;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.InjectedFault;

/** Faults, starts and restarts of simulated nodes. What is alive is looked up on the simulation's thread, where the command acts. */
final class SimulatedCommands implements NodeCommands {
    private final SimulatedFeed feed;
    private final AuctionHouse house;
    private final FeedBuffer buffer;
    private final Random uids = new Random();

    SimulatedCommands(SimulatedFeed feed, AuctionHouse house, FeedBuffer buffer) {
        this.buffer = buffer;
        this.feed = feed;
        this.house = house;
    }

    @Override
    public CompletableFuture<Void> kill(Uid node) {
        return onNode(node, SimulatedNode::isAlive, "is already dead", found -> {
            found.kill();
            return null;
        });
    }

    @Override
    public CompletableFuture<Void> inject(Map<Uid, InjectedFault> plan) {
        return onSimulation(() -> {
            feed.world().livingNodes().stream().filter(node -> plan.containsKey(node.uid())).forEach(node -> node.inject(plan.get(node.uid())));
            return null;
        });
    }

    @Override
    public CompletableFuture<Void> healAll() {
        return onSimulation(() -> {
            for (SimulatedNode node : List.copyOf(feed.world().nodes())) {
                if (node.isAlive()) {
                    node.inject(InjectedFault.HEAL);
                } else {
                    restart(node.uid());
                }
            }
            return null;
        });
    }

    @Override
    public CompletableFuture<Void> forget(Uid node) {
        return house.forget(node.toString()).thenApply(info -> null);
    }

    @Override
    public CompletableFuture<Uid> startNode() {
        Uid uid = new Uid(uids.nextLong() | 1);
        return onSimulation(() -> {
            if (feed.world().nodes().size() >= SimulatedFeed.NODES_MAX) {
                throw new RefusedException("the simulation already has " + SimulatedFeed.NODES_MAX + " nodes, which is the maximum");
            }
            return feed.world().startNode(uid).uid();
        });
    }

    @Override
    public CompletableFuture<Void> restart(Uid node) {
        return onNode(node, found -> !found.isAlive(), "is still running", found -> {
            buffer.starting(node.toString(), feed.wallClockMs());
            feed.world().restart(found, false, true);
            return null;
        });
    }

    @Override
    public CompletableFuture<Void> cutPower() {
        return onSimulation(() -> {
            synchronized (buffer) { // No frame shows only some of the nodes without power.
                for (SimulatedNode node : feed.world().livingNodes()) {
                    buffer.poweredOff(node.uid().toString(), feed.wallClockMs());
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

    private CompletableFuture<Void> onNode(Uid uid, Predicate<SimulatedNode> fit, String unfit, Function<SimulatedNode, Void> act) {
        return onSimulation(() -> {
            SimulatedNode node = feed.world().nodes().stream().filter(n -> n.uid().equals(uid)).findFirst()
                .orElseThrow(() -> new RefusedException(uid.shortForm() + " is not in this simulation"));
            if (!fit.test(node)) {
                throw new RefusedException(node.name() + " " + unfit);
            }
            return act.apply(node);
        });
    }

    private interface Work<T> {
        T run();
    }

    private <T> CompletableFuture<T> onSimulation(Work<T> work) {
        CompletableFuture<T> done = new CompletableFuture<>();
        try {
            feed.post(() -> {
                try {
                    done.complete(work.run());
                } catch (RefusedException e) {
                    done.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            done.completeExceptionally(new RefusedException("the simulation has ended"));
        }
        return done;
    }
}
