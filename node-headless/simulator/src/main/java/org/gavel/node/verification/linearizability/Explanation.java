package org.gavel.node.verification.linearizability;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.Plurals;

/**
 * Explains an answer that fits no order, by finding the few other answers that it directly contradicts.
 *
 * <p>Every rule here follows from those in {@link SequentialAuction}, and none of them affects the verdict. If no rule
 * applies, the contradiction is spread over many answers, and the explanation says so.
 */
final class Explanation {
    private static final int NAMED_MAX = 6;
    /** Orders operations by the price in their answers. On a tie, the bid that set the price ranks highest. */
    private static final Comparator<Operation> HIGHEST =
            Comparator.comparingLong(Operation::reachedCents).thenComparing(Operation::isAcceptedBid);

    private final AuctionHistory failing;
    private final MinimalConflict minimalConflict;
    private final Terms terms;
    private final OperationText text;
    private final NumberContradictions numbers;
    private final Operation wrong;
    private final Answer answer;
    /** The other operations, with only the answers that arrived before the wrong one. */
    private final List<Operation> others;
    /** The operations that were called after the wrong answer arrived. */
    private final List<Operation> later;
    /** Element i is the highest possibly accepted bid among the first i + 1 of the other operations. */
    private final long[] highest;

    /**
     * @param whole the complete history
     * @param failing the shortest prefix that fails; its last answer is the wrong one
     * @param numbered whether it fails because of the sequence numbers in the answers
     * @param minimalConflict the fallback for contradictions that no rule about two answers explains
     */
    Explanation(AuctionHistory whole, AuctionHistory failing, boolean numbered, MinimalConflict minimalConflict) {
        this.failing = failing;
        this.minimalConflict = minimalConflict;
        terms = failing.terms();
        text = new OperationText(failing.notes());
        wrong = failing.operations().stream()
                .filter(Operation::isAnswered)
                .max(Comparator.comparingInt(Operation::returnedAt))
                .orElseThrow();
        answer = wrong.answer();
        others = failing.operations().stream().filter(o -> o != wrong).toList();
        later = whole.operations().stream()
                .filter(o -> o.invokedAt() > wrong.returnedAt())
                .toList();
        highest = others.stream()
                .mapToLong(o -> o.mayBeAccepted() ? o.amountCents() : 0)
                .toArray();
        Arrays.parallelPrefix(highest, Math::max);
        numbers = numbered ? new NumberContradictions(terms, text, wrong, others) : null;
    }

    Conflict find() {
        if (failing.operations().stream().anyMatch(o -> o.op() == Op.MAXIMUM || o.op() == Op.BUY_NOW)) {
            return several(); // The rules below assume that every price is the amount of a plain bid.
        }
        if (failing.sale() != null) {
            Conflict own = wrong.isAcceptedBid() ? againstItself() : null;
            return own != null
                    ? own
                    : several(); // The other rules assume that prices never fall, but a lot's price can.
        }
        Stream<Function<Explanation, Conflict>> rules = Stream.concat(
                switch (wrong.op()) {
                    case BID ->
                        answer.accepted()
                                ? Stream.of(
                                        Explanation::againstItself,
                                        Explanation::againstTheTerms,
                                        Explanation::afterTheEnd,
                                        Explanation::tooLate,
                                        Explanation::tooCloseToAnotherBid,
                                        Explanation::aboveFinalPrice)
                                : Stream.of(Explanation::stalePrice, Explanation::rejectedWithoutReason);
                    case JOIN -> Stream.of(Explanation::afterTheEnd);
                    case LEAVE -> Stream.of(Explanation::presence);
                    default -> Stream.of(Explanation::otherResult, Explanation::higherBid, Explanation::reserve);
                },
                Stream.of(
                        Explanation::priceWithoutBid,
                        Explanation::priceSetTooLate,
                        Explanation::wrongHighBidder,
                        Explanation::wrongMinimumBid,
                        Explanation::count,
                        Explanation::priceAfterTheEnd,
                        Explanation::number));
        return rules.map(rule -> rule.apply(this))
                .filter(found -> found != null)
                .findFirst()
                .orElseGet(this::several);
    }

