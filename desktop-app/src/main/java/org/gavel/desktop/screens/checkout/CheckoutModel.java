package org.gavel.desktop.screens.checkout;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.node.client.prompts.Entry;
import org.gavel.node.client.prompts.LedgerChanges;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.LedgerException;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.ledger.SaleResult;

/** The state of one checkout desk: the guest at the counter, the entries in flight and those that can be undone. */
final class CheckoutModel {
    /** A guest in a list. */
    record GuestRow(Bidder key, String paddle, String name, String due) {
        static GuestRow of(Guest guest, List<Bill> bills) {
            return new GuestRow(
                    guest.reference(),
                    guest.paddles().isEmpty() ? "" : Integer.toString(guest.paddle()),
                    guest.allNames(),
                    bills.stream()
                            .filter(bill -> bill.balanceCents() != 0)
                            .map(bill -> BillView.money(bill, bill.balanceCents()))
                            .collect(Collectors.joining(", ")));
        }
    }

    private final LedgerModel source;
    private final BooleanSupplier readOnly;
    private final BiConsumer<Entry, Runnable> confirm;
    private final Consumer<Runnable> withName;
    private final Runnable onChange;
    private final OpenBalances balances = new OpenBalances();
    private final List<Change> pending = new ArrayList<>();
    /** The numbers of this desk's entries, newest first. */
    private final Deque<Integer> ownEntries = new ArrayDeque<>();

    private String typed = "";
    /** The guest who was picked from a list or served, or null. The choice outlasts a change of name. */
    private Bidder chosen;

    private int highlighted;
    private StyledText outcome = StyledText.NONE;
    /** Whether the outcome is a failure, which the answer to another entry in flight must not replace. */
    private boolean failed;
    /** The failure of the cluster that the outcome describes, or null. */
    private Throwable cause;

    /**
     * @param confirm runs an action unless its entry has a doubt that the cashier does not confirm
     * @param withName runs an action once the cashier has a name, and not at all if the cashier declines to give one
     */
    CheckoutModel(
            LedgerModel source,
            BooleanSupplier readOnly,
            BiConsumer<Entry, Runnable> confirm,
            Consumer<Runnable> withName,
            Runnable onChange) {
        this.source = source;
        this.readOnly = readOnly;
        this.confirm = confirm;
        this.withName = withName;
        this.onChange = onChange;
    }

    private Ledger ledger() {
        return source.ledger();
    }

    /** Forgets everything, because the window shows another cluster. */
    void reset() {
        pending.clear();
        ownEntries.clear();
        outcome = StyledText.NONE;
        cause = null;
        type("");
    }

    // ---------------------------------------------------------------- finding the guest

    void type(String text) {
        typed = text;
        chosen = null;
        highlighted = 0;
        onChange.run();
    }

    void move(int rows) {
        highlighted = Math.max(0, Math.min(matches().size() - 1, highlighted + rows));
        onChange.run();
    }

    int highlighted() {
        return highlighted;
    }

    void chooseHighlighted() {
        if (guest() == null && highlighted < matches().size()) {
            choose(matches().get(highlighted));
        }
    }

    void choose(GuestRow row) {
        chosen = row.key();
        onChange.run();
    }

    /** Returns the guest at the counter, or null if no guest or several guests match. */
    Guest guest() {
        if (chosen != null && ledger().guest(chosen).isPresent()) {
            return ledger().guest(chosen).get();
        }
        List<Guest> found = GuestSearch.find(ledger(), typed);
        return found.size() == 1 ? found.get(0) : null;
    }

    /** Returns the typed paddle if nobody holds it. */
    OptionalInt unknownPaddle() {
        return guest() == null && matches().isEmpty() ? GuestSearch.paddle(typed) : OptionalInt.empty();
    }

    List<GuestRow> matches() {
        return GuestSearch.find(ledger(), typed).stream()
                .map(guest -> GuestRow.of(guest, ledger().bills(guest)))
                .toList();
    }

