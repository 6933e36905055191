package org.gavel.node.server.state;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Locale;
import org.gavel.node.catalogue.ItemCatalogue;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.LateBid;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.EntryJson;
import org.gavel.protocol.ring.NodeJson;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** A command of the INM to the ring's replicated state, as it stands in the body of a log entry. */
public sealed interface RingCommand {
    int REQUEST_ID_CHARS_MAX = 80;
    /** Longer ids, names and reasons are no command of ours. */
    int TEXT_CHARS_MAX = 1_000;

    /** The word in the body: the record's own name, so whoever renames one changes a format. */
    default String type() {
        return getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }

    /** UTF-8 JSON. */
    default byte[] toBytes() {
        JsonObject json = Json.object("type", type());
        addTo(json);
        return JsonFields.bytes(json);
    }

    /** Adds its fields. */
    void addTo(JsonObject json);

    /**
     * The items of the foundation; only the first takes effect.
     *
     * @param isEmpty true if the catalogue starts without items; an empty list in logs of formats 1 to 5 leaves it unset
     */
    record Catalogue(List<Item> items, boolean isEmpty) implements RingCommand {
        /** Sets the catalogue to exactly these items. */
        public Catalogue(List<Item> items) {
            this(items, items.isEmpty());
        }

        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "items", Json.array(items, Item::toJson), "empty", isEmpty ? true : null);
        }
    }

    /**
     * Changes the built-in catalogue, once for each request.
     *
     * @param owner the key of a user who may change only their own items, or an empty string
     */
    record Stock(String requestId, String owner, ItemChange change) implements RingCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "requestId", requestId, "owner", owner, "change", change.toJson());
        }
    }

    /** The cluster's items are in a database. It takes the place of {@link Catalogue}. */
    record Connect() implements RingCommand {
        @Override
        public void addTo(JsonObject json) { }
    }

    /**
     * The database has confirmed the result or the release that the cluster owed it for this auction.
     *
     * @param conflict true if the database refused the result because it has another one for the item
     */
    record Discharge(String auctionId, boolean conflict) implements RingCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "auctionId", auctionId, "conflict", conflict);
        }
    }

    /** From now on a node may serve several auctions at once, as in a hosted event of version 0.4. */
    record Share() implements RingCommand {
        @Override
        public void addTo(JsonObject json) { }
    }

    /** From now on every member serves every auction. */
    record Unite() implements RingCommand {
        @Override
        public void addTo(JsonObject json) {
        }
    }

    /** Takes nodes that no group needs any more out of the event's profile, so that their computers stop them. */
    record Retire(List<Uid> nodes) implements RingCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "nodes", Json.array(nodes, Uid::toString));
        }
    }

    /** The founding view had enough members: auctions may start from now on. */
    record Founded() implements RingCommand {
        @Override
        public void addTo(JsonObject json) { }
    }

    /**
     * Who asks for which auction. Null prices: the item's own.
     *
     * @param sale a sale of many lots, which is no item of the catalogue; null: {@code itemId} is one
     * @param row the item as it was found in an external catalogue, or null
     */
    record Start(String itemId, String requestId, Uid seller, String sellerName, long durationMs, Long startPriceCents, Long reserveCents, Item sale,
                 Item row) {
        /** A start for which nothing was looked up in an external catalogue. */
        public Start(String itemId, String requestId, Uid seller, String sellerName, long durationMs, Long startPriceCents, Long reserveCents, Item sale) {
            this(itemId, requestId, seller, sellerName, durationMs, startPriceCents, reserveCents, sale, null);
        }

        /** Returns the same start with the item that an external catalogue has for it. */
        public Start withRow(Item found) {
            return new Start(itemId, requestId, seller, sellerName, durationMs, startPriceCents, reserveCents, sale, found);
        }
    }

    /**
     * Claims an item for a new auction on these nodes (ring order) with these acceptors.
     *
     * @param keepsBills whether the ring records the auction's currency, and from then on keeps all that bills depend on; false before log format 19
     */
    record Claim(Start start, List<NodeRef> members, List<Acceptor> acceptors, boolean keepsBills) implements RingCommand {
        public Claim(Start start, List<NodeRef> members, List<Acceptor> acceptors) {
            this(start, members, acceptors, true);
        }

        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "itemId", start.itemId(), "requestId", start.requestId(), "clientUid", start.seller().toString(), "sellerName", start.sellerName(),
                "durationMs", start.durationMs(), "startPriceCents", start.startPriceCents(), "reserveCents", start.reserveCents(),
                "sale", start.sale() == null ? null : start.sale().toJson(), "members", Json.array(members, NodeJson::write), "acceptors", Json.array(acceptors, NodeJson::write));
            Json.add(json, "row", start.row() == null ? null : start.row().toJson(), "keepsBills", keepsBills ? true : null);
        }
    }

    /** Enough nodes of an assignment accepted. The INM tells them to elect only once this is committed, so before it none can have opened the auction. */
    record Elect(String auctionId) implements RingCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "auctionId", auctionId);
        }
    }

    /** An active reported: it serves since {@code epoch}, with these members (empty: as they are known). Older epochs are refused. */
    record Activated(String auctionId, long epoch, Uid active, List<Uid> members) implements RingCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "auctionId", auctionId, "epoch", epoch, "active", active.toString(), "members", Json.array(members, Uid::toString));
        }
    }

    /** All members of an auction from now on: a node reserved as replacement is added (and busy), a lost one left out (and free). */
    record Members(String auctionId, List<NodeRef> members) implements RingCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "auctionId", auctionId, "members", Json.array(members, NodeJson::write));
        }
    }

    /** The assignment came to nothing, and its nodes were never let elect: the item is available again. */
    record Lapse(String auctionId, String reason) implements RingCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "auctionId", auctionId, "reason", reason);
        }
    }

    /** The result that an active reported, as JSON of its last outcome. */
    record Settle(String auctionId, String result, String history) implements RingCommand {
        public Settle(String auctionId, String result) {
            this(auctionId, result, "");
        }

        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "auctionId", auctionId, "result", result, "history", history.isEmpty() ? null : history);
        }
    }

    /** Adds an attempt that came after the end to an auction's history. */
    record Late(LateBid bid, long atMs) implements RingCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "bid", bid.toJson(), "atMs", atMs);
        }
    }

    /** Copies the title that a clerk has given a sale from the sale's log into the directory, for lists. */
    record Retitle(String auctionId, String title) implements RingCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "auctionId", auctionId, "title", title);
        }
    }

    /** The INM's no to a request that would change something: its successors must not say yes to a client that was told so. */
    record Refuse(String requestId, String reason, RefusalCode code) implements RingCommand {
        public Refuse(String requestId, String reason) {
            this(requestId, reason, RefusalCode.OTHER);
        }

        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "requestId", requestId, "reason", reason, "code", code == RefusalCode.OTHER ? null : code.word());
        }
    }

    /** The operator's word: this item is available again, whatever became of its auction. Once for each request: somebody else may have claimed it since. */
    record Release(String itemId, String requestId) implements RingCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "itemId", itemId, "requestId", requestId);
        }
    }

    /** A settled auction's nodes are idle again. */
    record Freed(String auctionId) implements RingCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "auctionId", auctionId);
        }
    }

    /**
     * Somebody is called so from now on, if nobody else is.
     *
     * @param isMachine a node; else a person
     * @param isMoved   whoever had the name loses it
     */
    record Name(String requestId, boolean isMachine, boolean isMoved, OwnedNames.Owner owner) implements RingCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "requestId", requestId, "machine", isMachine, "moved", isMoved, "owner", owner.toJson());
        }
    }

    /** An operator said so; it is written down, and changes nothing else. */
    record Said(OperatorLog.Command word) implements RingCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "word", word.toJson());
        }
    }

    /** Appends an entry to the ledger, once for each request. */
    record Enter(String requestId, Uid by, String byName, long atMs, String reason, Change change) implements RingCommand {
        /** Reads the fields that a client's request and the log entry share. */
        public static Enter read(JsonFields in, String requestId, Uid by, long atMs) throws MalformedException {
            return new Enter(requestId, by, in.text("byName", EntryJson.TEXT_CHARS_MAX), atMs,
                    in.textOr("reason", EntryJson.TEXT_CHARS_MAX, ""), EntryJson.change(in.object("change", "the change")));
        }

        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "requestId", requestId, "by", by.toString(), "byName", byName, "atMs", atMs, "reason", reason,
                "change", EntryJson.toJson(change));
        }
    }

    /**
     * Applies a change of a sale's desk to the checkout.
     *
     * @param clerk the client that is admitted, or the organiser who closes or opens the desk
     */
    record Desk(String requestId, String saleId, CheckoutDesk.Action action, Uid clerk) implements RingCommand {
        /** Reads the fields that a client's request and the log entry share. */
        public static Desk read(JsonFields in, String requestId) throws MalformedException {
            return new Desk(requestId, auctionId(in), in.word("action", CheckoutDesk.Action.class), in.uid("clerk"));
        }

        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "requestId", requestId, "auctionId", saleId, "action", action.word(), "clerk", clerk.toString());
        }
    }

    /** Keeps paddles for the room, except those that are already allotted. Each is given by the ID that stands for it. */
    record Reserve(String requestId, List<Uid> paddles) implements RingCommand {
        /** Reads the field that a client's request and the log entry share. */
        public static Reserve read(JsonFields in, String requestId) throws MalformedException {
            List<Uid> paddles = List.copyOf(in.uids("paddles", SaleWord.PADDLE_MAX));
            if (paddles.stream().map(Bidder::roomPaddle).anyMatch(paddle -> paddle < 1 || paddle > SaleWord.PADDLE_MAX)) {
                throw new MalformedException("a paddle is a number from 1 to " + SaleWord.PADDLE_MAX);
            }
            return new Reserve(requestId, paddles);
        }

        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "requestId", requestId, "paddles", Json.array(paddles, Uid::toString));
        }
    }

    /**
     * Allots a paddle for the whole event to a bidder who has none.
     *
     * @param kept the paddles of the ledger that are first kept for the room
     */
    record Paddle(String requestId, Uid bidder, KeptPaddles kept) implements RingCommand {
        public Paddle(String requestId, Uid bidder) {
            this(requestId, bidder, KeptPaddles.ENTERED);
        }

        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "requestId", requestId, "bidder", bidder.toString());
            kept.addTo(json);
        }
    }

    /**
     * Replaces the names of all guests and bidders with pseudonyms.
     *
     * @param erasure a random ID by which nodes confirm this erasure, and clients notice it
     */
    record Erase(String requestId, String erasure) implements RingCommand {
        /** Reads the field that a client's request and the log entry share. */
        public static Erase read(JsonFields in, String requestId) throws MalformedException {
            String erasure = in.text("erasure", REQUEST_ID_CHARS_MAX);
            if (erasure.isEmpty()) {
                throw new MalformedException("the erasure has no ID");
            }
            return new Erase(requestId, erasure);
        }

        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "requestId", requestId, "erasure", erasure);
        }
    }

    /** Changes the guests, the web addresses or the pictures. */
    record Web(String requestId, WebChange change, KeptPaddles kept) implements RingCommand {
        /** Creates a command that first keeps the ledger's paddles for the room, as a {@link Paddle} does. */
        public Web(String requestId, WebChange change) {
            this(requestId, change, KeptPaddles.ENTERED);
        }

        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "requestId", requestId, "change", change.toJson());
            kept.addTo(json);
        }
    }

    /** This ring, which has sold nothing, gives itself up for another foundation of the same cluster. Concerns the nodes, not the state. */
    record Dissolve(String reason) implements RingCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "reason", reason);
        }
    }

    /** Reads a body; a {@link MalformedException} says what is wrong with it. */
    static RingCommand parse(byte[] body) throws MalformedException {
        JsonFields in = JsonFields.parse(body, "the command");
        String type = in.text("type", TEXT_CHARS_MAX);
        return switch (type) {
            case "catalogue" -> new Catalogue(in.list("items", ItemCatalogue.ITEMS_MAX, Item::fromJson), in.flagOr("empty", false));
            case "stock" -> new Stock(in.text("requestId", REQUEST_ID_CHARS_MAX), in.text("owner", TEXT_CHARS_MAX),
                    ItemChange.fromJson(in.object("change", "the change")));
            case "connect" -> new Connect();
            case "discharge" -> new Discharge(auctionId(in), in.flagOr("conflict", false));
            case "founded" -> new Founded();
            case "share" -> new Share();
            case "unite" -> new Unite();
            case "retire" -> new Retire(in.uids("nodes", RingView.MEMBERS_MAX));
            case "claim" -> readClaim(in);
            case "elect" -> new Elect(auctionId(in));
            case "activated" -> new Activated(auctionId(in), in.number("epoch"), in.uid("active"),
                    in.uids("members", DirectoryEntry.Group.MEMBERS_MAX));
            case "members" -> new Members(auctionId(in), in.list("members", DirectoryEntry.Group.MEMBERS_MAX, NodeJson::readNode));
            case "lapse" -> new Lapse(auctionId(in), in.textOr("reason", TEXT_CHARS_MAX, ""));
            case "settle" -> new Settle(auctionId(in), in.text("result", DirectoryEntry.RESULT_CHARS_MAX + DirectoryEntry.RECORD_CHARS_MAX),
                    in.textOr("history", Integer.MAX_VALUE, ""));
            case "late" -> new Late(LateBid.fromJson(in.object("bid", "the late bid")), in.number("atMs"));
            case "retitle" -> new Retitle(auctionId(in), in.text("title", Item.TITLE_CHARS_MAX));
            case "refuse" -> new Refuse(in.text("requestId", REQUEST_ID_CHARS_MAX), in.text("reason", TEXT_CHARS_MAX),
                in.has("code") ? in.word("code", RefusalCode.class) : RefusalCode.OTHER);
            case "release" -> new Release(in.text("itemId", TEXT_CHARS_MAX), in.text("requestId", REQUEST_ID_CHARS_MAX));
            case "freed" -> new Freed(auctionId(in));
            case "name" -> new Name(in.text("requestId", REQUEST_ID_CHARS_MAX), in.flagOr("machine", false), in.flagOr("moved", false), OwnedNames.Owner.fromJson(in.object("owner", "the owner")));
            case "said" -> new Said(OperatorLog.Command.fromJson(in.object("word", "the operator's command")));
            case "enter" -> Enter.read(in, in.text("requestId", REQUEST_ID_CHARS_MAX), in.uid("by"), in.number("atMs"));
            case "desk" -> Desk.read(in, in.text("requestId", REQUEST_ID_CHARS_MAX));
            case "paddle" -> new Paddle(in.text("requestId", REQUEST_ID_CHARS_MAX), in.uid("bidder"), KeptPaddles.of(in));
            case "reserve" -> Reserve.read(in, in.text("requestId", REQUEST_ID_CHARS_MAX));
            case "erase" -> Erase.read(in, in.text("requestId", REQUEST_ID_CHARS_MAX));
            case "web" -> new Web(in.text("requestId", REQUEST_ID_CHARS_MAX), WebChange.fromJson(in.object("change", "the change")),
                    KeptPaddles.of(in));
            case "dissolve" -> new Dissolve(in.textOr("reason", TEXT_CHARS_MAX, ""));
            default -> throw new MalformedException("unknown ring command");
        };
    }

    private static String auctionId(JsonFields in) throws MalformedException {
        return in.text("auctionId", AuctionTerms.AUCTION_ID_CHARS_MAX);
    }

    private static Claim readClaim(JsonFields in) throws MalformedException {
        Start start = new Start(in.text("itemId", TEXT_CHARS_MAX), in.text("requestId", REQUEST_ID_CHARS_MAX), in.uid("clientUid"),
                in.textOr("sellerName", TEXT_CHARS_MAX, ""), in.number("durationMs"), in.numberOr("startPriceCents", null),
                in.numberOr("reserveCents", null), in.has("sale") ? Item.fromJson(in.object("sale", "the sale")) : null,
                in.has("row") ? Item.fromJson(in.object("row", "the item")) : null);
        return new Claim(start, in.list("members", DirectoryEntry.Group.MEMBERS_MAX, NodeJson::readNode),
                in.list("acceptors", DirectoryEntry.Group.MEMBERS_MAX, NodeJson::readAcceptor), in.flagOr("keepsBills", false));
    }
}
