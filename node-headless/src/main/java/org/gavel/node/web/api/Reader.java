package org.gavel.node.web.api;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.gavel.node.web.http.Event;
import org.gavel.node.web.http.EventSink;
import org.gavel.node.web.view.Account;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.SaleView;

/**
 * Remembers what one event stream has received, and sends it the difference to the present. There is no queue, so a
 * slow reader simply gets larger differences less often. Only the streams' thread uses a reader once it is added.
 */
final class Reader {
    /** Besides one step for each sale, there is one each for the list of sales, the account and the beat. */
    private static final int OTHER_STEPS = 3;

    private final EventSink sink;
    private final InetAddress address;
    private final Owner owner;
    private final String onlySale;
    private final boolean descriptions;
    private final Map<String, SaleView> sentSales = new HashMap<>();
    private final Map<String, Long> resumeAfter;
    private List<String> sentSaleIds;
    private Account sentAccount;
    private boolean accountDue;
    private boolean beatDue = true;
    /** Says where {@link #catchUp} resumes after a wait, so that one busy sale cannot crowd out the rest. */
    private int step;

    /** Is the guest whose token opened a stream. */
    record Owner(GuestView guest, BooleanSupplier isSignedIn) {}

    /**
     * Creates a reader.
     *
     * @param owner the owner of the stream's token, or null
     * @param onlySale the ID of the one sale to follow, or null for all
     * @param resumeAfter the seq up to which the client knows each sale
     * @param descriptions whether the lots' texts include their descriptions
     */
    Reader(
            EventSink sink,
            InetAddress address,
            Owner owner,
            String onlySale,
            Map<String, Long> resumeAfter,
            boolean descriptions) {
        this.sink = sink;
        this.address = address;
        this.owner = owner;
        this.onlySale = onlySale;
        this.descriptions = descriptions;
        this.resumeAfter = new HashMap<>(resumeAfter);
        accountDue = owner != null;
    }

    EventSink sink() {
        return sink;
    }

    InetAddress address() {
        return address;
    }

    /** Sends what is new, for as long as the client takes it without a wait. */
    void catchUp(Round round) {
        accountDue |= owner != null && round.hasAccountChanged(owner.guest());
        beatDue |= round.isBeatDue();
        boolean saleIsGone = onlySale != null && !round.saleIds().contains(onlySale);
        if (saleIsGone || accountDue && !owner.isSignedIn().getAsBoolean()) {
            sink.close();
            return;
        }
        int steps = round.sales().size() + OTHER_STEPS;
        for (int taken = 0; taken < steps; taken++) {
            step %= steps;
            if (!sink.isReady() || !takeStep(round)) {
                return;
            }
            step++;
        }
        step = 0;
    }

    /** Returns false if the step is put off to the next round. */
    private boolean takeStep(Round round) {
        List<SaleView> sales = round.sales();
        if (step == 0) {
            sendSaleIds(round);
        } else if (step <= sales.size()) {
            return sendSale(round, sales.get(step - 1));
        } else if (step == sales.size() + 1) {
            sendAccount(round);
        } else if (beatDue) {
            beatDue = false;
            sink.send(round.beat());
        }
        return true;
    }

    private void sendSaleIds(Round round) {
        if (onlySale == null && !round.saleIds().equals(sentSaleIds)) {
            sentSaleIds = round.saleIds();
            sentSales.keySet().retainAll(sentSaleIds);
            resumeAfter.keySet().retainAll(sentSaleIds);
            sink.send(round.saleIdsEvent());
        }
    }

    private boolean sendSale(Round round, SaleView sale) {
        SaleView sent = sentSales.get(sale.saleId());
        if (sent == sale || onlySale != null && !onlySale.equals(sale.saleId())) {
            return true;
        }
        Event event = sent == null
                ? round.resumed(sale, resumeAfter.get(sale.saleId()), descriptions)
                : round.changes(sale, sent, descriptions);
        if (event != null) {
            sentSales.put(sale.saleId(), sale);
            sink.send(event);
        }
        return event != null;
    }

    private void sendAccount(Round round) {
        Account account = accountDue ? round.account(owner.guest()) : sentAccount;
        accountDue = false;
        if (!Objects.equals(account, sentAccount)) {
            sentAccount = account;
            sink.send(new Event("me", null, Responses.account(account).toString()));
        }
    }
}
