package org.gavel.desktop.screens.sale.clerk;

import org.gavel.desktop.screens.sale.LotRow;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.ui.SaleStep;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.LotInfo;

/** The clerk's single-key commands. They are letters, because paddles and amounts are digits. */
public enum ClerkKey {
    GOING('G', "Going once"),
    SOLD('S', "Sold"),
    PASSED('P', "Passed"),
    NEXT('N', "Next lot"),
    UNDO('U', "Undo"),
    BREAK('B', "Break");

    private final char letter;
    private final String title;

    ClerkKey(char letter, String title) {
        this.letter = letter;
        this.title = title;
    }

    /** Returns the command's usual name. */
    public String title() {
        return title;
    }

    public char letter() {
        return letter;
    }

    /** Returns the key for a typed letter, or null. */
    static ClerkKey of(String typed) {
        for (ClerkKey key : values()) {
            if (typed.equalsIgnoreCase(String.valueOf(key.letter))) {
                return key;
            }
        }
        return null;
    }

    /** Returns whether the key applies to this sale. For example, Sold does not apply if lots close by the clock. */
    boolean appliesTo(SaleModel sale) {
        return !sale.isOver() && appliesTo(sale.info().way(), sale.info().phase());
    }

    private boolean appliesTo(SaleWay way, SalePhase phase) {
        return way == SaleWay.LIVE
                || this == BREAK
                || this == NEXT && phase == SalePhase.PREPARED
                || this == UNDO && way == SaleWay.TIMED;
    }

    /** Returns the button's current label. */
    String title(SaleModel sale) {
        LotRow front = sale.currentLot();
        return switch (this) {
            case GOING ->
                front != null && front.lot().isOpen() && front.lot().timing().calls() > 0 ? "Going twice" : title;
            case NEXT ->
                switch (SaleStep.of(sale.info())) {
                    case START -> "Start";
                    case OPEN -> title;
                    default -> SaleStep.of(sale.info()).label();
                };
            case BREAK -> sale.info().phase() == SalePhase.PAUSED ? "Resume" : title;
            case UNDO ->
                front != null && front.lot().phase().isOver()
                        ? "Reopen lot"
                        : front != null && front.lot().hasFixedPrice() ? "Undo purchase" : "Undo bid";
            default -> title;
        };
    }

    /**
     * Returns the command to send. It names the current lot, so that a key pressed twice cannot affect the next lot.
     */
    SaleWord command(SaleModel sale) {
        LotInfo front = sale.info().inFront();
        String number = front == null ? "" : front.lot();
        return switch (this) {
            case GOING -> SaleWord.call();
            case SOLD -> SaleWord.sold(number);
            case PASSED -> SaleWord.passed(number);
            case NEXT -> sale.info().phase() == SalePhase.PREPARED ? SaleWord.begin() : SaleWord.next("");
            case UNDO -> SaleWord.undo(number, "");
            case BREAK -> sale.info().phase() == SalePhase.PAUSED ? SaleWord.resume() : SaleWord.pause();
        };
    }
}
