package org.gavel.node.lists.merge;

import java.math.BigInteger;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClerkCommands;
import org.gavel.node.client.prompts.ListText;
import org.gavel.node.lists.TypedCells;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.PriceRules;
import org.gavel.protocol.auction.Pricing;
import org.gavel.protocol.auction.Pricing.Bidding;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.sale.LotValidation;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.money.Currencies;

/**
 * A person's change of one lot, or a new lot. Only the parts that the person has changed are applied to the lot as it
 * is by then, so two clerks can edit different parts at once. Every sale that is passed in must be a clerk's view
 * ({@link ClerkCommands#read}).
 */
public final class LotEdit {
    private final String number;
    private final SaleLot seen;
    private final String currency;
    /** The currency that stood beside the changed amounts, or an empty string. */
    private final String namedCurrency;

    private final AmountNotation notation;
    private final boolean statesStartPrice;
    private final Map<LotPart, Object> changes = new EnumMap<>(LotPart.class);

    /**
     * @param seen the lot that the person started from, or null for a new one
     * @throws IllegalArgumentException if something was mistyped, or no sale would accept such a lot
     */
    public LotEdit(String number, SaleLot seen, Map<LotPart, String> typed, String currency, AmountNotation notation) {
        this.number = seen == null ? number.strip() : seen.number();
        this.seen = seen;
        this.currency = currency;
        this.notation = notation;
        statesStartPrice = !typed.getOrDefault(LotPart.START_PRICE, "").isBlank();
        for (LotPart part : LotPart.values()) {
            if (typed.containsKey(part) && !typed.get(part).equals(part.text(seen, currency, notation))) {
                changes.put(part, part.parse(typed.get(part), currency, notation));
            }
        }
        namedCurrency = Currencies.common(changes.keySet().stream()
                .filter(part -> changes.get(part) instanceof Long && part != LotPart.QUANTITY)
                .map(part -> TypedCells.currency(typed.get(part)))
                .toList());
        changes.entrySet()
                .removeIf(change -> change.getValue().equals(change.getKey().of(seen)));
        appliedTo(seen);
    }

    /** Returns the number after the highest one of the sale. */
    public static String nextNumber(SaleInfo sale) {
        return TitleMatching.highestNumber(sale.lots()).add(BigInteger.ONE).toString();
    }

    /** Returns true if the person has changed this part. */
    public boolean changes(LotPart part) {
        return changes.containsKey(part);
    }

    /** Says what somebody else has done meanwhile that this edit would undo. */
    public Optional<String> conflict(SaleInfo sale) {
        SaleLot present = sale.listed(seen == null ? sale.lotNumber(number) : number);
        if (seen == null) {
            // An equal lot is the one that an earlier attempt added without getting an answer.
            return present == null || present.equals(appliedTo(null))
                    ? Optional.empty()
                    : Optional.of("lot " + present.number() + " is already '" + present.title()
                            + "'; use another number, such as " + nextNumber(sale));
        }
        if (present == null) {
            return Optional.of("somebody else has removed lot " + number);
        }
        return changes.keySet().stream()
                .filter(part -> !part.of(present).equals(part.of(seen))
                        && !part.of(present).equals(changes.get(part)))
                .map(part -> otherChange(part, present))
                .reduce((first, second) -> first + " and " + second)
                .map(clauses -> "somebody else has " + clauses);
    }

    private String otherChange(LotPart part, SaleLot present) {
        String name = part.label().toLowerCase(Locale.ROOT);
        String text = part.text(present, currency, notation);
        return text.isEmpty() ? "removed the " + name : "changed the " + name + " to '" + text + "'";
    }

    /** Returns what the edit does to the sale. */
    public MergePlan plan(SaleInfo sale, LongFunction<String> money) {
        MergePlan.Row row = new MergePlan.Row(appliedTo(sale.listed(number)), statesStartPrice);
        return MergePlan.of(sale, List.of(row), true, namedCurrency, ListText.CERTAIN, money);
    }

    /** Sends the edit, and returns the lot as it is afterwards. The sale refuses if it no longer has this state. */
    public CompletableFuture<SaleLot> send(AuctionHouse house, SaleInfo sale) {
        Optional<String> conflict = conflict(sale);
        if (conflict.isPresent()) {
            return CompletableFuture.failedFuture(new RefusedException(conflict.get()));
        }
        SaleLot present = sale.listed(number);
        SaleLot wanted = appliedTo(present);
        return wanted.equals(present)
                ? CompletableFuture.completedFuture(wanted)
                : ClerkCommands.require(
                                house,
                                sale.saleId(),
                                SaleWord.edit(wanted, present).in(namedCurrency))
                        .thenApply(done -> wanted);
    }

    private SaleLot appliedTo(SaleLot base) {
        Function<LotPart, Object> value = part -> changes.getOrDefault(part, part.of(base));
        LotTexts texts = LotTexts.from(field -> switch (field) {
            case TITLE -> (String) value.apply(LotPart.TITLE);
            case DESCRIPTION -> (String) value.apply(LotPart.DESCRIPTION);
            case SELLER -> (String) value.apply(LotPart.SELLER);
            case CATEGORY -> (String) value.apply(LotPart.CATEGORY);
            case PHOTO -> base == null ? null : base.photo();
        });
        check(texts);
        SaleLot lot = new SaleLot(
                base == null ? number : base.number(),
                texts,
                Pricing.of(
                        base == null ? number : base.number(),
                        new Bidding(
                                (Long) value.apply(LotPart.START_PRICE),
                                (Long) value.apply(LotPart.INCREMENT),
                                (Long) value.apply(LotPart.RESERVE),
                                (Long) value.apply(LotPart.BUY_NOW)),
                        (Long) value.apply(LotPart.FIXED_PRICE),
                        ((Long) value.apply(LotPart.QUANTITY)).intValue()),
                (Long) value.apply(LotPart.VALUE));
        buyNowComplaint(lot).or(() -> LotValidation.complaint(lot)).ifPresent(complaint -> {
            throw new IllegalArgumentException(complaint);
        });
        return lot;
    }

    /** The sale checks the same, but writes the amounts for the terminal. */
    private Optional<String> buyNowComplaint(SaleLot lot) {
        return PriceRules.checkBuyNow(lot.buyNowCents(), lot.startPriceCents(), lot.reserveCents())
                .filter(fault -> lot.buyNowCents() > 0)
                .map(fault -> "lot " + lot.number() + ": " + fault.sentence(cents -> notation.number(cents, "")));
    }

    /** The sale checks the same, but does not say which text is wrong. */
    private static void check(LotTexts texts) {
        if (texts.get(LotField.TITLE).isEmpty()) {
            throw new IllegalArgumentException("give the lot a title");
        }
        for (LotField field : LotField.values()) {
            if (texts.get(field).length() > field.charsMax()) {
                throw new IllegalArgumentException(
                        "the " + field.word() + " has " + texts.get(field).length() + " characters, but the limit is "
                                + field.charsMax() + "; shorten it");
            }
        }
    }
}
