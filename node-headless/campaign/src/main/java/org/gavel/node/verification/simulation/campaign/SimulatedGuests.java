package org.gavel.node.verification.simulation.campaign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedReception;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.relay.RelayAnswer;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.Tokens;
import org.gavel.protocol.web.WebGuest;

/**
 * Simulates guests who check in and bid through several web nodes. A phone sends each request to a random node, and
 * repeats it until it has an answer, and often afterwards too. Web nodes crash with bids in flight, and are replaced.
 * In half of the runs, a clerk blocks and unblocks one guest again and again. A {@link SimulatedDesk} works beside
 * them.
 */
final class SimulatedGuests {
    private static final int WEB_NODES = 3;
    private static final int PHONES = 5;
    private static final long THINKS_MS = 2_000;
    private static final long REPEATS_WITHIN_MS = 1_500;
    private static final long CRASHES_WITHIN_MS = 8;
    private static final long BLOCKED_MS = 4_000;
    private static final long UNBLOCKED_MS = 12_000;
    private static final int ATTEMPTS_PER_CRASH = 25;
    /** An auction remembers this many keys of a guest (rules.md), so it forgets none in a run. */
    private static final int KEYS_PER_AUCTION = 32;

    private final World world;
    private final Offers offers;
    private final Coverage coverage;
    private final Consumer<SimulatedClient> onCrash;
    private final SplittableRandom random;
    private final long quietFromMs;
    private final long stopsAtMs;
    private final List<SimulatedWebNode> nodes = new ArrayList<>();
    private final List<Phone> phones = new ArrayList<>();
    private final SimulatedDesk desk;
    private int started;

    /** @param onCrash hears of each web node that this class crashes, and must have it {@link #replace replaced} */
    SimulatedGuests(
            World world,
            RunSpec spec,
            long stopsAtMs,
            Offers offers,
            Coverage coverage,
            Consumer<SimulatedClient> onCrash) {
        this.world = world;
        this.offers = offers;
        this.coverage = coverage;
        this.onCrash = onCrash;
        this.stopsAtMs = stopsAtMs;
        quietFromMs = spec.quietFromMs();
        random = new SplittableRandom(spec.seed() * 79 + 61);
        desk = new SimulatedDesk(
                world,
                spec,
                stopsAtMs,
                coverage,
                request -> send(node -> request.accept(new SimulatedReception(world, node.client()))));
        if (spec.guests()) {
            desk.start();
        }
        for (int i = 0; spec.guests() && i < WEB_NODES; i++) {
            startNode();
        }
        for (int i = 1; spec.guests() && i <= PHONES; i++) {
            Phone phone = new Phone("Guest " + i);
            phones.add(phone);
            world.in(random.nextLong(quietFromMs / 2 + 1), phone::checkIn);
        }
        if (spec.guests() && random.nextBoolean()) {
            blockLater(phones.get(0), true);
        }
    }

    /** Sends the request through a web node's client, so that it meets the same crashes as a bid. */
    private void blockLater(Phone phone, boolean blocked) {
        world.in(1 + random.nextLong(blocked ? UNBLOCKED_MS : BLOCKED_MS), () -> {
            if (world.nowMs() >= stopsAtMs) {
                return;
            }
            if (phone.guest != null) {
                send(node -> node.client()
                        .block(phone.guest, blocked)
                        .thenRun(() -> coverage.count(blocked ? "guests blocked" : "guests unblocked")));
            }
            blockLater(phone, !blocked);
        });
    }

    private void startNode() {
        nodes.add(new SimulatedWebNode(world.newClient("web-" + ++started)));
    }

    /** Replaces a crashed client, or returns false if it is not a web node. */
    boolean replace(SimulatedClient crashed) {
        boolean known = nodes.removeIf(node -> node.client() == crashed);
        if (known) {
            startNode();
        }
        return known;
    }

    /** Returns the auctions from which a phone still awaits an answer. */
    List<String> awaited() {
        return phones.stream()
                .map(phone -> phone.request)
                .filter(Objects::nonNull)
                .filter(request -> request.answer == null)
                .map(request -> request.auctionId)
                .toList();
    }

    private SimulatedWebNode anyNode() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    /** Runs a request on a node, which sometimes crashes before it can answer. */
    private void send(Consumer<SimulatedWebNode> request) {
        SimulatedWebNode node = anyNode();
        node.client().host().execute(() -> request.accept(node));
        if (random.nextInt(ATTEMPTS_PER_CRASH) == 0) {
            world.in(random.nextLong(CRASHES_WITHIN_MS), () -> {
                if (node.client().host().isAlive() && world.nowMs() < quietFromMs) {
                    coverage.count("crash of a web node");
                    node.client().host().crash();
                    onCrash.accept(node.client());
                }
            });
        }
    }

