package org.gavel.node.web.view;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.gavel.node.client.prompts.BidConfirmation;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SellerNames;
import org.gavel.protocol.notation.Categories;
import org.gavel.protocol.notation.Sellers;

/** Turns the lots of one sale into views, and keeps the seqs of each lot's latest changes. */
final class LotTable {
    /** The lots that have a correction, or had one. */
    private final Set<String> everCorrected = new HashSet<>();

    /** The texts as the sale has them, by lot number. */
    private final Map<String, LotTexts> listed = new HashMap<>();

    private SellerNames sellers = SellerNames.NONE;
    private LotVersions lots = LotVersions.of(List.of());
    private Map<String, String> pictures = Map.of();
    private Map<String, ResultRow> corrections = Map.of();

    LotVersions lots() {
        return lots;
    }

    /**
     * Replaces all lots. After a snapshot every lot counts as changed, because a reader may have seen, on another node,
     * a state that lasted only while this node was not listening.
     */
    void replace(List<LotInfo> all, long seq, boolean restored) {
        listed.clear();
        List<LotView> views = new ArrayList<>();
        for (LotInfo lot : all) {
            LotView known = lots.find(lot.lot()).orElse(null);
            LotView view = view(lot, known, seq);
            views.add(
                    restored
                            ? view.withText(view.text(), seq).withState(view.correction(), stateSeq(lot.lot(), seq))
                            : view);
        }
        lots = LotVersions.of(views);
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
        refreshTexts(seq);
    }

    /** Like a picture, a seller's new name counts as a change of the next seq. */
    void setSellers(SellerNames latest, long seq) {
        sellers = latest;
        if (listed.values().stream()
                .anyMatch(texts -> Sellers.paddle(texts.get(LotField.SELLER)).isPresent())) {
            refreshTexts(seq);
        }
    }

    private LotView.Text text(String lot) {
        LotTexts texts = listed.get(lot);
        LotTexts shown = texts.with(LotField.SELLER, orNull(sellers.forGuests(texts.get(LotField.SELLER))))
                .with(LotField.CATEGORY, orNull(Categories.orEmpty(texts.get(LotField.CATEGORY))));
        return new LotView.Text(shown, pictures.get(lot));
    }

    private static String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    private void refreshTexts(long seq) {
        for (LotView lot : lots) {
            LotView.Text text = text(lot.lot());
            if (!text.equals(lot.text())) {
                lots = lots.with(lot.withText(text, seq + 1));
            }
        }
    }

    /** Returns the numbers of the lots whose results have changed. */
    Set<String> setCorrections(Map<String, ResultRow> byLot) {
        Set<String> changed = new HashSet<>(corrections.keySet());
        changed.addAll(byLot.keySet());
        changed.removeIf(lot -> Objects.equals(byLot.get(lot), corrections.get(lot)));
        if (changed.isEmpty()) {
            return changed;
        }
        corrections = Map.copyOf(byLot);
        everCorrected.addAll(byLot.keySet());
        for (LotView lot : lots) {
            LotView.Correction correction = correction(lot.lot(), lot.status());
            if (!Objects.equals(correction, lot.correction())) {
                lots = lots.with(lot.withState(correction, stateSeq(lot.lot(), lot.stateSeq())));
            }
        }
        return changed;
    }

    /**
     * Each node reads the ledger at its own time, so no seq says whether a reader has seen a correction or its
     * reversal. Such a lot is sent to every reader who resumes.
     */
    private long stateSeq(String lot, long statusSeq) {
        return everCorrected.contains(lot) ? Long.MAX_VALUE : statusSeq;
    }

    private LotView view(LotInfo lot, LotView known, long seq) {
        LotTexts before = listed.put(lot.lot(), lot.texts());
        LotView.Text text = known != null && lot.texts().equals(before) ? known.text() : text(lot.lot());
        LotView.Status status = status(lot);
        return new LotView(
                lot.lot(),
                text,
                status,
                correction(lot.lot(), status),
                stateSeq(lot.lot(), known != null && known.status().equals(status) ? known.stateSeq() : seq),
                known != null && known.text().equals(text) ? known.textSeq() : seq);
    }

    private LotView.Correction correction(String lot, LotView.Status status) {
        ResultRow row = corrections.get(lot);
        if (row == null) {
            return null;
        }
        // The ledger does not know who had the high bid on a lot that closed without a buyer.
        boolean toHighBidder = row.isSold()
                && (row.hammer() == null
                        ? row.buyer().paddles().contains(status.paddle())
                        : row.buyer().equals(row.hammerBuyer()));
        Integer paddle = row.isSold() && !toHighBidder
                ? row.buyer().paddles().stream().findFirst().orElse(null)
                : null;
        return new LotView.Correction(row.isSold(), row.priceCents(), toHighBidder, paddle);
    }

    private static LotView.Status status(LotInfo lot) {
        return new LotView.Status(
                lot.phase().word(),
                lot.priceCents(),
                lot.minimumCents(),
                lot.bids(),
                lot.highBidder().paddle(),
                lot.timing().calls(),
                lot.timing().endsAtMs(),
                lot.timing().soldAtMs(),
                lot.isOpen() ? BidConfirmation.confirmAboveCents(lot.minimumCents()) : 0,
                lot.reserveMet(),
                lot.highBidder().name(),
                lot.amounts().buyNowCents(),
                lot.hasFixedPrice()
                        ? new LotView.FixedPrice(
                                lot.fixedPrice().priceCents(),
                                lot.fixedPrice().sold(),
                                lot.fixedPrice().left())
                        : null,
                lot.bidsAtLeast());
    }
}
