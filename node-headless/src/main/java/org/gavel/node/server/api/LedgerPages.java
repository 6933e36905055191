package org.gavel.node.server.api;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import java.util.List;
import org.gavel.node.server.state.DirectoryEntry;
import org.gavel.node.server.state.LedgerEntries;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.client.LedgerPage;
import org.gavel.protocol.wire.Message;

/** Builds the replies to {@code ledger} requests, which contain only the entries that the client lacks. */
final class LedgerPages {
    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

    private final CurrentRing current;
    private final ClusterReporter reporter;

    LedgerPages(CurrentRing current, ClusterReporter reporter) {
        this.current = current;
        this.reporter = reporter;
    }

    String answer(Message.Request request) {
        RingState state = current.ring().state();
        long foundation = state.view().id().foundation();
        LedgerEntries ledger = state.ledger();
        LedgerPage.Position known = RequestArguments.ledgerPosition(request);
        int after = isReusable(known, foundation, ledger) ? known.entries() : 0;
        List<JsonObject> entries = ledger.page(after);
        int end = after + entries.size();
        boolean more = end < ledger.size();
        return GSON.toJson(new LedgerPage(
                after,
                entries,
                end > ledger.size() ? known : new LedgerPage.Position(foundation, end, ledger.requestOf(end)),
                more,
                more ? List.of() : reporter.auctions(true),
                state.auctions().stream()
                        .filter(DirectoryEntry::lacksLots)
                        .map(DirectoryEntry::auctionId)
                        .toList(),
                state.auctionsForgotten()));
    }

    /** A client keeps its entries if they match this node's, or if this node is not the manager and lags behind. */
    private boolean isReusable(LedgerPage.Position known, long foundation, LedgerEntries ledger) {
        if (known.foundation() != foundation || known.entries() < 0) {
            return false;
        }
        return known.entries() > ledger.size()
                ? !current.isManager()
                : ledger.requestOf(known.entries()).equals(known.lastRequestId());
    }
}
