package org.gavel.node.web.view;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.gavel.node.client.prompts.BidConfirmation;
import org.gavel.protocol.client.LotInfo;

/** Turns the lots of one sale into views, and keeps each lot's recent bids and the seqs of its latest changes. */
final class LotTable {
    /** The most bids that are kept for each lot, which is more than a phone shows without scrolling. */
    static final int RECENT_BIDS_MAX = 30;

    /** Bids whose lot has yet to be reported, by lot, newest first. */
    private final Map<String, List<LotView.Bid>> placed = new HashMap<>();

    private LotVersions lots = LotVersions.of(List.of());
    private Map<String, String> pictures = Map.of();
    private Map<String, LotView.Correction> corrections = Map.of();

    LotVersions lots() {
        return lots;
    }

    /**
     * Replaces all lots. After a snapshot every lot counts as changed, because a reader may have seen, on another node,
     * a state that lasted only while this node was not listening.
     */
    void replace(List<LotInfo> all, long seq, boolean restored) {
        List<LotView> views = new ArrayList<>();
        for (LotInfo lot : all) {
            LotView known = lots.find(lot.lot()).orElse(null);
            LotView view = view(lot, known, seq);
            views.add(restored ? view.withText(view.text(), seq).withCorrection(view.correction(), seq) : view);
        }
        lots = LotVersions.of(views);
    }

    void addBid(String lot, LotView.Bid bid) {
        placed.computeIfAbsent(lot, number -> new ArrayList<>()).add(0, bid);
    }

    void update(LotInfo lot, long seq) {
        LotView known = lots.find(lot.lot()).orElseThrow();
        LotView view = view(lot, known, seq);
        if (!view.equals(known)) {
            lots = lots.with(view);
        }
    }

    /** Pictures are not part of the auction's order, so a new one counts as a change of the next seq. */
    void setPictures(Map<String, String> idsByLot, long seq) {
        if (idsByLot.equals(pictures)) {
            return;
        }
        pictures = Map.copyOf(idsByLot);
        for (LotView lot : lots) {
            LotView.Text old = lot.text();
            LotView.Text text = new LotView.Text(old.texts(), pictures.get(lot.lot()));
            if (!text.equals(old)) {
                lots = lots.with(lot.withText(text, seq + 1));
            }
        }
    }

    /** Like a picture, a correction counts as a change of the next seq. */
    void setCorrections(Map<String, LotView.Correction> byLot, long seq) {
        if (byLot.equals(corrections)) {
            return;
        }
        corrections = Map.copyOf(byLot);
        for (LotView lot : lots) {
            LotView.Correction correction = corrections.get(lot.lot());
            if (!Objects.equals(correction, lot.correction())) {
                lots = lots.with(lot.withCorrection(correction, seq + 1));
            }
        }
    }

    private LotView view(LotInfo lot, LotView known, long seq) {
        LotView.Text text = new LotView.Text(lot.texts(), pictures.get(lot.lot()));
        LotView.Status status = status(lot);
        return new LotView(
                lot.lot(),
                text,
                status,
                corrections.get(lot.lot()),
                known != null && known.status().equals(status) ? known.stateSeq() : seq,
                known != null && known.text().equals(text) ? known.textSeq() : seq,
                recentBids(lot, known));
    }

    private static LotView.Status status(LotInfo lot) {
        return new LotView.Status(
                lot.state(),
                lot.reserveMet(),
                lot.priceCents(),
                lot.minimumCents(),
                lot.bids(),
                lot.leaderName(),
                lot.paddle(),
                lot.calls(),
                lot.endsAtMs(),
                lot.soldAtMs(),
                lot.buyNowCents() == null ? 0 : lot.buyNowCents(),
                lot.isOpen() ? BidConfirmation.confirmAboveCents(lot.minimumCents()) : 0,
                lot.hasFixedPrice()
                        ? new LotView.FixedPrice(
                                lot.fixedPrice().priceCents(),
                                lot.fixedPrice().sold(),
                                lot.fixedPrice().left())
                        : null);
    }

    /**
     * Returns the bids that lead up to the lot's present high bid. Those that were undone are dropped. If this node has
     * missed some, the list starts again with the high bid, whose time is unknown.
     */
    private List<LotView.Bid> recentBids(LotInfo lot, LotView known) {
        List<LotView.Bid> bids = new ArrayList<>(placed.getOrDefault(lot.lot(), List.of()));
        placed.remove(lot.lot());
        if (lot.bids() == 0) {
            return List.of();
        }
        long undone = (known == null ? 0 : known.status().bids()) + bids.size() - lot.bids();
        if (known != null && undone >= 0) {
            known.recentBids().stream().skip(undone).forEach(bids::add);
        }
        if (bids.isEmpty()
                || bids.get(0).paddle() != lot.paddle()
                || bids.get(0).amountCents() != lot.priceCents()) {
            return List.of(new LotView.Bid(lot.leaderName(), lot.paddle(), lot.priceCents(), 0));
        }
        return List.copyOf(bids.subList(0, Math.min(bids.size(), RECENT_BIDS_MAX)));
    }
}
