package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.client.event.Protection;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.identity.Uid;
import org.gavel.testing.Eventually;

/** Runs the steps of {@link EventMeasurement} inside a network namespace, and prints the figures. */
final class EventTrial {
    private static final int PHONES = 100;

    private static final long PATIENCE_MS = 300_000;
    /** Each state is watched for this long after the event has coped with it. */
    private static final long WATCH_MS = Long.getLong("gavel.watchMs", 25_000);

    private static final long SLEEP_MS = Long.getLong("gavel.sleepMs", 120_000);

    private final EventComputers computers;
    private final AuctionHouse desk;
    private final EventBooks books;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> bidders = new ArrayList<>();
    /** Has the wait in milliseconds for each bid that was sent in the current phase. */
    private final Queue<Future<Long>> waits = new ConcurrentLinkedQueue<>();

    private final AtomicInteger accepted = new AtomicInteger();
    /** The mean pause between two bids of one phone. */
    private long bidEveryMs;

    private final CountDownLatch end = new CountDownLatch(1);

    enum Kind {
        MEMORY,
        FAULTS,
        SLOW_FAULTS
    }

    private interface Step {
        void run() throws Exception;
    }

    private EventTrial(EventComputers computers, AuctionHouse desk) {
        this.computers = computers;
        this.desk = desk;
        books = new EventBooks(desk);
    }

    /** Takes a {@link Kind} and an empty folder. */
    public static void main(String[] args) throws Exception {
        try (EventComputers computers = new EventComputers(Path.of(args[1]));
                GavelClient desk = computers.create()) {
            EventTrial trial = new EventTrial(computers, desk);
            try {
                trial.run(Kind.valueOf(args[0]));
            } finally {
                trial.threads.shutdownNow();
            }
        }
    }

    private void run(Kind kind) throws Exception {
        bidEveryMs = Long.getLong("gavel.bidEveryMs", kind == Kind.SLOW_FAULTS ? 60_000 : 10_000);
        until(
                "the page is served",
                () -> !desk.currentWebDirectory().join().urls().isEmpty());
        if (kind == Kind.MEMORY) {
            measureMemory();
            return;
        }
        books.addSales(16, 1_000);
        books.addPhotos(300);
        books.addGuests(1_500);
        joinTheOthers();
        startPhones(EventComputers.ALL.size());
        phase("The phones arrive", () -> {});
        if (kind == Kind.SLOW_FAULTS) {
            computers.slowDown(Integer.getInteger("gavel.percent", 10));
        }
        injectFaults();
        end.countDown();
        for (Future<?> bidder : bidders) {
            bidder.get(PATIENCE_MS, TimeUnit.MILLISECONDS);
        }
        System.out.printf("All %d bills are right.%n", books.closeAndCheck());
    }

    private void measureMemory() throws Exception {
        books.addSales(1, 100);
        books.addPhotos(30);
        books.addGuests(PHONES);
        Thread.sleep(2 * WATCH_MS);
        System.out.printf("One sale: %d MB%n", computers.memoryMb(1));
        startPhones(1);
        phase("The phones arrive", () -> Thread.sleep(WATCH_MS));
        assertThat(computers.memoryMb(1)).isLessThanOrEqualTo(220);
        joinTheOthers();
    }

    private void joinTheOthers() throws Exception {
        computers.join(2);
        long startMs = nowMs();
        computers.join(3);
        long joinedMs = nowMs();
        awaitProtection();
        System.out.printf(
                "The last join took %d ms, and the event was protected %d ms later.%n",
                joinedMs - startMs, nowMs() - joinedMs);
    }

    private void injectFaults() throws Exception {
        phase("All are on", () -> {});
        phase("Desk 2 is off", () -> computers.cutPower(List.of(2)));
        phase("Desk 3 is off, and Desk 2 resumes", () -> {
            computers.cutPower(List.of(3));
            computers.resume(List.of(2));
        });
        phase("Desk 3 returns", () -> {
            computers.resume(List.of(3));
            awaitProtection();
        });
        phase("Desk 1 sleeps", () -> {
            computers.sleep(1);
            Thread.sleep(SLEEP_MS - WATCH_MS);
        });
        phase("Desk 1 wakes", () -> {
            computers.wake(1);
            awaitProtection();
        });
        phase("All lose power, and resume", () -> {
            computers.cutPower(EventComputers.ALL);
            computers.resume(EventComputers.ALL);
            awaitProtection();
        });
    }

    /** Takes a step, requires a charge and the bids to work after it, and prints how long they waited. */
    private void phase(String name, Step step) throws Exception {
        long startMs = nowMs();
        step.run();
        long doneMs = nowMs();
        until("a charge works after: " + name, () -> {
            books.charge();
            return true;
        });
        long chargeMs = nowMs() - doneMs;
        Thread.sleep(WATCH_MS);
        List<Long> waitsMs = new ArrayList<>();
        for (int left = waits.size(); left > 0; left--) {
            waitsMs.add(waits.remove().get(PATIENCE_MS, TimeUnit.MILLISECONDS));
        }
        waitsMs.sort(null);
        assertThat(accepted.getAndSet(0)).as("accepted bids").isGreaterThan(waitsMs.size() / 2);
        System.out.printf(
                "%s: step %d ms, then a charge %d ms; %d bids, median %d ms, p99 %d ms, longest %d ms; Desk 1 has %d MB; load %.1f%n",
                name,
                doneMs - startMs,
                chargeMs,
                waitsMs.size(),
                waitsMs.get(waitsMs.size() / 2),
                waitsMs.get(waitsMs.size() * 99 / 100),
                waitsMs.get(waitsMs.size() - 1),
                computers.memoryMb(1),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    private void startPhones(int computerCount) {
        for (EventBooks.Guest guest : books.guests().subList(0, PHONES)) {
            RoamingPhone phone = new RoamingPhone(guest.token(), 1 + guest.paddle() % computerCount, threads);
            threads.execute(phone::listen);
            bidders.add(threads.submit(() -> keepBidding(phone, guest.paddle())));
        }
    }

    private Void keepBidding(RoamingPhone phone, int paddle) throws Exception {
        SplittableRandom random = new SplittableRandom(paddle);
        while (!end.await(random.nextLong(2 * bidEveryMs), TimeUnit.MILLISECONDS)) {
            EventBooks.Lot lot = books.lots().get(random.nextInt(books.lots().size()));
            Future<Long> wait = threads.submit(() -> {
                long cents = lot.nextCents();
                long sentMs = nowMs();
                if (phone.bid(lot.saleId, lot.number, cents)) {
                    lot.onAccepted(cents, paddle);
                    accepted.incrementAndGet();
                }
                return nowMs() - sentMs;
            });
            waits.add(wait);
            wait.get();
        }
        return null;
    }

    private void awaitProtection() throws Exception {
        until(
                "the event is protected",
                () -> EventHealth.read(desk, new Uid(1), WebAddresses::storedPictures)
                                .join()
                                .protection()
                                .kind()
                        == Protection.Kind.PROTECTED);
    }

    private static void until(String what, Callable<Boolean> condition) throws Exception {
        Eventually.SLOWLY.sees(
                what,
                () -> {
                    try {
                        return condition.call();
                    } catch (CompletionException e) {
                        assertThat(e).hasCauseInstanceOf(ClientException.class);
                        return e.getCause();
                    }
                },
                Boolean.TRUE::equals);
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
