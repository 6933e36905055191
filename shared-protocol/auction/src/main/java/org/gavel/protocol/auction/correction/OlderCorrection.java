package org.gavel.protocol.auction.correction;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleContext;
import org.gavel.protocol.auction.Undone;
import org.gavel.protocol.auction.history.Strikes;

/** Corrects a lot that has bids from before {@link RuleSet#FORMAT_19}, by the rules that stored logs have relied on. */
record OlderCorrection(LotState lot, List<HistoryLine> lines, long gapSeq, SaleContext sale, OptionalLong nowMs)
        implements LotCorrection {
    @Override
    public Optional<Result> undoLastStep() {
        if (!lot.earlier().isEmpty()) {
            Undone undone = lot.lastEntered(sale.bidders());
            LotState after = lot.withoutLastBid();
            return Optional.of(new Result(after, Strikes.ofUndo(lines, undone.kind(), after), undone));
        }
        OlderReplay whole = new OlderReplay(lot, lines, gapSeq, sale, nowMs);
        if (whole.lastStepSeq() <= gapSeq) {
            return Optional.empty();
        }
        List<HistoryLine> rest =
                Strikes.ofStep(lines, whole.lastStepSeq(), whole.replayed().withoutLastBid());
        return Optional.of(replay(rest, whole.replayed().lastEntered(sale.bidders())));
    }

    /** These rules can take back only the lot's last step, so it must be the guest's. */
    @Override
    public Optional<Result> undoLastOf(Participant guest) {
        return lot.phase() == LotPhase.OPEN && sale.rules().includes(RuleSet.FORMAT_19)
                ? undoLastStep().filter(result -> result.undone().paddle() == guest.paddle())
                : Optional.empty();
    }

    @Override
    public Optional<Result> remove(Participant guest) {
        List<HistoryLine> rest = Strikes.ofGuest(lines, guest.paddle());
        return rest.equals(lines) ? Optional.empty() : Optional.of(replay(rest, null));
    }

    private Result replay(List<HistoryLine> rest, Undone undone) {
        OlderReplay replay = new OlderReplay(lot, rest, gapSeq, sale, nowMs);
        return new Result(replay.result(lines).withPhase(lot.phase()), replay.lines(), undone);
    }
}
