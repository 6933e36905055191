package org.gavel.node.verification.simulation.check;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.sale.SaleSnapshot;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;

/** Renders the state of a sale as text. Nodes, clients and the reference model must produce identical text. */
final class SaleDigest {
    private SaleDigest() {}

    static String sale(SalePhase phase, String front, List<String> lots, List<String> bidders) {
        return phase.word() + ", current lot " + (front.isEmpty() ? "none" : front) + "\n" + String.join("\n", lots)
                + "\nbidders: " + String.join(", ", bidders);
    }

    /** @param endsAtMs the lot's end time, or 0 if it is not timed */
    static String lot(
            String number,
            LotPhase phase,
            long bids,
            long priceCents,
            long minimumCents,
            Uid leader,
            String leaderName,
            int calls,
            long endsAtMs) {
        boolean open = phase == LotPhase.OPEN;
        return number + " " + phase.word()
                + (bids == 0 ? "" : " at " + priceCents + " by " + leader + " (" + leaderName + ") after " + bids)
                + (calls == 0 ? "" : ", called " + calls) + (open ? ", next " + minimumCents : "")
                + (open && endsAtMs > 0 ? ", until " + endsAtMs : "");
    }

    /** @param cents the runner-up's bid, or 0 if there is none */
    static String runnerUp(String bidder, long cents) {
        return cents == 0 ? "" : ", runner-up " + bidder + " at " + cents;
    }

    static String purchase(String number, String buyer, long cents) {
        return ", " + number + " to " + buyer + " at " + cents;
    }

    private static String purchases(FixedPriceInfo offer) {
        return offer == null
                ? ""
                : offer.purchases().stream()
                        .map(one -> purchase(one.lot(), one.bidder(), one.priceCents()))
                        .collect(Collectors.joining());
    }

    static String heading(String title, String currency) {
        return title + " in " + currency + ": ";
    }

    static String bidder(int paddle, String name, long bids) {
        return paddle + " " + name + " " + bids;
    }

    /** Renders a client's view of a sale. */
    static String of(SaleInfo sale) {
        return heading(sale.title(), sale.currency())
                + sale(
                        sale.phase(),
                        sale.position().front() == null ? "" : sale.position().front(),
                        sale.lots().stream().map(SaleDigest::lot).toList(),
                        sale.bidders().stream()
                                .filter(one -> one.bids() > 0)
                                .map(one -> bidder(one.paddle(), one.name(), one.bids()))
                                .toList());
    }

    private static String lot(LotInfo lot) {
        LotInfo.Bid second = lot.runnerUp();
        return lot(
                        lot.lot(),
                        lot.phase(),
                        lot.bids(),
                        lot.priceCents(),
                        lot.minimumCents(),
                        lot.highBidder().isNobody()
                                ? Uid.NOBODY
                                : Uid.parseHex(lot.highBidder().id()),
                        lot.highBidder().name(),
                        lot.timing().calls(),
                        lot.timing().endsAtMs())
                + (second == null ? "" : runnerUp(second.bidder(), second.amountCents()))
                + purchases(lot.fixedPrice());
    }

    /** Renders a node's state of a sale. */
    static String of(AuctionSnapshot auction) {
        SaleSnapshot sale = auction.sale();
        boolean clocked = auction.terms().item().sale().way() != SaleWay.LIVE;
        String front = sale.lots().stream()
                .map(lot -> lot.lot().number())
                .filter(number -> number.equalsIgnoreCase(sale.front()))
                .collect(Collectors.joining());
        Map<Uid, Participant> bidders =
                auction.participants().stream().collect(Collectors.toMap(Participant::uid, one -> one));
        Item item = auction.terms().item();
        return heading(item.title(), item.sale().currency())
                + sale(
                        SalePhase.of(auction.phase().isOver(), sale.begun(), sale.pausedAtMs() >= 0),
                        front,
                        sale.lots().stream()
                                .map(lot -> lot(lot, clocked) + purchases(FixedPriceInfo.of(lot, bidders::get)))
                                .toList(),
                        auction.participants().stream()
                                .filter(one -> one.bids() > 0)
                                .map(one -> bidder(one.paddle(), one.name(), one.bids()))
                                .toList());
    }

    private static String lot(LotState lot, boolean clocked) {
        Standing now = lot.standing();
        return lot(
                        lot.lot().number(),
                        lot.phase(),
                        now.bids(),
                        now.priceCents(),
                        now.minimumCents(),
                        now.leader(),
                        now.leaderName(),
                        lot.calls(),
                        clocked && lot.phase() == LotPhase.OPEN ? now.endsAtMs() : 0)
                + runnerUp(lot.runnerUp().bidder().toString(), lot.runnerUp().amountCents());
    }
}
