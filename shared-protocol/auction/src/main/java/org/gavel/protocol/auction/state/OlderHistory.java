package org.gavel.protocol.auction.state;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Kind;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.HistoryLine.Source;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.RunnerUp;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.history.BidHistory;
import org.gavel.protocol.identity.Uid;

/**
 * Makes a history from data that has none, out of the few bids that a snapshot or a result still names.
 *
 * <p>Older data has only the bids that its snapshot or result names, and the entries after that. A page says how many
 * bids it lacks. Those of a snapshot all count as plain bids.
 */
public final class OlderHistory {

    private final BidHistory history = new BidHistory();
    private final Map<Uid, Person> people = new HashMap<>();

    private OlderHistory() {}

    public static BidHistory of(AuctionSnapshot snapshot) {
        OlderHistory older = new OlderHistory();
        snapshot.participants().forEach(one -> older.people.put(one.uid(), Person.of(one)));
        if (snapshot.sale() != null) {
            snapshot.sale().lots().forEach(older::addLot);
        } else {
            older.addItem(snapshot.standing(), snapshot.highBid().maximumCents(), snapshot.sold());
        }
        return older.history;
    }

    /** The result of a sale has only the number of its bids. */
    public static BidHistory of(Outcome result) {
        OlderHistory older = new OlderHistory();
        older.addItem(result.standing(), 0, result.sold());
        return older.history;
    }

    private void addItem(Standing standing, long maximumCents, boolean isSold) {
        people.putIfAbsent(standing.leader(), new Person(standing.leader(), standing.leaderName(), 0));
        addBids("", standing, Stream.empty(), maximumCents);
        if (isSold) {
            add("", Kind.SOLD, standing.leader(), standing.priceCents(), 1);
        }
    }

    private void addLot(LotState lot) {
        String number = lot.lot().number();
        Stream<RunnerUp> earlier =
                lot.earlier().stream().flatMap(lead -> Stream.of(highBid(lead.standing()), lead.runnerUp()));
        addBids(number, lot.standing(), Stream.concat(Stream.of(lot.runnerUp()), earlier), lot.maximumCents());
        lot.purchases()
                .orders()
                .forEach(order -> add(number, Kind.PURCHASE, order.buyer(), order.priceCents(), order.count()));
        switch (lot.phase()) {
            case SOLD -> add(number, Kind.SOLD, lot.standing().leader(), lot.hammerCents(), 1);
            case PASSED -> add(number, Kind.PASSED, Uid.NOBODY, 0, 1);
            case WITHDRAWN -> add(number, Kind.WITHDRAWN, Uid.NOBODY, 0, 1);
            case WAITING, OPEN -> {}
        }
    }

    private static RunnerUp highBid(Standing standing) {
        return new RunnerUp(standing.leader(), standing.priceCents());
    }

    private void addBids(String lot, Standing standing, Stream<RunnerUp> outbid, long maximumCents) {
        Map<Long, Uid> byAmount = new TreeMap<>();
        Stream.concat(Stream.of(highBid(standing)), outbid)
                .filter(bid -> !bid.bidder().isNobody())
                .forEach(bid -> byAmount.putIfAbsent(bid.amountCents(), bid.bidder()));
        byAmount.forEach((cents, bidder) -> add(lot, Kind.BID, bidder, cents, 1));
        if (maximumCents > 0) {
            add(lot, Kind.MAXIMUM, standing.leader(), maximumCents, 1);
        }
        if (standing.bids() > byAmount.size()) {
            history.setUnrecorded(lot, standing.bids() - byAmount.size());
        }
    }

    private void add(String lot, Kind kind, Uid bidder, long cents, int count) {
        Person person = people.getOrDefault(bidder, new Person(bidder, "", 0));
        history.add(new HistoryLine(
                0,
                OptionalLong.empty(),
                lot,
                kind,
                Source.UNKNOWN,
                person,
                Person.NOBODY,
                cents,
                count,
                false,
                Reason.NONE));
    }
}
