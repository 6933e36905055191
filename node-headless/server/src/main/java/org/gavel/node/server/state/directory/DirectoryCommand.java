package org.gavel.node.server.state.directory;

import com.google.gson.JsonObject;
import java.util.List;
import org.gavel.node.server.state.command.RequestedCommand;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.history.LateBid;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ring.NodeJson;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** A command that changes the directory of auctions. */
public sealed interface DirectoryCommand extends RingCommand {
    /** Changes the state, or leaves it as it is and returns the reason. */
    RingOutcome applyTo(DirectoryState directory);

    /**
     * Says who asks for which auction.
     *
     * @param startPriceCents null for the item's own, like {@code reserveCents}
     * @param sale a sale of many lots, or null if {@code itemId} names an item of the catalogue
     * @param row the item as it was found in an external catalogue, or null
     * @param currency the currency that the item gets in this auction, or an empty string if it keeps its own
     */
    record Start(
            String itemId,
            String requestId,
            Uid seller,
            String sellerName,
            long durationMs,
            Long startPriceCents,
            Long reserveCents,
            Item sale,
            Item row,
            String currency) {
        /** Returns the same start with the item that an external catalogue has for it. */
        public Start withRow(Item found) {
            return new Start(
                    itemId,
                    requestId,
                    seller,
                    sellerName,
                    durationMs,
                    startPriceCents,
                    reserveCents,
                    sale,
                    found,
                    currency);
        }

        /** Returns the same start with another currency, and with another sale or none. */
        public Start in(String otherCurrency, Item otherSale) {
            return new Start(
                    itemId,
                    requestId,
                    seller,
                    sellerName,
                    durationMs,
                    startPriceCents,
                    reserveCents,
                    otherSale,
                    row,
                    otherCurrency);
        }
    }

