package org.gavel.node.web.view;

import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerException;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.ledger.ResultRow;

/** Takes random steps in a {@link NewsEvening}: guests' bids, every command of a clerk and every kind of entry. */
final class RandomSteps {
    /** What was done, and the guest who did it, or null for the staff. */
    record Step(String description, GuestView actor) {}

    private static final List<SaleAction> FREQUENT = List.of(
            SaleAction.BID,
            SaleAction.MAXIMUM,
            SaleAction.BUY_NOW,
            SaleAction.UNDO,
            SaleAction.UNDO,
            SaleAction.UNDO,
            SaleAction.REMOVE_BIDS,
            SaleAction.CLOSE_LOTS,
            SaleAction.SOLD,
            SaleAction.NEXT,
            SaleAction.RESUME,
            SaleAction.RESTORE,
            SaleAction.REOFFER);

    private final NewsEvening evening;
    private final Random random;
    private final Map<Class<?>, Function<Ledger, Change>> entries;
    private int keys;

    RandomSteps(NewsEvening evening, Random random) {
        this.evening = evening;
        this.random = random;
        String saleId = evening.saleId;
        entries = Map.ofEntries(
                Map.entry(Change.Correction.class, this::correction),
                Map.entry(Change.Voiding.class, ledger -> ledger.changes()
                        .voidSale(saleId, row(ledger).lot())),
                Map.entry(Change.PaperBid.class, ledger -> {
                    Change.Correction bid = (Change.Correction)
                            ledger.changes().correct(saleId, row(ledger).lot(), guest().paddle(), null, 1_00L);
                    return new Change.PaperBid(bid.hammer(), bid.buyer(), 1_00, 1_00);
                }),
                Map.entry(Change.Naming.class, ledger -> ledger.changes()
                        .name(guest().paddle(), "Name" + random.nextInt(1_000))),
                Map.entry(
                        Change.Charge.class, ledger -> ledger.changes().charge(person(ledger), "Dinner", 15_00, "EUR")),
                Map.entry(Change.Payment.class, ledger -> ledger.changes().pay(person(ledger), PaymentMethod.CASH)),
                Map.entry(Change.Collection.class, ledger -> ledger.changes().collect(person(ledger))),
                Map.entry(
                        Change.Exclusion.class, ledger -> ledger.changes().exclude(saleId, !ledger.isExcluded(saleId))),
                Map.entry(Change.Cancellation.class, ledger -> ledger.changes().cancel(saleId)),
                Map.entry(Change.Merge.class, ledger -> ledger.changes().merge(person(ledger), person(ledger))),
                Map.entry(Change.Title.class, ledger -> ledger.changes().title("Fair " + random.nextInt(100))),
                Map.entry(Change.Reversal.class, ledger -> ledger.changes()
                        .reverse(Math.max(1, ledger.entries().size() - random.nextInt(4)))));
    }

