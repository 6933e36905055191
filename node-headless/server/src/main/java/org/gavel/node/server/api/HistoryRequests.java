package org.gavel.node.server.api;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.Auctions;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.history.BidHistory;
import org.gavel.protocol.auction.history.LateBid;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.requests.HistoryCalls;
import org.gavel.protocol.client.requests.UnknownId;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.CorrectionLines;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.ring.NodeJson;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Answers clients' questions about the history of an auction, from its replica or from the ring's archive. */
final class HistoryRequests {

    private static final Gson GSON = new Gson();
    private static final int ID_CHARS_MAX = 200;

    /** A history as this node has it, and as one client may see it. */
    private record Found(
            BidHistory history,
            boolean isSale,
            boolean isStaff,
            HistoryPage.Status status,
            long lineage,
            OptionalLong restedSinceMs,
            IntFunction<RemovalPreview> removal,
            BiFunction<String, Integer, RemovalPreview> undo) {}

    private final NodeContext context;
    private final CurrentRing current;
    private final Auctions auctions;
    private final RingHealth health;

    HistoryRequests(NodeContext context, CurrentRing current, Auctions auctions, RingHealth health) {
        this.context = context;
        this.current = current;
        this.auctions = auctions;
        this.health = health;
    }

    AuctionMessage.Reply answer(RequestKind kind, NodeRef client, AuctionMessage.Request request) {
        try {
            JsonFields question = JsonFields.parse(request.argument().getBytes(StandardCharsets.UTF_8), "the request");
            requireOwner(request.client(), client);
            Optional<JsonObject> answer =
                    switch (kind) {
                        case LATE_BID -> addLate(LateBid.fromJson(question), client);
                        case HISTORY -> Optional.of(fromRing(question, client, request.client()));
                        default -> fromReplica(question, client, request.client());
                    };
            return answer.map(json -> ReplyCode.OK.reply(request.requestId(), json.toString()))
                    .orElseGet(() ->
                            ReplyCode.NOT_MANAGER.reply(request.requestId(), "this node does not have that history"));
        } catch (MalformedException e) {
            return ReplyCode.REFUSED.reply(request.requestId(), e.getMessage());
        }
    }

    private void requireOwner(Uid id, NodeRef client) {
        if (current.ring() != null
                && current.ring()
                        .state()
                        .access()
                        .people()
                        .isOwnedByOther(id, context.links().keyOf(client.peer()))) {
            throw new IllegalArgumentException("this bidder ID belongs to someone on another machine");
        }
    }

    private DirectoryEntry entry(String auctionId) {
        return current.ring()
                .state()
                .directory()
                .auction(auctionId)
                .orElseThrow(() -> UnknownId.AUCTION.refusal(auctionId, "'list' shows the auctions"));
    }

    /** The client repeats its request until the ring has the result, and then the attempt. */
    private Optional<JsonObject> addLate(LateBid bid, NodeRef client) {
        requireOwner(bid.bidder().id(), client);
        boolean isDue = current.ring().state().directory().histories().lacks(bid);
        if (isDue) {
            current.ring()
                    .group()
                    .propose(bid, new DirectoryCommand.Late(bid, context.host().wallClockMs()).toBytes(), 0);
        }
        return !isDue && entry(bid.auctionId()).stage().isOver() ? Optional.of(new JsonObject()) : Optional.empty();
    }

    private JsonObject fromRing(JsonFields question, NodeRef client, Uid asker) throws MalformedException {
        DirectoryEntry auction = entry(question.text("auctionId", ID_CHARS_MAX));
        if (!auction.stage().isOver()) {
            List<NodeRef> nodes = auction.group().members().stream()
                    .sorted(Comparator.comparing(
                            node -> !node.uid().equals(auction.group().active())))
                    .map(context.links()::current)
                    .toList();
            return Json.object(
                    HistoryCalls.GROUP,
                    new Uid(auction.assignment().group()).toString(),
                    HistoryCalls.NODES,
                    Json.array(nodes, NodeJson::write));
        }
        if (auction.stage() == AuctionStage.CANCELLED) {
            throw new IllegalArgumentException(auction.auctionId()
                    + " was cancelled, so its bids are only in the logs of its nodes; 'log print' shows those");
        }
        BidHistory history = current.ring().state().directory().histories().of(auction);
        return answer(
                question,
                client,
                asker,
                new Found(
                        history,
                        auction.assignment().item().sale() != null,
                        history.wasStaff(asker) || isStaffEverywhere(client, asker),
                        health.isManagerWithQuorum() || health.isElecting()
                                ? HistoryPage.Status.OVER
                                : HistoryPage.Status.UNCONFIRMED,
                        lineage(current.ring().foundation(), current.ring().group()),
                        OptionalLong.empty(),
                        paddle -> history.previewRemoval(List.of(), paddle),
                        (lot, paddle) -> new RemovalPreview(List.of(), List.of())));
    }