    /** Returns the heading that stands in place of a bill. */
    String prompt() {
        int count = matches().size();
        OptionalInt paddle = GuestSearch.paddle(typed);
        if (typed.isBlank()) {
            return "Who is next?";
        } else if (count == 0) {
            return paddle.isPresent() ? "Nobody has paddle " + paddle.getAsInt() : "No guest matches";
        }
        return paddle.isPresent()
                ? "Paddle " + paddle.getAsInt() + " belongs to " + count + " guests. Which one is here?"
                : count + " guests match";
    }

    String advice() {
        return unknownPaddle().isPresent() && canWrite()
                ? "Check the number, or press " + CheckoutKey.NAME.keyName() + " to give this paddle to a guest."
                : "Type a paddle number or part of a name to see the bill.";
    }

    // ---------------------------------------------------------------- what is shown

    String title() {
        List<String> sales = ledger().sales().stream()
                .filter(sale -> !sale.single() && !ledger().isExcluded(sale.saleId()))
                .map(SaleResult::title)
                .toList();
        if (!ledger().title().isEmpty()) {
            return ledger().title();
        }
        return sales.size() == 1 ? sales.get(0) : "Checkout";
    }

    boolean isEmpty() {
        return ledger().guests().isEmpty();
    }

    List<String> warnings() {
        return ledger().warnings(MoneyFormat.notation());
    }

    /** Returns the bill of the guest at the counter, or null. */
    BillView bill() {
        Guest guest = guest();
        return guest == null ? null : BillView.of(ledger(), guest);
    }

    /** Returns whether the guest at the counter is barred from bidding by phone. */
    boolean isBlocked() {
        return guest() != null && ledger().isBlocked(guest());
    }

    /** Returns the bills of the guest at the counter, one for each currency. */
    List<Bill> bills() {
        Guest guest = guest();
        return guest == null ? List.of() : ledger().bills(guest);
    }

    /** Returns the other guests who have the name of the guest at the counter. */
    List<Guest> namesakes() {
        return guest() == null ? List.of() : ledger().namesakes(guest());
    }

    /** Returns the guests who owe something or are owed a refund, by paddle. */
    List<GuestRow> unpaid() {
        return balances.in(ledger()).rows();
    }

    String unpaidHeading() {
        return balances.in(ledger()).heading();
    }

    String unpaidTotals() {
        return balances.in(ledger()).totals();
    }

    /** Returns what became of the last entry. */
    StyledText outcome() {
        return readOnly.getAsBoolean()
                ? StyledText.plain("This window is read-only, so it cannot record payments.")
                : outcome;
    }

    // ---------------------------------------------------------------- commands

    boolean canWrite() {
        return source.isLoaded() && !readOnly.getAsBoolean();
    }

    boolean allows(CheckoutKey key) {
        List<Bill> bills = bills();
        return switch (key) {
            case CASH, CARD, OTHER, PART ->
                canWrite()
                        && !isPaying()
                        && bills.stream().anyMatch(bill -> bill.balanceCents() != 0 && !ledger().isUnconfirmed(bill));
            case COLLECTED ->
                canWrite() && bills.stream().anyMatch(bill -> !bill.purchases().isEmpty() && !bill.isCollected());
            case NAME -> canWrite() && (guest() != null || unknownPaddle().isPresent());
            case EXTRA, MERGE -> canWrite() && guest() != null;
            case PHONE -> canWrite() && guest() != null && !guest().paddles().isEmpty();
            case PRINT -> !bills.isEmpty();
            case UNDO -> canWrite() && pending.isEmpty() && lastOwnEntry().isPresent();
        };
    }

    private boolean isPaying() {
        Guest guest = guest();
        return guest != null
                && pending.stream()
                        .anyMatch(change -> change instanceof Change.Payment payment
                                && guest.bidders().contains(payment.guest()));
    }

    /** Returns the text of a command's button, which speaks of a refund when the money goes to the guest. */
    String title(CheckoutKey key) {
        List<Bill> bills = bills();
        boolean refund =
                bills.stream().allMatch(Bill::isPaid) && bills.stream().anyMatch(bill -> bill.balanceCents() < 0);
        return refund ? key.refundTitle() : key.title();
    }

    /** Settles all bills of the guest at the counter. */
    void pay(PaymentMethod method) {
        submit(() -> ledger().changes().pay(guest(), method));
    }

    void collect() {
        submitAll(() -> ledger().changes().collectAll(guest()));
    }

