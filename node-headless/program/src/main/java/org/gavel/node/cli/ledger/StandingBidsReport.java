package org.gavel.node.cli.ledger;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gavel.node.client.StandingBids;
import org.gavel.node.client.StandingBids.Bid;
import org.gavel.node.client.StandingBids.Role;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.Json;

/** Writes a blocked guest's bids for the terminal, each with the command that repairs it. */
final class StandingBidsReport {
    private StandingBidsReport() {}

    /** @param paddleIn returns the guest's paddle in the sale with the given ID, if it is known */
    static List<String> lines(StandingBids standing, Function<String, Optional<Integer>> paddleIn) {
        List<String> lines = new ArrayList<>(List.of(standing.summary()));
        for (Bid bid : standing.bids()) {
            lines.add(PlainText.line(bid.clause()));
            repairs(bid).forEach(repair -> lines.add("  " + PlainText.line(repair)));
        }
        standing.bids().stream()
                .filter(bid -> !bid.isSingle() && bid.role() != Role.BUYER)
                .map(Bid::auctionId)
                .distinct()
                .forEach(id -> paddleIn.apply(id)
                        .ifPresent(paddle -> lines.add("'clerk " + id + " remove-bids " + paddle
                                + "' removes all of the guest's bids from the lots that are not sold")));
        return lines;
    }

    private static List<String> repairs(Bid bid) {
        String correct = "'correct " + bid.auctionId() + (bid.isSingle() ? "" : "/" + bid.lot());
        String undo = "'clerk " + bid.auctionId() + " undo " + bid.lot() + "'";
        String voiding = correct + " --void' cancels the purchase";
        if (bid.isSingle()) {
            return List.of(bid.role() == Role.BUYER ? voiding : "once it has ended, " + voiding);
        }
        return switch (bid.role()) {
            case BUYER -> List.of(voiding + "; while the sale runs, --again also puts the lot up again");
            case HIGH_BIDDER -> List.of(undo + " takes back the last bid");
            case RUNNER_UP ->
                List.of(
                        "if the guest bid last, " + undo + " takes back that bid and the rise in price",
                        "otherwise, " + correct + " --price AMOUNT' lowers the price once the lot is sold");
        };
    }

    static JsonObject addTo(JsonObject json, StandingBids standing) {
        Json.add(json, "highBids", auctions(standing, Role.HIGH_BIDDER), "won", auctions(standing, Role.BUYER));
        return Json.add(json, "runnerUp", auctions(standing, Role.RUNNER_UP), "unread", texts(standing.unread()));
    }

    private static JsonArray auctions(StandingBids standing, Role role) {
        List<Bid> bids =
                standing.bids().stream().filter(bid -> bid.role() == role).toList();
        return Json.array(bids.stream().map(Bid::auctionId).distinct().toList(), id -> {
            Stream<Bid> lots = bids.stream().filter(bid -> bid.auctionId().equals(id) && !bid.isSingle());
            return Json.object("auctionId", id, "lots", texts(lots.map(Bid::lot).toList()));
        });
    }

    private static JsonArray texts(List<String> values) {
        return Json.array(values, JsonPrimitive::new);
    }
}
