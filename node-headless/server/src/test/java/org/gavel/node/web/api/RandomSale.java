package org.gavel.node.web.api;

import static org.gavel.node.web.api.FakeModel.GUEST;
import static org.gavel.node.web.api.FakeModel.SALE;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.gavel.node.web.view.Account;
import org.gavel.node.web.view.LotVersions;
import org.gavel.node.web.view.LotView;
import org.gavel.node.web.view.SaleView;
import org.gavel.protocol.auction.LotTexts;

/** Changes a model's sale and account at random. It uses few values, so that lots often return to an earlier state. */
final class RandomSale {
    private final FakeModel model;
    private final RandomGenerator random;
    private final String way;
    private final Set<Account.OwnLot> ownLots = new LinkedHashSet<>();
    private LotVersions lots;
    private long seq;
    private long listSeq;
    private boolean running = true;
    private List<Integer> billPaddles;

    RandomSale(FakeModel model, RandomGenerator random) {
        this.model = model;
        this.random = random;
        way = random.nextInt(8) == 0 ? "live" : "silent";
        list();
        publish();
    }

    LotView anyLot() {
        return lots.get(random.nextInt(lots.size()));
    }

    void change() {
        seq++;
        LotView lot = anyLot();
        String state = lot.status().state();
        switch (random.nextInt(60)) {
            case 0 -> list();
            case 1 -> running = !running;
            case 2 -> billPaddles = billPaddles == null ? List.of(1, GUEST.paddle()) : null;
            case 3 -> set(lot, status(state.equals("open") ? "sold" : "open", 1), lot.correction());
            case 4 -> set(lot, lot.status(), new LotView.Correction(true, seq, false, null));
            case 5 ->
                lots = lots.with(new LotView(lot.lot(), text(), lot.status(), lot.correction(), lot.stateSeq(), seq));
            case 6 -> {
                ownLots.add(new Account.OwnLot(SALE, lot.lot(), null, null));
                set(lot, status(state, GUEST.paddle()), lot.correction());
            }
            default -> set(lot, status(state, random.nextInt(4)), lot.correction());
        }
        publish();
    }

    private void list() {
        listSeq = seq;
        lots = LotVersions.of(IntStream.rangeClosed(1, random.nextInt(3, 7))
                .mapToObj(number -> new LotView("" + number, text(), status("open", 0), null, seq, seq))
                .toList());
    }

    private LotView.Text text() {
        return new LotView.Text(LotTexts.of("Lamp " + seq, "Brass"), null);
    }

    private void set(LotView lot, LotView.Status status, LotView.Correction correction) {
        long stateSeq = correction == null ? seq : Long.MAX_VALUE;
        lots = lots.with(new LotView(lot.lot(), lot.text(), status, correction, stateSeq, lot.textSeq()));
    }

    private static LotView.Status status(String state, int paddle) {
        long cents = 10_00 + paddle * 1_00L;
        return new LotView.Status(
                state,
                cents,
                cents + 50,
                paddle * 2L,
                paddle,
                0,
                60_000 + paddle,
                0,
                cents * 10,
                paddle == 1 ? null : paddle > 1,
                paddle == 0 ? null : "שרה " + paddle,
                paddle == 0 ? 90_00L : null,
                paddle == 3 ? new LotView.FixedPrice(cents, 1, null) : null,
                null);
    }

    private void publish() {
        SaleView.Clock clock = new SaleView.Clock(0, running, 0);
        String state = running ? "running" : "paused";
        model.sales = List.of(
                new SaleView(SALE, "Evening", way, state, seq, clock, true, 0, "EUR", 2, true, null, listSeq, lots));
        model.account = new Account(
                GUEST.paddle(),
                GUEST.name(),
                false,
                List.copyOf(ownLots),
                List.of(),
                billPaddles,
                List.of(),
                true,
                null);
    }
}
