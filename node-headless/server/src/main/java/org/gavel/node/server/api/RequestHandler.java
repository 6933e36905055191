package org.gavel.node.server.api;

import com.google.gson.Gson;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.Auctions;
import org.gavel.node.server.manager.RequestArguments;
import org.gavel.node.server.manager.StaffQueries;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.requests.ReplicaState;
import org.gavel.protocol.client.requests.SurvivorReport;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.monitor.Watchers;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.trace.TraceJson;
import org.gavel.protocol.wire.Compression;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.Message;

/**
 * Answers the requests that clients send to the manager (protocol.md section 8). Without a manager, the read-only
 * responder answers instead. Every other node stays silent, so that the client receives exactly one reply.
 */
public final class RequestHandler {
    private static final Gson GSON = new Gson();

    private final NodeContext context;
    private final CurrentRing current;
    private final Auctions auctions;
    private final RingHealth health;
    private final ClusterReporter reporter;
    private final LedgerPages ledgerPages;
    private final WebPages webPages;
    private final ListRequests lists;
    private final ItemRequests items;
    private final BackupRequests backups;
    private final HistoryRequests histories;
    private final DiskEraser eraser;
    private final QueryQueue queries;
    private final Watchers watchers;
    private final StatusPublisher status;

    RequestHandler(
            NodeContext context,
            CurrentRing current,
            Auctions auctions,
            RingHealth health,
            ClusterReporter reporter,
            DiskEraser eraser,
            QueryQueue queries,
            Watchers watchers,
            StatusPublisher status) {
        this.status = status;
        this.watchers = watchers;
        this.queries = queries;
        this.eraser = eraser;
        this.context = context;
        this.current = current;
        this.auctions = auctions;
        this.health = health;
        this.reporter = reporter;
        ledgerPages = new LedgerPages(current, health, reporter);
        webPages = new WebPages(context, current);
        lists = new ListRequests(context, current, reporter, this::pollReply);
        items = new ItemRequests(context, current);
        backups = new BackupRequests(context, current, auctions);
        histories = new HistoryRequests(context, current, auctions, health);
    }

    public void onRequest(NodeRef client, AuctionMessage.Request request) {
        RequestKind kind = RequestKind.of(request);
        if (!kind.isQuery()) {
            answer(kind, client, request);
        } else if (isResponsibleFor(kind)) {
            queries.add(client.peer(), request.requestId(), () -> answer(kind, client, request));
        }
    }

    private boolean isResponsibleFor(RequestKind kind) {
        return answersForRing() || kind.isForEveryNode();
    }

    private void answer(RequestKind kind, NodeRef client, AuctionMessage.Request request) {
        boolean hasQuorum = hasQuorum();
        if (!isResponsibleFor(kind)) {
            return;
        }
        if (current.auctionManager() != null
                && current.auctionManager().requests().answerWithoutQuorum(kind, client, request)) {
            return;
        }
        // Forgetting a dead node is how an operator restores a quorum, so it must work without one.
        if (!hasQuorum && !kind.isQuery() && kind != RequestKind.FORGET) {
            // This is not a refusal, because the log may hold an earlier attempt of the same request.
            reply(client, request, ReplyCode.READ_ONLY, health.notice());
            return;
        }
        try {
            handle(kind, client, request);
        } catch (IllegalArgumentException e) {
            reply(client, request, ReplyCode.REFUSED, e.getMessage());
        } catch (RefusedException e) {
            reply(client, request, e.code().replyCode(), e.getMessage());
        }
    }

    private boolean hasQuorum() {
        return current.isManager() && current.view() != null && !current.ring().isPaused();
    }

    private boolean answersForRing() {
        return health.answersForRing() || hasQuorum();
    }

