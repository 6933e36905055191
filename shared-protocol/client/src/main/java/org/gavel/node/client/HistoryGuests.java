package org.gavel.node.client;

import java.util.List;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Ledger;

/** Finds the people of a history in the ledger, which has the guest list and all later changes of names. */
public final class HistoryGuests {
    private HistoryGuests() {}

    /** Returns the lines of a page under the names that the ledger has for their paddles. */
    public static List<HistoryLine> named(HistoryPage page, Ledger ledger) {
        Ledger people = ledger.unmerged();
        return page.lines().stream()
                .map(line -> line.withPeople(person -> named(page.query().auctionId(), person, people)))
                .toList();
    }

    private static Person named(String saleId, Person person, Ledger people) {
        return person.paddle() == 0
                ? person
                : people.guest(Bidder.of(saleId, person))
                        .or(() -> people.guestWithId(person.id()))
                        .filter(guest -> !guest.name().isEmpty())
                        .map(guest -> new Person(person.id(), guest.name(), person.paddle()))
                        .orElse(person);
    }
}
