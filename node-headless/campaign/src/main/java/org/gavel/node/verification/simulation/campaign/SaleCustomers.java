package org.gavel.node.verification.simulation.campaign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.gavel.node.verification.simulation.Operation;
import org.gavel.node.verification.simulation.OperationObserver;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.identity.Uid;

/**
 * Simulates the clients of multi-lot sales. Each sale has an organiser, who is also its clerk, and the bidders join
 * every sale. A client that crashes is replaced by a new process with the same identity.
 *
 * <p>A run without sales has no such clients and uses none of their random numbers.
 */
final class SaleCustomers implements OperationObserver {
    private static final long UIDS = 0xC1E4_0000_0000_0000L;
    private static final long CLERK_THINKS_MS = 700;
    private static final long BIDDER_THINKS_MS = 2_000;
    private static final long THINKS_MS_MIN = 100;
    private static final int IN_FLIGHT_MAX = 6;
    /** This long before the end of the run, every client requests the results of the sales again. */
    private static final long ASK_AGAIN_MS = 6_000;

    /** The consecutive sales that one organiser runs under one name. */
    private static final class SaleSeries {
        private String name;
        /** The current sale, or null if there is none. */
        private String saleId;

        private boolean asked;
    }

    /** A participant, independent of the client process that currently represents it. */
    private record Person(String name, Uid uid, SplittableRandom random, ClerkBehaviour behaviour, SaleSeries series) {}

    private final World world;
    private final long stopsAtMs;
    private final long startsUntilMs;
    private final Offers offers;
    private final Coverage coverage;
    private final Map<String, Person> people = new HashMap<>();
    private final Set<String> sales = new HashSet<>();
    private final Map<String, Set<String>> joined = new HashMap<>();
    /** Each client's latest view of each sale. */
    private final Map<String, Map<String, SaleInfo>> views = new HashMap<>();

    private int clientCount;

    SaleCustomers(World world, RunSpec spec, long stopsAtMs, Offers offers, Coverage coverage) {
        this.world = world;
        this.stopsAtMs = stopsAtMs;
        this.offers = offers;
        this.coverage = coverage;
        startsUntilMs = spec.quietFromMs();
        SplittableRandom random = new SplittableRandom(spec.seed() * 97 + 41);
        if (spec.sales() > 0) {
            world.observe(this);
            world.at(spec.durationMs() - ASK_AGAIN_MS, this::askAgain);
        }
        for (int i = 1; i <= spec.sales(); i++) {
            SaleSeries series = new SaleSeries();
            series.name = "evening" + i;
            SplittableRandom own = random.split();
            open(new Person("clerk-" + i, new Uid(UIDS + i), own, new ClerkBehaviour(own), series));
        }
        for (int i = 1; spec.sales() > 0 && i <= spec.clients(); i++) {
            open(new Person("bidder-" + i, new Uid(UIDS + 1_000 + i), random.split(), null, null));
        }
    }

    private void open(Person person) {
        SimulatedClient client = world.newClient(person.name() + "." + ++clientCount, person.uid());
        people.put(client.name(), person);
        joined.put(client.name(), new HashSet<>());
        views.put(client.name(), new LinkedHashMap<>());
        think(client, person);
    }

    /** Replaces a crashed client, or returns false if it is not one of these clients. */
    boolean replace(SimulatedClient crashed) {
        Person person = people.remove(crashed.name());
        if (person == null) {
            return false;
        }
        if (person.series() != null && person.series().asked) {
            person.series().name += "b"; // A sale with the old name may or may not have started.
            person.series().asked = false;
        }
        open(person);
        return true;
    }

    // ---------------------------------------------------------------- actions

    private void think(SimulatedClient client, Person person) {
        world.in(
                THINKS_MS_MIN
                        + person.random().nextLong(person.behaviour() == null ? BIDDER_THINKS_MS : CLERK_THINKS_MS),
                () -> {
                    if (client.host().isAlive() && world.nowMs() < stopsAtMs) {
                        if (client.unanswered() < IN_FLIGHT_MAX) {
                            client.host().execute(() -> act(client, person));
                        }
                        think(client, person);
                    }
                });
    }