    /** Takes a step, which the cluster may refuse. Late in the evening, the sale may end or be cancelled. */
    Step take(SaleInfo sale, Ledger ledger, boolean isLate) {
        try {
            int kind = sale.phase() == SalePhase.FINISHED ? 99 : random.nextInt(100);
            if (kind < 35) {
                return ownBid(sale);
            }
            if (kind < 38) {
                GuestView guest = guest();
                boolean blocked = random.nextBoolean();
                evening.await(evening.clerk.block(guest.paddle(), blocked));
                return new Step("block " + guest.paddle() + " " + blocked, null);
            }
            return kind < 75 ? command(sale, isLate) : entry(ledger, isLate);
        } catch (LedgerException e) {
            return new Step(e.getMessage(), null);
        } catch (CompletionException e) {
            if (e.getCause() instanceof RefusedException || e.getCause() instanceof GuestRefusal) {
                return new Step(e.getMessage(), null);
            }
            throw e;
        }
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private GuestView guest() {
        return any(evening.guests);
    }

    private Guest person(Ledger ledger) {
        return ledger.person(Integer.toString(guest().paddle()));
    }

    private LotInfo lot(SaleInfo sale) {
        return sale.inFront() != null && random.nextInt(4) > 0 ? sale.inFront() : any(sale.lots());
    }

    private long amount(BidKind kind, LotInfo lot) {
        long wholeCents = (lot.minimumCents() + 99) / 100 * 100;
        return switch (kind) {
            case BID -> wholeCents + 100L * random.nextInt(8);
            case MAXIMUM -> wholeCents + 100L * random.nextInt(40) + NewsEvening.SECRET_CENTS;
            case BUY_NOW ->
                lot.amounts().buyNowCents() == null ? 1 : lot.amounts().buyNowCents();
        };
    }

    private Step ownBid(SaleInfo sale) {
        GuestView guest = guest();
        LotInfo lot = lot(sale);
        BidKind kind = lot.hasFixedPrice() || random.nextInt(12) == 0
                ? BidKind.BUY_NOW
                : sale.takesMaximums() && random.nextBoolean() ? BidKind.MAXIMUM : BidKind.BID;
        GuestOffer offer = new GuestOffer(kind, amount(kind, lot), 1, false, "");
        evening.await(any(evening.models).bid(guest, evening.saleId, lot.lot(), offer, "key" + keys++));
        return new Step(guest.paddle() + " on " + lot.lot() + ": " + offer, guest);
    }

    private Step command(SaleInfo sale, boolean isLate) {
        if (isLate && random.nextBoolean()) {
            SaleWord last = sale.lots().stream().noneMatch(LotInfo::isOpen)
                    ? SaleWord.end()
                    : sale.takesMaximums() ? SaleWord.closeLots("") : SaleWord.accept("");
            return say(last);
        }
        SaleAction action = any(random.nextInt(4) > 0 ? FREQUENT : List.of(SaleAction.values()));
        LotInfo lot = lot(sale);
        String number = lot.lot();
        int paddle = guest().paddle();
        SaleLot listed = sale.listed(number);
        return say(
                switch (action) {
                    case BID -> SaleWord.bid(number, amount(BidKind.BID, lot), paddle);
                    case MAXIMUM -> SaleWord.maximum(number, amount(BidKind.MAXIMUM, lot), paddle);
                    case BUY_NOW -> SaleWord.buyNow(number, amount(BidKind.BUY_NOW, lot), paddle);
                    case LOTS ->
                        SaleWord.lots(List.of(
                                aLot("5", "Late").start(3_00).increment(1_00).build()));
                    case EDIT -> SaleWord.edit(listed, listed);
                    case REMOVE ->
                        SaleWord.remove(
                                sale.lots().size() > 3
                                        ? listed
                                        : aLot("9", "None").build());
                    case BEGIN -> SaleWord.begin();
                    case NEXT -> SaleWord.next(random.nextBoolean() ? "" : number);
                    case CALL -> SaleWord.call();
                    case SOLD -> SaleWord.sold(number);
                    case PASSED -> SaleWord.passed(number);
                    case ACCEPT -> SaleWord.accept(number);
                    case UNDO -> random.nextBoolean() ? SaleWord.undo(number, "") : SaleWord.undoOf(number, paddle, "");
                    case CLOSE_LOTS -> SaleWord.closeLots(number);
                    case MOVE_END -> SaleWord.moveEnd(number, 60_000);
                    case CLOSES -> SaleWord.closes(1);
                    case PAUSE -> SaleWord.pause();
                    case RESUME -> SaleWord.resume();
                    case PADDLE -> SaleWord.paddle(7, "Room");
                    case WITHDRAW -> SaleWord.withdraw(number, "");
                    case RESTORE -> SaleWord.restore(number);
                    case REOFFER -> SaleWord.reoffer(number, "");
                    case TITLE -> SaleWord.title("Fête");
                    case CURRENCY -> SaleWord.currency("EUR");
                    case END -> isLate ? SaleWord.end() : SaleWord.call();
                    case CLERK, UNKNOWN -> SaleWord.clerk();
                    case ADMIT -> SaleWord.admit("00000000000000b0");
                    case CLOSE_DESK -> SaleWord.closeDesk();
                    case OPEN_DESK -> SaleWord.openDesk();
                    case REMOVE_BIDS -> SaleWord.removeBids(paddle, "");
                });
    }

    private Step say(SaleWord word) {
        boolean accepted =
                evening.await(evening.clerk.say(evening.saleId, word)).accepted();
        return new Step(
                word.type() + " " + word.lot() + " " + word.paddle() + " " + word.amountCents()
                        + (accepted ? "" : " (rejected)"),
                null);
    }

    private ResultRow row(Ledger ledger) {
        List<ResultRow> rows = ledger.rows(evening.saleId);
        List<ResultRow> correctable =
                rows.stream().filter(ledger.changes()::isCorrectable).toList();
        return any(correctable.isEmpty() ? rows : correctable);
    }

    private Change correction(Ledger ledger) {
        ResultRow row = row(ledger);
        Integer paddle = row.isSold() && random.nextBoolean() ? null : Integer.valueOf(guest().paddle());
        Long cents = paddle != null && row.hammer() != null && random.nextBoolean()
                ? null
                : Long.valueOf(100L * (1 + random.nextInt(80)));
        return ledger.changes().correct(evening.saleId, row.lot(), paddle, null, cents);
    }

    private Step entry(Ledger ledger, boolean isLate) {
        Class<?> kind = random.nextBoolean()
                ? any(List.of(Change.Correction.class, Change.Correction.class, Change.Reversal.class))
                : any(List.of(Change.class.getPermittedSubclasses()));
        boolean removesSale = kind == Change.Cancellation.class || kind == Change.Exclusion.class;
        Change change =
                entries.get(removesSale && !isLate ? Change.Merge.class : kind).apply(ledger);
        evening.await(
                change instanceof Change.Cancellation
                        ? evening.clerk.cancelSale(evening.saleId, "")
                        : evening.clerk.record(change, ""));
        return new Step(ledger.describe(change), null);
    }
}