    private Conflict several() {
        List<Operation> against = minimalConflict.against(failing, wrong);
        String claim = text.told(wrong) + " that " + text.claimWithPrice(wrong);
        if (against.isEmpty() || against.size() > NAMED_MAX) {
            return new Conflict(
                    wrong, List.of(), claim + ", which does not fit any order that explains the earlier answers");
        }
        return new Conflict(
                wrong,
                against,
                claim + ", which contradicts earlier answers: "
                        + against.stream()
                                .map(o -> text.name(o) + " was told that " + text.claimWithPrice(o) + " " + text.at(o))
                                .collect(Collectors.joining(", ")));
    }

    private Conflict but(String claim, String but, Operation... against) {
        return new Conflict(wrong, List.of(against), text.told(wrong) + " that " + claim + ", but " + but);
    }

    private Conflict but(String but, Operation... against) {
        return but(text.claim(wrong), but, against);
    }

    /** Returns the operations that were answered before the wrong one was called. */
    private Stream<Operation> before() {
        return others.stream().filter(o -> o.returnedAt() < wrong.invokedAt());
    }

    private static Operation first(Stream<Operation> operations, Predicate<Operation> where) {
        return operations.filter(where).findFirst().orElse(null);
    }

    private static String money(long cents) {
        return Money.format(cents);
    }

    // ---------------------------------------------------------------- accepted bids

    private Conflict againstItself() {
        String claim = text.claim(wrong);
        if (answer.priceCents() != Answer.ABSENT && answer.priceCents() != wrong.amountCents()) {
            return but(claim, "the price in the same answer is " + money(answer.priceCents()));
        }
        if (answer.leader() != null && !answer.leader().equals(wrong.client())) {
            return but(claim, "the same answer names " + text.name(answer.leader()) + " as the high bidder");
        }
        return null;
    }

    private Conflict againstTheTerms() {
        if (wrong.client().equals(terms.seller())) {
            return but(text.name(wrong) + " is the seller, who may not bid");
        }
        long minimum = Math.max(1, terms.startPriceCents());
        return wrong.amountCents() < minimum
                ? but("the first bid must be " + money(minimum) + " or more")
                : wrong.amountCents() > Money.AMOUNT_CENTS_MAX
                        ? but("no bid may be above " + money(Money.AMOUNT_CENTS_MAX))
                        : null;
    }

    private Conflict afterTheEnd() {
        Operation end = first(before(), o -> o.op() == Op.RESULT && o.isAnswered());
        if (end != null && answer.accepted()) {
            return but(text.name(end) + " had already been told that " + text.claim(end) + " " + text.at(end), end);
        }
        Operation refused =
                answer.accepted() ? first(others.stream(), o -> isRefusedAsIfOver(o) && mustFollow(wrong, o)) : null;
        if (refused == null) {
            return null;
        }
        return but(
                text.name(refused) + " had been told that " + text.claim(refused) + " " + text.at(refused)
                        + (refused.op() == Op.BID ? ", though it was high enough" : "")
                        + ", as if the auction were over",
                refused);
    }

    /** Returns whether time, price or sequence number forces the accepted operation to come after the other. */
    private boolean mustFollow(Operation accepted, Operation other) {
        return accepted.invokedAt() > other.returnedAt()
                || other.reachedCents() != Answer.ABSENT && accepted.reachedCents() > other.reachedCents()
                || numbers != null && numbers.isAfter(accepted, other);
    }

    /** Returns whether this is a rejection that is correct only if the auction had already ended. */
    private boolean isRefusedAsIfOver(Operation o) {
        if (!o.isAnswered()
                || o.answer().accepted()
                || o.op() == Op.LEAVE
                || o.client().equals(terms.seller())) {
            return false;
        }
        long price = o.answer().priceCents() != Answer.ABSENT ? o.answer().priceCents() : highestBefore(o);
        long minimum = o.answer().bids() == 0
                ? terms.startPriceCents()
                : Math.max(price, terms.startPriceCents()) + terms.incrementCents();
        return o.op() == Op.JOIN || o.amountCents() >= Math.max(1, minimum);
    }

    private long highestBefore(Operation o) {
        int calls = 0;
        for (int step = Integer.highestOneBit(others.size()); step > 0; step /= 2) {
            calls += calls + step <= others.size()
                            && others.get(calls + step - 1).invokedAt() < o.returnedAt()
                    ? step
                    : 0;
        }
        return calls == 0 ? 0 : highest[calls - 1];
    }

