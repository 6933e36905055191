package org.gavel.node.client.prompts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.client.ClosingTerms;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.notation.Sellers;

/** Finds the doubts about a correction or a void of one lot. */
final class CorrectionDoubts {
    /** An extra or a missing zero changes an amount by exactly this factor. */
    static final int EXTRA_ZERO = 10;

    private final Ledger ledger;
    private final ResultRow row;
    private final SaleInfo sale;
    private final AmountNotation notation;
    private final List<Doubt> doubts = new ArrayList<>();

    private CorrectionDoubts(Ledger ledger, ResultRow row, SaleInfo sale, AmountNotation notation) {
        this.ledger = ledger;
        this.row = row;
        this.sale = sale;
        this.notation = notation;
    }

    /**
     * Returns the doubts about a correction or a void of this row.
     *
     * @param sale the row's sale, or null if it cannot be read
     */
    static List<Doubt> about(Ledger ledger, ResultRow row, Change change, SaleInfo sale, AmountNotation notation) {
        CorrectionDoubts found = new CorrectionDoubts(ledger, row, sale, notation);
        if (change instanceof Change.Correction correction) {
            found.check(correction);
        } else if (change instanceof Change.Voiding) {
            return aboutTakingAway(ledger, row);
        }
        return List.copyOf(found.doubts);
    }

    /** Returns the doubts about taking a lot off its buyer's bill. */
    static List<Doubt> aboutTakingAway(Ledger ledger, ResultRow row) {
        List<Doubt> doubts = new ArrayList<>();
        if (row.collected()) {
            doubts.add(new Doubt(
                    DoubtKind.ALREADY_COLLECTED,
                    "Lot " + row.lot() + " was already collected by "
                            + row.buyer().label() + "."));
        }
        paidBill(ledger, row)
                .filter(bill -> bill.balanceCents() < row.totalCents())
                .ifPresent(bill -> doubts.add(new Doubt(
                        DoubtKind.ALREADY_PAID,
                        row.buyer().label() + " has already paid for lot " + row.lot()
                                + ", and would be due a refund.")));
        return doubts;
    }

    /** Returns the bill that has this lot, if anything has been paid on it. */
    private static Optional<Bill> paidBill(Ledger ledger, ResultRow row) {
        return row.isSold()
                ? ledger.bills(row.buyer()).stream()
                        .filter(bill -> bill.paidCents() > 0
                                && bill.purchases().stream()
                                        .anyMatch(one -> one.address().equals(row.address())))
                        .findFirst()
                : Optional.empty();
    }

    private void check(Change.Correction correction) {
        Bidder buyer = correction.buyer();
        boolean isMoved = buyer != null
                && !(row.isSold()
                        && ledger.guest(buyer).filter(row.buyer()::equals).isPresent());
        if (isMoved) {
            checkBuyer(buyer);
            doubts.addAll(aboutTakingAway(ledger, row));
            ledger.overselling(row).ifPresent(sentence -> add(DoubtKind.OVERSOLD, sentence));
        }
        Long cents = correction.priceCents();
        if (cents != null && !(row.isSold() && cents == row.priceCents())) {
            checkSize(cents, Boolean.TRUE.equals(correction.secondChance()));
            checkTerms(cents);
            if (!isMoved) {
                checkPayment(cents);
            }
        }
    }

    /** Returns the doubts about somebody who would buy a lot, or whose bid would raise its price. */
    static List<Doubt> aboutBidder(Ledger ledger, ResultRow row, Bidder bidder, AmountNotation notation) {
        CorrectionDoubts found = new CorrectionDoubts(ledger, row, null, notation);
        found.checkBuyer(bidder);
        return found.doubts;
    }

    private void checkBuyer(Bidder buyer) {
        // The ledger does not know the bidders of a sale that is left out of the bills.
        if (buyer.paddle() != 0 && ledger.guests(buyer.paddle()).isEmpty() && !ledger.isExcluded(row.saleId())) {
            add(DoubtKind.UNKNOWN_PADDLE, "Paddle " + buyer.paddle() + " has neither a name nor a bid so far.");
            return;
        }
        Guest guest = ledger.unmerged().guest(buyer).orElse(null);
        if (guest == null) {
            return;
        }
        if (ledger.isBlocked(guest)) {
            add(DoubtKind.BLOCKED_GUEST, guest.label() + " is blocked.");
        }
        if (guest.bidders().stream().anyMatch(one -> Sellers.isGuest(row.seller(), guest.name(), one.paddle()))) {
            add(DoubtKind.SELLER_BUYS, guest.label() + " is the seller of lot " + row.lot() + ".");
        }
    }

