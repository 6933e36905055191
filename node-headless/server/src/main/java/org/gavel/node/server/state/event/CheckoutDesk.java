package org.gavel.node.server.state.event;

import com.google.gson.JsonArray;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Worded;

/**
 * Records whom each sale has admitted as a clerk, and which sales have closed their desks. The checkout is closed while
 * any sale's desk is, and the clerks of all sales may work at it.
 */
public final class CheckoutDesk {
    /** The most admissions that are recorded, over all sales. */
    static final int MAX_CLERKS = 1_024;

    /** A change to a sale's desk. The words are those of the sale's own commands. */
    public enum Action implements Worded {
        ADMIT,
        CLOSE_DESK,
        OPEN_DESK;

        @Override
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final Map<String, Set<Uid>> clerks = new LinkedHashMap<>();
    private final Set<String> closed = new LinkedHashSet<>();

    public boolean isClosed() {
        return !closed.isEmpty();
    }

    public void openAll() {
        closed.clear();
    }

    public boolean isClerk(Uid client) {
        return clerks.values().stream().anyMatch(ofSale -> ofSale.contains(client));
    }

    /** Applies the command, or returns the reason why it cannot be applied. */
    Optional<String> apply(EventStateCommand.Desk command) {
        String saleId = command.saleId();
        if (command.action() == Action.OPEN_DESK) {
            closed.remove(saleId);
            return Optional.empty();
        }
        if (command.action() == Action.CLOSE_DESK) {
            // Anybody could admit clerks to an open desk, so closing dismisses those as well.
            clerks.keySet().removeIf(sale -> sale.equals(saleId) || !closed.contains(sale));
        }
        if (clerks.values().stream().mapToInt(Set::size).sum() >= MAX_CLERKS) {
            return Optional.of("the event already has " + MAX_CLERKS + " clerks; close the desk to dismiss them");
        }
        clerks.computeIfAbsent(saleId, sale -> new LinkedHashSet<>()).add(command.clerk());
        if (command.action() == Action.CLOSE_DESK) {
            closed.add(saleId);
        }
        return Optional.empty();
    }

    JsonArray toJson() {
        return Json.array(
                clerks.entrySet(),
                sale -> Json.object(
                        "saleId", sale.getKey(),
                        "closed", closed.contains(sale.getKey()),
                        "clerks", Json.array(sale.getValue(), Uid::toString)));
    }

    static CheckoutDesk fromJson(List<JsonFields> sales) throws MalformedException {
        CheckoutDesk restored = new CheckoutDesk();
        for (JsonFields sale : sales) {
            String saleId = sale.text("saleId", AuctionTerms.AUCTION_ID_CHARS_MAX);
            restored.clerks.put(saleId, new LinkedHashSet<>(sale.uids("clerks", MAX_CLERKS)));
            if (sale.flagOr("closed", false)) {
                restored.closed.add(saleId);
            }
        }
        return restored;
    }
}
