package org.gavel.protocol.auction.state;

import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.gavel.protocol.auction.AuctionPhase;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.HighBid;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.relay.GuestMemory;
import org.gavel.protocol.auction.relay.GuestMemoryCodec;
import org.gavel.protocol.auction.sale.SaleSnapshot;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The complete state of an auction at one place of its order: what a replica restores and what a joining client starts from.
 *
 * @param terms        null while pending
 * @param phase        pending, running, closed, cancelled
 * @param standing     price, leader, minimum, bids, end
 * @param leadingBid   the command that made the highest bid, NONE if nobody bid
 * @param timeMs       auction time of the last entry applied
 * @param sold         closed with a winner
 * @param reason       why it was cancelled or not sold, else {@link Reason#NONE}
 * @param participants in the order of their joining
 * @param sale         its lots, if it sells many; else null
 * @param highBid      the high bidder's maximum, and how the highest bid came about, in an auction of one item
 * @param guests       what is remembered of the guests whose bids were relayed
 * @param pausedAtMs   the auction time at which an auction of one item went into a break, or -1
 */
public record AuctionSnapshot(AuctionTerms terms, AuctionPhase phase, Standing standing, CommandId leadingBid, long timeMs, boolean sold,
                              Reason reason, List<Participant> participants, SaleSnapshot sale, HighBid highBid, List<GuestMemory> guests, long pausedAtMs) {
    /** The name of the field that holds {@link #guests}. */
    public static final String GUESTS_FIELD = "relayed";

    /** Who has bid or was handed a paddle, and what became of the lots: enough for results and bills. */
    public AuctionSnapshot asRecord() {
        return new AuctionSnapshot(terms, phase, standing, leadingBid, timeMs, sold, reason, participants.stream().filter(one -> one.bids() > 0 || Participant.isInTheRoom(one.uid())).toList(),
                sale.asRecord(), HighBid.PLAIN, List.of(), -1);
    }

    public String toJson() {
        return new String(toBytes(), StandardCharsets.UTF_8);
    }

    /** UTF-8 of the JSON. */
    public byte[] toBytes() {
        boolean led = standing.bids() > 0;
        JsonObject json = terms == null ? new JsonObject() : terms.toJson();
        Json.add(json, "state", phase.word(), "priceCents", standing.priceCents(), "leader", hex(standing.leader()), "leaderName", standing.leaderName(),
            "minimumCents", standing.minimumCents(), "bids", standing.bids(), "endsAtMs", standing.endsAtMs(), Outcome.LEADER_SESSION, led ? hex(new Uid(leadingBid.session())) : null,
            Outcome.LEADER_SEQUENCE, led ? leadingBid.sequence() : null, "timeMs", timeMs, "sold", sold, Reason.TEXT_FIELD, reason.text());
        return JsonFields.bytes(Json.add(reason.addTo(highBid.addTo(json)),
            "participants", Json.array(participants, AuctionSnapshot::toJson), "sale", sale == null ? null : sale.toJson(),
            GUESTS_FIELD, guests.isEmpty() ? null : GuestMemoryCodec.encode(guests), "pausedAtMs", pausedAtMs < 0 ? null : pausedAtMs));
    }

    private static JsonObject toJson(Participant one) {
        return Json.object("uid", one.uid().toString(), "name", one.name(), "bids", one.bids(), "paddle", one.paddle() == 0 ? null : one.paddle());
    }

    private static String hex(Uid uid) {
        return uid.isNobody() ? "" : uid.toString();
    }

    public static AuctionSnapshot fromBytes(byte[] json) throws MalformedException {
        JsonFields in = JsonFields.parse(json, "the snapshot");
        List<Participant> participants = in.list("participants", Bidders.PARTICIPANTS_MAX, one -> new Participant(one.uid("uid"), one.text("name", Participant.NAME_CHARS_MAX),
            one.number("bids"), one.numberOr("paddle", 0L).intValue()));
        Standing standing = new Standing(in.number("priceCents"), in.uid("leader"), in.text("leaderName", Participant.NAME_CHARS_MAX),
                in.number("minimumCents"), in.number("bids"), in.number("endsAtMs"));
        AuctionTerms terms = in.has("item") ? AuctionTerms.fromJson(in) : null;
        if (in.has("sale") && (terms == null || terms.item().sale() == null)) {
            throw new MalformedException("the snapshot has lots but no sale terms");
        }
        return new AuctionSnapshot(terms, in.word("state", AuctionPhase.class), standing, leadingBid(in, standing), in.number("timeMs"),
                in.flagOr("sold", false), Reason.fromJson(in), participants,
                in.has("sale") ? SaleSnapshot.fromJson(in.object("sale", "the sale")) : null, HighBid.fromJson(in),
                in.has(GUESTS_FIELD) ? GuestMemoryCodec.decode(in.text(GUESTS_FIELD, json.length)) : List.of(), in.numberOr("pausedAtMs", -1L));
    }

    private static CommandId leadingBid(JsonFields in, Standing standing) throws MalformedException {
        return standing.bids() == 0 ? CommandId.NONE
                : new CommandId(standing.leader(), in.hex(Outcome.LEADER_SESSION), in.number(Outcome.LEADER_SEQUENCE));
    }
}