    /** Reverses this desk's newest entry that is still in effect. */
    void undo() {
        lastOwnEntry().ifPresent(number -> submit(() -> ledger().changes().reverse(number)));
    }

    private OptionalInt lastOwnEntry() {
        return ownEntries.stream()
                .mapToInt(Integer::intValue)
                .filter(number -> !ledger().isReversed(number))
                .findFirst();
    }

    private void submit(Supplier<Change> prepare) {
        submitAll(() -> List.of(prepare.get()));
    }

    private void submitAll(Supplier<List<Change>> prepare) {
        try {
            recordAll(prepare.get(), "");
        } catch (LedgerException e) {
            cause = null;
            outcome = StyledText.bad(LedgerModel.sentence(e));
            onChange.run();
        }
    }

    /** Sends a desk's admission, which must be answered on the UI thread, and reports what became of it. */
    void admit(Supplier<CompletableFuture<BidResult>> send) {
        withName.accept(() -> send.get().whenComplete((answer, failure) -> {
            cause = failure;
            outcome = failure == null && answer.accepted()
                    ? StyledText.good("The desk is admitted, and can now record payments.")
                    : StyledText.bad(
                            failure == null ? LedgerModel.sentence(answer.reason()) : LedgerModel.sentence(failure));
            onChange.run();
        }));
    }

    /** Asks about any doubts, and then {@link #recordConfirmed records} the changes. */
    void recordAll(List<Change> changes, String reason) {
        Ledger expected = ledger();
        for (Change change : pending) {
            expected = expected.after(change);
        }
        confirm.accept(LedgerChanges.of(expected, changes), () -> recordConfirmed(changes, reason));
    }

    /** Records several entries, each after the one before it, and stops at the first failure. */
    void recordConfirmed(List<Change> changes, String reason) {
        if (!changes.isEmpty()) {
            withName.accept(() -> send(changes.get(0), reason)
                    .thenRun(() -> recordConfirmed(changes.subList(1, changes.size()), reason)));
        }
    }

    /** Records an entry and reports what became of it. The cashier can serve the next guest in the meantime. */
    void record(Change change, String reason) {
        recordAll(List.of(change), reason);
    }

    /** Returns the failure that the outcome describes, or null. */
    Throwable cause() {
        return cause;
    }

    private CompletableFuture<Ledger> send(Change change, String reason) {
        Guest guest = guest();
        chosen = guest == null ? null : guest.reference();
        String description = describe(change);
        pending.add(change);
        failed = false;
        cause = null;
        outcome = StyledText.plain("Recording: " + description + "…");
        onChange.run();
        return source.record(change, reason).whenComplete((written, failure) -> {
            if (pending.remove(change)) {
                report(change, description, written, failure);
                onChange.run();
            }
        });
    }

    private void report(Change change, String description, Ledger written, Throwable failure) {
        if (failure != null) {
            failed = true;
            cause = failure;
            outcome = StyledText.bad(subject(change, description) + " " + LedgerModel.fate(failure) + ". "
                    + LedgerModel.sentence(failure));
            return;
        }
        if (!(change instanceof Change.Reversal)) {
            List<LedgerEntry> entries = written.entries();
            IntStream.iterate(entries.size(), number -> number > 0, number -> number - 1)
                    .filter(number ->
                            change.isRecordedAs(entries.get(number - 1).change()))
                    .findFirst()
                    .ifPresent(ownEntries::push);
        }
        if (!failed) {
            outcome = StyledText.good("Recorded: " + description + ".");
        }
    }

    /** Names an entry that failed. A payment's description would say that the guest has paid. */
    private String subject(Change change, String description) {
        if (change instanceof Change.Payment payment) {
            return "The payment for "
                    + ledger().guest(payment.guest()).map(Guest::label).orElse("this guest");
        }
        return "The entry “" + description + "”";
    }

    private String describe(Change change) {
        return change instanceof Change.Reversal reversal
                ? "took back “"
                        + ledger().describeWithTitles(
                                        ledger().entries()
                                                .get(reversal.number() - 1)
                                                .change(),
                                        MoneyFormat.notation())
                        + "”"
                : ledger().describeWithTitles(change, MoneyFormat.notation());
    }
}
