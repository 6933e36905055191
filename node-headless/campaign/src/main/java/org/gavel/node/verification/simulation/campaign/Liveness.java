package org.gavel.node.verification.simulation.campaign;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.node.verification.simulation.check.LedgerCheck;
import org.gavel.node.verification.simulation.check.Violation;
import org.gavel.protocol.auction.AuctionPhase;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;

/**
 * Requires bids, payments and starts to succeed for clients on the machines of the core, while the other machines keep
 * their faults. A request that fails is repeated, as its user would, and the time counts from the first attempt.
 */
final class Liveness {
    /** A leader may fail while the successor of another is being elected, and a hanging disk takes 5 s to notice. */
    static final long BOUND_MS = 20_000;
    /** A start may first be given to faulty nodes, and then lapses after 10 s. */
    static final long START_BOUND_MS = 30_000;
    /** Requests keep coming for this long, so that the faulty machines have time to do whatever they do next. */
    private static final long REQUESTS_MS = 40_000;

    private static final long STEP_MS = 250;
    private static final long THINK_MS_MAX = 4_000;
    private static final long AUCTION_MS = 10_000;
    /** A start needs a manager, an auctioneer and two followers. */
    private static final int START_NODES = 4;

    private static final int FIRST_PADDLE = 100;

    /** A user who wants one thing after the other. */
    private final class User {
        private final String wish;
        private final long boundMs;
        private final Function<SimulatedClient, CompletableFuture<?>> request;
        private SimulatedClient client;
        /** Since when the user has been waiting, or -1. */
        private long sinceMs = -1;

        private long nextAttemptMs;
        private String lastFailure = "no answer";

        User(String wish, long boundMs, Function<SimulatedClient, CompletableFuture<?>> request) {
            this.wish = wish;
            this.boundMs = boundMs;
            this.request = request;
        }

        /** The time of a wish that cannot be met does not count. */
        void step(boolean isPossible) {
            long nowMs = world.nowMs();
            if (!isPossible) {
                sinceMs = -1;
            } else if (sinceMs >= 0 && nowMs - sinceMs > boundMs) {
                throw new Violation(
                        InvariantNames.MAJORITY_PROGRESSES,
                        client + " on " + client.host().process().host() + " has waited " + boundMs / 1_000 + " s for "
                                + wish + " (" + lastFailure + "), although these machines can talk: " + core);
            } else if (nowMs >= nextAttemptMs && (sinceMs >= 0 || nowMs < endMs)) {
                attempt();
            } else if (nextAttemptMs == Long.MAX_VALUE && sinceMs < 0) {
                sinceMs = nowMs;
            }
        }

        /** A client that is new has to find the leaders, and one that was there before has to find their successors. */
        private void attempt() {
            if (client == null || sinceMs < 0 && random.nextBoolean()) {
                if (client != null) {
                    client.host().crash();
                }
                client = world.newClientOn("core-client-" + ++clients, FaultDriver.pick(core, random));
            }
            sinceMs = sinceMs < 0 ? world.nowMs() : sinceMs;
            nextAttemptMs = Long.MAX_VALUE;
            client.host().execute(() -> request.apply(client).whenComplete((result, failure) -> onAnswer(failure)));
        }

        private void onAnswer(Throwable failure) {
            nextAttemptMs = world.nowMs() + (failure == null ? random.nextLong(THINK_MS_MAX) : STEP_MS);
            lastFailure = failure == null ? "no answer" : failure.getMessage();
            if (failure == null) {
                coverage.count("liveness: " + wish.replaceFirst(" in .*", ""));
                sinceMs = -1;
            }
        }
    }

    private final World world;
    private final Tolerance tolerance;
    private final LedgerCheck ledger;
    private final Coverage coverage;
    private final SplittableRandom random;
    private final List<String> core;
    private final long endMs;
    /** The auctions that had no quorum in the core when the faults began. Nothing is promised for them. */
    private final List<String> excused;

    private final Map<String, User> bidders = new LinkedHashMap<>();
    private final User payer = new User("a payment", BOUND_MS, this::pay);
    private final User seller = new User("a start", START_BOUND_MS, this::start);
    private int clients;
    private int payments;
    private int starts;

