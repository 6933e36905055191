package org.gavel.desktop.screens.checkout;

import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.Entry;
import org.gavel.node.lists.LotsFile;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.web.GuestContacts;

/** Works at the model of the Checkout screen, with a client whose calls are answered at once. */
public final class CheckoutDriver {
    private final LedgerModel source;
    private final CheckoutModel model;
    private final BiConsumer<Entry, Runnable> confirm;
    private final GuestContacts contacts;

    public CheckoutDriver(AuctionHouse house, BiConsumer<Entry, Runnable> confirm) {
        this.confirm = confirm;
        contacts = house.visibleContacts().join();
        source = new LedgerModel(() -> house, Runnable::run, () -> {});
        source.poll(0);
        model = new CheckoutModel(source, () -> false, confirm, Runnable::run, () -> {});
    }

    public void pay(int paddle, String amount) {
        model.type(Integer.toString(paddle));
        model.record(PaymentDialogs.part(source.ledger(), model.bills().get(0), PaymentMethod.CASH, amount), "");
    }

    public void settle(int paddle) {
        model.type(Integer.toString(paddle));
        model.pay(PaymentMethod.CASH);
    }

    public void collect(int paddle) {
        model.type(Integer.toString(paddle));
        model.collect();
    }

    public void reverse(int entry) {
        model.record(source.ledger().changes().reverse(entry), "");
    }

    public void importGuests(Path file) {
        GuestImport.Preview preview = GuestImport.read(file, LotsFile.Hints.NONE, source.ledger(), contacts);
        if (!preview.isEmpty()) {
            confirm.accept(preview.entry(), () -> model.recordConfirmed(preview.entries(), ""));
        }
    }
}