    private Optional<JsonObject> fromReplica(JsonFields question, NodeRef client, Uid asker) throws MalformedException {
        AuctionGroup auction = auctions.byNumber(question.hex(HistoryCalls.GROUP));
        boolean isArchived = auction != null
                && current.ring() != null
                && current.ring()
                        .state()
                        .directory()
                        .auctionOfGroup(auction.number())
                        .filter(entry -> entry.stage().isOver())
                        .isPresent();
        if (auction == null || isArchived || auction.machine().state().terms() == null) {
            return Optional.empty();
        }
        AuctionState state = auction.machine().state();
        boolean isCurrent = auction.isAuctioneer()
                && !auction.isPaused()
                && auction.group().committedIndex() >= question.number(HistoryCalls.SEEN);
        HistoryPage.Status status = auction.isOver()
                ? HistoryPage.Status.OVER
                : isCurrent ? HistoryPage.Status.RUNNING : HistoryPage.Status.PROVISIONAL;
        boolean isStaff = state.isClerk(asker) || state.history().wasStaff(asker) || isStaffEverywhere(client, asker);
        return Optional.of(answer(
                question,
                client,
                asker,
                new Found(
                        state.history(),
                        state.isSale(),
                        isStaff,
                        status,
                        lineage(auction.number(), auction.group()),
                        status == HistoryPage.Status.RUNNING
                                ? state.restedSinceMs(
                                        auction.clock().nowMs(), context.host().wallClockMs())
                                : OptionalLong.empty(),
                        state::previewRemoval,
                        state::previewUndo)));
    }

    /** A new generation may have lost lines that a client has read. */
    private static long lineage(long group, ReplicatedGroup log) {
        return group + (EpochGeneration.of(log.lastEpoch()) << Integer.SIZE);
    }

    private boolean isStaffEverywhere(NodeRef client, Uid asker) {
        Operators operators = context.host().operators();
        RingState ring = current.ring() == null ? null : current.ring().state();
        return operators.exist()
                ? operators.mayOperate(context.links().keyOf(client.peer()))
                        || ring != null && ring.event().checkoutDesk().isClerk(asker)
                : ring != null && ring.event().profile().isEvent();
    }

    /** Outside the ring, a node cannot tell who serves phones. It then answers, just as it takes relayed bids. */
    private boolean mayActForGuests(NodeRef client) {
        String key = context.links().keyOf(client.peer());
        return !context.host().isSealed()
                || key.equals(context.host().operators().ownKey())
                || current.ring() == null
                || current.ring().state().event().web().isWebNode(key);
    }

    private JsonObject answer(JsonFields question, NodeRef client, Uid asker, Found found) throws MalformedException {
        if (question.has(HistoryCalls.PADDLE)) {
            return preview(question, found);
        }
        HistoryQuery asked = HistoryQuery.fromJson(question);
        HistoryQuery query = found.isSale
                ? asked
                : new HistoryQuery(
                        asked.auctionId(), "", asked.afterSeq(), asked.beforeSeq(), asked.limit(), asked.reader());
        boolean isOwnView = query.reader() == null;
        Uid reader = isOwnView ? asker : query.reader();
        if (!reader.isNobody() && !reader.equals(asker) && !found.isStaff && !mayActForGuests(client)) {
            throw new IllegalArgumentException(
                    "only the staff and web nodes may read another bidder's history; ask for your own");
        }
        boolean isStaff = isOwnView && found.isStaff;
        return withCorrections(found.history.page(query, reader, isStaff, found.status, found.lineage), found, isStaff)
                .withRest(found.restedSinceMs)
                .toJson();
    }

    /** A node that is outside the ring has no ledger. */
    private HistoryPage withCorrections(HistoryPage page, Found found, boolean isStaff) {
        String auctionId = page.query().auctionId();
        List<LedgerEntry> entries = current.ring() == null
                ? List.of()
                : current.ring().state().event().ledger().all();
        Function<String, List<HistoryLine>> linesOfLot = lot -> found.history
                .page(
                        HistoryQuery.of(auctionId, lot).limitedTo(HistoryQuery.LIMIT_MAX),
                        Uid.NOBODY,
                        false,
                        found.status,
                        found.lineage)
                .lines();
        return new CorrectionLines(auctionId, found.isSale, entries).addTo(page, linesOfLot, isStaff);
    }

    private static JsonObject preview(JsonFields question, Found found) throws MalformedException {
        if (!found.isStaff) {
            throw new IllegalArgumentException("only a clerk of this sale may take bids back; ask one to admit you");
        }
        int paddle = (int) question.number(HistoryCalls.PADDLE);
        RemovalPreview preview = question.has(HistoryCalls.UNDO_LOT)
                ? found.undo.apply(question.text(HistoryCalls.UNDO_LOT, ID_CHARS_MAX), paddle)
                : found.removal.apply(paddle);
        return Json.add(
                GSON.toJsonTree(preview).getAsJsonObject(), "seq", found.history.seq(), "status", found.status.word());
    }
}
