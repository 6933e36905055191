package org.gavel.protocol.auction.correction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.gavel.protocol.auction.BidEffect;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Kind;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.HistoryLine.Source;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.PriceRules;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RunnerUp;
import org.gavel.protocol.auction.SaleContext;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.identity.Uid;

/**
 * Works out the prices of a lot that has bids from before {@code RuleSet.FORMAT_19}, whose history does not say under
 * which terms they came. Stored logs depend on its results, so it must not change. {@link LotReplay} handles all other
 * lots.
 *
 * <p>Plain bids stand. A bid that a maximum would no longer place is struck, and one that it would now place is
 * inserted at its command. The present prices and bills apply, but never hold a guest to a maximum that was lowered in
 * time. The last three steps of an undo come from the lot's state, and not from here.
 */
final class OlderReplay {
    private final LotState present;
    private final SaleContext rules;
    private final long gapSeq;
    private final OptionalLong nowMs;
    private final List<HistoryLine> lines = new ArrayList<>();
    private final Map<Uid, Person> people = new HashMap<>();

    /**
     * The commands that lowered a maximum below the price that it would reach under the present terms or bills. Each
     * also limits its bidder's earlier maxima, so that nobody is held to an offer that was taken back in time.
     */
    private final Set<HistoryLine> lowerings = new HashSet<>();

    /** The place at which a passed lot has ended, or -1. Its maximum stays, because a clerk may still accept it. */
    private final long passedSeq;

    private LotState lot;

    /** The place of the last command that an undo would take back. */
    private long lastStepSeq;

    OlderReplay(LotState present, List<HistoryLine> history, long gapSeq, SaleContext rules, OptionalLong nowMs) {
        this.present = present;
        this.rules = rules;
        this.gapSeq = gapSeq;
        this.nowMs = nowMs;
        passedSeq = history.stream()
                .filter(line -> present.phase() == LotPhase.PASSED && line.kind() == Kind.PASSED)
                .mapToLong(HistoryLine::seq)
                .max()
                .orElse(-1);
        for (int known = -1; known < lowerings.size(); ) {
            known = lowerings.size();
            replayAll(history);
        }
        matchPriceInGap();
    }

    private void replayAll(List<HistoryLine> history) {
        lines.clear();
        lastStepSeq = 0;
        lot = present.opened(present.standing().endsAtMs());
        int start = 0;
        for (int end = 1; end <= history.size(); end++) {
            long seq = history.get(start).seq();
            if (end == history.size() || seq == 0 || history.get(end).seq() != seq) {
                replay(history.subList(start, end));
                start = end;
            }
        }
    }

    /** An automatic bid, or the command behind it, may be among the lines that are gone. */
    private void matchPriceInGap() {
        lines.replaceAll(line -> line.isStandingBid()
                        && (lot.standing().bids() == 0
                                || line.amountCents() > lot.standing().priceCents())
                ? struck(line)
                : line);
        RunnerUp winning = new RunnerUp(lot.standing().leader(), lot.standing().priceCents());
        if (lot.standing().bids() > 0 && lines.stream().noneMatch(line -> shows(line, winning))) {
            int end = (int)
                    lines.stream().filter(line -> line.seq() <= lastStepSeq).count();
            lines.add(end, lineOf(winning, lines.subList(end - 1, end)));
        }
    }

    private static HistoryLine struck(HistoryLine bid) {
        return (bid.source() == Source.MAXIMUM ? bid.withReason(ReasonCode.NO_LONGER_NEEDED.with()) : bid).asStruck();
    }

    private static boolean shows(HistoryLine line, RunnerUp bid) {
        return line.isStandingBid()
                && line.bidder().id().equals(bid.bidder())
                && line.amountCents() == bid.amountCents();
    }

    private long amountOf(HistoryLine command) {
        return lowerings.stream()
                .filter(later -> command.kind() == Kind.MAXIMUM
                        && later.bidder().equals(command.bidder())
                        && later.seq() > command.seq())
                .mapToLong(HistoryLine::amountCents)
                .reduce(command.amountCents(), Math::min);
    }

    private void replay(List<HistoryLine> entry) {
        List<HistoryLine> placed = new ArrayList<>();
        for (HistoryLine line : entry) {
            people.put(line.bidder().id(), line.bidder());
            if (line.kind() == Kind.MAXIMUM_ENDED) {
                lot = lot.withoutMaximums(line.bidder().id()::equals);
            } else if (line.kind() == Kind.PASSED && line.seq() != passedSeq) {
                lot = lot.withoutMaximums();
            } else if (!line.struck()
                    && (line.kind() == Kind.MAXIMUM || line.kind() == Kind.BID && line.source() != Source.MAXIMUM)) {
                place(line).forEach(bid -> placed.add(lineOf(bid, entry)));
            }
        }
        if (entry.get(0).seq() <= gapSeq
                || placed.equals(
                        entry.stream().filter(HistoryLine::isStandingBid).toList())) {
            lines.addAll(entry);
            return;
        }
        entry.stream()
                .filter(line -> !placed.contains(line))
                .map(line -> line.isStandingBid() ? struck(line) : line)
                .forEach(lines::add);
        lines.addAll(placed);
    }

