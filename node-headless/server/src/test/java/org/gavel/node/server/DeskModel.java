package org.gavel.node.server;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** A plain model of tickets and bills, which uses none of the product's code. Paddle 0 stands for nobody. */
final class DeskModel {
    static final int PADDLES = 6;

    record Ticket(String lot, String number, int buyer, long cents) {}

    /** An entry of the ledger. */
    sealed interface Entry {}

    record Transfer(String number, int paddle) implements Entry {}

    record Posting(int paddle, long cents) implements Entry {}

    record Merge(int one, int other) implements Entry {}

    record Cancellation() implements Entry {}

    /** An entry that changes no bill by itself. */
    record Note() implements Entry {}

    final List<Ticket> tickets = new ArrayList<>();
    final List<Entry> entries = new ArrayList<>();
    /** The positions in {@link #entries} that were reversed. */
    final Set<Integer> reversed = new HashSet<>();

    private final Map<String, Integer> serials = new HashMap<>();

    void sell(String lot, int paddle, long cents) {
        tickets.add(new Ticket(lot, lot + "/" + serials.merge(lot, 1, Integer::sum), paddle, cents));
    }

    private <T> List<T> valid(Class<T> kind) {
        return IntStream.range(0, entries.size())
                .filter(position -> !reversed.contains(position))
                .mapToObj(entries::get)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    int holder(Ticket ticket) {
        return valid(Transfer.class).stream()
                .filter(one -> one.number().equals(ticket.number()))
                .map(Transfer::paddle)
                .reduce(ticket.buyer(), (earlier, later) -> later);
    }

    /** Returns the tickets of a lot that a paddle holds, or that anybody holds for 0. */
    List<Ticket> held(String lot, int paddle) {
        return tickets.stream()
                .filter(one -> one.lot().equals(lot) && (paddle == 0 ? holder(one) != 0 : holder(one) == paddle))
                .toList();
    }

    boolean isCancelled() {
        return !valid(Cancellation.class).isEmpty();
    }

    Set<Integer> billOf(int paddle) {
        Set<Integer> bill = new HashSet<>(Set.of(paddle));
        for (int round = 0; round < PADDLES; round++) {
            for (Merge merge : valid(Merge.class)) {
                if (bill.contains(merge.one()) || bill.contains(merge.other())) {
                    bill.addAll(List.of(merge.one(), merge.other()));
                }
            }
        }
        return bill;
    }

    long dueCents(int paddle) {
        Set<Integer> bill = billOf(paddle);
        return tickets.stream()
                        .filter(one -> !isCancelled() && bill.contains(holder(one)))
                        .mapToLong(Ticket::cents)
                        .sum()
                + valid(Posting.class).stream()
                        .filter(one -> bill.contains(one.paddle()))
                        .mapToLong(Posting::cents)
                        .sum();
    }
}
