package org.gavel.node.verification.simulation.campaign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.gavel.node.verification.simulation.SimulatedReception;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.Tokens;
import org.gavel.protocol.web.WebGuest;

/**
 * Simulates the reception desk and the guests who come to it. It closes and opens check-in, lets latecomers try,
 * changes and reads contact details, and renews short codes, while guests sign in with their own, old and others'
 * codes.
 */
final class SimulatedDesk {
    private static final long THINKS_MS = 1_500;
    private static final int ACTIONS = 8;

    /** A guest who has checked in. */
    record Arrival(WebGuest guest, String token, GuestContact contact) {}

    private final World world;
    private final Coverage coverage;
    private final SplittableRandom random;
    private final Consumer<Consumer<SimulatedReception>> send;
    private final long closesFromMs;
    private final long stopsAtMs;
    private final List<Arrival> arrivals = new ArrayList<>();
    private final Map<Integer, List<ShortCode>> codes = new HashMap<>();
    /** Says whether the last change of check-in may still be answered. */
    private BooleanSupplier isChanging = () -> false;

    private boolean closed;
    private int contacts;

    /** @param send runs a request on some web node, which may crash before it can answer */
    SimulatedDesk(
            World world, RunSpec spec, long stopsAtMs, Coverage coverage, Consumer<Consumer<SimulatedReception>> send) {
        this.world = world;
        this.coverage = coverage;
        this.send = send;
        this.stopsAtMs = stopsAtMs;
        closesFromMs = spec.quietFromMs() / 2;
        random = new SplittableRandom(spec.seed() * 107 + 71);
    }

    /** Returns contact details that nobody else has. */
    GuestContact newContact() {
        return new GuestContact("", "guest" + ++contacts + "@example.org");
    }

    void onArrival(Arrival arrival) {
        arrivals.add(arrival);
    }

    void start() {
        world.in(1 + random.nextLong(THINKS_MS), () -> {
            if (world.nowMs() < stopsAtMs) {
                if (!arrivals.isEmpty()) {
                    send.accept(this::act);
                }
                start();
            }
        });
    }

    private void act(SimulatedReception node) {
        Arrival arrival = anyOf(arrivals);
        int paddle = arrival.guest().paddle();
        switch (random.nextInt(ACTIONS)) {
            case 0 -> changeCheckIn(node);
            case 1 -> tryLate(node);
            case 2 ->
                node.setContact(paddle, newContact())
                        .thenCompose(done -> node.readContacts())
                        .thenRun(() -> coverage.count("contact details changed and read"));
            case 3 -> node.renewShortCode(paddle, this::newToken).thenRun(() -> coverage.count("short codes renewed"));
            case 4, 5 ->
                node.ownShortCode(paddle, arrival.token(), ShortCode.from(newToken()))
                        .thenAccept(
                                code -> code.ifPresent(codes.computeIfAbsent(paddle, any -> new ArrayList<>())::add));
            default -> signIn(node, paddle);
        }
    }

    private void changeCheckIn(SimulatedReception node) {
        if (world.nowMs() >= closesFromMs && !isChanging.getAsBoolean()) {
            boolean closes = !closed;
            CompletableFuture<Void> change = node.setCheckInClosed(closes);
            isChanging = () -> !change.isDone() && node.isAlive();
            change.thenRun(() -> {
                closed = closes;
                coverage.count(closes ? "check-in closed" : "check-in opened");
            });
        }
    }

    private void tryLate(SimulatedReception node) {
        if (closed) {
            node.checkIn("Latecomer", newToken(), newContact(), false)
                    .whenComplete((guest, failure) ->
                            coverage.count("late check-ins refused", SimulatedReception.isRefusal(failure) ? 1 : 0));
            Arrival known = anyOf(arrivals);
            node.checkIn(known.guest().name(), known.token(), known.contact(), true);
        }
    }

    /** Mostly uses a code that this paddle has had, and sometimes another guest's. */
    private void signIn(SimulatedReception node, int paddle) {
        int owner = random.nextInt(4) == 0 ? anyOf(arrivals).guest().paddle() : paddle;
        if (codes.containsKey(owner) && !codes.get(owner).isEmpty()) {
            node.signIn(paddle, anyOf(codes.get(owner)), newToken())
                    .thenAccept(done -> coverage.count(done ? "sign-ins by short code" : "wrong short codes refused"));
        }
    }

    private <T> T anyOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private String newToken() {
        byte[] bytes = new byte[Tokens.BYTES];
        random.nextBytes(bytes);
        return Tokens.of(bytes);
    }
}
