package org.gavel.node.verification.simulation.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.node.server.state.event.LedgerEntries;
import org.gavel.node.verification.simulation.OperationObserver;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.GrandTotal;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SaleResult;

/**
 * Checks that each acknowledged entry of the ledger is kept exactly once, that no bill is paid by two desks, and that
 * every bill that a client sees equals that of the {@link ReferenceLedger}. Each entry is recognised by its unique
 * reason.
 */
public final class LedgerCheck implements OperationObserver {
    /** An acknowledged entry may take this long to reach every member of the ring. */
    private static final long SETTLED_MS = 5_000;

    private final World world;
    private final Map<String, Change> sent = new HashMap<>();
    private final Map<String, Long> acknowledgedAtMs = new LinkedHashMap<>();
    private final Map<String, SaleInfo> finished = new HashMap<>();
    private final List<LedgerEntry> known = new ArrayList<>();

    private boolean suspended;

    public LedgerCheck(World world) {
        this.world = world;
        world.observe(this);
    }

    @Override
    public void onSale(String process, SaleInfo sale) {
        if (sale.phase() == SalePhase.FINISHED) {
            finished.putIfAbsent(sale.saleId(), sale);
        }
    }

    /** Stops comparing ledgers, because the world has two histories. */
    public void suspend() {
        suspended = true;
    }

    /** Returns the acknowledged entries that this ledger lacks. */
    public List<String> missingFrom(Ledger ledger, long readAtMs) {
        return acknowledgedAtMs.keySet().stream()
                .filter(reason -> acknowledgedAtMs.get(reason) < readAtMs)
                .filter(reason ->
                        ledger.entries().stream().noneMatch(one -> one.reason().equals(reason)))
                .toList();
    }

    /** Notes a change that is about to be sent, and returns the reason to send with it. */
    public String onSend(Change change) {
        String reason = "(request " + (sent.size() + 1) + ")";
        sent.put(reason, change);
        return reason;
    }

    /** Checks the ledger with which an entry was acknowledged. */
    public void onAcknowledged(String reason, Ledger ledger) {
        acknowledgedAtMs.put(reason, world.nowMs());
        onLedger(ledger);
        if (ledger.entries().stream().noneMatch(one -> one.reason().equals(reason))) {
            throw new Violation(InvariantNames.ENTRY_KEPT, reason + " was acknowledged with a ledger that lacks it");
        }
    }

    /** Checks a ledger that a client has received. */
    public void onLedger(Ledger ledger) {
        if (suspended) {
            return;
        }
        for (int i = 0; i < ledger.entries().size(); i++) {
            LedgerEntry entry = ledger.entries().get(i);
            if (i == known.size()) {
                checkNew(entry);
                known.add(entry);
            } else if (!known.get(i).equals(entry)) {
                throw new Violation(InvariantNames.ENTRY_KEPT, "clients saw both " + known.get(i) + " and " + entry);
            }
        }
        ledger.sales().stream()
                .filter(one -> one.finished() && finished.containsKey(one.saleId()))
                .forEach(this::checkSale);
        List<ReferenceLedger.Account> expected =
                ReferenceLedger.bills(ledger.sales(), ledger.entries(), ledger.checkedIn());
        List<ReferenceLedger.Account> actual =
                ledger.bills().stream().map(LedgerCheck::account).toList();
        if (actual.size() != expected.size() || !actual.containsAll(expected)) {
            throw new Violation(
                    InvariantNames.BILLS_RIGHT,
                    "the bills are " + actual + ", but should be " + expected + " after " + ledger.entries());
        }
        ledger.grandTotals().forEach(total -> checkTotal(total, expected));
    }