    /** A second chance sells at a bid that is on record, so its amount cannot be mistyped. */
    private void checkSize(long cents, boolean isSecondChance) {
        long usualCents = row.isSold()
                ? row.priceCents()
                : row.hammer() != null
                        ? row.hammer().priceCents()
                        : lot().map(LotInfo::priceCents).orElse(0L);
        if (isSecondChance || usualCents == 0) {
            return;
        }
        String usual = " the " + (row.isSold() ? "present" : row.hammer() != null ? "hammer" : "closing") + " price of "
                + money(usualCents) + " for lot " + row.lot() + ".";
        if (cents >= EXTRA_ZERO * usualCents) {
            add(DoubtKind.TENFOLD_PRICE, money(cents) + " is at least ten times" + usual);
        } else if (EXTRA_ZERO * cents <= usualCents) {
            add(DoubtKind.TENFOLD_PRICE, money(cents) + " is at most a tenth of" + usual);
        }
    }

    /** Whoever has sold a lot has accepted that price, so only a lower one is compared with the lot's terms. */
    private void checkTerms(long cents) {
        boolean isAccepted = row.isSold()
                ? cents >= row.priceCents()
                : row.hammer() != null && cents >= row.hammer().priceCents();
        if (isAccepted || ledger.hasFixedPrice(row)) {
            return;
        }
        lot().ifPresentOrElse(
                        lot -> {
                            checkStartPrice(cents, lot);
                            checkReserve(cents, lot);
                        },
                        () -> add(
                                DoubtKind.UNKNOWN_TERMS,
                                money(cents) + " may be below the start price or a reserve of "
                                        + (ledger.sale(row.saleId()).single()
                                                ? row.title() + ", which a single auction does not keep."
                                                : "lot " + row.lot() + ", because its sale cannot be read.")));
    }

    /** A lot with bids shows its start price only to the staff, but each of those bids has reached it. */
    private void checkStartPrice(long cents, LotInfo lot) {
        SaleLot listed = sale.listed(lot.lot());
        if (listed != null || lot.bids() == 0) {
            long startCents = listed == null ? lot.priceCents() : listed.openingCents();
            if (cents < startCents) {
                add(
                        DoubtKind.BELOW_START_PRICE,
                        money(cents) + " is below the start price of " + money(startCents) + " for lot " + row.lot()
                                + ".");
            }
        } else if (cents
                < (lot.runnerUp() == null ? lot.priceCents() : lot.runnerUp().amountCents())) {
            add(DoubtKind.UNKNOWN_TERMS, money(cents) + " may be below the start price of lot " + row.lot() + ".");
        }
    }

    /** Those who may not see a reserve know only whether the highest bid has reached it. */
    private void checkReserve(long cents, LotInfo lot) {
        if (lot.reserveMet() == null) {
            return;
        }
        ClosingTerms terms = sale.secrets().closingTerms().get(lot.lot());
        if (terms != null) {
            long reserveCents = terms.prices().reserveCents();
            if (cents < reserveCents) {
                add(
                        DoubtKind.BELOW_RESERVE,
                        money(cents) + " is below the reserve of " + money(reserveCents) + " for lot " + row.lot()
                                + ".");
            }
        } else if (!lot.reserveMet() && lot.bids() > 0 && cents <= lot.priceCents()) {
            add(DoubtKind.BELOW_RESERVE, money(cents) + " is below the reserve of lot " + row.lot() + ".");
        } else if (!lot.reserveMet() || cents < lot.priceCents()) {
            add(
                    DoubtKind.UNKNOWN_TERMS,
                    money(cents) + " may be below the reserve of lot " + row.lot()
                            + ", which only the sale's clerks can see.");
        }
    }

    private void checkPayment(long cents) {
        boolean isLower = cents < row.priceCents();
        paidBill(ledger, row)
                .filter(bill -> bill.isPaid() || isLower && bill.balanceCents() < row.priceCents() - cents)
                .ifPresent(bill -> add(
                        DoubtKind.ALREADY_PAID,
                        row.buyer().label() + " has already paid for lot " + row.lot() + ", and would "
                                + (isLower ? "be due a refund." : "owe more.")));
    }

    private Optional<LotInfo> lot() {
        return Optional.ofNullable(sale).map(known -> known.lot(row.lot()));
    }

    private String money(long cents) {
        return notation.billed(cents, row.currency());
    }

    private void add(DoubtKind kind, String sentence) {
        doubts.add(new Doubt(kind, sentence));
    }
}
