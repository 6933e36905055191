package org.gavel.node.client.prompts;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.notation.Sellers;

/** The lots that a list or the lot editor is about to add or change. */
public record LotsEntry(ListText text, List<Change> changes, String currency) implements Entry {
    /** A few numbers are enough to find the rows. */
    private static final int NUMBERS_SHOWN_MAX = 10;

    /**
     * One lot as it would be.
     *
     * @param before the lot as it is, or null for a new one
     * @param statesStartPrice true if a start price was given, which may be zero
     * @param otherThing the change that may make a lot with bids a different thing, as a clause
     */
    public record Change(SaleLot lot, LotInfo before, boolean statesStartPrice, Optional<String> otherThing) {
        /** Returns true if the lot could sell for a cent although nobody has said so, and that is new. */
        private boolean lacksStartPrice() {
            boolean hasFloor = lot.startPriceCents() > 0 || lot.reserveCents() > 0 || lot.hasFixedPrice();
            return !statesStartPrice
                    && !hasFloor
                    && (before == null
                            || before.bids() == 0
                                    && !before.isSold()
                                    && (before.priceCents() > 0
                                            || before.reserveMet() != null
                                            || before.hasFixedPrice()));
        }

        private boolean makesHighBidderSeller() {
            return before != null
                    && before.isOpen()
                    && before.bids() > 0
                    && isHighBidder(lot.seller())
                    && !isHighBidder(before.texts().get(LotField.SELLER));
        }

        private boolean isHighBidder(String seller) {
            return Sellers.isGuest(
                    seller,
                    Objects.requireNonNullElse(before.highBidder().name(), ""),
                    before.highBidder().paddle());
        }

        private String commitments(LongFunction<String> money) {
            if (!before.hasFixedPrice()) {
                return "a bid of " + money.apply(before.priceCents());
            }
            return before.fixedPrice().purchases().stream()
                    .map(purchase -> money.apply(purchase.priceCents()))
                    .distinct()
                    .collect(Collectors.joining(" and ", "purchases at ", ""));
        }
    }

    /** A doubt without its amounts, which change with every bid. */
    private record Subject(DoubtKind kind, Change change) {
        boolean isSame(Subject other) {
            return kind == other.kind && change.lot.number().equals(other.change.lot.number());
        }
    }

    public LotsEntry {
        changes = List.copyOf(changes);
    }

    private List<Subject> subjects() {
        List<Subject> subjects = new ArrayList<>();
        for (Change change : changes) {
            if (change.lacksStartPrice()) {
                subjects.add(new Subject(DoubtKind.NO_START_PRICE, change));
            }
            if (change.otherThing.isPresent()) {
                subjects.add(new Subject(DoubtKind.OTHER_THING, change));
            }
            if (change.makesHighBidderSeller()) {
                subjects.add(new Subject(DoubtKind.SELLER_BUYS, change));
            }
        }
        return subjects;
    }

    /** Returns true if a later version of this entry has no doubt about a lot that this one lacks. */
    public boolean covers(LotsEntry later) {
        List<Subject> confirmed = subjects();
        return later.subjects().stream().allMatch(subject -> confirmed.stream().anyMatch(subject::isSame));
    }

    @Override
    public Assessment assess(AmountNotation notation) {
        Assessment ofText = text.assess(notation);
        List<Doubt> doubts = new ArrayList<>(ofText.doubts());
        List<String> unpriced = new ArrayList<>();
        for (Subject subject : subjects()) {
            if (subject.kind == DoubtKind.NO_START_PRICE) {
                unpriced.add(subject.change.lot.number());
            } else {
                doubts.add(new Doubt(
                        subject.kind,
                        subject.kind == DoubtKind.OTHER_THING
                                ? otherThing(subject.change, cents -> notation.billed(cents, currency))
                                : sellerBuys(subject.change.lot)));
            }
        }
        if (!unpriced.isEmpty()) {
            doubts.add(new Doubt(DoubtKind.NO_START_PRICE, noStartPrice(unpriced)));
        }
        if (doubts.equals(ofText.doubts())) {
            return ofText;
        }
        String lots = changes.size() == 1 ? "the lot" : "the lots";
        return new Assessment(doubts, "Save " + lots + " anyway?", "Save " + lots);
    }

    private static String otherThing(Change change, LongFunction<String> money) {
        return "Lot " + change.lot.number() + " has " + change.commitments(money) + " for '" + change.before.title()
                + "', and the change may make it a different thing (" + change.otherThing.orElseThrow() + ").";
    }

    private static String sellerBuys(SaleLot lot) {
        return "The new seller of lot " + lot.number() + ", '" + lot.seller()
                + "', is its high bidder. The bid stays, and any maximum keeps bidding, until the clerk takes it back with '#"
                + lot.number() + " undo'.";
    }

    private static String noStartPrice(List<String> numbers) {
        int shown = Math.min(NUMBERS_SHOWN_MAX, numbers.size());
        String listed = String.join(", ", numbers.subList(0, shown))
                + (shown < numbers.size() ? " and " + (numbers.size() - shown) + " more" : "");
        return (numbers.size() == 1
                        ? "Lot " + listed + " has no start price, so it"
                        : "Lots " + listed + " have no start price, so they")
                + " may sell for almost nothing. A start price of 0 allows that on purpose.";
    }
}
