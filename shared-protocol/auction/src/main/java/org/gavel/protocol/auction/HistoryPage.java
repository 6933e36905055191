package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.gavel.protocol.auction.codec.Varints;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Worded;

/**
 * Consecutive lines of a history, oldest first, as one reader may see them.
 *
 * @param hasEarlier whether the query's range has further lines before these
 * @param seq the place of the auction's newest line, of any lot
 * @param revision changes whenever lines that were read before are no longer right
 * @param dropped how many lines are gone because of the limits
 * @param unrecorded how many bids the history has never had, for example because an earlier version took them
 * @param restedSinceMs if the auction runs again after its clock has stood for hours, the time of its last command
 *     before that, in ms since 1970
 */
public record HistoryPage(
        HistoryQuery query,
        List<HistoryLine> lines,
        boolean hasEarlier,
        long seq,
        long revision,
        long dropped,
        long unrecorded,
        Status status,
        OptionalLong restedSinceMs) {

    /** Where the page comes from. */
    public enum Status implements Worded {
        /** The auctioneer has sent it. */
        RUNNING,
        /** Another replica has sent it, which may be behind. */
        PROVISIONAL,
        /** The auction is over, so only late attempts can be added. */
        OVER,
        /** The auction is over, but the node that has sent it has no quorum, and may lack corrections. */
        UNCONFIRMED
    }

    public HistoryPage {
        lines = List.copyOf(lines);
    }

    /** Returns true if bids or corrections may be missing. {@link HistoryWords#gaps} says why. */
    public boolean isIncomplete() {
        return !HistoryWords.gaps(this).isEmpty();
    }

    /** Returns these lines followed by those of a later page of the same revision. */
    public HistoryPage followedBy(HistoryPage later, HistoryQuery ofBoth) {
        return new HistoryPage(
                ofBoth,
                Stream.concat(lines.stream(), later.lines.stream()).toList(),
                hasEarlier,
                later.seq,
                later.revision,
                later.dropped,
                later.unrecorded,
                later.status,
                later.restedSinceMs);
    }

    /** Returns this page with other lines. */
    public HistoryPage withLines(List<HistoryLine> others) {
        return new HistoryPage(query, others, hasEarlier, seq, revision, dropped, unrecorded, status, restedSinceMs);
    }

    /** Returns this page with the time since which its auction has rested. */
    public HistoryPage withRest(OptionalLong sinceMs) {
        return new HistoryPage(query, lines, hasEarlier, seq, revision, dropped, unrecorded, status, sinceMs);
    }

    /** Returns each bidder's best standing bid on the one lot of this page, the winning one first. */
    public List<HistoryLine> ranking() {
        Map<Uid, HistoryLine> best = new LinkedHashMap<>();
        for (int i = lines.size() - 1; i >= 0; i--) {
            if (lines.get(i).isStandingBid()) {
                best.putIfAbsent(lines.get(i).bidder().id(), lines.get(i));
            }
        }
        return List.copyOf(best.values());
    }

    /** Returns the page as a node sends it. */
    public JsonObject toJson() {
        HistoryPeople people = new HistoryPeople();
        LineCodec codec = new LineCodec(people);
        Varints body = new Varints().put(lines.size());
        lines.forEach(line -> codec.write(body.put(line.lot()), line));
        Varints all = new Varints();
        people.write(all);
        return Json.object(
                "lines",
                all.put(body).toBase64(),
                "hasEarlier",
                hasEarlier,
                "seq",
                seq,
                "revision",
                new Uid(revision).toString(),
                "dropped",
                dropped,
                "unrecorded",
                unrecorded,
                "status",
                status.word(),
                "restedSinceMs",
                restedSinceMs.isPresent() ? restedSinceMs.getAsLong() : null);
    }

    public static HistoryPage fromJson(HistoryQuery query, JsonFields json) throws MalformedException {
        List<HistoryLine> lines = Varints.parse(json.text("lines", Integer.MAX_VALUE), in -> {
            LineCodec codec = new LineCodec(HistoryPeople.read(in));
            Varints.Reader body = in.block().reader();
            return body.list(() -> codec.read(body, body.text()));
        });
        return new HistoryPage(
                query,
                lines,
                json.flagOr("hasEarlier", false),
                json.number("seq"),
                json.hex("revision"),
                json.number("dropped"),
                json.number("unrecorded"),
                json.word("status", Status.class),
                json.has("restedSinceMs") ? OptionalLong.of(json.number("restedSinceMs")) : OptionalLong.empty());
    }
}
