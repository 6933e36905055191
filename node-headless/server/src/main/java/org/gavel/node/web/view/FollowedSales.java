package org.gavel.node.web.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.RecentAuctions;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.SellerNames;
import org.gavel.protocol.web.WebDirectory;

/**
 * Decides which sales a web node follows: those that the cluster lists as running or as the latest to have ended, so
 * that all web nodes show the same, except cancelled ones. Only {@link #shown} and {@link #awaited} may be called from
 * another thread than the client's.
 */
final class FollowedSales {
    /** A sale stays for so long after it was last listed, because a node whose replica lags may have answered. */
    static final long UNLISTED_MS = 10_000;

    private final AuctionClient client;
    private final Consumer<FollowedSale> onChange;
    private final Map<String, FollowedSale> byId = new LinkedHashMap<>();
    private final Map<String, Long> listedAtMs = new HashMap<>();
    private WebDirectory directory = WebDirectory.EMPTY;
    private String erasure = "";
    private Ledger ledger = Ledger.EMPTY;
    private CorrectedResults corrections = new CorrectedResults(ledger);
    private volatile List<FollowedSale> shown = List.of();
    private volatile List<String> awaited = List.of();

    FollowedSales(AuctionClient client, Consumer<FollowedSale> onChange) {
        this.client = client;
        this.onChange = onChange;
    }

    void update(RecentAuctions recent, long nowMs) {
        Map<String, FollowedSale> before = Map.copyOf(byId);
        if (!recent.erasure().equals(erasure)) {
            erasure = recent.erasure();
            // Names are erased only while nothing runs, and the stored results have the pseudonyms.
            byId.values().removeIf(sale -> sale.view() != null && sale.view().isFinished());
        }
        for (AuctionInfo auction : recent.auctions()) {
            if (ledger.isCancelled(auction.auctionId())) {
                continue;
            }
            FollowedSale sale = byId.get(auction.auctionId());
            if (sale == null || sale.listed().group() != auction.group()) {
                sale = new FollowedSale(client, auction, onChange);
                Optional.ofNullable(before.get(auction.auctionId())).ifPresent(sale::keepTextsOf);
                sale.setDirectory(directory);
                sale.setSellers(sellers());
                sale.setCorrections(corrections.of(auction.auctionId()));
                byId.put(auction.auctionId(), sale);
            }
            listedAtMs.put(auction.auctionId(), nowMs);
            sale.follow();
        }
        byId.keySet().removeIf(saleId -> nowMs - listedAtMs.get(saleId) > UNLISTED_MS);
        listedAtMs.keySet().retainAll(byId.keySet());
    }

    /** Returns true if a sale was missing from the list of this time, and is not dropped yet. */
    boolean hasUnlisted(long nowMs) {
        return listedAtMs.values().stream().anyMatch(atMs -> atMs < nowMs);
    }

    /** Drops the cancelled sales and keeps them out, and corrects the results of the others. */
    void setLedger(Ledger latest) {
        ledger = latest;
        byId.keySet().removeIf(latest::isCancelled);
        corrections = new CorrectedResults(latest);
        byId.forEach((saleId, sale) -> sale.setCorrections(corrections.of(saleId)));
        byId.values().forEach(sale -> sale.setSellers(sellers()));
    }

    private SellerNames sellers() {
        return SellerNames.of(ledger, directory.event().showsPaddlesOnly());
    }

    void setDirectory(WebDirectory latest) {
        directory = latest;
        byId.values().forEach(sale -> sale.setDirectory(latest));
        byId.values().forEach(sale -> sale.setSellers(sellers()));
    }

    /** Returns true if the first view of a sale may still come. */
    boolean isLoading() {
        return byId.values().stream().anyMatch(FollowedSale::isLoading);
    }

    /** Returns a sale, even if it has no view yet. */
    Optional<FollowedSale> get(String saleId) {
        return Optional.ofNullable(byId.get(saleId));
    }

    /** Brings both lists up to date, and returns the sales that {@link #shown} has lost; nothing if neither changed. */
    Optional<List<FollowedSale>> publish() {
        List<FollowedSale> before = shown;
        List<FollowedSale> after = byId.values().stream()
                .filter(sale -> sale.view() != null)
                .sorted(Comparator.comparingLong(sale -> sale.listed().group())) // Groups are numbered as they start.
                .toList();
        List<String> missing = byId.values().stream()
                .filter(FollowedSale::isAwaited)
                .map(sale -> sale.listed().auctionId())
                .toList();
        if (after.equals(before) && missing.equals(awaited)) {
            return Optional.empty();
        }
        shown = after;
        awaited = missing;
        List<FollowedSale> lost = new ArrayList<>(before);
        lost.removeAll(after);
        return Optional.of(lost);
    }

    /** Returns the IDs of the sales whose first view may still come. */
    List<String> awaited() {
        return awaited;
    }

    /** Returns the sales that have a view, oldest first. */
    List<FollowedSale> shown() {
        return shown;
    }
}
