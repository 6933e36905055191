package org.gavel.node.server.api;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import java.util.List;
import org.gavel.node.server.manager.RequestArguments;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.server.state.event.LedgerEntries;
import org.gavel.protocol.client.requests.LedgerPage;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.web.EventField;

/** Builds the replies to {@code ledger} requests, which contain only the entries that the client lacks. */
final class LedgerPages {
    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

    private final CurrentRing current;
    private final RingHealth health;
    private final ClusterReporter reporter;

    LedgerPages(CurrentRing current, RingHealth health, ClusterReporter reporter) {
        this.current = current;
        this.health = health;
        this.reporter = reporter;
    }

    String answer(AuctionMessage.Request request) {
        RingState state = current.ring().state();
        ViewId view = state.view().id();
        LedgerEntries ledger = state.event().ledger();
        LedgerPage.Position known = RequestArguments.ledgerPosition(request);
        int after = isReusable(known, view, ledger, state.erasure()) ? known.entries() : 0;
        List<JsonObject> entries = ledger.page(after);
        int end = after + entries.size();
        boolean more = end < ledger.size();
        return GSON.toJson(new LedgerPage(
                after,
                entries,
                end > ledger.size()
                        ? known
                        : new LedgerPage.Position(
                                view.foundation(), view.epoch(), end, ledger.requestOf(end), state.erasure()),
                more,
                more ? List.of() : reporter.auctions(true),
                state.directory().auctions().stream()
                        .filter(DirectoryEntry::lacksLots)
                        .map(DirectoryEntry::auctionId)
                        .toList(),
                state.directory().auctionsForgotten(),
                state.event().web().hasGuests(),
                health.ledgerDoubt(),
                health.isElecting(),
                state.event().profile().fields().get(EventField.CURRENCY)));
    }

    /**
     * A client keeps its entries if they match this node's, or if this node lags behind. A node with a later view
     * cannot lag, so the entries that it lacks were lost when an operator forgot their nodes.
     */
    private static boolean isReusable(LedgerPage.Position known, ViewId view, LedgerEntries ledger, String erasure) {
        if (known.foundation() != view.foundation() || known.entries() < 0) {
            return false;
        }
        return known.entries() > ledger.size()
                ? view.epoch() <= known.epoch()
                : ledger.requestOf(known.entries()).equals(known.lastRequestId()) && erasure.equals(known.erasure());
    }
}
