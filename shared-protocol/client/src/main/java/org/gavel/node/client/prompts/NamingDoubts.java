package org.gavel.node.client.prompts;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.text.Plurals;

/**
 * Finds the paddles whose bills or bids would pass to another person, as when the rows of a guest list have shifted.
 */
final class NamingDoubts {
    /** A shifted list concerns every guest, and a question must stay short enough to be read. */
    private static final int SENTENCES_MAX = 5;

    private NamingDoubts() {}

    static List<Doubt> about(Ledger ledger, List<Change.NewName> names, AmountNotation notation) {
        Ledger people = ledger.unmerged();
        Map<Guest, String> renamed = new LinkedHashMap<>();
        names.forEach(one -> people.guest(one.bidder())
                .filter(guest -> !guest.name().isEmpty() && !isCompleted(guest.name(), one.name()))
                .ifPresent(guest -> renamed.put(guest, one.name())));
        List<Doubt> doubts = new ArrayList<>();
        // The paddles with bills come first, because only the first few are named.
        renamed.forEach((guest, name) -> {
            if (!people.bills(guest).isEmpty()) {
                String total = Ledger.totals(people.bills(guest), Bill::totalCents).stream()
                        .map(amount -> notation.billed(amount.cents(), amount.currency()))
                        .collect(Collectors.joining(" and "));
                doubts.add(passing("The bill of " + guest.label() + ", for " + total + ",", name));
            }
        });
        renamed.forEach((guest, name) -> {
            if (people.bills(guest).isEmpty() && isInUse(people, guest)) {
                doubts.add(passing("The paddle of " + guest.label() + " is in use, and with any bids it", name));
            }
        });
        if (doubts.size() <= SENTENCES_MAX) {
            return doubts;
        }
        List<Doubt> first = new ArrayList<>(doubts.subList(0, SENTENCES_MAX));
        first.add(new Doubt(
                DoubtKind.PADDLE_CHANGES_HANDS,
                "In all, " + Plurals.count(doubts.size(), "paddle") + " that are in use would get another name."));
        return first;
    }

    private static Doubt passing(String subject, String name) {
        return new Doubt(DoubtKind.PADDLE_CHANGES_HANDS, subject + " would belong to " + name + ".");
    }

    /** Returns true if the new name has all words of the old one, as "Anna Berger" has of "Anna". */
    private static boolean isCompleted(String before, String after) {
        return words(after).containsAll(words(before));
    }

    private static Set<String> words(String name) {
        return Set.copyOf(List.of(Names.key(name).split("[\\s,]+")));
    }

    private static boolean isInUse(Ledger ledger, Guest guest) {
        return guest.bidders().stream().anyMatch(one -> ledger.sales().stream()
                        .anyMatch(sale -> sale.saleId().equals(one.saleId())))
                || ledger.checkedIn().stream().anyMatch(one -> guest.paddles().contains(one.paddle()));
    }
}