    /** Returns the bids that a command places. It was valid when it came, so it need not reach a full increment now. */
    private List<RunnerUp> place(HistoryLine command) {
        long cents = amountOf(command);
        // The start price may have been raised while the lot was withdrawn.
        Standing before = lot.standing().bids() > 0
                ? lot.standing()
                : Standing.opening(
                        Math.min(lot.standing().priceCents(), cents),
                        lot.standing().endsAtMs());
        Person person = command.bidder();
        BidKind kind = command.kind() == Kind.MAXIMUM ? BidKind.MAXIMUM : BidKind.BID;
        boolean changesOwnMaximum = kind == BidKind.MAXIMUM && before.leader().equals(person.id());
        if (changesOwnMaximum && cents < before.priceCents()) {
            lowerings.add(command);
            return List.of();
        }
        if (!changesOwnMaximum && before.bids() > 0 && cents <= before.priceCents()) {
            return List.of();
        }
        Participant bidder = new Participant(person.id(), person.name(), 0, person.paddle());
        PriceRules prices = PriceRules.of(lot.lot(), rules.terms());
        BidEffect effect = kind == BidKind.MAXIMUM && cents > lot.maximumCents() && sharesBillWithLeader(person)
                ? prices.takeOver(before, bidder, cents)
                : prices.place(kind, before, lot.maximumCents(), bidder, cents);
        boolean isStep = effect.placesBid() || command.source() == Source.CLERK;
        lastStepSeq = isStep ? command.seq() : lastStepSeq;
        if (!effect.placesBid()) {
            lot = isStep ? lot.withClerksMaximum(cents) : lot.withMaximum(cents);
            return List.of();
        }
        // The history has no sessions, but its places tell the commands apart just as well.
        CommandId leading =
                effect.isWonBy(person.id()) ? new CommandId(person.id(), 0, command.seq()) : lot.leadingBid();
        lot = lot.withBid(effect, leading, before.endsAtMs());
        RunnerUp winning = new RunnerUp(effect.after().leader(), effect.after().priceCents());
        return effect.after().bids() - before.bids() > 1 ? List.of(effect.loser(), winning) : List.of(winning);
    }

    private boolean sharesBillWithLeader(Person bidder) {
        Person leader = people.getOrDefault(lot.standing().leader(), Person.NOBODY);
        Integer bill = rules.bills().get(bidder.paddle());
        return bill != null
                && leader.paddle() != bidder.paddle()
                && bill.equals(rules.bills().get(leader.paddle()));
    }

    /** Returns the entry's line of that bid, or a new one if only now does a maximum place it. */
    private HistoryLine lineOf(RunnerUp bid, List<HistoryLine> entry) {
        HistoryLine first = entry.get(0);
        return entry.stream()
                .filter(line -> shows(line, bid))
                .findFirst()
                .orElseGet(() -> new HistoryLine(
                        first.seq(),
                        nowMs,
                        first.lot(),
                        Kind.BID,
                        Source.MAXIMUM,
                        people.get(bid.bidder()),
                        Person.NOBODY,
                        bid.amountCents(),
                        1,
                        false,
                        ReasonCode.WORKED_OUT_AGAIN.with()));
    }

    List<HistoryLine> lines() {
        return lines;
    }

    long lastStepSeq() {
        return lastStepSeq;
    }

    /** Returns the lot with its last steps, for an undo. Its number of bids leaves out the lines that are gone. */
    LotState replayed() {
        return lot;
    }

    /**
     * Returns the new state of the lot.
     *
     * @param before the lines that belong to its present state
     */
    LotState result(List<HistoryLine> before) {
        Standing now = lot.standing();
        long bids = now.bids() == 0
                ? 0
                : Math.max(1, present.standing().bids() - standingBids(before) + standingBids(lines));
        return lot.settled()
                .withStanding(new Standing(
                        now.priceCents(), now.leader(), now.leaderName(), now.minimumCents(), bids, now.endsAtMs()));
    }

    private static long standingBids(List<HistoryLine> lines) {
        return lines.stream().filter(HistoryLine::isStandingBid).count();
    }
}
