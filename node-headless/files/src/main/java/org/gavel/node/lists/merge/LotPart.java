package org.gavel.node.lists.merge;

import java.util.function.Function;
import org.gavel.node.lists.TypedCells;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.money.AmountNotation;

/** What a person can type about a lot. A value is a string, or a long in which 0 stands for none. */
public enum LotPart {
    TITLE("Title", SaleLot::title),
    DESCRIPTION("Description", SaleLot::description),
    SELLER("Seller", SaleLot::seller),
    CATEGORY("Category", SaleLot::category),
    START_PRICE("Start price", SaleLot::startPriceCents),
    INCREMENT("Increment", SaleLot::incrementCents),
    RESERVE("Reserve", SaleLot::reserveCents),
    BUY_NOW("Buy-now price", SaleLot::buyNowCents),
    FIXED_PRICE("Fixed price", SaleLot::fixedPriceCents),
    QUANTITY("Quantity", lot -> (long) lot.quantity()),
    VALUE("Value", SaleLot::valueCents);

    private final String label;
    private final Function<SaleLot, Object> value;

    LotPart(String label, Function<SaleLot, Object> value) {
        this.label = label;
        this.value = value;
    }

    public String label() {
        return label;
    }

    /** Returns this part of a lot as a person would type it. It is empty if the lot is null. */
    public String text(SaleLot lot, String currency, AmountNotation notation) {
        if (of(lot) instanceof Long number) {
            return number == 0 ? "" : this == QUANTITY ? number.toString() : notation.number(number, currency);
        }
        return of(lot).toString();
    }

    /** Returns this part of a lot, or the value for none if the lot is null. */
    Object of(SaleLot lot) {
        return lot == null ? parse("", "", AmountNotation.TERMINAL) : value.apply(lot);
    }

    Object parse(String typed, String currency, AmountNotation notation) {
        try {
            return switch (this) {
                case TITLE, SELLER, CATEGORY -> TypedCells.line(typed);
                case DESCRIPTION -> TypedCells.lines(typed);
                case QUANTITY -> TypedCells.quantity(typed);
                case START_PRICE, INCREMENT, RESERVE, BUY_NOW, FIXED_PRICE, VALUE ->
                    TypedCells.cents(typed, currency, notation);
            };
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(label + ": " + e.getMessage(), e);
        }
    }
}
