package org.gavel.desktop.screens.sale.clerk;

import java.util.List;
import java.util.function.Predicate;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.testing.ManualClock;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.requests.RoomPaddles;
import org.gavel.protocol.ledger.Ledger;

/** Types into the model of the Clerk tab, with a client whose calls are answered at once. */
public final class ClerkDriver {
    private ClerkDriver() {}

    /** @param user answers each question */
    public static void type(AuctionHouse house, String saleId, String line, Predicate<Assessment> user) {
        SaleInfo info = house.sale(saleId).join();
        Ledger ledger = house.ledger().join();
        SaleModel sale = new SaleModel(info.you(), saleId, 0, false);
        sale.update(List.of(), info, 0);
        sale.guests(RoomPaddles.names(ledger));
        sale.ledger(ledger);
        ClerkController clerk = new ClerkController(
                house::say,
                (id, command) -> command.action() == SaleAction.UNDO
                        ? house.histories().previewUndo(id, command.lot(), command.paddle())
                        : house.histories().previewRemoval(id, command.paddle()),
                Runnable::run,
                new ManualClock(),
                () -> 0,
                () -> {});
        clerk.follow(sale);
        clerk.type(line);
        clerk.question().ifPresent(question -> clerk.type(user.test(question) ? "y" : "n"));
    }
}
