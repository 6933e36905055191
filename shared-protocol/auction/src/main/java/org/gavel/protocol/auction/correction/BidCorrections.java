package org.gavel.protocol.auction.correction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.Recomputed;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.SaleContext;
import org.gavel.protocol.auction.correction.LotCorrection.Result;
import org.gavel.protocol.auction.history.LineRecorder;
import org.gavel.protocol.auction.history.LotLines;
import org.gavel.protocol.auction.history.ReplayNotes;
import org.gavel.protocol.auction.history.Strikes;

/**
 * Takes bids back. A node works the new prices out from the history. A client's replica has none, and takes the prices
 * from the node's outcome.
 */
public final class BidCorrections {
    /** The effect of a correction on one lot. */
    private record Effect(LotState before, LotLines stored, Result result) {
        /** Returns how many fewer bids of this paddle stand afterwards. */
        int lostBids(int paddle) {
            return (int) (standingBids(stored.lines(), paddle) - standingBids(result.lines(), paddle));
        }
    }

    private final LineRecorder recorder;
    private Recomputed result = Recomputed.NOTHING;

    public BidCorrections(LineRecorder recorder) {
        this.recorder = recorder;
    }

    /** Begins an entry, in a client's replica with what the node has worked out. */
    public void begin(Recomputed ofNode) {
        result = ofNode;
    }

    public Recomputed result() {
        return result;
    }

    /** Takes back the last command of a paddle, or the lot's last step if the paddle is 0. */
    public Recomputed undo(LotState lot, int paddle, SaleContext sale) {
        for (Effect undo : undos(List.of(lot), paddle, sale)) {
            recorder.rewrite(lot, any -> undo.result.lines());
            result = new Recomputed(List.of(undo.result.lot()), undo.result.undone());
        }
        return result;
    }

    public Recomputed remove(List<LotState> lots, Participant guest, Reason remark, SaleContext sale) {
        List<Effect> removals = removals(lots, guest.paddle(), sale);
        List<Integer> lostBids =
                removals.stream().map(one -> one.lostBids(guest.paddle())).toList();
        for (Effect removal : removals) {
            recorder.rewrite(removal.before, any -> removal.result.lines());
            removal.stored.notes().onRemoved(guest.uid());
        }
        // Adding a line may trim the other lots, so it follows all rewriting.
        for (int i = 0; i < removals.size(); i++) {
            recorder.onRemoved(removals.get(i).before, guest, lostBids.get(i), remark);
        }
        if (!removals.isEmpty()) {
            result = new Recomputed(
                    removals.stream().map(one -> one.result.lot()).toList(), null);
        }
        return result;
    }

    public RemovalPreview previewRemoval(List<LotState> lots, int paddle, SaleContext sale) {
        return recorder.history().previewRemoval(changes(removals(lots, paddle, sale), paddle, sale), paddle);
    }

    public RemovalPreview previewUndo(List<LotState> lots, int paddle, SaleContext sale) {
        return new RemovalPreview(changes(undos(lots, paddle, sale), paddle, sale), List.of());
    }

    private List<Effect> undos(List<LotState> lots, int paddle, SaleContext sale) {
        return effects(
                lots,
                sale,
                lot -> paddle == 0
                        ? lot.undoLastStep()
                        : Optional.ofNullable(sale.bidders().ofPaddle(paddle)).flatMap(lot::undoLastOf));
    }

    private List<Effect> removals(List<LotState> lots, int paddle, SaleContext sale) {
        Participant guest = sale.bidders().ofPaddle(paddle);
        return guest == null ? List.of() : effects(lots, sale, lot -> lot.remove(guest));
    }

    private List<Effect> effects(
            List<LotState> lots, SaleContext sale, Function<LotCorrection, Optional<Result>> correct) {
        List<Effect> effects = new ArrayList<>();
        for (LotState lot : recorder.history() == null ? List.<LotState>of() : lots) {
            recorder.history().find(lot.lot().number()).ifPresent(stored -> correct.apply(correction(lot, stored, sale))
                    .ifPresent(found -> effects.add(new Effect(lot, stored, found))));
        }
        return effects;
    }

    /** A lot keeps the older rules for as long as it has a bid from before the upgrade. */
    private LotCorrection correction(LotState lot, LotLines stored, SaleContext sale) {
        List<HistoryLine> lines = stored.lines();
        ReplayNotes notes = stored.notes();
        boolean isNoted = !notes.isEmpty()
                && lines.stream()
                        .filter(line -> Strikes.isCommand(line) || line.isStandingBid())
                        .allMatch(line -> notes.pricesAt(line.seq()) != null);
        return isNoted
                ? new ReplayedCorrection(lot, lines, notes, stored.gapSeq(), sale.terms())
                : new OlderCorrection(lot, lines, stored.gapSeq(), sale, recorder.nowMs());
    }

    private static List<RemovalPreview.Change> changes(List<Effect> effects, int paddle, SaleContext sale) {
        if (paddle != 0 && sale.bidders().isShared(paddle)) {
            throw new IllegalArgumentException(
                    ReasonCode.PADDLE_SHARED.with(paddle).sentence());
        }
        return effects.stream()
                .map(one -> new RemovalPreview.Change(
                        one.before.lot().number(),
                        Math.max(0, one.lostBids(paddle)),
                        highBid(one.before, sale.bidders()),
                        highBid(one.result.lot(), sale.bidders())))
                .toList();
    }

    private static long standingBids(List<HistoryLine> lines, int paddle) {
        return lines.stream()
                .filter(line -> line.isStandingBid() && line.bidder().paddle() == paddle)
                .count();
    }

    private static PlacedBid highBid(LotState lot, Bidders bidders) {
        Participant leader = bidders.of(lot.standing().leader());
        return leader == null
                ? null
                : new PlacedBid(
                        leader.uid().toString(),
                        leader.name(),
                        leader.paddle(),
                        lot.standing().priceCents(),
                        false);
    }
}
