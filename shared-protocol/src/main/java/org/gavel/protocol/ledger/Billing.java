package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;

/** Computes the guests, the result rows and the bills of a set of sales. */
final class Billing {
    final Guests guests;
    final List<ResultRow> rows;
    final List<Bill> bills;

    private final Effects effects;
    private final Map<String, List<Bidder>> collectors = new HashMap<>();
    private final Map<String, String> spellings = new LinkedHashMap<>();
    private final Map<Guest, Map<String, Lines>> lines = new HashMap<>();

    private record Lines(List<ResultRow> purchases, List<Bill.Extra> extras, List<Bill.Paid> payments) {}

    Billing(List<SaleResult> sales, Effects effects, List<CheckedIn> checkedIn) {
        this.effects = effects;
        guests = findGuests(sales, checkedIn);
        effects.collections.forEach(one -> one.lots().forEach(lot -> collectors
                .computeIfAbsent(lot, any -> new ArrayList<>())
                .add(one.guest())));
        sales.stream()
                .filter(sale -> !sale.finished() || !sale.lots().isEmpty())
                .forEach(sale -> spelling(sale.currency()));
        rows = sales.stream()
                .flatMap(sale -> sale.lots().stream().map(lot -> row(sale, lot)))
                .toList();
        rows.stream()
                .filter(ResultRow::isSold)
                .forEach(row -> lines(row.buyer(), row.currency()).purchases.add(row));
        effects.entries.forEach(this::post);
        bills = guests.all().stream()
                .flatMap(guest -> lines.getOrDefault(guest, Map.of()).entrySet().stream()
                        .map(one -> new Bill(
                                guest,
                                one.getKey(),
                                one.getValue().purchases,
                                one.getValue().extras,
                                one.getValue().payments)))
                .toList();
    }

    private Guests findGuests(List<SaleResult> sales, List<CheckedIn> checkedIn) {
        List<Bidder> present = new ArrayList<>();
        List<Bidder> mentioned = new ArrayList<>(effects.mentioned);
        for (SaleResult sale : sales) {
            for (SaleResult.Lot lot : sale.lots()) {
                if (lot.state() == SaleResult.State.SOLD) {
                    Stream.of(lot.winner(), lot.runnerUp())
                            .filter(Objects::nonNull)
                            .forEach(bid -> present.add(bid.bidder()));
                    Optional.ofNullable(effects.of(Hammer.of(sale, lot)).buyer())
                            .ifPresent(mentioned::add);
                } else {
                    soldAfterwards(sale, lot).ifPresent(it -> mentioned.add(it.buyer()));
                    Optional.ofNullable(lot.runnerUp()).ifPresent(bid -> present.add(bid.bidder()));
                }
            }
            present.addAll(sale.bidders());
        }
        Set<Uid> known = Stream.concat(present.stream(), mentioned.stream())
                .map(Bidder::id)
                .collect(Collectors.toSet());
        for (CheckedIn guest : checkedIn) {
            // Cards are printed in advance, so a card alone does not show that a paddle of the room was handed out.
            if (guest.bidder().isClient() || guest.blocked() && !known.contains(guest.id())) {
                present.add(guest.bidder());
            }
        }
        return new Guests(present, mentioned, effects.names);
    }

    private Optional<Effects.Corrected> soldAfterwards(SaleResult sale, SaleResult.Lot lot) {
        return Optional.of(effects.of(Hammer.unsold(sale.saleId(), lot.lot())))
                .filter(it -> it.buyer() != null && it.priceCents() != null && !it.voided());
    }

    private ResultRow rowWithoutHammer(SaleResult sale, SaleResult.Lot lot) {
        Effects.Corrected late = soldAfterwards(sale, lot).orElse(null);
        if (late != null) {
            Guest buyer = guests.of(late.buyer());
            return new ResultRow(
                    sale.saleId(),
                    sale.title(),
                    lot.lot(),
                    lot.title(),
                    lot.seller(),
                    sale.currency(),
                    ResultRow.Status.SOLD,
                    "",
                    buyer,
                    late.priceCents(),
                    Amount.premiumCents(late.priceCents(), sale.premiumPermille(), sale.currency()),
                    hasCollected(buyer, Hammer.unsold(sale.saleId(), lot.lot())),
                    null,
                    null,
                    null,
                    0);
        }
        ResultRow.Status status = lot.state() == SaleResult.State.UNSOLD
                ? ResultRow.Status.UNSOLD
                : sale.finished() ? ResultRow.Status.NEVER_OFFERED : ResultRow.Status.PENDING;
        return new ResultRow(
                sale.saleId(),
                sale.title(),
                lot.lot(),
                lot.title(),
                lot.seller(),
                sale.currency(),
                status,
                status == ResultRow.Status.NEVER_OFFERED ? "never offered" : lot.reason(),
                null,
                0,
                0,
                false,
                null,
                null,
                lot.runnerUp() == null ? null : guests.of(lot.runnerUp().bidder()),
                lot.runnerUp() == null ? 0 : lot.runnerUp().priceCents());
    }

    private boolean hasCollected(Guest buyer, Hammer hammer) {
        return collectors.getOrDefault(hammer.address(), List.of()).stream()
                .anyMatch(one -> buyer.equals(guests.of(one)));
    }

    private ResultRow row(SaleResult sale, SaleResult.Lot lot) {
        if (lot.state() != SaleResult.State.SOLD) {
            return rowWithoutHammer(sale, lot);
        }
        Hammer hammer = Hammer.of(sale, lot);
        Effects.Corrected corrected = effects.of(hammer);
        boolean voided = corrected.voided();
        Guest winner = guests.of(lot.winner().bidder());
        Guest buyer = corrected.buyer() == null ? winner : guests.of(corrected.buyer());
        long priceCents = voided ? 0 : Objects.requireNonNullElse(corrected.priceCents(), hammer.priceCents());
        boolean collected = !voided && hasCollected(buyer, hammer);
        SaleResult.Bid second = lot.runnerUp();
        return new ResultRow(
                sale.saleId(),
                sale.title(),
                lot.lot(),
                lot.title(),
                lot.seller(),
                sale.currency(),
                voided ? ResultRow.Status.VOIDED : ResultRow.Status.SOLD,
                voided ? "the sale was voided" : "",
                voided ? null : buyer,
                priceCents,
                Amount.premiumCents(priceCents, sale.premiumPermille(), sale.currency()),
                collected,
                hammer,
                winner,
                second == null ? null : guests.of(second.bidder()),
                second == null ? 0 : second.priceCents());
    }

    private void post(LedgerEntry entry) {
        if (entry.change() instanceof Change.Charge it) {
            lines(guests.of(it.guest()), it.amount().currency())
                    .extras
                    .add(new Bill.Extra(entry.number(), it.title(), it.amount().cents()));
        } else if (entry.change() instanceof Change.Payment it) {
            it.amounts().forEach(amount -> lines(guests.of(it.guest()), amount.currency())
                    .payments
                    .add(new Bill.Paid(entry.number(), it.method(), amount.cents(), entry.atMs())));
        }
    }

    private Lines lines(Guest guest, String currency) {
        return lines.computeIfAbsent(guest, any -> new LinkedHashMap<>())
                .computeIfAbsent(
                        spelling(currency), any -> new Lines(new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
    }

    private String spelling(String currency) {
        return spellings.computeIfAbsent(Amount.currencyKey(currency), any -> currency);
    }

    List<String> currencies() {
        return List.copyOf(spellings.values());
    }
}
