package org.gavel.protocol.ledger;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.gavel.protocol.notation.Sellers;
import org.gavel.protocol.text.Names;

/** Names the sellers whom a list of lots gives by paddle. Any other seller stays as written. */
public record SellerNames(Ledger ledger) {
    /** Knows no guest. */
    public static final SellerNames NONE = new SellerNames(Ledger.EMPTY);

    /** Returns the names that guests may see, which are none if the event keeps the holders of paddles private. */
    public static SellerNames of(Ledger ledger, boolean paddlesOnly) {
        return paddlesOnly ? NONE : new SellerNames(ledger);
    }

    /** Returns the seller for a card or a phone, or an empty string if there is no name to show. */
    public String forGuests(String seller) {
        return Sellers.paddle(seller).isEmpty()
                ? seller
                : holder(seller).map(Guest::name).orElse("");
    }

    /** Returns the seller for the results, such as {@code Anna (7)} or {@code paddle 7}. */
    public String forOrganisers(String seller) {
        return Sellers.paddle(seller).isEmpty()
                ? seller
                : holder(seller).map(Guest::label).orElse("paddle " + Sellers.key(seller));
    }

    /** Returns these totals under their sellers' names, in alphabetical order. */
    public List<Proceeds> forOrganisers(List<Proceeds> totals) {
        return totals.stream()
                .map(one -> new Proceeds(
                        forOrganisers(one.seller()), one.currency(), one.sold(), one.unsold(), one.priceCents()))
                .sorted(Comparator.comparing(one -> Names.key(one.seller())))
                .toList();
    }

    /** Returns the guest who holds the seller's paddle, unless that guest has no name or shares the paddle. */
    Optional<Guest> holder(String seller) {
        OptionalInt paddle = Sellers.paddle(seller);
        List<Guest> holders = paddle.isPresent() ? ledger.unmerged().guests(paddle.getAsInt()) : List.of();
        return holders.stream()
                .filter(guest -> holders.size() == 1 && !guest.name().isEmpty())
                .findFirst();
    }
}
