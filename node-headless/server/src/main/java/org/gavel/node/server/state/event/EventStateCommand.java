package org.gavel.node.server.state.event;

import com.google.gson.JsonObject;
import java.util.List;
import org.gavel.node.server.state.command.RequestedCommand;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.EntryJson;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** A command that changes the event's ledger, clerks, paddles, guests, pictures or profile. */
public sealed interface EventStateCommand extends RingCommand {
    /** Changes the state, or leaves it as it is and returns the reason. */
    RingOutcome applyTo(EventState event);

    /** Appends an entry to the ledger, once for each request. */
    record Enter(String requestId, Uid by, String byName, long atMs, String reason, Change change)
            implements EventStateCommand, RequestedCommand {
        /** Reads the fields that a client's request and the log entry share. */
        public static Enter read(JsonFields in, String requestId, Uid by, long atMs) throws MalformedException {
            return new Enter(
                    requestId,
                    by,
                    in.text("byName", EntryJson.TEXT_CHARS_MAX),
                    atMs,
                    in.textOr("reason", EntryJson.TEXT_CHARS_MAX, ""),
                    EntryJson.change(in.object("change", "the change")));
        }

        @Override
        public void addTo(JsonObject json) {
            Json.add(
                    json,
                    "requestId",
                    requestId,
                    "by",
                    by.toString(),
                    "byName",
                    byName,
                    "atMs",
                    atMs,
                    "reason",
                    reason,
                    "change",
                    EntryJson.toJson(change));
        }

        @Override
        public RingOutcome applyTo(EventState event) {
            return event.enter(this);
        }

        @Override
        public boolean isUsersData() {
            return true;
        }
    }

    /**
     * Applies a change of a sale's desk to the checkout.
     *
     * @param clerk the client that is admitted, or the organiser who closes or opens the desk
     */
    record Desk(String requestId, String saleId, CheckoutDesk.Action action, Uid clerk)
            implements EventStateCommand, RequestedCommand {
        /** Reads the fields that a client's request and the log entry share. */
        public static Desk read(JsonFields in, String requestId) throws MalformedException {
            return new Desk(
                    requestId,
                    in.text("auctionId", AuctionTerms.AUCTION_ID_CHARS_MAX),
                    in.word("action", CheckoutDesk.Action.class),
                    in.uid("clerk"));
        }

        @Override
        public void addTo(JsonObject json) {
            Json.add(
                    json,
                    "requestId",
                    requestId,
                    "auctionId",
                    saleId,
                    "action",
                    action.word(),
                    "clerk",
                    clerk.toString());
        }

        @Override
        public RingOutcome applyTo(EventState event) {
            return RingOutcome.of(this, event.checkoutDesk().apply(this));
        }
    }

    /**
     * Keeps paddles for the room, except those that are already allotted. Each is given by the ID that stands for it.
     */
    record Reserve(String requestId, List<Uid> paddles) implements EventStateCommand, RequestedCommand {
        /** Reads the field that a client's request and the log entry share. */
        public static Reserve read(JsonFields in, String requestId) throws MalformedException {
            List<Uid> paddles = List.copyOf(in.uids("paddles", SaleWord.PADDLE_MAX));
            if (paddles.stream()
                    .map(Bidder::roomPaddle)
                    .anyMatch(paddle -> paddle < 1 || paddle > SaleWord.PADDLE_MAX)) {
                throw new MalformedException("a paddle is a number from 1 to " + SaleWord.PADDLE_MAX);
            }
            return new Reserve(requestId, paddles);
        }

        @Override
        public RingOutcome applyTo(EventState event) {
            return event.reserve(this);
        }
    }

    /**
     * Allots a paddle for the whole event to a bidder who has none.
     *
     * @param kept the paddles of the ledger that are first kept for the room
     */
    record Paddle(String requestId, Uid bidder, KeptPaddles kept) implements EventStateCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "requestId", requestId, "bidder", bidder.toString());
            kept.addTo(json);
        }

        @Override
        public RingOutcome applyTo(EventState event) {
            return event.allot(this);
        }
    }

    /** Changes the guests, the web addresses or the pictures. */
    record Web(String requestId, WebChange change, KeptPaddles kept) implements EventStateCommand, RequestedCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "requestId", requestId, "change", change.toJson());
            kept.addTo(json);
        }

        @Override
        public RingOutcome applyTo(EventState event) {
            return event.changeWeb(this);
        }

        /** Check-ins keep no answer, because a few hundred would displace those that other clients still wait for. */
        @Override
        public boolean isIdempotent() {
            return change.isIdempotent();
        }

        /** Web nodes announce their addresses to any ring, and phones bring the tokens of other events to it. */
        @Override
        public boolean isUsersData() {
            return !(change instanceof WebChange.Announce
                    || change instanceof WebChange.Withdraw
                    || change instanceof WebChange.RevokeToken);
        }
    }

    /** Takes nodes that no group needs any more out of the event's profile, so that their computers stop them. */
    record Retire(List<Uid> nodes) implements EventStateCommand {
        @Override
        public RingOutcome applyTo(EventState event) {
            return event.retire(this);
        }
    }

    /** Reads the command that has this type in the log, or returns null if it is none of these. */
    static EventStateCommand read(String type, JsonFields in) throws MalformedException {
        return switch (type) {
            case "enter" -> Enter.read(in, in.text("requestId", REQUEST_ID_CHARS_MAX), in.uid("by"), in.number("atMs"));
            case "desk" -> Desk.read(in, in.text("requestId", REQUEST_ID_CHARS_MAX));
            case "reserve" -> Reserve.read(in, in.text("requestId", REQUEST_ID_CHARS_MAX));
            case "paddle" ->
                new Paddle(in.text("requestId", REQUEST_ID_CHARS_MAX), in.uid("bidder"), KeptPaddles.of(in));
            case "web" ->
                new Web(
                        in.text("requestId", REQUEST_ID_CHARS_MAX),
                        WebChange.fromJson(in.object("change", "the change")),
                        KeptPaddles.of(in));
            case "retire" -> new Retire(in.uids("nodes", RingView.MEMBERS_MAX));
            default -> null;
        };
    }
}
