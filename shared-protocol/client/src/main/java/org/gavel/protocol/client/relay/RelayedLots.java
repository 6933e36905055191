package org.gavel.protocol.client.relay;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.relay.FirstAnswer;
import org.gavel.protocol.auction.relay.GuestMemory;
import org.gavel.protocol.auction.sale.SaleRecord;
import org.gavel.protocol.auction.sale.SaleSnapshot;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.session.LogReplica;
import org.gavel.protocol.client.view.SingleLot;
import org.gavel.protocol.identity.Uid;

/**
 * Reports the lots of a relay's replica as they change. A bid touches only its own lot; any other command makes it
 * compare all lots, by reference.
 */
public final class RelayedLots {
    private final RelayListener listener;
    private final LogReplica replica;
    private final AuctionState state;
    /** The lots of a sale as they were last reported, in order. */
    private final Map<String, LotState> reported = new LinkedHashMap<>();
    /** The sale after the last entry that was no bid, or null. */
    private SaleSnapshot sale;

    private boolean hasSnapshot;
    /** Whether the opening and the end of the auction have been reported. */
    private boolean opened;

    private boolean over;
    /** Whether the stored result has shown an end that is not in the state. */
    private boolean endedByResult;
    /** The replica's index, or one more once a stored result has followed it. That result has no index of its own. */
    private long seq;

    public RelayedLots(LogReplica replica, RelayListener listener) {
        this.replica = replica;
        state = replica.state();
        this.listener = listener;
    }

    /** Returns true before the first snapshot, and if the replica has diverged from the nodes'. */
    public boolean needsSnapshot() {
        return !hasSnapshot || !replica.isCurrent();
    }

    public void onSnapshot() {
        if (replica.isCurrent()) {
            hasSnapshot = true;
            seq = replica.index();
            reportAll(true);
        }
    }

    /** @param outcome the outcome of the last entry, or null if the replica did not apply it */
    public void onApplied(Outcome outcome) {
        if (needsSnapshot()) {
            return;
        }
        seq = replica.index();
        if (outcome != null && !outcome.accepted()) {
            listener.onRefused(outcome.by());
        }
        if (outcome == null || !outcome.accepted()) {
            return;
        }
        over = state.phase().isOver();
        boolean isBid = outcome.kind() == EntryKind.BID || outcome.kind() == EntryKind.MAXIMUM;
        if (isBid) {
            listener.onBid(lotNumber(outcome.lot()), outcome.by(), outcome.placedBids());
        }
        state.forChangedNews(listener::onNews);
        if (!opened) {
            reportAll(false);
        } else if (!state.isSale()) {
            listener.onLot(SingleLot.of(state));
        } else if (isBid || outcome.kind() == EntryKind.BUY_NOW) {
            report(state.lot(outcome.lot()).orElseThrow());
        } else {
            reportChanges();
        }
    }

    /** Takes the end of the auction from its stored result, unless the replica has already reached it. */
    public void finish(ReportedOutcome result) {
        if (isOver()) {
            return;
        }
        seq = Math.max(seq + 1, result.seq());
        if (!SaleRecord.of(result.json()).isEmpty()) {
            // The session has restored the replica from the sale's record.
            if (replica.isCurrent()) {
                hasSnapshot = true;
                reportAll(true);
            }
            return;
        }
        endedByResult = true;
        if (state.isSale()) { // The sale was cancelled, so it has no record and nothing was sold.
            listener.onLots(
                    reported.values().stream()
                            .map(this::info)
                            .map(RelayedLots::withdrawn)
                            .toList(),
                    true);
        } else {
            listener.onLots(List.of(SingleLot.of(state, result)), true);
        }
    }

    private static LotInfo withdrawn(LotInfo lot) {
        return new LotInfo(
                lot.lot(),
                lot.texts(),
                LotPhase.WITHDRAWN,
                null,
                lot.priceCents(),
                0,
                0,
                LotInfo.HighBidder.NOBODY,
                null,
                LotInfo.Timing.NONE,
                LotInfo.Amounts.NONE,
                null,
                null);
    }

    private void reportAll(boolean restored) {
        opened = state.terms() != null;
        over = state.phase().isOver();
        if (state.isSale()) {
            sale = state.snapshot().sale();
            listener.onAllNews(sale.news());
            reported.clear();
            sale.lots().forEach(lot -> reported.put(lot.lot().number(), lot));
            listener.onLots(sale.lots().stream().map(this::info).toList(), restored);
        } else if (state.terms() != null) {
            listener.onLots(List.of(SingleLot.of(state)), restored);
        }
    }

    private void reportChanges() {
        sale = state.snapshot().sale();
        List<String> numbers =
                sale.lots().stream().map(lot -> lot.lot().number()).toList();
        if (numbers.equals(List.copyOf(reported.keySet()))) {
            sale.lots().forEach(this::report);
        } else {
            reportAll(false);
        }
    }

    private void report(LotState lot) {
        if (reported.put(lot.lot().number(), lot) != lot) {
            listener.onLot(info(lot));
        }
    }

    private LotInfo info(LotState lot) {
        int paddle =
                participant(lot.standing().leader()).map(Participant::paddle).orElse(0);
        FixedPriceInfo fixedPrice =
                FixedPriceInfo.of(lot, buyer -> participant(buyer).orElse(null));
        return LotInfo.of(lot, paddle, null, fixedPrice, state.terms().item().sale(), Uid.NOBODY);
    }

    private String lotNumber(String inState) {
        return state.isSale() ? inState : SingleLot.NUMBER;
    }

    public long seq() {
        return seq;
    }

    /** Returns the auction time of the last entry. */
    public long timeMs() {
        return state.timeMs();
    }

    /** Returns the auction time at which the sale or the single auction went into a break, or -1. */
    public long pausedAtMs() {
        if (state.isInBreak()) {
            return state.clockMs(state.timeMs());
        }
        return sale == null ? -1 : sale.pausedAtMs();
    }

    public boolean isOver() {
        return endedByResult || over;
    }

    public String state() {
        return SalePhase.of(isOver(), sale == null || sale.begun(), pausedAtMs() >= 0)
                .word();
    }

    public Optional<SaleTerms> saleTerms() {
        return Optional.ofNullable(state.terms()).map(terms -> terms.item().sale());
    }

    public Optional<String> title() {
        return Optional.ofNullable(state.terms()).map(terms -> terms.item().title());
    }

    private Optional<Participant> participant(Uid bidder) {
        return state.participant(bidder);
    }

    long bidsOf(Uid bidder) {
        return participant(bidder).map(Participant::bids).orElse(0L);
    }

    public long maximumOf(Uid bidder, String lot) {
        return isOver() ? 0 : state.maximumOf(bidder, lot);
    }

    /** A replica that has diverged knows no answers, because they may be wrong. */
    Optional<FirstAnswer> answerTo(RelayedBid bid) {
        return needsSnapshot() ? Optional.empty() : state.answerTo(bid);
    }

    public Map<Uid, List<String>> lotsOfGuests() {
        Map<Uid, List<String>> lots = new LinkedHashMap<>();
        for (GuestMemory guest : state.snapshot().guests()) {
            lots.put(guest.guest(), guest.lots().stream().map(this::lotNumber).toList());
        }
        return lots;
    }
}
