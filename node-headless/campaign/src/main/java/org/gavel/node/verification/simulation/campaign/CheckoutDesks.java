package org.gavel.node.verification.simulation.campaign;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.check.LedgerCheck;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerException;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SaleResult;

/**
 * Lets the clients of a run with sales correct lots, name paddles, merge bills, cancel sales, add charges and take
 * payments. Sometimes two clients take the same payment at the same moment.
 */
final class CheckoutDesks {
    private static final long THINKS_MS = 1_500;
    private static final int PADDLES = 6;
    private static final List<String> CURRENCIES = List.of("", "EUR", "JPY");

    private final World world;
    private final Coverage coverage;
    private final LedgerCheck check;
    private final SplittableRandom random;
    private final long stopsAtMs;
    private final Set<String> busy = new HashSet<>();

    CheckoutDesks(World world, RunSpec spec, LedgerCheck check, Coverage coverage) {
        this.world = world;
        this.coverage = coverage;
        this.check = check;
        random = new SplittableRandom(spec.seed() * 89 + 53);
        stopsAtMs = (spec.quietFromMs() + spec.durationMs()) / 2;
        if (spec.sales() > 0) {
            think();
        }
    }

    private void think() {
        world.in(1 + random.nextLong(THINKS_MS), () -> {
            if (world.nowMs() < stopsAtMs) {
                freeClient().ifPresent(this::read);
                think();
            }
        });
    }

    private Optional<SimulatedClient> freeClient() {
        return any(world.clients().stream()
                .filter(one -> one.host().isAlive() && !busy.contains(one.name()))
                .toList());
    }

    private <T> Optional<T> any(List<T> all) {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
    }

    // Each answer is handled in a step of its own, because a future would swallow a violation.
    private void read(SimulatedClient client) {
        busy.add(client.name());
        client.host().execute(() -> client.client()
                .ledger()
                .whenComplete((ledger, failure) -> world.in(0, () -> {
                    busy.remove(client.name());
                    if (failure == null) {
                        check.onLedger(ledger);
                        coverage.count(
                                "bills compared with the model", ledger.bills().size());
                        act(client, ledger);
                    }
                })));
    }

    private void act(SimulatedClient client, Ledger ledger) {
        try {
            choose(ledger).ifPresent(change -> {
                record(client, change);
                if (change instanceof Change.Payment && random.nextBoolean()) {
                    freeClient().ifPresent(second -> record(second, change));
                }
            });
        } catch (LedgerException e) {
            coverage.count("ledger entries refused by the client");
        }
    }

    private Optional<Change> choose(Ledger ledger) {
        Changes changes = ledger.changes();
        Optional<ResultRow> lot =
                any(ledger.rows().stream().filter(one -> one.hammer() != null).toList());
        Optional<Guest> guest = any(ledger.guests());
        Optional<Bill> bill = any(ledger.bills());
        int paddle = 1 + random.nextInt(PADDLES);
        long cents = 50 * (1 + random.nextLong(100));
        String name = "Hall " + random.nextInt(3);
        String currency = any(CURRENCIES).orElseThrow();
        return switch (random.nextInt(18)) {
            case 0 -> lot.map(one -> changes.correct(one.saleId(), one.lot(), paddle, null, null));
            case 1 -> lot.map(one -> changes.correct(one.saleId(), one.lot(), null, null, cents));
            case 2 -> lot.map(one -> changes.voidSale(one.saleId(), one.lot()));
            case 3 -> lot.map(one -> changes.sellToRunnerUp(one.saleId(), one.lot()));
            case 4 -> Optional.of(changes.name(paddle, name));
            case 5 -> guest.map(one -> changes.rename(one, name));
            case 6, 7 -> guest.map(one -> changes.charge(one, "Raffle", cents, currency));
            case 8 -> any(ledger.entries()).map(one -> changes.reverse(one.number()));
            case 9 -> any(ledger.sales()).map(one -> changes.exclude(one.saleId(), random.nextInt(3) == 0));
            case 10 -> bill.map(one -> changes.collect(one.guest()));
            case 11, 12 -> guest.flatMap(one -> any(ledger.guests()).map(other -> changes.merge(one, other)));
            case 13 ->
                any(ledger.sales().stream().filter(SaleResult::finished).toList())
                        .map(one -> changes.cancel(one.saleId()));
            case 14 -> bill.map(one -> changes.pay(one.guest(), PaymentMethod.CARD, cents, one.currency()));
            default -> bill.map(one -> changes.pay(one.guest(), PaymentMethod.CASH));
        };
    }

    private void record(SimulatedClient client, Change change) {
        String reason = check.onSend(change);
        busy.add(client.name());
        client.host().execute(() -> client.client()
                .record(change, reason)
                .whenComplete((ledger, failure) -> world.in(0, () -> {
                    busy.remove(client.name());
                    coverage.count("ledger " + change.getClass().getSimpleName().toLowerCase(Locale.ROOT)
                            + (failure == null ? " recorded" : " refused"));
                    if (failure == null) {
                        check.onAcknowledged(reason, ledger);
                    }
                })));
    }
}