    /**
     * Claims an item for a new auction on these nodes (ring order) with these acceptors.
     *
     * @param keepsBills whether the ring records the auction's currency, and from then on keeps all that bills depend
     *     on; false before log format 19
     */
    record Claim(Start start, List<NodeRef> members, List<Acceptor> acceptors, boolean keepsBills)
            implements DirectoryCommand, RequestedCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(
                    json,
                    "itemId",
                    start.itemId(),
                    "requestId",
                    start.requestId(),
                    "clientUid",
                    start.seller().toString(),
                    "sellerName",
                    start.sellerName(),
                    "durationMs",
                    start.durationMs(),
                    "startPriceCents",
                    start.startPriceCents(),
                    "reserveCents",
                    start.reserveCents(),
                    "sale",
                    start.sale() == null ? null : start.sale().toJson(),
                    "members",
                    Json.array(members, NodeJson::write),
                    "acceptors",
                    Json.array(acceptors, NodeJson::write));
            Json.add(
                    json,
                    "row",
                    start.row() == null ? null : start.row().toJson(),
                    "currency",
                    start.currency().isEmpty() ? null : start.currency(),
                    "keepsBills",
                    keepsBills ? true : null);
        }

        @Override
        public RingOutcome applyTo(DirectoryState directory) {
            return directory.claim(this);
        }

        @Override
        public String requestId() {
            return start.requestId();
        }

        @Override
        public boolean isUsersData() {
            return true;
        }
    }

    /**
     * Records that enough nodes have accepted their assignment. The manager lets them elect only once this is
     * committed, so none of them can have opened the auction before.
     */
    record Elect(String auctionId) implements DirectoryCommand {
        @Override
        public RingOutcome applyTo(DirectoryState directory) {
            return directory.lifecycle().elect(this);
        }
    }

    /**
     * Records the auctioneer of an epoch, unless a later one is known. An empty list leaves the members as they are.
     */
    record Activated(String auctionId, long epoch, Uid active, List<Uid> members) implements DirectoryCommand {
        @Override
        public RingOutcome applyTo(DirectoryState directory) {
            return directory.lifecycle().activate(this);
        }
    }

    /** Sets an auction's members. A replacement becomes busy, and a node that is left out becomes idle. */
    record Members(String auctionId, List<NodeRef> members) implements DirectoryCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "auctionId", auctionId, "members", Json.array(members, NodeJson::write));
        }

        @Override
        public RingOutcome applyTo(DirectoryState directory) {
            return directory.lifecycle().regroup(this);
        }
    }

    /** Gives up an assignment whose nodes were never told to elect, so that its item is available again. */
    record Lapse(String auctionId, String reason) implements DirectoryCommand {
        @Override
        public RingOutcome applyTo(DirectoryState directory) {
            return directory.lifecycle().lapse(this);
        }
    }

    /** Records an auction's result, which is the JSON of its last outcome. */
    record Settle(String auctionId, String result, String history) implements DirectoryCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "auctionId", auctionId, "result", result, "history", history.isEmpty() ? null : history);
        }

        @Override
        public RingOutcome applyTo(DirectoryState directory) {
            return directory.lifecycle().settle(this, directory.histories());
        }
    }

    /** Adds an attempt that came after the end to an auction's history. */
    record Late(LateBid bid, long atMs) implements DirectoryCommand {
        @Override
        public void addTo(JsonObject json) {
            Json.add(json, "bid", bid.toJson(), "atMs", atMs);
        }

        @Override
        public RingOutcome applyTo(DirectoryState directory) {
            return directory.histories().addLate(this);
        }
    }

    /** Copies the title that a clerk has given a sale from the sale's log into the directory, for lists. */
    record Retitle(String auctionId, String title) implements DirectoryCommand {
        @Override
        public RingOutcome applyTo(DirectoryState directory) {
            return directory.lifecycle().retitle(this);
        }
    }

    /** Makes an item available at an operator's request, whatever became of its auction. */
    record Release(String itemId, String requestId) implements DirectoryCommand, RequestedCommand {
        @Override
        public RingOutcome applyTo(DirectoryState directory) {
            return directory.release(this);
        }
    }

    /** Makes a settled auction's nodes idle again. */
    record Freed(String auctionId) implements DirectoryCommand {
        @Override
        public RingOutcome applyTo(DirectoryState directory) {
            return directory.lifecycle().free(this);
        }
    }

    /** Lets a node serve several auctions at once, as in a hosted event of version 0.4. */
    record Share() implements DirectoryCommand {
        @Override
        public RingOutcome applyTo(DirectoryState directory) {
            return directory.duties().share(this);
        }
    }

    /** Lets every member serve every auction from now on. */
    record Unite() implements DirectoryCommand {
        @Override
        public RingOutcome applyTo(DirectoryState directory) {
            return directory.duties().unite(this);
        }
    }

    /** Reads the command that has this type in the log, or returns null if it is none of these. */
    static DirectoryCommand read(String type, JsonFields in) throws MalformedException {
        return switch (type) {
            case "claim" -> readClaim(in);
            case "elect" -> new Elect(auctionId(in));
            case "activated" ->
                new Activated(
                        auctionId(in),
                        in.number("epoch"),
                        in.uid("active"),
                        in.uids("members", DirectoryEntry.Group.MEMBERS_MAX));
            case "members" ->
                new Members(auctionId(in), in.list("members", DirectoryEntry.Group.MEMBERS_MAX, NodeJson::readNode));
            case "lapse" -> new Lapse(auctionId(in), in.textOr("reason", TEXT_CHARS_MAX, ""));
            case "settle" ->
                new Settle(
                        auctionId(in),
                        in.text("result", DirectoryEntry.RESULT_CHARS_MAX + DirectoryEntry.RECORD_CHARS_MAX),
                        in.textOr("history", Integer.MAX_VALUE, ""));
            case "late" -> new Late(LateBid.fromJson(in.object("bid", "the late bid")), in.number("atMs"));
            case "retitle" -> new Retitle(auctionId(in), in.text("title", Item.TITLE_CHARS_MAX));
            case "release" ->
                new Release(in.text("itemId", TEXT_CHARS_MAX), in.text("requestId", REQUEST_ID_CHARS_MAX));
            case "freed" -> new Freed(auctionId(in));
            case "share" -> new Share();
            case "unite" -> new Unite();
            default -> null;
        };
    }

    private static String auctionId(JsonFields in) throws MalformedException {
        return in.text("auctionId", AuctionTerms.AUCTION_ID_CHARS_MAX);
    }

    private static Claim readClaim(JsonFields in) throws MalformedException {
        Start start = new Start(
                in.text("itemId", TEXT_CHARS_MAX),
                in.text("requestId", REQUEST_ID_CHARS_MAX),
                in.uid("clientUid"),
                in.textOr("sellerName", TEXT_CHARS_MAX, ""),
                in.number("durationMs"),
                in.numberOr("startPriceCents", null),
                in.numberOr("reserveCents", null),
                in.has("sale") ? Item.fromJson(in.object("sale", "the sale")) : null,
                in.has("row") ? Item.fromJson(in.object("row", "the item")) : null,
                in.textOr("currency", TEXT_CHARS_MAX, ""));
        return new Claim(
                start,
                in.list("members", DirectoryEntry.Group.MEMBERS_MAX, NodeJson::readNode),
                in.list("acceptors", DirectoryEntry.Group.MEMBERS_MAX, NodeJson::readAcceptor),
                in.flagOr("keepsBills", false));
    }
}
