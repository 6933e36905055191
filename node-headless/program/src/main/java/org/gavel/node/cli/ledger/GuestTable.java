package org.gavel.node.cli.ledger;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.cli.ledger.LedgerTables.Column;
import org.gavel.node.results.ResultWords;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.wire.Json;

/** Lists the guests by paddle, for people or for programs. */
record GuestTable(Ledger ledger, WebDirectory web, GuestContacts contacts) {
    List<JsonObject> objects() {
        return guests().stream()
                .map(guest -> Json.add(
                        LedgerJson.guest(guest),
                        "signIn",
                        signIns(guest).findAny().isPresent() ? true : null,
                        "blocked",
                        ledger.isBlocked(guest) ? true : null,
                        "contact",
                        contacts.of(guest).toJson()))
                .toList();
    }

    List<String> lines() {
        List<Column<Guest>> columns = new ArrayList<>(List.of(
                new Column<>(
                        "PADDLE",
                        guest -> guest.paddles().stream().map(String::valueOf).collect(Collectors.joining(", "))),
                new Column<>("NAME", guest -> guest.paddles().isEmpty() ? guest.label() : guest.name()),
                new Column<>("BILL", guest -> ledger.bills(guest).stream()
                        .map(bill -> bill.format(bill.totalCents()) + ", " + ResultWords.status(ledger, bill))
                        .collect(Collectors.joining("; "))),
                new Column<>("PHONE", guest -> ledger.isBlocked(guest) ? ledger.blockedText(guest) : phone(guest))));
        if (!contacts.equals(GuestContacts.NONE)) {
            columns.add(new Column<>("CONTACT", contacts::text));
        }
        return LedgerTables.table(guests(), columns);
    }

    private List<Guest> guests() {
        return ledger.guests().stream()
                .sorted(Comparator.comparingInt(Guest::paddle))
                .toList();
    }

    /** The cluster cannot tell whether the code of a paddle in the room has been scanned. */
    private String phone(Guest guest) {
        return signIns(guest)
                .findFirst()
                .map(holder -> Participant.isInTheRoom(holder.uid()) ? "code issued" : "yes")
                .orElse("");
    }

    private Stream<WebGuest> signIns(Guest guest) {
        return guest.paddles().stream()
                .flatMap(paddle -> web.guest(paddle).stream())
                .filter(holder -> !holder.tokenHashes().isEmpty());
    }
}
