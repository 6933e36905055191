package org.gavel.protocol.auction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Takes back bids that only the history still knows. A node works the new prices out, and a client's replica takes them
 * from the node's outcome.
 */
final class BidCorrections {

    /** The effect of removing a guest's bids from one lot. */
    private record Removal(LotState before, LotState after, List<HistoryLine> lines, int bids) {}

    private final LineRecorder recorder;
    private Recomputed result = Recomputed.NOTHING;

    BidCorrections(LineRecorder recorder) {
        this.recorder = recorder;
    }

    /** Begins an entry, in a client's replica with what the node has worked out. */
    void begin(Recomputed ofNode) {
        result = ofNode;
    }

    Recomputed result() {
        return result;
    }

    private Optional<LotLines> stored(LotState lot) {
        return Optional.ofNullable(recorder.history())
                .flatMap(history -> history.find(lot.lot().number()));
    }

    /** Takes back the last step of an open lot, unless lines from before it are gone. */
    Recomputed undo(LotState lot, LotReplay.Rules rules) {
        stored(lot).ifPresent(stored -> {
            List<HistoryLine> before = stored.lines();
            LotReplay whole = new LotReplay(lot, before, stored.gapSeq(), rules, recorder.nowMs());
            if (whole.lastStepSeq() > stored.gapSeq()) {
                List<HistoryLine> rest = Strikes.ofStep(
                        before, whole.lastStepSeq(), whole.replayed().withoutLastBid());
                LotReplay shorter = new LotReplay(lot, rest, stored.gapSeq(), rules, recorder.nowMs());
                recorder.rewrite(lot, any -> shorter.lines());
                result = new Recomputed(
                        List.of(shorter.result(before)), whole.replayed().lastEntered(rules.bidders()));
            }
        });
        return result;
    }

    Recomputed remove(List<LotState> running, Participant guest, Reason remark, LotReplay.Rules rules) {
        List<Removal> removals = removals(running, guest.paddle(), rules);
        for (Removal removal : removals) {
            recorder.rewrite(removal.after, any -> removal.lines);
        }
        // Adding a line may trim the other lots, so it follows all rewriting.
        removals.forEach(removal -> recorder.onRemoved(removal.after, guest, removal.bids, remark));
        if (!removals.isEmpty()) {
            result = new Recomputed(removals.stream().map(Removal::after).toList(), null);
        }
        return result;
    }

    RemovalPreview preview(List<LotState> running, int paddle, LotReplay.Rules rules) {
        if (rules.bidders().isShared(paddle)) {
            throw new IllegalArgumentException(
                    ReasonCode.PADDLE_SHARED.with(paddle).sentence());
        }
        List<RemovalPreview.Change> changes = removals(running, paddle, rules).stream()
                .map(one -> new RemovalPreview.Change(
                        one.before.lot().number(),
                        one.bids,
                        highBid(one.before, rules.bidders()),
                        highBid(one.after, rules.bidders())))
                .toList();
        return RemovalPreview.of(changes, recorder.history(), paddle);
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

    private List<Removal> removals(List<LotState> running, int paddle, LotReplay.Rules rules) {
        List<Removal> removals = new ArrayList<>();
        for (LotState lot : running) {
            List<HistoryLine> before = stored(lot).map(LotLines::lines).orElse(List.of());
            List<HistoryLine> rest = Strikes.ofGuest(before, paddle);
            if (!rest.equals(before)) {
                LotReplay replay =
                        new LotReplay(lot, rest, stored(lot).orElseThrow().gapSeq(), rules, recorder.nowMs());
                long bids = before.stream()
                        .filter(line -> line.isStandingBid() && line.bidder().paddle() == paddle)
                        .count();
                removals.add(new Removal(lot, replay.result(before), replay.lines(), (int) bids));
            }
        }
        return removals;
    }
}
