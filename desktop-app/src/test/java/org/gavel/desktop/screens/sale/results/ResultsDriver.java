package org.gavel.desktop.screens.sale.results;

import java.util.function.BiConsumer;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.Entry;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;

/** Fills in the forms of the Results tab, with a client whose calls are answered at once. */
public final class ResultsDriver {
    private final AuctionHouse house;
    private final String saleId;
    private final BiConsumer<Entry, Runnable> confirm;

    public ResultsDriver(AuctionHouse house, String saleId, BiConsumer<Entry, Runnable> confirm) {
        this.house = house;
        this.saleId = saleId;
        this.confirm = confirm;
    }

    public void correct(String lot, String buyer, String price) {
        Ledger ledger = house.ledger().join();
        enter(ledger, LotCorrections.correction(ledger, ledger.row(saleId, lot), buyer, price));
    }

    public void voidSale(String lot) {
        Ledger ledger = house.ledger().join();
        enter(ledger, ledger.changes().voidSale(saleId, lot));
    }

    private void enter(Ledger ledger, Change change) {
        LotCorrections.confirm(house, Runnable::run, confirm, ledger, change, () -> house.record(change, ""))
                .join();
    }
}
