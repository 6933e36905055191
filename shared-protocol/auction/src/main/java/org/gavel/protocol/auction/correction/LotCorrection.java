package org.gavel.protocol.auction.correction;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.Undone;

/** Works out an undo or a removal on one lot, without changing anything. */
sealed interface LotCorrection permits ReplayedCorrection, OlderCorrection {
    /**
     * The lot and its lines afterwards.
     *
     * @param undone what an undo takes back, or null for a removal
     */
    record Result(LotState lot, List<HistoryLine> lines, Undone undone) {}

    /** Takes back the last command that has placed a bid, or with which a clerk has changed a maximum. */
    Optional<Result> undoLastStep();

    /** Takes back a guest's last bid or maximum. */
    Optional<Result> undoLastOf(Participant guest);

    /** Takes back all bids and maxima of a guest. */
    Optional<Result> remove(Participant guest);
}
