package org.gavel.protocol.auction.history;

import com.google.gson.JsonObject;
import java.util.Optional;
import java.util.OptionalLong;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Kind;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.HistoryLine.Source;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * An attempt to bid after the whole auction has ended. The ring adds it to the history, because the auction's log may
 * be gone.
 *
 * @param lot the lot's number, or empty in a single auction
 * @param amountCents the bid, or 0 for a maximum
 */
public record LateBid(String auctionId, String lot, Person bidder, Source source, long amountCents) {

    private static final int ID_CHARS_MAX = 200;

    HistoryLine toLine(long seq, long atMs, String number) {
        return new HistoryLine(
                seq,
                OptionalLong.of(atMs),
                number,
                amountCents == 0 ? Kind.REFUSED_MAXIMUM : Kind.REFUSED_BID,
                source,
                bidder,
                Person.NOBODY,
                amountCents,
                1,
                false,
                ReasonCode.ALREADY_CLOSED.with());
    }

    public JsonObject toJson() {
        return Json.object(
                "auctionId",
                auctionId,
                "lot",
                lot,
                "id",
                bidder.id().toString(),
                "name",
                Participant.shortened(bidder.name()),
                "paddle",
                bidder.paddle(),
                "source",
                source.word(),
                "amountCents",
                amountCents);
    }

    public static LateBid fromJson(JsonFields json) throws MalformedException {
        String name = json.text("name", Participant.NAME_CHARS_MAX);
        Optional<String> complaint = Participant.nameComplaint(name);
        if (complaint.isPresent()) {
            throw new MalformedException(complaint.get());
        }
        return new LateBid(
                json.text("auctionId", ID_CHARS_MAX),
                json.text("lot", SaleLot.NUMBER_CHARS_MAX),
                new Person(json.uid("id"), name, (int) json.number("paddle")),
                json.word("source", Source.class),
                json.number("amountCents"));
    }
}