    /** Injects the permanent faults. */
    Liveness(World world, long seed, Tolerance tolerance, LedgerCheck ledger, Coverage coverage) {
        this.world = world;
        this.tolerance = tolerance;
        this.ledger = ledger;
        this.coverage = coverage;
        random = new SplittableRandom(seed * 131 + 17);
        core = new LastingFaults(world, tolerance, coverage, random.split()).inject();
        endMs = world.nowMs() + REQUESTS_MS;
        excused = world.livingNodes().stream()
                .flatMap(node -> node.inside().auctions().stream())
                .map(AuctionGroup::auctionId)
                .distinct()
                .filter(auctionId -> !tolerance.isAuctionAlive(auctionId, coreNodes()))
                .toList();
        coverage.count("liveness: auctions without a quorum in the core", excused.size());
    }

    /** Runs the world until the users have had all their answers, and throws if one has to wait too long. */
    void require() {
        while (world.nowMs() < endMs || isAnybodyWaiting()) {
            Map<String, Boolean> running = runningAuctions();
            running.forEach((auctionId, isSale) -> bidders.computeIfAbsent(
                    auctionId, id -> new User("a bid in " + id, BOUND_MS, client -> bid(client, id, isSale))));
            bidders.forEach((auctionId, bidder) -> bidder.step(running.containsKey(auctionId)));
            payer.step(coreNodes().stream() // Only the clerks of a sale may use a desk that is closed.
                    .map(SimulatedNode::inside)
                    .noneMatch(node -> node.isMember()
                            && node.ringState().event().checkoutDesk().isClosed()));
            seller.step(
                    coreNodes().stream().filter(node -> node.inside().hasRoom()).count() >= START_NODES);
            world.run(STEP_MS);
        }
    }

    private boolean isAnybodyWaiting() {
        List<User> users = new ArrayList<>(bidders.values());
        users.addAll(List.of(payer, seller));
        return users.stream().anyMatch(user -> user.sinceMs >= 0);
    }

    List<SimulatedNode> coreNodes() {
        return world.livingNodes().stream()
                .filter(node -> core.contains(node.machine()))
                .toList();
    }

    /** Returns the auctions that a node of the core knows to be running, and whether each is a sale of many lots. */
    private Map<String, Boolean> runningAuctions() {
        Map<String, Boolean> running = new LinkedHashMap<>();
        coreNodes().stream()
                .flatMap(node -> node.inside().auctions().stream())
                .filter(replica -> !excused.contains(replica.auctionId()))
                .filter(replica -> replica.machine().state().phase() == AuctionPhase.RUNNING)
                .forEach(replica -> running.put(
                        replica.auctionId(), replica.machine().state().isSale()));
        return running;
    }

    /** A bid that is too low is committed like any other, and leaves the price to the other clients. */
    private static CompletableFuture<?> bid(SimulatedClient client, String auctionId, boolean isSale) {
        return isSale ? client.say(auctionId, SaleWord.bid("1", 1, 0)) : client.bid(auctionId, 1);
    }

    /** Takes the items from the end of the catalogue, which the other clients do not reach. */
    private CompletableFuture<?> start(SimulatedClient client) {
        List<Item> items = world.settings().items();
        return client.start(items.get(Math.floorMod(- ++starts, items.size())).id(), AUCTION_MS);
    }

    private CompletableFuture<?> pay(SimulatedClient client) {
        int paddle = FIRST_PADDLE + ++payments;
        String guest = Integer.toString(paddle);
        return client.client()
                .ledger()
                .thenCompose(read -> record(client, read.changes().name(paddle, "Guest " + paddle)))
                .thenCompose(read -> record(client, read.changes().charge(read.guest(guest), "Raffle", 5_00, "EUR")))
                .thenCompose(read -> record(client, read.changes().pay(read.guest(guest), PaymentMethod.CASH)));
    }

    private CompletableFuture<Ledger> record(SimulatedClient client, Change change) {
        String reason = ledger.onSend(change);
        CompletableFuture<Ledger> recorded = client.client().record(change, reason);
        // The check runs in a step of its own, because a future would swallow a violation.
        recorded.thenAccept(read -> world.in(0, () -> ledger.onAcknowledged(reason, read)));
        return recorded;
    }
}
