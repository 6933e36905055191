package org.gavel.desktop.ui;

import org.gavel.desktop.model.event.SaleSummary;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.SaleInfo;

/** What staff do next with a sale. */
public enum SaleStep {
    ADD_LOT("Add a lot"),
    START("Start bidding…"),
    OPEN("Open"),
    END("End the sale…"),
    RESULTS("Results");

    private final String label;

    SaleStep(String label) {
        this.label = label;
    }

    public static SaleStep of(SaleInfo sale) {
        return switch (sale.phase()) {
            case PREPARED -> hasLotsLeft(sale) ? START : ADD_LOT;
            case RUNNING -> sale.way() == SaleWay.LIVE && !hasLotsLeft(sale) ? END : OPEN;
            case PAUSED -> OPEN;
            case FINISHED -> RESULTS;
        };
    }

    /** A sale that is held up, or whose lots are not known, can at most be opened. */
    public static SaleStep of(SaleSummary sale) {
        return switch (sale.state()) {
            case ENDED -> RESULTS;
            case PAUSED, UNKNOWN -> OPEN;
            case OPEN, NOT_STARTED -> sale.details().map(SaleStep::of).orElse(OPEN);
        };
    }

    private static boolean hasLotsLeft(SaleInfo sale) {
        return sale.lots().stream().anyMatch(lot -> lot.isOpen() || lot.phase() == LotPhase.WAITING);
    }

    public String label() {
        return label;
    }

    /** Returns true if the sale waits until somebody takes this step. */
    public boolean isDue() {
        return this != OPEN && this != RESULTS;
    }
}
