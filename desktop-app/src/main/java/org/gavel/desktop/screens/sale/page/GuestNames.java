package org.gavel.desktop.screens.sale.page;

import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.protocol.client.requests.RoomPaddles;

/** Keeps a sale supplied with the corrections that other desks may enter, and for the staff with paddles and names. */
final class GuestNames {
    private static final long PERIOD_MS = 15_000;
    /** A clerk is asked about a paddle that is unknown or blocked, and so must follow the other desks closely. */
    private static final long CLERK_PERIOD_MS = 3_000;

    private final Desk desk;
    private SaleModel asked;
    private long askedMs;

    GuestNames(Desk desk) {
        this.desk = desk;
    }

    /** Fetches the ledger if it is time. If that fails, the sale keeps the names that it has until the next attempt. */
    void update(SaleModel sale) {
        long nowMs = desk.view().get().nowMs();
        boolean isStaff = sale.isClerk() || desk.event().isPresent();
        if ((isStaff || sale.isKnown() && sale.info().mayBeCorrected())
                && (sale != asked || nowMs - askedMs >= (sale.isClerk() ? CLERK_PERIOD_MS : PERIOD_MS))) {
            asked = sale;
            askedMs = nowMs;
            desk.house()
                    .ledger()
                    .thenAcceptAsync(
                            ledger -> {
                                sale.guests(isStaff ? RoomPaddles.names(ledger) : sale.guestNames());
                                sale.ledger(ledger);
                            },
                            desk.ui());
        }
    }
}
