package org.gavel.desktop.screens.ledger;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.ui.Desk;
import org.gavel.node.client.LedgerApi;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Gap;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.money.AmountNotation;

/** Keeps a recent copy of the event's ledger while a view polls it, and records entries. It uses no control. */
public final class LedgerModel {
    /** Another desk's entries appear within this time. */
    private static final long POLL_MS = 1_000;

    private static final Gap UNREAD = Gap.ofAll("The ledger cannot be read, so what was entered last may be missing.");

    private final Supplier<LedgerApi> house;
    private final Executor ui;
    private final Runnable onChange;
    private Ledger ledger = Ledger.EMPTY;
    private AmountNotation notation = MoneyFormat.notation();
    private boolean loaded;
    private String trouble = "";
    /** The failure that the trouble describes, or null. */
    private Throwable troubleCause;

    private long dueMs;
    /** The read whose answer is awaited, or null. The answer to any other read is out of date. */
    private CompletableFuture<Ledger> reading;
    /** Counts the changes of cluster, so that a late answer from the previous one is dropped. */
    private int generation;

    /** @param onChange called on {@code ui} when the ledger, the trouble or the format of amounts has changed */
    public LedgerModel(Supplier<LedgerApi> house, Executor ui, Runnable onChange) {
        this.house = house;
        this.ui = ui;
        this.onChange = onChange;
    }

    /** Returns the last ledger that was read, or an empty one before the first. */
    public Ledger ledger() {
        return ledger;
    }

    public boolean isLoaded() {
        return loaded;
    }

    /** Returns why the last read failed, or an empty string if it succeeded. */
    public String trouble() {
        return trouble;
    }

    /** Returns the same in the words of the open workspace. */
    public String trouble(Desk desk) {
        return trouble.isEmpty() ? "" : desk.explain(troubleCause, trouble);
    }

    /** Reads the ledger if that is due and no read is in flight. */
    public void poll(long nowMs) {
        if (!notation.equals(MoneyFormat.notation())) {
            notation = MoneyFormat.notation();
            onChange.run();
        }
        if (reading != null || nowMs < dueMs) {
            return;
        }
        dueMs = nowMs + POLL_MS;
        CompletableFuture<Ledger> request = house.get().ledger();
        reading = request;
        request.whenCompleteAsync(
                (read, failure) -> {
                    if (reading != request) {
                        return;
                    }
                    reading = null;
                    if (failure == null) {
                        accept(read);
                    } else {
                        trouble = "The ledger cannot be read" + (loaded ? ", so these figures may be out of date" : "")
                                + ". " + sentence(failure);
                        troubleCause = failure;
                        ledger = ledger.withGaps(List.of(UNREAD));
                        onChange.run();
                    }
                },
                ui);
    }

    /** Makes the next poll read the ledger. */
    public void reload() {
        dueMs = 0;
    }

    /** Forgets the ledger, because the window shows another cluster. */
    public void reset() {
        generation++;
        reading = null;
        ledger = Ledger.EMPTY;
        loaded = false;
        trouble = "";
        reload();
        onChange.run();
    }

    /** Appends an entry. The future completes on the UI's thread, after {@link #ledger} has been updated. */
    public CompletableFuture<Ledger> record(Change change, String reason) {
        int askedIn = generation;
        return house.get()
                .record(change, reason)
                .whenCompleteAsync(
                        (written, failure) -> {
                            if (askedIn != generation) {
                                return;
                            }
                            reading = null;
                            reload();
                            if (failure == null
                                    && written.entries().size()
                                            >= ledger.entries().size()) {
                                accept(written);
                            }
                        },
                        ui);
    }

    private void accept(Ledger read) {
        if (!loaded || !trouble.isEmpty() || !read.equals(ledger)) {
            ledger = read;
            loaded = true;
            trouble = "";
            onChange.run();
        }
    }

    /** Says what became of an entry that failed. Only a refusal proves that the cluster does not have it. */
    public static String fate(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return cause instanceof RefusedException || cause instanceof IllegalArgumentException
                ? "was not recorded"
                : "may not have been recorded";
    }

    /** Returns the message of a failure as a sentence. */
    public static String sentence(Throwable failure) {
        return sentence(Failures.message(failure));
    }

    /** Gives a message of the ledger, which is worded for the terminal, a capital letter and a full stop. */
    public static String sentence(String message) {
        return message.isEmpty()
                ? ""
                : Character.toUpperCase(message.charAt(0))
                        + message.substring(1)
                        + (message.endsWith(".") || message.endsWith("?") ? "" : ".");
    }

    /** Formats an amount as the other screens do. A refund has a minus sign. */
    public static String money(long cents, String currency) {
        return (cents < 0 ? "-" : "") + new MoneyFormat(currency).format(Math.abs(cents));
    }

    /** Lists amounts in different currencies, such as "€40 and ¥1,000". */
    public static String list(List<Amount> amounts) {
        return amounts.stream()
                .map(amount -> money(amount.cents(), amount.currency()))
                .collect(Collectors.joining(" and "));
    }
}
