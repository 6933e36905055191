package org.gavel.desktop.screens.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.testing.FakeLedger;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.money.AmountNotation;
import org.junit.jupiter.api.Test;

/**
 * Measures the CPU time that the app's checkout model needs to find a guest, record a payment and answer all of the
 * screen's questions, at a small and a large event. The build does not run this class.
 */
class CheckoutEntryMeasurement {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int SERVED = 100;
    private static final int ROUNDS = Integer.getInteger("gavel.rounds", 10);

    @Test
    void atTenTimesTheSize() {
        List<Long> smallNs = new ArrayList<>();
        List<Long> largeNs = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            Counter small = new Counter(100);
            Counter large = new Counter(1_000);
            for (int paddle = 1; paddle <= SERVED; paddle++) {
                smallNs.add(small.serve(paddle));
                largeNs.add(large.serve(paddle));
            }
        }
        double smallUs = laterMedianUs(smallNs);
        double largeUs = laterMedianUs(largeNs);
        System.out.printf(
                Locale.ROOT,
                "a payment takes %.0f µs at 100 lots and 200 guests, and %.0f µs at ten times that (%.1f times)%n",
                smallUs,
                largeUs,
                largeUs / smallUs);
    }

    /** Leaves out the first half, which warms up. */
    private static double laterMedianUs(List<Long> ns) {
        return ns.stream().skip(ns.size() / 2).sorted().toList().get(ns.size() / 4) / 1_000.0;
    }

    /** A desk at an event with twice as many guests as lots, where each lot has a buyer of its own. */
    private static final class Counter {
        private final FakeLedger cluster;
        private final CheckoutModel model;
        private List<Object> shown = List.of();

        Counter(int lots) {
            cluster = new FakeLedger(FakeLedger.sale(
                    "live",
                    "€",
                    IntStream.rangeClosed(1, lots)
                            .mapToObj(lot -> FakeLedger.sold("live", "" + lot, lot, "Guest " + lot, 10_00))
                            .toArray(SaleResult.Lot[]::new)));
            List<Changes.Listed> list = IntStream.rangeClosed(1, 2 * lots)
                    .mapToObj(paddle -> new Changes.Listed(paddle, "Guest " + paddle))
                    .toList();
            cluster.ledger().changes().guestList(list).forEach(change -> cluster.append(change, ""));
            LedgerModel source = new LedgerModel(cluster::house, Runnable::run, this::refresh);
            model = new CheckoutModel(
                    source,
                    () -> false,
                    (entry, then) -> {
                        entry.assess(AmountNotation.TERMINAL);
                        then.run();
                    },
                    Runnable::run,
                    this::refresh);
            source.poll(0);
            cluster.answer();
        }

        long serve(int paddle) {
            long beforeNs = THREADS.getCurrentThreadCpuTime();
            model.type("" + paddle);
            model.pay(PaymentMethod.CASH);
            cluster.answer();
            long ns = THREADS.getCurrentThreadCpuTime() - beforeNs;
            assertThat(shown)
                    .anyMatch(one -> one instanceof StyledText it && it.text().startsWith("Recorded"));
            return ns;
        }

        /** Asks what {@link CheckoutScreen} asks after each change. */
        private void refresh() {
            shown = new ArrayList<>(List.of(
                    model.title(),
                    model.warnings(),
                    model.prompt(),
                    model.advice(),
                    model.matches(),
                    model.outcome(),
                    model.isBlocked(),
                    model.unpaidHeading(),
                    model.unpaidTotals(),
                    model.unpaid()));
            shown.add(model.bill());
            for (CheckoutKey key : CheckoutKey.values()) {
                shown.add(model.allows(key));
                shown.add(model.title(key));
            }
        }
    }
}