    /**
     * Answers a query or a {@code forget}, and leaves other changes to the manager. A handler refuses by throwing
     * {@link IllegalArgumentException}, or {@link RefusedException} if the refusal has a code.
     */
    private void handle(RequestKind kind, NodeRef client, AuctionMessage.Request request) {
        switch (kind) {
            case LIST -> lists.onList(client, request);
            case ITEM_ADD, ITEM_EDIT, ITEM_REMOVE, ITEM_IMPORT -> items.onChange(kind, client, request);
            case STATUS -> context.links().send(client, Links.NODE_GROUP, pollReply(request, reporter.status()));
            case AUCTIONS ->
                reply(
                        client,
                        request,
                        ReplyCode.OK,
                        RecentAuctionLists.answer(current.ring().state(), reporter));
            case FORGET -> forget(client, request);
            case LEDGER -> reply(client, request, ReplyCode.OK, ledgerPages.answer(request));
            case CONTACTS -> reply(client, request, ReplyCode.OK, staffQueries().contacts(client, request));
            case SHORT_CODES ->
                reply(client, request, ReplyCode.OK, staffQueries().shortCodes(client, request));
            case WEB ->
                webPages.answer(request, answersForRing())
                        .ifPresent(page -> reply(client, request, ReplyCode.OK, page));
            case ERASED -> reply(client, request, ReplyCode.OK, eraser.completed());
            case FORMER_MEMBERS ->
                reply(
                        client,
                        request,
                        ReplyCode.OK,
                        Json.object(
                                        "nodes",
                                        current.ring().state().formerMembers().toJson())
                                .toString());
            case REPLICA -> reply(client, request, ReplyCode.OK, replicaState(request));
            case SURVIVOR -> reply(client, request, ReplyCode.OK, GSON.toJson(survivorReport()));
            case HISTORY, REPLICA_HISTORY, LATE_BID ->
                context.links().send(client, Links.NODE_GROUP, histories.answer(kind, client, request));
            case LOG_PAGE -> reply(client, request, ReplyCode.OK, logPage(request));
            case BACKUP -> backups.onRequest(client, request);
            default -> current.auctionManager().requests().onRequest(kind, client, request);
        }
    }

    /** Returns the reply to one of the two requests that every app repeats. */
    private Message pollReply(AuctionMessage.Request request, String body) {
        return watchers.pace().isCrowd() && hasQuorum() && health.otherRingNotice() == null
                ? new AuctionMessage.CrowdReply(request.requestId(), Compression.compress(body))
                : ReplyCode.OK.reply(request.requestId(), body);
    }

    private StaffQueries staffQueries() {
        return new StaffQueries(context, current.ring());
    }

    private String logPage(AuctionMessage.Request request) {
        return TraceJson.write(status.page(new LogPage.Query(
                Long.parseLong(RequestArguments.field(request, "group")),
                Long.parseLong(RequestArguments.field(request, "fromIndex")))));
    }

    private String replicaState(AuctionMessage.Request request) {
        ReplicaState.Question question = ReplicaState.Question.parse(request.argument());
        AuctionGroup auction = auctions.byNumber(question.group());
        boolean knowsMore = auction != null && auction.group().committedIndex() > question.knownIndex();
        return (knowsMore
                        ? new ReplicaState(
                                auction.group().committedIndex(),
                                auction.machine().state().snapshot().toJson())
                        : ReplicaState.NONE)
                .encode();
    }

    private SurvivorReport survivorReport() {
        Map<String, Long> recordedEpochs = new TreeMap<>();
        if (current.ring() != null) {
            current.ring().state().directory().auctions().stream()
                    .filter(auction -> !auction.freed())
                    .forEach(auction -> recordedEpochs.put(
                            auction.auctionId(), auction.group().epoch()));
        }
        return new SurvivorReport(
                auctions.all().stream()
                        .flatMap(auction -> auction.summary(health::isReachable).stream())
                        .toList(),
                recordedEpochs);
    }

    /** Permanently removes a dead node, so that it counts towards no quorum (protocol.md sections 5 and 8). */
    private void forget(NodeRef client, AuctionMessage.Request request) {
        PeerId target = RequestArguments.node(request);
        NodeRef member = current.view().member(target.uid()).map(Member::node).orElse(null);
        if (context.isSelf(member)) {
            throw new IllegalArgumentException(
                    "this node cannot be forgotten because it is running; it answered this request");
        }
        if (member != null && member.incarnation() != target.incarnation()) {
            throw new IllegalArgumentException(member
                    + " was restarted and is a member again; there is no need to forget its earlier incarnation");
        }
        // A client whose reply was lost retries, and by then the ring may have evicted the node. An auction may still
        // be waiting for confirmation that the node is dead, so the search includes former members.
        Optional.ofNullable(member)
                .or(() -> current.ring().deadOutside(target))
                .or(() -> current.ring().awaitedJoiners().stream()
                        .filter(joiner -> joiner.peer().equals(target))
                        .findFirst())
                .or(() -> findInAuctions(target))
                .ifPresent(current::forget);
        reply(client, request, ReplyCode.OK, "{\"forgotten\":\"" + target.uid() + "\"}");
    }

    private Optional<NodeRef> findInAuctions(PeerId target) {
        return current.ring().state().directory().auctions().stream()
                .flatMap(auction -> auction.group().members().stream())
                .filter(member -> member.peer().equals(target))
                .findFirst();
    }

    private void reply(NodeRef client, AuctionMessage.Request request, ReplyCode code, String body) {
        context.links().send(client, Links.NODE_GROUP, code.reply(request.requestId(), body));
    }
}
