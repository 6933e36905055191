package org.gavel.desktop.screens.cluster;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.ui.BidPanel;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Plurals;

/**
 * The view model of the first-minute guide. A step is ticked by what the cluster reports, never by a click, so it makes
 * no difference where the user does it.
 */
final class GuideModel {
    /** By default an auction needs an auctioneer and two followers. */
    private static final int IDLE_NODES_NEEDED = 3;

    /** The steps, in order. */
    enum Task {
        START("Start an auction"),
        BID("Place a bid"),
        KILL("Kill the auctioneer");

        private final String title;

        Task(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }
    }

    /** Whether a step is done, can be done now, or has to wait. */
    enum State {
        DONE,
        OFFERED,
        WAITING
    }

    /** One step as it is shown. The detail says what it will do, what it waits for, or what happened. */
    record Step(Task task, State state, String detail) {}

    private final Function<NodeView, Optional<String>> whyNoKill;
    private final Set<Uid> killed = new HashSet<>();
    private List<Step> steps = List.of();
    private NodeView auctioneer;
    private boolean possible;
    private boolean bid;
    private Long sinceMs;
    private String failover;

    /**
     * Creates the model.
     *
     * @param whyNoKill says why a node cannot be killed from this app, or is empty if it can
     */
    GuideModel(Function<NodeView, Optional<String>> whyNoKill) {
        this.whyNoKill = whyNoKill;
    }

    /** Starts again, for another cluster. */
    void reset() {
        steps = List.of();
        possible = false;
        bid = false;
        sinceMs = null;
        failover = null;
        killed.clear();
    }

    /** Records that this app has killed the node. */
    void onKilled(Uid uid) {
        killed.add(uid);
    }

    /**
     * Updates the steps.
     *
     * @param view the cluster as the ring presents it
     * @param line the auction beside the ring, or null
     * @param hasBid whether that auction has accepted a bid of the user
     */
    void update(ClusterView view, BoardLine line, BidPanel.Progress progress, boolean hasBid) {
        if (view.nodes().isEmpty()) {
            return;
        }
        if (sinceMs == null) {
            sinceMs = view.nowMs();
        }
        possible = view.nodes().stream().anyMatch(node -> whyNoKill.apply(node).isEmpty());
        bid |= hasBid || progress.bid();
        if (failover == null) {
            failover = view.elections().all().stream()
                    .filter(this::isFailover)
                    .map(election -> view.nameOf(election.account().leader()) + " took over from "
                            + view.nameOf(election.account().former()))
                    .findFirst()
                    .orElse(null);
        }
        List<NodeView> members = view.nodes().stream()
                .filter(node -> line != null
                        && node.health().isLiving()
                        && node.auctionId().equals(line.auctionId()))
                .toList();
        auctioneer = members.stream().filter(NodeView::leadsAuction).findFirst().orElse(null);
        BoardLine running = members.isEmpty() ? null : line;
        steps = List.of(start(view, running, members.size(), progress), bid(running), kill(running));
    }

    private boolean isFailover(Election election) {
        return !election.account().isOfRing()
                && !election.account().leader().equals(election.account().former())
                && (election.account().cause() == ElectionAccount.Cause.ENDED
                        || killed.contains(election.account().former()))
                && election.atMs() >= sinceMs;
    }

    private Step start(ClusterView view, BoardLine running, int nodes, BidPanel.Progress progress) {
        if (running != null) {
            boolean waits = view.accounts()
                    .auction(running.auctionId())
                    .filter(account -> account.isCounted() && account.lacksQuorum())
                    .isPresent();
            return new Step(
                    Task.START,
                    State.DONE,
                    running.title()
                            + (waits ? " has too few votes in reach" : " runs on " + Plurals.count(nodes, "node")));
        }
        if (bid && failover != null) {
            return new Step(Task.START, State.DONE, "The auction is over");
        }
        if (progress.starting()) {
            return new Step(Task.START, State.WAITING, "The manager is assigning nodes…");
        }
        if (living(view, Role.INM) == 0 || view.market().list() == null) {
            return new Step(Task.START, State.WAITING, "Waiting for a manager…");
        }
        int missing = view.market().missingFounders(view.alive());
        if (missing > 0) {
            return new Step(Task.START, State.WAITING, "Waiting for " + Plurals.count(missing, "more node"));
        }
        long idle = living(view, Role.IDLE);
        return idle < IDLE_NODES_NEEDED
                ? new Step(Task.START, State.WAITING, "Needs " + IDLE_NODES_NEEDED + " idle nodes, and has " + idle)
                : new Step(Task.START, State.OFFERED, "Put a sample item up for sale");
    }

    private static long living(ClusterView view, Role role) {
        return view.nodes().stream()
                .filter(node -> node.health().isLiving()
                        && node.role() == role
                        && node.status().isMember())
                .count();
    }

    private Step bid(BoardLine running) {
        if (bid) {
            return new Step(Task.BID, State.DONE, "A majority stored your bid");
        }
        return running == null || running.next().chars().noneMatch(Character::isDigit) || running.paused()
                ? new Step(Task.BID, State.WAITING, "The nodes will store it")
                : new Step(Task.BID, State.OFFERED, "Bid " + running.next() + " and watch nodes store it");
    }

    private Step kill(BoardLine running) {
        if (failover != null) {
            return new Step(Task.KILL, State.DONE, failover);
        }
        if (auctioneer == null) {
            String detail = running == null ? "Its followers will elect a new one" : "Waiting for an auctioneer…";
            return new Step(Task.KILL, State.WAITING, detail);
        }
        return whyNoKill.apply(auctioneer).isPresent()
                ? new Step(Task.KILL, State.WAITING, auctioneer.name() + " does not allow faults")
                : new Step(Task.KILL, State.OFFERED, "Crash " + auctioneer.name() + " and watch the election");
    }

    /** Returns whether the guide applies. It does not if this app can kill no node, as in a club's real cluster. */
    boolean isPossible() {
        return possible;
    }

    List<Step> steps() {
        return steps;
    }

    /** Returns the first step that is not done. */
    Optional<Task> current() {
        return steps.stream()
                .filter(step -> step.state() != State.DONE)
                .map(Step::task)
                .findFirst();
    }

    boolean isOffered(Task task) {
        return steps.stream().anyMatch(step -> step.task() == task && step.state() == State.OFFERED);
    }

    /** Returns the node that the last step kills. It is present while that step is offered. */
    Optional<NodeView> auctioneer() {
        return Optional.ofNullable(auctioneer);
    }

    String progress() {
        return steps.stream().filter(step -> step.state() == State.DONE).count() + " of " + Task.values().length
                + " steps done";
    }
}