    /** What was raised, less what was paid, must be what the model's bills still show. */
    private static void checkTotal(GrandTotal total, List<ReferenceLedger.Account> bills) {
        long balanceCents = bills.stream()
                .filter(one -> one.currency().equals(total.currency()))
                .mapToLong(ReferenceLedger.Account::balanceCents)
                .sum();
        long paidCents = total.paidByMethod().values().stream().reduce(0L, Long::sum);
        if (total.raisedCents() - paidCents != balanceCents
                || total.dueCents() - total.refundDueCents() != balanceCents) {
            throw new Violation(InvariantNames.BILLS_RIGHT, total + " does not match the bills " + bills);
        }
    }

    private void checkNew(LedgerEntry entry) {
        if (!entry.change().equals(sent.get(entry.reason()))
                || known.stream().anyMatch(one -> one.reason().equals(entry.reason()))) {
            throw new Violation(InvariantNames.ENTRY_KEPT, entry + " is a repeat, or is not what a client sent");
        }
        if (entry.change() instanceof Change.Payment payment) {
            for (LedgerEntry earlier : known) {
                if (earlier.number() > payment.seen()
                        && earlier.change() instanceof Change.Payment other
                        && other.guest().id().equals(payment.guest().id())
                        && known.stream().noneMatch(one -> ReferenceLedger.reverses(one, earlier))) {
                    throw new Violation(InvariantNames.BILLS_RIGHT, entry + " pays the same bill as " + earlier);
                }
            }
        }
    }

    private void checkSale(SaleResult sale) {
        List<String> heard = finished.get(sale.saleId()).lots().stream()
                .flatMap(LedgerCheck::sold)
                .toList();
        List<String> billed = sale.lots().stream()
                .filter(one -> one.winner() != null)
                .map(one -> one.lot() + " " + one.winner().bidder().id() + " "
                        + one.winner().priceCents())
                .toList();
        if (!billed.equals(heard)) {
            throw new Violation(
                    InvariantNames.BILLS_RIGHT, sale.saleId() + " sold " + heard + ", but the ledger has " + billed);
        }
    }

    private static Stream<String> sold(LotInfo lot) {
        if (lot.hasFixedPrice()) {
            return lot.fixedPrice().asBought().stream()
                    .map(one -> one.lot() + " " + one.bidder() + " " + one.priceCents());
        }
        return lot.isSold()
                ? Stream.of(lot.lot() + " " + lot.highBidder().id() + " " + lot.priceCents())
                : Stream.empty();
    }

    static ReferenceLedger.Account account(Bill bill) {
        Stream<Integer> entries = Stream.concat(
                bill.extras().stream().map(Bill.Extra::entry),
                bill.payments().stream().map(Bill.Paid::entry));
        return new ReferenceLedger.Account(
                bill.guest().name().toLowerCase(Locale.ROOT),
                Set.copyOf(bill.guest().paddles()),
                bill.currency(),
                Stream.concat(bill.purchases().stream().map(ResultRow::address), entries.map(one -> "entry " + one))
                        .sorted()
                        .toList(),
                bill.balanceCents());
    }

    /**
     * Checks the ledger of every member of the ring. Call this once the faults have ended.
     *
     * @return the number of acknowledged entries that were checked
     */
    public int judge() {
        acknowledgedAtMs.values().removeIf(atMs -> world.nowMs() - atMs < SETTLED_MS);
        for (SimulatedNode node : world.livingNodes()) {
            if (node.inside().isMember()) {
                List<String> stored = stored(node);
                for (String reason : sent.keySet()) {
                    long times =
                            stored.stream().filter(one -> one.contains(reason)).count();
                    if (times > 1 || times == 0 && acknowledgedAtMs.containsKey(reason)) {
                        throw new Violation(
                                InvariantNames.ENTRY_KEPT, node + " has " + reason + " " + times + " times");
                    }
                }
            }
        }
        return acknowledgedAtMs.size();
    }

    private static List<String> stored(SimulatedNode node) {
        List<String> stored = new ArrayList<>();
        if (node.inside().ringState() != null) {
            LedgerEntries entries = node.inside().ringState().event().ledger();
            while (stored.size() < entries.size()) {
                entries.page(stored.size()).forEach(one -> stored.add(one.toString()));
            }
        }
        return stored;
    }
}
