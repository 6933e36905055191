package org.gavel.node.verification.simulation.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.gavel.node.verification.prices.Lead;
import org.gavel.node.verification.prices.Move;
import org.gavel.node.verification.prices.ReferencePrices;
import org.gavel.node.verification.simulation.check.ReferenceHistory.Origin;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.HistoryLine.Source;
import org.gavel.protocol.identity.Uid;

/** Everything that has moved the price of a {@link LotModel}, so that it can be done again without some of it. */
final class ReferenceBids {
    private sealed interface Event permits Offer, Change {}

    /**
     * A bidder's command, with the terms of its time.
     *
     * @param isPartner says whether another bidder was on the sender's bill
     */
    record Offer(
            Origin origin,
            BidKind kind,
            Uid sender,
            long cents,
            boolean isBelowAsking,
            long startCents,
            ReferencePrices prices,
            Predicate<Uid> isPartner)
            implements Event {
        /** Returns null if the command is refused. */
        Move applyTo(Lead present) {
            Lead asking = present.bids() == 0 ? Lead.opening(startCents) : present;
            Lead at = isBelowAsking ? asking.askingAnyRaise() : asking;
            if (kind == BidKind.BUY_NOW || !isPartner.test(at.bidder())) {
                return prices.apply(at, kind, sender, cents);
            }
            return kind == BidKind.BID || cents <= at.maximumCents() || cents < at.minimumCents()
                    ? null
                    : new Move(prices.takenOver(at, sender, cents), Uid.NOBODY, 0);
        }
    }

    private record Change(Origin origin, UnaryOperator<Lead> effect) implements Event {}

    /** The result of all events. */
    static final class Outcome {
        final Map<Origin, Map<Uid, Long>> placed = new LinkedHashMap<>();
        final Set<Origin> accepted = new HashSet<>();
        Lead lead = Lead.NONE;
        String runnerUp = "";
        Offer lastStep;
    }

    private final List<Event> events = new ArrayList<>();

    void add(Offer offer) {
        events.add(offer);
    }

    void add(Origin origin, UnaryOperator<Lead> effect) {
        events.add(new Change(origin, effect));
    }

    void clear() {
        events.clear();
    }

    private Stream<Offer> offers() {
        return events.stream().filter(Offer.class::isInstance).map(Offer.class::cast);
    }

    List<Offer> offersOf(Uid sender) {
        return offers().filter(offer -> offer.sender.equals(sender)).toList();
    }

    /** Returns true if two of the bidders were on one bill. */
    boolean hasMergedBills() {
        List<Offer> offers = offers().toList();
        List<Uid> senders = offers.stream().map(Offer::sender).distinct().toList();
        return offers.stream().anyMatch(offer -> senders.stream().anyMatch(offer.isPartner));
    }

    /** Takes back a command and its sender's later ones, but not the last of those if it lowers the maximum. */
    List<Offer> takeBack(Offer command) {
        List<Offer> own = offersOf(command.sender);
        List<Offer> taken = new ArrayList<>(own.subList(own.indexOf(command), own.size()));
        Offer last = taken.get(taken.size() - 1);
        events.removeAll(taken.subList(0, taken.size() - 1));
        Lead before = replay(events.subList(0, events.indexOf(last))).lead;
        if (last != command
                && last.kind == BidKind.MAXIMUM
                && before.bidder().equals(last.sender)
                && last.cents <= before.maximumCents()) {
            taken.remove(last);
        }
        events.removeAll(taken);
        return taken;
    }

    void takeBackAllOf(Uid sender) {
        events.removeAll(offersOf(sender));
    }

    Outcome replay() {
        return replay(events);
    }

    private static Outcome replay(List<Event> events) {
        Outcome outcome = new Outcome();
        for (Event event : events) {
            if (event instanceof Offer offer) {
                Move move = offer.applyTo(outcome.lead);
                if (move != null) {
                    boolean isStep = move.lead().bids() > outcome.lead.bids() || offer.origin.source() == Source.CLERK;
                    outcome.lastStep = isStep ? offer : outcome.lastStep;
                    outcome.accepted.add(offer.origin);
                    take(outcome, offer.origin, move);
                }
            } else if (event instanceof Change change && outcome.lead.bids() > 0) {
                take(outcome, change.origin, new Move(change.effect.apply(outcome.lead), Uid.NOBODY, 0));
            }
        }
        return outcome;
    }

    private static void take(Outcome outcome, Origin origin, Move move) {
        Map<Uid, Long> bids = ReferenceHistory.placedBy(outcome.lead, move);
        if (!bids.isEmpty()) {
            outcome.placed.put(origin, bids);
        }
        outcome.lead = move.lead();
        outcome.runnerUp = runnerUpAfter(move, outcome.runnerUp);
    }

    /** Returns the digest of the runner-up. */
    static String runnerUpAfter(Move move, String before) {
        return move.outbidCents() == 0
                ? before
                : SaleDigest.runnerUp(move.outbid().toString(), move.outbidCents());
    }
}