    private void act(SimulatedClient client, Person person) {
        for (String saleId : sales) {
            if (joined.get(client.name()).add(saleId)) {
                client.join(saleId);
                return;
            }
        }
        if (person.series() != null) {
            actAsClerk(client, person);
            return;
        }
        List<SaleInfo> running = views.get(client.name()).values().stream()
                .filter(sale -> sale.phase() != SalePhase.FINISHED)
                .toList();
        if (!running.isEmpty()) {
            bid(client, running.get(person.random().nextInt(running.size())), person.random());
        }
    }

    private void actAsClerk(SimulatedClient client, Person person) {
        SaleSeries series = person.series();
        SaleInfo sale = series.saleId == null ? null : views.get(client.name()).get(series.saleId);
        if (series.saleId == null || sale != null && sale.phase() == SalePhase.FINISHED) {
            if (!series.asked && world.nowMs() < startsUntilMs) {
                series.asked = true;
                series.saleId = null;
                client.startSale(person.behaviour().request(series.name));
            }
        } else if (sale != null) {
            offers.fixedPrices()
                    .clerksExtra(sale, client.host().wallClockMs())
                    .ifPresent(extra -> client.say(sale.saleId(), extra));
            do {
                SaleWord command = person.behaviour().next(sale);
                if (command != null) {
                    client.say(series.saleId, offers.vary(command));
                }
            } while (person.behaviour().isInAHurry());
        }
    }

    private void bid(SimulatedClient client, SaleInfo sale, SplittableRandom random) {
        List<LotInfo> open = sale.lots().stream().filter(LotInfo::isOpen).toList();
        List<LotInfo> among = open.isEmpty() || random.nextInt(20) == 0 ? sale.lots() : open;
        if (random.nextInt(40) == 0) {
            client.leave(sale.saleId());
        } else if (!among.isEmpty()) {
            LotInfo lot = among.get(random.nextInt(among.size()));
            long above = random.nextInt(8) == 0 ? random.nextLong(30_00) : 0;
            long cents = Math.max(1, lot.minimumCents() + above - (random.nextInt(10) == 0 ? 1 : 0));
            client.say(sale.saleId(), offers.vary(SaleWord.bid(lot.lot(), cents, 0)));
        }
    }

    /** Requests every sale again. A late client, or one that missed the result, must receive the same result. */
    private void askAgain() {
        SimulatedClient late = world.newClient("late");
        List<SimulatedClient> all = new ArrayList<>(world.clients().stream()
                .filter(c -> c.host().isAlive() && people.containsKey(c.name()))
                .toList());
        all.add(late);
        all.forEach(client -> sales.forEach(saleId -> client.host().execute(() -> client.askForSale(saleId))));
    }

    // ---------------------------------------------------------------- responses

    @Override
    public void onOk(Operation operation, Object result) {
        if (operation.kind() == Operation.Kind.SALE) {
            sales.add(((StartResult) result).auctionId());
            Person organiser = people.get(operation.process());
            if (organiser != null) {
                organiser.series().asked = false;
                organiser.series().saleId = ((StartResult) result).auctionId();
            }
        }
    }

    @Override
    public void onFail(Operation operation, String reason) {
        onInfo(operation, reason);
    }

    @Override
    public void onInfo(Operation operation, String reason) {
        Person organiser = people.get(operation.process());
        if (operation.kind() == Operation.Kind.SALE && organiser != null) {
            coverage.count("sale refused");
            organiser.series().asked = false;
        }
    }

    @Override
    public void onSale(String process, SaleInfo sale) {
        if (views.containsKey(process)) {
            SaleInfo before = views.get(process).put(sale.saleId(), sale);
            if (sale.phase() == SalePhase.FINISHED && (before == null || before.phase() != SalePhase.FINISHED)) {
                coverage.count("sale heard to its end");
                coverage.count(
                        "lots sold",
                        sale.lots().stream().filter(LotInfo::isSold).count());
                sale.lots().stream()
                        .filter(LotInfo::hasFixedPrice)
                        .map(LotInfo::fixedPrice)
                        .forEach(offer -> {
                            coverage.count("purchases at a fixed price", offer.sold());
                            coverage.count("lots sold out", offer.isSoldOut() ? 1 : 0);
                        });
            }
        }
    }

    /** Lets a client join again, which it may do only after its subscription has ended. */
    @Override
    public void onEnd(String process, String auctionId, boolean failed) {
        SaleInfo last = views.getOrDefault(process, Map.of()).get(auctionId);
        if (last != null && last.phase() != SalePhase.FINISHED) {
            joined.get(process).remove(auctionId);
        }
    }
}
