package org.gavel.node.server.state.directory;

import com.google.gson.JsonArray;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.history.BidHistory;
import org.gavel.protocol.auction.history.LateBid;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.auction.state.OlderHistory;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Holds the histories of the auctions that are over, in the order of their ends, for as long as their results. */
public final class HistoryArchive {

    public static final String FIELD = "histories";

    private static final int ID_CHARS_MAX = 200;

    private final Map<String, BidHistory> histories = new LinkedHashMap<>();

    /** The auctions whose names have been erased. A late bid would bring one back. */
    private final Set<String> erased = new HashSet<>();

    /** Returns an auction's history, or else what its result still tells. */
    public BidHistory of(DirectoryEntry auction) throws MalformedException {
        BidHistory kept = histories.get(auction.auctionId());
        if (kept != null || auction.result().isEmpty()) {
            return kept != null ? kept : new BidHistory();
        }
        return auction.record().isEmpty()
                ? OlderHistory.of(Outcome.fromJson(auction.result()))
                : OlderHistory.of(AuctionSnapshot.fromBytes(auction.record().getBytes(StandardCharsets.UTF_8)));
    }

    void add(String auctionId, BidHistory history, AuctionDirectory directory) {
        histories.putIfAbsent(auctionId, history);
        histories
                .keySet()
                .removeIf(id ->
                        directory.byId(id).filter(entry -> !entry.lacksLots()).isEmpty());
        erased.retainAll(histories.keySet());
        int lines = BidHistory.LINES;
        int refusals = BidHistory.REFUSALS;
        List<BidHistory> newestFirst = new ArrayList<>(histories.values());
        Collections.reverse(newestFirst);
        for (BidHistory one : newestFirst) {
            if (one != history) {
                one.trimTo(lines, refusals);
            }
            lines = Math.max(0, lines - one.size());
            refusals = Math.max(0, refusals - one.refusals());
        }
    }

    /** Returns true if this attempt should be added. */
    public boolean lacks(LateBid bid) {
        BidHistory history = histories.get(bid.auctionId());
        return history != null && !erased.contains(bid.auctionId()) && history.lacks(bid);
    }

    RingOutcome addLate(DirectoryCommand.Late command) {
        if (lacks(command.bid())) {
            histories.get(command.bid().auctionId()).addLate(command.bid(), command.atMs());
        }
        return RingOutcome.accepted(command.type());
    }

    public void eraseNames(Function<HistoryLine.Person, String> pseudonym) {
        histories.values().forEach(history -> history.eraseNames(pseudonym));
        erased.addAll(histories.keySet());
    }

    /** Returns null if there are no histories. */
    public JsonArray toJson() {
        return histories.isEmpty()
                ? null
                : Json.array(
                        histories.keySet(),
                        id -> Json.object(
                                "auctionId", id, "history", histories.get(id).encode(), "erased", erased.contains(id)));
    }

    public static HistoryArchive fromSnapshot(JsonFields ring) throws MalformedException {
        HistoryArchive archive = new HistoryArchive();
        for (JsonFields one : ring.list(FIELD, Integer.MAX_VALUE, same -> same)) {
            String id = one.text("auctionId", ID_CHARS_MAX);
            archive.histories.put(id, BidHistory.decode(one.text("history", Integer.MAX_VALUE)));
            if (one.flagOr("erased", false)) {
                archive.erased.add(id);
            }
        }
        return archive;
    }
}