    private Conflict tooLate() {
        Operation higher = before().filter(o -> o.reachedCents() != Answer.ABSENT
                        && wrong.amountCents() < o.reachedCents() + terms.incrementCents())
                .filter(o -> o.isAcceptedBid()
                        || o.reachedCents() > terms.startPriceCents()
                        || wrong.amountCents() < o.reachedCents())
                .max(HIGHEST)
                .orElse(null);
        if (higher == null) {
            return null;
        }
        String before = " before " + text.name(wrong) + " asked " + text.at(higher);
        String step = wrong.amountCents() > higher.reachedCents()
                ? ", and the next bid must be " + money(terms.incrementCents()) + " higher"
                : "";
        return but(text.reached(higher) + before + step, higher);
    }

    private Conflict tooCloseToAnotherBid() {
        Operation rival = first(
                others.stream(),
                o -> o.isAcceptedBid() && Math.abs(o.amountCents() - wrong.amountCents()) < terms.incrementCents());
        return rival == null
                ? null
                : but(
                        "so was " + text.name(rival) + "'s " + money(rival.amountCents()) + " " + text.at(rival)
                                + ", and "
                                + (rival.amountCents() == wrong.amountCents()
                                        ? "only one of them can be first"
                                        : "each bid must be " + money(terms.incrementCents())
                                                + " higher than the one before"),
                        rival);
    }

    private Conflict aboveFinalPrice() {
        Operation result = first(
                others.stream(),
                o -> o.op() == Op.RESULT
                        && o.isAnswered()
                        && o.answer().priceCents() != Answer.ABSENT
                        && o.answer().priceCents() < wrong.amountCents());
        return result == null
                ? null
                : but(text.name(result) + " had been told that " + text.claim(result) + " " + text.at(result), result);
    }

    // ---------------------------------------------------------------- rejected bids

    private Conflict stalePrice() {
        Operation higher = answer.priceCents() == Answer.ABSENT
                ? null
                : before().filter(o -> o.reachedCents() > answer.priceCents())
                        .max(HIGHEST)
                        .orElse(null);
        return higher == null
                ? null
                : but(
                        "the price is " + money(answer.priceCents()),
                        text.reached(higher) + " before " + text.name(wrong) + " asked " + text.at(higher),
                        higher);
    }

    private Conflict rejectedWithoutReason() {
        Operation running = isRefusedAsIfOver(wrong)
                ? first(others.stream(), o -> o.isAnswered() && provesAuctionRunning(o) && mustFollow(o, wrong))
                : null;
        return running == null
                ? null
                : but(
                        "it was high enough, and the auction was not over: " + text.name(running)
                                + (running.isAcceptedBid()
                                        ? "'s " + money(running.amountCents()) + " was accepted later "
                                        : running.op() == Op.JOIN
                                                ? " joined later "
                                                : " was told the higher price " + money(running.reachedCents()) + " ")
                                + text.at(running),
                        running);
    }

    /** Returns whether this operation proves that the auction was still running at any earlier position. */
    private boolean provesAuctionRunning(Operation o) {
        return o.isAcceptedBid()
                || o.op() == Op.JOIN && o.answer().accepted()
                || wrong.reachedCents() != Answer.ABSENT && o.reachedCents() > wrong.reachedCents();
    }

    // ---------------------------------------------------------------- results

    private Conflict otherResult() {
        Operation other = first(others.stream(), o -> o.op() == Op.RESULT && o.isAnswered() && !isSameEnd(o.answer()));
        return other == null
                ? null
                : but(text.name(other) + " had been told that " + text.claim(other) + " " + text.at(other), other);
    }

    private boolean isSameEnd(Answer other) {
        boolean bothTell = answer.tellsWhetherSold() && other.tellsWhetherSold();
        return (!bothTell || answer.sold() == other.sold() && answer.cancelled() == other.cancelled())
                && fits(answer.priceCents(), other.priceCents())
                && (answer.leader() == null
                        || other.leader() == null
                        || answer.leader().equals(other.leader()));
    }

    private static boolean fits(long answer, long other) {
        return answer == Answer.ABSENT || other == Answer.ABSENT || answer == other;
    }

    private Conflict higherBid() {
        Operation higher = others.stream()
                .filter(o -> answer.priceCents() != Answer.ABSENT && o.reachedCents() > answer.priceCents())
                .max(HIGHEST)
                .orElse(null);
        return higher == null ? null : but(text.reached(higher) + " " + text.at(higher), higher);
    }

