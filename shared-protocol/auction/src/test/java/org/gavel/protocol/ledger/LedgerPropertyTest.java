package org.gavel.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Plays random evenings, and compares the bills after each step with accounts that are kept by paddle alone. */
class LedgerPropertyTest {
    private static final List<String> SALES = List.of("live", "silent", "tokyo");
    private static final List<String> CURRENCIES = List.of("EUR", "EUR", "JPY");
    private static final int PADDLES = 5;

    private record Sold(int sale, int paddle, long cents) {}

    @Test
    void shouldAgreeWithAccountsKeptByPaddle() {
        for (int seed = 1; seed <= 60; seed++) {
            Accounts accounts = new Accounts(new Random(seed));
            for (int step = 0; step < 50; step++) {
                accounts.step();
                Map<String, Long> actual = new TreeMap<>();
                accounts.evening.ledger().bills().stream()
                        .filter(bill -> bill.balanceCents() != 0)
                        .forEach(bill -> assertThat(actual.put(
                                        bill.guest().paddle() + Amount.currencyKey(bill.currency()),
                                        bill.balanceCents()))
                                .isNull());
                assertThat(actual).as("seed %d, step %d", seed, step).isEqualTo(accounts.balances());
            }
        }
    }

    private static final class Accounts {
        private final Random random;
        private final Evening evening =
                new Evening().sale("live", "€", 100).sale("silent", "eur", 0).sale("tokyo", "¥", 0);
        private final Map<String, Sold> lots = new HashMap<>();
        private final Map<String, Long> others = new HashMap<>();
        private final Set<Integer> excluded = new HashSet<>();

        Accounts(Random random) {
            this.random = random;
        }

        void step() {
            int sale = random.nextInt(SALES.size());
            String saleId = SALES.get(sale);
            String lot = Integer.toString(random.nextInt(3));
            int paddle = 1 + random.nextInt(PADDLES);
            long cents = 100 * (1 + random.nextInt(3));
            boolean knockedDown = lots.containsKey(saleId + lot);
            switch (random.nextInt(9)) {
                case 0 -> evening.record(evening.changes().name(paddle, "Name " + random.nextInt(3)));
                case 1 -> {
                    if (knockedDown) {
                        evening.record(evening.changes().correct(saleId, lot, paddle, null, cents));
                        lots.put(saleId + lot, new Sold(sale, paddle, cents));
                    }
                }
                case 2 -> {
                    if (knockedDown && lots.get(saleId + lot).cents > 0) {
                        evening.record(evening.changes().voidSale(saleId, lot));
                        lots.put(saleId + lot, new Sold(sale, paddle, 0));
                    }
                }
                case 3 -> charge(paddle, cents, CURRENCIES.get(sale));
                case 4 -> pay(paddle);
                case 5 -> {
                    evening.record(evening.changes().exclude(saleId, !excluded.remove(sale) && excluded.add(sale)));
                }
                default -> {
                    evening.sell(saleId, lot, paddle, "", cents);
                    lots.put(saleId + lot, new Sold(sale, paddle, cents));
                }
            }
        }

        private void charge(int paddle, long cents, String currency) {
            if (!evening.ledger().guests(paddle).isEmpty()) {
                evening.record(evening.changes().charge(evening.guest("" + paddle), "Tea", cents, currency));
                others.merge(paddle + currency, cents, Long::sum);
            }
        }

        private void pay(int paddle) {
            Map<String, Long> due = balances();
            due.keySet().removeIf(key -> !key.startsWith("" + paddle));
            if (!due.isEmpty()) {
                evening.record(evening.changes().pay(evening.guest("" + paddle), PaymentMethod.CASH));
                due.forEach((key, cents) -> others.merge(key, -cents, Long::sum));
            }
        }

        Map<String, Long> balances() {
            Map<String, Long> balances = new TreeMap<>(others);
            lots.values().stream()
                    .filter(one -> !excluded.contains(one.sale))
                    .forEach(one -> balances.merge(
                            one.paddle + CURRENCIES.get(one.sale),
                            one.cents * (one.sale == 0 ? 11 : 10) / 10,
                            Long::sum));
            balances.values().removeIf(cents -> cents == 0);
            return balances;
        }
    }
}
