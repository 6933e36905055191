package org.gavel.node.server.state;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.node.server.state.directory.Assignment;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.server.state.items.CatalogueItem;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.text.PlainText;

/**
 * Decides in which currency an amount counts, before it enters a log. Whatever names no currency gets the cluster's,
 * and whatever names another is refused unless its sender has asked for that one. In a cluster without a currency, each
 * sale and item has the one that its prices name. A currency is stored in the spelling that is already in use, so that
 * a guest gets one bill for it.
 *
 * <p>Each method throws a {@link RefusedException} with the code {@link RefusalCode#WRONG_CURRENCY}.
 */
public record ClusterCurrency(RingState ring) {
    private String stated() {
        return ring.event().currency();
    }

    private static void refuseIf(Optional<String> objection) {
        objection.ifPresent(message -> {
            throw new RefusedException(RefusalCode.WRONG_CURRENCY, message);
        });
    }

    private String askedOrStated(String asked) {
        return asked.isEmpty() || Currencies.isSpelling(asked, stated()) ? stated() : asked;
    }

    /**
     * Returns the currency of something new.
     *
     * @param asked the currency that the sender has chosen on purpose, or an empty string
     * @param named the currency that stood beside its amounts, or an empty string
     */
    private String choose(String asked, String named) {
        String currency = askedOrStated(asked);
        refuseIf(Currencies.objection(named, currency));
        String chosen = currency.isEmpty() ? named : currency;
        return chosen.equals(stated())
                ? chosen
                : inUse().filter(used -> Currencies.areSame(used, chosen))
                        .findFirst()
                        .orElse(chosen);
    }

    private Stream<String> inUse() {
        return ring.directory().auctions().stream()
                .map(auction -> currencyOf(auction.assignment()))
                .filter(currency -> !currency.isEmpty());
    }

    private static String currencyOf(Assignment auction) {
        return auction.item().sale() != null
                ? auction.item().sale().currency()
                : Objects.requireNonNullElse(auction.currency(), "");
    }

    /** Returns the start with the currency of its sale or item. {@code start.currency()} is the one that was named. */
    public DirectoryCommand.Start settle(DirectoryCommand.Start start) {
        Item sale = start.sale();
        if (sale != null) {
            String asked = sale.sale().currency().strip();
            refuseIf(Currencies.listObjection(start.currency(), askedOrStated(asked)));
            String currency = requiredInEvent(choose(asked, start.currency()));
            return start.in("", Item.ofSale(sale.id(), sale.title(), sale.sale().withCurrency(currency)));
        }
        String own = currencyOfItem(start.itemId());
        if (!stated().isEmpty() && Currencies.objection(own, stated()).isPresent()) {
            throw new RefusedException(
                    RefusalCode.WRONG_CURRENCY,
                    PlainText.line("the prices of " + start.itemId() + " are in " + own + ", but this cluster sells in "
                            + stated() + "; give it a start price in " + stated() + " with 'item edit'"));
        }
        String currency = requiredInEvent(choose(own, start.currency()));
        return start.in(stated().isEmpty() ? currency : "", null);
    }

    /** An event from before 0.11 may have no currency, in which case 60 JPY would outbid $50. */
    private String requiredInEvent(String currency) {
        if (currency.isEmpty() && ring.event().profile().isEvent()) {
            throw new RefusedException(
                    RefusalCode.WRONG_CURRENCY,
                    "this event has no currency; give it one in its settings or with 'event set --currency', or name"
                            + " the currency of these prices");
        }
        return currency;
    }

    private String currencyOfItem(String itemId) {
        return ring.items()
                .item(itemId)
                .map(CatalogueItem::item)
                .map(Item::currencyOrEmpty)
                .orElse("");
    }

    /**
     * Returns the currency in which the bids of a running auction are billed. One without a currency is billed in that
     * of the other single auctions, if they have only one.
     *
     * @param own the currency in its own terms, or an empty string
     */
    public String ofAuction(String auctionId, String own) {
        String recorded = ring.directory()
                .auction(auctionId)
                .map(DirectoryEntry::assignment)
                .map(Assignment::currency)
                .orElse(own);
        if (!recorded.isEmpty() || !stated().isEmpty()) {
            return recorded.isEmpty() ? stated() : recorded;
        }
        List<String> used = inUse().distinct().toList();
        boolean isOfSingle = ring.directory().auctions().stream()
                .anyMatch(auction -> used.contains(
                        Objects.requireNonNullElse(auction.assignment().currency(), "")));
        return used.size() == 1 && isOfSingle ? used.get(0) : "";
    }

    /** Checks the currency that stood beside the prices of a new item. It may be null. */
    public void checkNewItem(String named) {
        refuseIf(Currencies.objection(Objects.requireNonNullElse(named, ""), stated()));
    }

    /** Checks an item from a file, which may have any word as its currency if the cluster has none. */
    public void checkImported(Item item) {
        if (!stated().isEmpty()) {
            refuseIf(Currencies.listObjection(item.currencyOrEmpty(), stated()));
        }
    }

    /** Returns the edit to apply. Only a new start price changes an item's currency: $30 leaves one in CAD as it is. */
    public ItemEdit settle(String itemId, ItemEdit edit) {
        String own = currencyOfItem(itemId);
        if (edit.currency() == null || edit.startPriceCents() != null || own.isEmpty()) {
            checkNewItem(edit.currency());
            return edit;
        }
        refuseIf(Currencies.objection(edit.currency(), own));
        return edit.withoutCurrency();
    }

    /** Returns the charge with its currency. */
    public Change.Charge settle(Change.Charge charge) {
        String given = charge.amount().currency();
        String currency = charge.isAsked() || stated().isEmpty() ? choose(given, "") : choose("", given);
        // The client knows the spellings on a lab's bills better, because a clerk may have changed a sale's.
        return new Change.Charge(
                charge.guest(),
                charge.title(),
                new Amount(charge.amount().cents(), stated().isEmpty() ? given : currency),
                true);
    }
}