    private Conflict reserve() {
        long reserve = terms.reserveCents() == null ? 0 : terms.reserveCents();
        if (answer.sold() && answer.priceCents() != Answer.ABSENT && answer.priceCents() < reserve) {
            return but("the reserve is " + money(reserve));
        }
        if (answer.sold() || answer.cancelled() || !answer.tellsWhetherSold()) {
            return null;
        }
        Operation enough = others.stream()
                .filter(o -> o.reachedCents() >= reserve
                        && (o.isAcceptedBid() || o.reachedCents() > terms.startPriceCents()))
                .max(HIGHEST)
                .orElse(null);
        return enough == null
                ? null
                : but(
                        text.reached(enough) + " " + text.at(enough)
                                + (reserve == 0
                                        ? ", and there is no reserve"
                                        : ", and the reserve is " + money(reserve)),
                        enough);
    }

    // ---------------------------------------------------------------- joining and leaving

    private Conflict presence() {
        List<Operation> own = others.stream()
                .filter(o -> o.client().equals(wrong.client()) && o.op() != Op.RESULT)
                .toList();
        Operation last = own.stream()
                .filter(o -> o.returnedAt() < wrong.invokedAt())
                .max(Comparator.comparingInt(Operation::returnedAt))
                .orElse(null);
        if (own.stream().anyMatch(o -> o != last && o.returnedAt() > (last == null ? 0 : last.invokedAt()))) {
            return null; // A concurrent operation may have taken effect in between.
        }
        if (last == null || last.op() == Op.LEAVE) {
            return answer.accepted()
                    ? but(
                            text.name(wrong)
                                    + (last == null
                                            ? " had not joined"
                                            : " had already left and not rejoined " + text.at(last)),
                            against(last))
                    : null;
        }
        return answer.accepted() || !last.answer().accepted()
                ? null
                : but(text.name(wrong) + " had joined " + text.at(last), last);
    }

    private static Operation[] against(Operation other) {
        return other == null ? new Operation[0] : new Operation[] {other};
    }

    // ---------------------------------------------------------------- price and high bidder

    /** Returns the bids that may have set the price in the wrong answer. */
    private Stream<Operation> priceSetters() {
        return Stream.concat(others.stream(), Stream.of(wrong))
                .filter(o -> o.op() == Op.BID && o.amountCents() == answer.priceCents() && o.mayBeAccepted());
    }

    private Conflict priceWithoutBid() {
        if (answer.priceCents() == Answer.ABSENT
                || answer.priceCents() == terms.startPriceCents()
                || priceSetters().findAny().isPresent()) {
            return null;
        }
        Operation rejected = first(others.stream(), o -> o.op() == Op.BID && o.amountCents() == answer.priceCents());
        String claim = wrong.op() == Op.RESULT ? text.claim(wrong) : "the price is " + money(answer.priceCents());
        Operation tooLate = first(later.stream(), o -> o.op() == Op.BID && o.amountCents() == answer.priceCents());
        return rejected == null
                ? but(
                        claim,
                        "nobody had bid " + money(answer.priceCents())
                                + (tooLate == null
                                        ? ""
                                        : " yet: " + text.name(tooLate) + " did so later (" + text.calledAt(tooLate)
                                                + ")"),
                        against(tooLate))
                : but(
                        claim,
                        text.name(rejected) + "'s " + money(answer.priceCents()) + " had been rejected "
                                + text.at(rejected),
                        rejected);
    }

    /** Detects a price that rose after the auction had ended. */
    private Conflict priceAfterTheEnd() {
        Operation refused = first(
                others.stream(),
                o -> isRefusedAsIfOver(o)
                        && o.reachedCents() != Answer.ABSENT
                        && wrong.reachedCents() > o.reachedCents());
        return refused == null
                ? null
                : but(
                        "the price is " + money(wrong.reachedCents()),
                        text.name(refused) + " had been told that " + text.claim(refused) + " at "
                                + money(refused.reachedCents()) + " " + text.at(refused)
                                + ", though it was high enough, as if the auction were over",
                        refused);
    }

    /** Detects a price whose only possible bid was placed too late to have set it. */
    private Conflict priceSetTooLate() {
        Operation priceSetter = priceSetters().findFirst().orElse(null);
        if (priceSetter == null
                || priceSetter == wrong
                || priceSetters().count() > 1
                || answer.priceCents() == terms.startPriceCents()) {
            return null;
        }
        Operation higher = first(
                others.stream(),
                o -> o.returnedAt() < priceSetter.invokedAt() && o.reachedCents() > answer.priceCents());
        return higher == null
                ? null
                : but(
                        wrong.op() == Op.RESULT ? text.claim(wrong) : "the price is " + money(answer.priceCents()),
                        text.name(priceSetter) + " bid " + money(priceSetter.amountCents()) + " only after "
                                + text.reached(higher) + " " + text.at(higher),
                        higher,
                        priceSetter);
    }

