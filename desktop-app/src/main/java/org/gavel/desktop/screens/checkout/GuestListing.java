package org.gavel.desktop.screens.checkout;

import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.WebDirectory;

/**
 * A row of the Guests screen.
 *
 * @param phone whether the guest can bid from a phone
 * @param contact the phone numbers and e-mail addresses, on one line
 */
record GuestListing(CheckoutModel.GuestRow guest, String phone, String contact) {
    /** Lists the guests who match the search, or all of them, by paddle. */
    static List<GuestListing> of(Ledger ledger, WebDirectory directory, GuestContacts contacts, String search) {
        return (search.isBlank() ? ledger.guests() : GuestSearch.find(ledger, search))
                .stream()
                        .sorted(Comparator.comparingInt(Guest::paddle))
                        .map(guest -> new GuestListing(
                                CheckoutModel.GuestRow.of(guest, ledger.bills(guest)),
                                phone(ledger, directory, guest),
                                contacts.text(guest)))
                        .toList();
    }

    /** A code on a paddle card counts, because the event cannot tell whether it has been scanned. */
    private static String phone(Ledger ledger, WebDirectory directory, Guest guest) {
        boolean hasCode = guest.paddles().stream()
                .flatMap(paddle -> directory.guest(paddle).stream())
                .anyMatch(one -> !one.tokenHashes().isEmpty());
        return ledger.isBlocked(guest)
                ? ledger.blockedText(guest).replaceFirst("^b", "B")
                : hasCode ? "Can bid by phone" : "No sign-in yet";
    }

    static int freePaddle(Ledger ledger) {
        return IntStream.iterate(1, paddle -> paddle + 1)
                .filter(paddle -> ledger.guests(paddle).isEmpty())
                .findFirst()
                .orElseThrow();
    }

    /** Reads the paddle of a new guest, or throws an {@link IllegalArgumentException} that says what to type. */
    static int newPaddle(Ledger ledger, String typed) {
        OptionalInt paddle = GuestSearch.paddle(typed);
        if (paddle.isEmpty() || paddle.getAsInt() < 1 || paddle.getAsInt() > SaleWord.PADDLE_MAX) {
            throw new IllegalArgumentException("a paddle is a number from 1 to " + SaleWord.PADDLE_MAX);
        }
        if (!ledger.guests(paddle.getAsInt()).isEmpty()) {
            throw new IllegalArgumentException(
                    "paddle " + paddle.getAsInt() + " is taken; " + freePaddle(ledger) + " is free");
        }
        return paddle.getAsInt();
    }
}