    /** Schedules a repeat, which is often so soon that two nodes have the same request in flight. */
    private void later(Runnable repeat) {
        world.in(1 + random.nextLong(random.nextInt(4) == 0 ? CRASHES_WITHIN_MS : REPEATS_WITHIN_MS), repeat);
    }

    private static final class Request {
        private final String auctionId;
        private final RelayedBid bid;
        private RelayAnswer answer;

        Request(String auctionId, RelayedBid bid) {
            this.auctionId = auctionId;
            this.bid = bid;
        }
    }

    private final class Phone {
        private final String name;
        private final String token;
        private final GuestContact contact = desk.newContact();
        private final Map<String, Integer> keys = new HashMap<>();
        private WebGuest guest;
        private Request request;

        Phone(String name) {
            this.name = name;
            byte[] bytes = new byte[Tokens.BYTES];
            random.nextBytes(bytes);
            token = Tokens.of(bytes);
        }

        void checkIn() {
            if (guest != null && random.nextBoolean()) {
                think();
            } else if (world.nowMs() < stopsAtMs) {
                send(node -> new SimulatedReception(world, node.client())
                        .checkIn(name, token, contact, guest != null)
                        .thenAccept(this::arrive));
                later(this::checkIn);
            }
        }

        private void arrive(WebGuest known) {
            if (guest == null) {
                desk.onArrival(new SimulatedDesk.Arrival(known, token, contact));
            }
            guest = known;
        }

        private void think() {
            world.in(1 + random.nextLong(THINKS_MS), () -> {
                if (world.nowMs() < stopsAtMs) {
                    bid();
                }
            });
        }

        private void bid() {
            List<SimulatedWebNode.Shown> all = anyNode().lots();
            List<SimulatedWebNode.Shown> open =
                    all.stream().filter(shown -> shown.lot().isOpen()).toList();
            List<SimulatedWebNode.Shown> among = random.nextInt(15) == 0 ? all : open;
            SimulatedWebNode.Shown shown = among.isEmpty() ? null : among.get(random.nextInt(among.size()));
            int key = shown == null ? 0 : keys.merge(shown.auctionId(), 1, Integer::sum);
            if (key == 0 || key > KEYS_PER_AUCTION) {
                think();
                return;
            }
            // All guests use the same keys, which an auction must keep apart.
            SaleWord offer = offers.vary(
                    SaleWord.bid(shown.lot().lot(), Math.max(1, shown.lot().minimumCents()), 0));
            request = new Request(shown.auctionId(), relayed(key, offer));
            attempt(request);
        }

        private RelayedBid relayed(long key, SaleWord offer) {
            return new RelayedBid(
                    guest.uid(),
                    name,
                    guest.paddle(),
                    key,
                    offer.bidKind(),
                    offer.lot(),
                    offer.amountCents(),
                    offer.count());
        }

        private void attempt(Request open) {
            send(node -> node.bid(open.auctionId, open.bid).thenAccept(answer -> {
                open.answer = answer;
                count(answer, open.bid);
            }));
            later(() -> {
                if (open.answer == null || random.nextBoolean()) {
                    attempt(open);
                    return;
                }
                if (open.answer.seq() > 0 && random.nextInt(10) == 0) {
                    RelayedBid other =
                            relayed(open.bid.key(), SaleWord.bid(open.bid.lot(), open.bid.cents() + 5_00, 0));
                    send(node -> node.bid(open.auctionId, other).thenAccept(answer -> count(answer, other)));
                }
                think();
            });
        }

        private void count(RelayAnswer answer, RelayedBid bid) {
            if (answer.hasReason(ReasonCode.KEY_REUSED)) {
                coverage.count("guests' reused keys refused");
            } else if (answer.hasReason(ReasonCode.GUEST_BLOCKED)) {
                coverage.count("blocked guests' bids refused");
            } else if (answer.repeated()) {
                coverage.count("guests' repeats answered");
            } else if (answer.hasReason(ReasonCode.SOLD_OUT) || answer.hasReason(ReasonCode.TOO_FEW_LEFT)) {
                coverage.count("guests too late for a fixed price");
            } else {
                coverage.count("guests' purchases of several", answer.accepted() && bid.count() > 1 ? 1 : 0);
                coverage.count("guests' " + bid.kind().type() + (answer.accepted() ? " accepted" : " rejected"));
            }
        }
    }
}