    private Conflict wrongHighBidder() {
        if (answer.leader() == null
                || answer.leader().isNobody()
                || answer.priceCents() == Answer.ABSENT
                || priceSetters().anyMatch(o -> o.client().equals(answer.leader()))) {
            return null;
        }
        Operation priceSetter = priceSetters().findFirst().orElse(null);
        String claim = wrong.op() == Op.RESULT
                ? text.claim(wrong)
                : text.name(answer.leader()) + " is winning with " + money(answer.priceCents());
        return priceSetter == null
                ? but(claim, "nobody had bid " + money(answer.priceCents()))
                : but(
                        claim,
                        "it was " + text.name(priceSetter) + " who had bid " + money(answer.priceCents()) + " "
                                + text.at(priceSetter),
                        priceSetter);
    }

    private Conflict wrongMinimumBid() {
        long price = wrong.reachedCents();
        long start = Math.max(1, terms.startPriceCents());
        if (answer.minimumCents() == Answer.ABSENT
                || price == Answer.ABSENT
                || answer.minimumCents() == price + terms.incrementCents()
                || !wrong.isAcceptedBid() && price == terms.startPriceCents() && answer.minimumCents() == start) {
            return null;
        }
        boolean first =
                price == terms.startPriceCents() && priceSetters().findAny().isEmpty();
        return but(
                "the next bid must be " + money(answer.minimumCents()) + " or more",
                "at the price " + money(price) + " it is " + money(first ? start : price + terms.incrementCents()));
    }

    private Conflict count() {
        if (answer.bids() == Answer.ABSENT || wrong.reachedCents() == Answer.ABSENT) {
            return null;
        }
        List<Operation> counts = others.stream()
                .filter(o -> o.isAnswered() && o.answer().bids() > 0 && o.reachedCents() != Answer.ABSENT)
                .toList();
        Operation below = counts.stream()
                .filter(o -> o.reachedCents() <= wrong.reachedCents())
                .max(Comparator.comparingLong(Operation::reachedCents))
                .orElse(null);
        Operation above = counts.stream()
                .filter(o -> o.reachedCents() > wrong.reachedCents())
                .min(Comparator.comparingLong(Operation::reachedCents))
                .orElse(null);
        Conflict found = miscounted(below, wrong);
        return found != null || above == null ? found : miscounted(wrong, above);
    }

    /**
     * Checks the bid count. Accepted bids rise strictly, so exactly those between two prices came between the two
     * answers.
     */
    private Conflict miscounted(Operation from, Operation to) {
        long above = from == null ? -1 : from.reachedCents();
        List<Operation> between = Stream.concat(others.stream(), Stream.of(wrong))
                .filter(o -> o.mayBeAccepted() && o.amountCents() > above && o.amountCents() <= to.reachedCents())
                .toList();
        long certain = between.stream().filter(Operation::isAnswered).count();
        long possible = steps(from == null ? terms.startPriceCents() : above + terms.incrementCents(), between);
        long counted = to.answer().bids() - (from == null ? 0 : from.answer().bids());
        if (counted >= certain && counted <= possible) {
            return null;
        }
        String right = counted < certain ? "at least " + certain : "at most " + possible;
        Operation other = to == wrong ? from : to;
        return other == null
                ? but(counted(wrong), "there were " + right)
                : but(
                        counted(wrong),
                        text.name(other) + " had been told that " + counted(other) + " " + text.at(other)
                                + (above == to.reachedCents() ? "" : ", and between these prices there were " + right),
                        other);
    }

    /** Returns how many of these bids can have been accepted in sequence. */
    private long steps(long minimumCents, List<Operation> bids) {
        long minimum = minimumCents;
        long steps = 0;
        for (long amount :
                bids.stream().mapToLong(Operation::amountCents).sorted().toArray()) {
            if (amount >= minimum) {
                steps++;
                minimum = amount + terms.incrementCents();
            }
        }
        return steps;
    }

    private static String counted(Operation o) {
        return Plurals.count(o.answer().bids(), "accepted bid") + " led to " + money(o.reachedCents());
    }

    private Conflict number() {
        return numbers == null ? null : numbers.find();
    }
}
