package org.gavel.desktop.feed;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConsoleAccess;
import org.gavel.node.runtime.supervisor.NodeFailedException;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.protocol.wire.Message;

/** Sends faults to the cluster's nodes through a console, and starts nodes on this machine. */
final class LiveCommands implements NodeCommands {
    /** A node needs up to 3 s to shut down, and only then does its supervisor start the stand-in that can restart it. */
    private static final long STAND_IN_MS_MAX = 10_000;

    private final AuctionHouse house;
    private final ConsoleAccess console;
    private final LocalNodes local;
    private final FeedBuffer buffer;
    private final Supplier<String> user;

    LiveCommands(AuctionHouse house, ConsoleAccess console, LocalNodes local, FeedBuffer buffer, Supplier<String> user) {
        this.user = user;
        this.buffer = buffer;
        this.house = house;
        this.console = console;
        this.local = local;
    }

    @Override
    public CompletableFuture<Void> kill(Uid node) {
        return inject(Map.of(node, InjectedFault.of(InjectedFault.Kind.KILL, 0)));
    }

    @Override
    public CompletableFuture<Void> inject(Map<Uid, InjectedFault> plan) {
        Map<NodeRef, InjectedFault> faults = new LinkedHashMap<>();
        known().filter(node -> plan.containsKey(node.uid())).forEach(node -> faults.put(node, plan.get(node.uid()).causedBy(user.get())));
        return console.call(each -> each.inject(faults));
    }

    private Stream<NodeRef> known() {
        return buffer.reports().stream().map(report -> report.status().ref());
    }

    @Override
    public CompletableFuture<Void> healAll() {
        List<CompletableFuture<?>> steps = new ArrayList<>();
        known().map(NodeRef::uid).filter(node -> local.whyNoRestart(node).isEmpty()).forEach(node -> steps.add(restart(node)));
        steps.add(heal(reply -> true));
        // A paused node misses the survey. It finds this command in its socket when it resumes.
        buffer.reports().stream().filter(report -> report.has(InjectedFault.Kind.PAUSE, System.currentTimeMillis()))
            .forEach(report -> inject(Map.of(report.status().ref().uid(), InjectedFault.HEAL)));
        return CompletableFuture.allOf(steps.toArray(CompletableFuture[]::new));
    }

    /** Searches for the nodes, because one that is kept down answers at another port. It returns those that had faults. */
    private CompletableFuture<List<NodeRef>> heal(Predicate<Message.FaultSurveyReply> wanted) {
        List<Address> addresses = buffer.reports().stream().filter(report -> !report.isKeptDown(System.currentTimeMillis()))
            .map(report -> report.status().ref().address()).toList();
        return console.call(each -> each.survey(addresses).thenCompose(found -> each.heal(found.replies().stream().filter(wanted).toList())))
            .thenApply(healed -> {
                healed.stream().map(NodeRef::uid).filter(this::isKeptDown).forEach(node -> buffer.starting(node.toString(), System.currentTimeMillis()));
                return healed;
            });
    }

    private boolean isKeptDown(Uid node) {
        return buffer.reports().stream().anyMatch(report -> report.status().uid().equals(node.toString()) && report.isKeptDown(System.currentTimeMillis()));
    }

    @Override
    public CompletableFuture<Void> forget(Uid node) {
        return done(house.forget(node.toString()));
    }

    @Override
    public CompletableFuture<Uid> startNode(Uid wanted) {
        Optional<String> why = whyNoStart();
        if (why.isPresent()) {
            return CompletableFuture.failedFuture(new NodeFailedException(why.get(), null));
        }
        details().mapToLong(NodeStatus.Details::heartbeatMs).max().ifPresent(local::useHeartbeat);
        return local.startNode(wanted);
    }

    @Override
    public CompletableFuture<Void> restart(Uid node) {
        if (isKeptDown(node)) {
            return endDowntime(node, System.currentTimeMillis() + STAND_IN_MS_MAX);
        }
        if (local.whyNoRestart(node).isPresent()) {
            return local.restart(node);
        }
        buffer.starting(node.toString(), System.currentTimeMillis());
        return local.restart(node).whenComplete((nothing, failure) -> {
            if (failure != null) {
                buffer.notStarting(node.toString());
            }
        });
    }

    /** Asks the node's stand-in, and searches again while the node may still be exiting. One that is shutting down cannot be healed. */
    private CompletableFuture<Void> endDowntime(Uid node, long untilMs) {
        return heal(reply -> reply.node().uid().equals(node) && reply.faults().stream().noneMatch(fault -> fault.kind() == InjectedFault.Kind.SHUTDOWN))
            .thenCompose(healed -> {
                if (healed.isEmpty() && System.currentTimeMillis() >= untilMs) {
                    throw new NoAnswerException("its machine does not answer; check that 'gavel-node node' still runs there");
                }
                return healed.isEmpty() ? endDowntime(node, untilMs) : CompletableFuture.completedFuture(null);
            });
    }

    @Override
    public CompletableFuture<Void> cutPower() {
        local.cutPower(node -> buffer.poweredOff(node.toString(), System.currentTimeMillis()));
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public Optional<String> whyNoPowerCut() {
        return local.count() == 0 && !local.hasEnded() ? Optional.of("No node was started from this app") : Optional.empty();
    }

    @Override
    public Optional<String> whyNoStart() {
        // The new node accepts faults, which would open a cluster that is not a lab to them.
        boolean isLab = details().findAny().isPresent() && details().allMatch(NodeStatus.Details::allowFaults);
        return local.isOnNetwork() && !isLab
            ? Optional.of("On a network, the app adds nodes only to a running lab, whose nodes have --allow-faults. Start this node in a terminal")
            : local.whyNoStart();
    }

    private Stream<NodeStatus.Details> details() {
        return buffer.reports().stream().filter(report -> report.power() != NodePower.ABSENT).map(report -> report.status().details()).filter(Objects::nonNull);
    }

    @Override
    public Optional<String> whyNoRestart(Uid node) {
        return isKeptDown(node) ? Optional.empty() : local.whyNoRestart(node);
    }

    private static CompletableFuture<Void> done(CompletableFuture<NodeInfo> obeyed) {
        return obeyed.thenApply(node -> null);
    }
}
