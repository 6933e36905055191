package org.gavel.desktop.screens.ledger;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.model.event.SaleSummary;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.GrandTotal;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;

/**
 * The running figures of an event, for the Overview and the projector. Amounts in different currencies are listed, not
 * added.
 *
 * @param raised what all bills come to, whether they are paid or not, and the leading bids
 * @param goal the goal, or an empty string
 * @param progress the share of the goal that is reached, from 0 to 1
 * @param leading the high bids that would win their lots now, and are on no bill yet
 * @param extras the extra charges and the purchases at a fixed price
 */
public record EventTotals(String raised, String goal, double progress, String leading, String extras, String guests) {
    public static final EventTotals UNKNOWN = new EventTotals("–", "", 0, "–", "–", "–");

    public static EventTotals of(Ledger ledger, Collection<SaleInfo> sales, EventProfile event) {
        List<GrandTotal> billed = ledger.grandTotals();
        List<Amount> leading = leading(ledger, sales);
        List<Amount> raised = Amount.totals(Stream.concat(
                billed.stream().map(total -> new Amount(total.raisedCents(), total.currency())), leading.stream()));
        String currency = event.get(EventField.CURRENCY).isEmpty()
                ? ledger.currencies().stream().findFirst().orElse("")
                : event.get(EventField.CURRENCY);
        long towardsGoalCents = raised.stream()
                .filter(one -> Amount.currencyKey(one.currency()).equals(Amount.currencyKey(currency)))
                .mapToLong(Amount::cents)
                .sum();
        long goalCents = event.goalCents();
        return new EventTotals(
                text(raised, currency),
                goalCents == 0 ? "" : LedgerModel.money(goalCents, currency),
                goalCents == 0 ? 0 : Math.min(1, (double) towardsGoalCents / goalCents),
                text(leading, currency),
                text(
                        billed.stream()
                                .map(total ->
                                        new Amount(total.extraCents() + total.fixedPriceCents(), total.currency()))
                                .toList(),
                        currency),
                Integer.toString(ledger.guests().size()));
    }

    /** Returns the words under the amount that was raised. */
    public static String caption(Ledger ledger) {
        return (hasPremiums(ledger) ? "raised, with premiums" : "raised")
                + (ledger.isIncomplete() ? "; may be incomplete" : "");
    }

    /** Returns true if a bill has a buyer's premium, so that a total must say whether it includes them. */
    public static boolean hasPremiums(Ledger ledger) {
        return ledger.grandTotals().stream().anyMatch(total -> total.premiumCents() != 0);
    }

    /** Returns a sale's corrected prices and its leading bids together, without premiums. */
    public static Optional<Amount> ofSale(Ledger ledger, SaleSummary sale) {
        Stream<Amount> sold = ledger.rows().stream()
                .filter(row -> row.isSold() && row.saleId().equals(sale.id()))
                .map(row -> new Amount(row.priceCents(), row.currency()));
        return Amount.totals(Stream.concat(
                        sold, leading(ledger, sale.details().stream().toList()).stream()))
                .stream()
                .findFirst();
    }

    /** The ledger says which lots are pending, so a lot counts once although the ledger is read later than its sale. */
    private static List<Amount> leading(Ledger ledger, Collection<SaleInfo> sales) {
        Set<String> pending = ledger.rows().stream()
                .filter(row -> row.status() == ResultRow.Status.PENDING && !ledger.hasFixedPrice(row))
                .map(ResultRow::address)
                .collect(Collectors.toSet());
        return Amount.totals(sales.stream().flatMap(sale -> sale.lots().stream()
                .filter(lot ->
                        lot.isSold() || lot.isOpen() && lot.bids() > 0 && !Boolean.FALSE.equals(lot.reserveMet()))
                .filter(lot -> pending.contains(sale.saleId() + "/" + lot.lot()))
                .map(lot -> new Amount(lot.priceCents(), sale.currency()))));
    }

    private static String text(List<Amount> amounts, String currency) {
        List<Amount> nonZero =
                amounts.stream().filter(amount -> amount.cents() != 0).toList();
        return nonZero.isEmpty()
                ? LedgerModel.money(0, currency)
                : nonZero.stream()
                        .map(one -> LedgerModel.money(one.cents(), one.currency()))
                        .collect(Collectors.joining(" + "));
    }
}
