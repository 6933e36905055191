package org.gavel.protocol.client;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.relay.AuctionRelay;
import org.gavel.protocol.client.relay.RelayListener;
import org.gavel.protocol.client.requests.BackupCalls;
import org.gavel.protocol.client.requests.CensusCalls;
import org.gavel.protocol.client.requests.DirectCalls;
import org.gavel.protocol.client.requests.ErasureCalls;
import org.gavel.protocol.client.requests.FaultCalls;
import org.gavel.protocol.client.requests.HistoryCalls;
import org.gavel.protocol.client.requests.ItemCalls;
import org.gavel.protocol.client.requests.LedgerReader;
import org.gavel.protocol.client.requests.LedgerWriter;
import org.gavel.protocol.client.requests.NameClaim;
import org.gavel.protocol.client.requests.NodePolls;
import org.gavel.protocol.client.requests.PaddleReservations;
import org.gavel.protocol.client.requests.RecoveryCalls;
import org.gavel.protocol.client.requests.ReplicaCalls;
import org.gavel.protocol.client.requests.ReplyJson;
import org.gavel.protocol.client.requests.ServerCalls;
import org.gavel.protocol.client.requests.WebCalls;
import org.gavel.protocol.client.requests.WebDirectoryReader;
import org.gavel.protocol.client.session.AuctionSession;
import org.gavel.protocol.client.session.ClientContext;
import org.gavel.protocol.client.session.HeldBack;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.link.LinkListener;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.Message;

/**
 * The one client of the auction house, used by terminal, window, benchmark and tests. Every call returns a future; any number may be
 * under way (1,024 a session). Single-threaded: call it on the host's thread only, where its futures complete too
 * ({@code org.gavel.node.client.GavelClient} is the same for programs with threads of their own).
 * <p>Failures are {@link ClientException}s: no cluster heard, refused, no answer in time.
 */
public final class AuctionClient {
    /** Auctions that one client may follow, the ended ones that it remembers included. */
    public static final int SESSIONS_MAX = 1_024;

    /** Makes the link layer below this client. */
    public interface LinksFactory {
        Links create(NodeRef self, LinkListener listener);
    }

    private static final Gson GSON = new Gson();

    private final PeerId self;
    private final String user;
    private final ClientContext context;
    private final ServerCalls calls;
    private final FaultCalls faults;
    private final ItemCalls items;
    private final NameClaim name;
    private final LedgerReader ledgerReader;
    private final LedgerWriter ledgerWriter;
    private final PaddleReservations reservations;
    private final ErasureCalls erasures;
    private final NodePolls polls;
    private final RecoveryCalls recoveries;
    private final DirectCalls direct;
    private final BackupCalls backups;
    private final HistoryCalls histories;
    private final CensusCalls censuses;
    private final WebDirectoryReader webDirectory;
    private final WebCalls web;
    private final Map<String, AuctionSession> sessions = new LinkedHashMap<>();
    private final Map<Long, AuctionSession> sessionsByGroup = new LinkedHashMap<>();
    private boolean closed;

    /** Every client process has a link identity of its own, so that two terminals of one bidder do not cut each other's links. */
    public AuctionClient(Host host, ClientSettings settings, LinksFactory factory) {
        NodeRef here = new NodeRef(new Uid(host.random() | 1), host.wallClockMs(), host.address(), settings.name(), ProcessIdentity.UNKNOWN);
        self = here.peer();
        user = settings.name();
        Links links = factory.create(here, new Dispatcher());
        context = ClientContext.of(host, links, settings);
        calls = new ServerCalls(host, links, settings);
        faults = new FaultCalls(host, links, settings.timeoutMs());
        items = new ItemCalls(calls);
        name = new NameClaim(host, calls, settings.name());
        webDirectory = new WebDirectoryReader(calls, host.joinCode());
        polls = new NodePolls(host, links, settings.bidder());
        recoveries = new RecoveryCalls(calls, polls);
        direct = new DirectCalls(host, links, settings.bidder());
        backups = new BackupCalls(host, direct, this::status);
        histories = new HistoryCalls(host, calls, direct, id -> sessions.containsKey(id) ? sessions.get(id).replica().index() : 0);
        censuses = new CensusCalls(host, links, settings.bidder(), this::status);
        ReplicaCalls replicas = new ReplicaCalls(host, polls, settings.bidder(), this::status);
        ledgerReader = new LedgerReader(host, calls, webDirectory, replicas, this::sale, saleId -> sessions.containsKey(saleId) && sessions.get(saleId).isReconnecting(),
                this::forgetEndedSessions);
        erasures = new ErasureCalls(host, links, settings, calls);
        reservations = new PaddleReservations(calls, this::sale);
        ledgerWriter = new LedgerWriter(host, calls, ledgerReader, settings.name(),
                (saleId, wanted) -> sessions.containsKey(saleId) && sessions.get(saleId).replica().state().lacks(wanted));
        web = new WebCalls(calls, name, webDirectory, ledgerReader, ledgerWriter);
    }

    public ClientSettings settings() {
        return context.settings();
    }

    /** Returns the clock and the timers of the client's thread, for code that runs there. */
    public Host host() {
        return context.host();
    }

    /** Sets who is warned when two clusters answer under this client's cluster name (once). */
    public void onWarning(Consumer<String> listener) {
        calls.warning().listen(listener);
    }

    /** Names the one listener for the entries that arrive behind a gap. */
    public void onHeldBack(Consumer<HeldBack> listener) {
        context.links().observeHoldBack((envelope, isWaiting) -> {
            if (envelope.message() instanceof Message.Delivered batch) {
                // The count comes from the network, and no entry is shorter than a byte.
                for (int i = 0; i < Math.min(batch.count(), batch.bytes().length); i++) {
                    listener.accept(new HeldBack(self.uid(), envelope.group(), batch.firstIndex() + i, isWaiting));
                }
            }
        });
    }

    private String warning() {
        return calls.warning().current();
    }

    /** Returns the first 1,000 available items and every running auction. */
    public CompletableFuture<AuctionList> list() {
        return items.list(ItemQuery.ALL);
    }

    /** Returns the calls that search and change the catalogue. */
    public ItemCalls items() {
        return items;
    }

    /** Returns the calls for guests who bid from phones, the web nodes' addresses and the pictures' IDs. */
    public WebCalls web() {
        return web;
    }

    /** The ring in order, every node's role, every auction. */
    public CompletableFuture<ClusterStatus> status() {
        return calls.call(RequestKind.STATUS, "{}").thenApply(body -> read(body, ClusterStatus.class).withWarning(warning()));
    }

    /** Starts an auction; idempotent by its request id, which every repetition carries: an item is never started twice by one call. */
    public CompletableFuture<StartResult> start(StartRequest request) {
        StartRequest named = request.sellerName() == null ? request.withSellerName(context.settings().name()) : request;
        return name.afterClaim(() -> start(GSON.toJsonTree(named).getAsJsonObject()));
    }

    /** Starts a sale of many lots, which has none yet: {@link SaleWord#lots} brings them, {@link SaleWord#begin} opens it. */
    public CompletableFuture<StartResult> startSale(SaleRequest request) {
        JsonObject argument = GSON.toJsonTree(new StartRequest(request.name(), request.durationMs(), context.settings().name(), null, null, false, request.listedCurrency())).getAsJsonObject();
        argument.add("sale", Item.ofSale(request.name(), request.title(), request.terms()).toJson());
        return name.afterClaim(() -> asClerk(() -> start(argument)));
    }

    /** In a cluster with operators, everybody else needs to be admitted as a clerk. */
    private <T> CompletableFuture<T> asClerk(Supplier<CompletableFuture<T>> call) {
        Operators operators = context.host().operators();
        return operators.mayOperate() ? call.get() : CompletableFuture.failedFuture(new RefusedException(operators.refusal()));
    }

    private CompletableFuture<StartResult> start(JsonObject argument) {
        return calls.call(RequestKind.START, leftMs -> {
            argument.addProperty("leftMs", leftMs);
            return argument.toString();
        }).thenApply(body -> started(read(body, StartResult.class)));
    }

    /** Whoever starts an auction goes on to take part in that one, not in one of the same name that went with its nodes. */
    private StartResult started(StartResult result) {
        giveUpNamesake(result.auctionId(), result.group());
        return result;
    }

    private void giveUpNamesake(String auctionId, long group) {
        AuctionSession namesake = sessions.get(auctionId);
        if (namesake != null && !namesake.isEnded()) {
            namesake.attachment().onStarted(group);
        }
    }

    /**
     * Takes part: {@code listener} hears the total order from now on until the close, through crashes of its servers. The future
     * completes once the join has its place in the order.
     */
    public CompletableFuture<JoinResult> join(String auctionId, AuctionListener listener) {
        return name.afterClaim(() -> withSession(auctionId, session -> session.join(listener)));
    }

    /** Hears an auction's total order without taking part, from how it stands now on; beside other listeners of this client, from the next event on. */
    public void watch(String auctionId, AuctionListener listener) {
        CompletableFuture<Void> opened = withSession(auctionId, session -> {
            session.watch(listener);
            return CompletableFuture.completedFuture(null);
        });
        opened.whenComplete((nothing, failure) -> {
            if (failure instanceof ClientException refusal) {
                listener.onEnd(refusal);
            }
        });
    }

    /** How an auction stands for this bidder, without taking part: what a careful person wants to know before a bid. */
    public CompletableFuture<Quote> quote(String auctionId) {
        return withSession(auctionId, AuctionSession::quote);
    }

    /**
     * Bids; joins first if this client has not. Answered exactly once, with the bid's place in the order, whatever servers die meanwhile.
     *
     * @param amountCents what the bidder offers
     * @param note        short text kept with the bid, or null
     */
    public CompletableFuture<BidResult> bid(String auctionId, long amountCents, String note) {
        if (note != null && note.length() > AuctionCommand.NOTE_CHARS_MAX) {
            return CompletableFuture.failedFuture(new RefusedException("a note has at most " + AuctionCommand.NOTE_CHARS_MAX + " characters"));
        }
        return name.afterClaim(() -> withSession(auctionId, session -> session.bid(amountCents, note)));
    }

    /** How a sale of many lots stands, or what became of it. Taking part is not needed. */
    public CompletableFuture<SaleInfo> sale(String saleId) {
        return withSession(saleId, AuctionSession::sale);
    }

    /** Says something to a sale of many lots: a bid for one of them, or a clerk's word. Answered exactly once, as any bid is. */
    public CompletableFuture<BidResult> say(String saleId, SaleWord word) {
        Supplier<CompletableFuture<BidResult>> call = () -> withSession(saleId, session -> reservations.before(saleId, session.reservedPaddles(), word, () -> session.say(word)));
        CompletableFuture<BidResult> answer = name.afterClaim(() -> word.action() == SaleAction.CLERK ? asClerk(call) : call.get());
        return LedgerWriter.concernsCheckout(word) ? answer.thenCompose(result -> ledgerWriter.applyToCheckout(saleId, word, result)) : answer;
    }

    /** Returns the running auctions and those that ended last. One running node is enough. */
    public CompletableFuture<RecentAuctions> recentAuctions() {
        return calls.call(RequestKind.AUCTIONS, "{}").thenApply(body -> read(body, RecentAuctions.class));
    }

    /**
     * Follows an auction on behalf of guests, and returns the means to bid for them. A client has one relay for each auction, so this ends any earlier one.
     *
     * @param group the auction's {@link AuctionInfo#group}, which tells it from an earlier auction of the same name
     * @throws RefusedException if the client is closed or follows too many auctions
     */
    public AuctionRelay relay(String auctionId, long group, RelayListener listener) {
        giveUpNamesake(auctionId, group);
        forgetEndedSessions();
        AuctionSession session = session(auctionId);
        AuctionRelay relay = new AuctionRelay(context.host(), auctionId, session.replica(), listener, session::submitRelayed);
        session.observe(relay.observer());
        return relay;
    }

    /** Returns the ledger's title, without following the sales. */
    public CompletableFuture<String> title() {
        return closed ? CompletableFuture.failedFuture(new RefusedException("this client is closed")) : ledgerReader.title();
    }

    /** Returns who owes what, for all sales and single auctions. One running node is enough. */
    public CompletableFuture<Ledger> ledger() {
        return closed ? CompletableFuture.failedFuture(new RefusedException("this client is closed")) : ledgerReader.read();
    }

    /**
     * Appends an entry to the ledger, exactly once, and returns the ledger that contains it.
     *
     * @param reason why the entry is made; may be null or empty
     */
    public CompletableFuture<Ledger> record(Change change, String reason) {
        return recordAll(List.of(change), reason);
    }

    /** Appends several entries in order. If one fails, those before it stay and the rest are not sent. */
    public CompletableFuture<Ledger> recordAll(List<Change> changes, String reason) {
        return name.afterClaim(() -> ledgerWriter.record(changes, reason));
    }

    /** Replaces the names of all guests and bidders with pseudonyms, and reports which nodes have rewritten their logs. */
    public CompletableFuture<Erasure> eraseNames() {
        return erasures.erase(this::status);
    }

    /** Leaves: ends all sessions of this bidder in that auction. */
    public CompletableFuture<LeaveResult> leave(String auctionId) {
        return withSession(auctionId, AuctionSession::leave);
    }

    /**
     * Kill, pause or isolate a node.
     *
     * @param node  its name, a prefix of its uid's hex digits, or its address
     * @param fault kill, pause or isolate
     * @param forMs how long; 0 for kill
     * @return which node obeyed
     */
    public CompletableFuture<NodeInfo> fault(String node, String fault, long forMs) {
        return status().thenApply(status -> status.resolve(node))
            .thenCompose(found -> faults.send(found.ref(), id -> new Message.Fault(id, found.ref().peer(), fault, forMs, List.of(), 0, 0, user)).thenApply(accepted -> found));
    }

    /** The operator's word that a node has ended for good (protocol.md sections 5 and 8); what it may lose was asked before. */
    public CompletableFuture<NodeInfo> forget(String node) {
        return status().thenCompose(status -> forget(status.resolve(node)));
    }

    /** The same for a node already resolved: that start of it, as the request is repeated until it is answered, and must not meet the next one. */
    public CompletableFuture<NodeInfo> forget(NodeInfo node) {
        return calls.call(RequestKind.FORGET, Json.object("node", node.uid(), "incarnation", node.incarnation()).toString()).thenApply(body -> node);
    }

    /** The operator's word that this name is of whoever was last refused it. */
    public CompletableFuture<Void> moveName(String whose) {
        return calls.call(RequestKind.MOVE_NAME, Json.object("name", whose).toString()).thenApply(body -> null);
    }

    /** The operator's word that no auction of this item is alive: it may be sold again. */
    public CompletableFuture<Void> release(String itemId) {
        return calls.call(RequestKind.RELEASE, Json.object("itemId", itemId).toString()).thenApply(body -> null);
    }

    /** Returns the best reachable replica of each auction or sale that has no quorum. The ring needs none for this. */
    public CompletableFuture<List<SurvivingReplica>> survivingReplicas() {
        return status().thenCompose(recoveries::find);
    }

    /** Continues an auction from this replica alone, and completes once it takes bids again. Whatever only other replicas have is lost. */
    public CompletableFuture<Void> recover(SurvivingReplica replica) {
        return recoveries.recover(replica);
    }

    /** Returns a hosted event's state, with everything that was acknowledged before this call. It needs a clerk, and a quorum in the ring and in every sale. */
    public CompletableFuture<EventSnapshot> eventSnapshot() {
        return backups.read();
    }

    /** Returns the reader of the histories of all auctions. */
    public AuctionHistories histories() {
        return histories;
    }

    /** Asks every node of a hosted event about its own copy. */
    public CompletableFuture<Census> census() {
        return censuses.take();
    }

    /** Asks what a hosted event would keep if it continued with these nodes alone, or has it do so. */
    public CompletableFuture<Continuation> continueEvent(Continuation.Request request) {
        NodeInfo writer = request.copies().get(0).node();
        return direct.ask(writer.ref(), RequestKind.CONTINUE, new Gson().toJson(request), Continuation.REPLY_WAIT_MS)
                .thenApply(body -> ReplyJson.parse(body, in -> Continuation.fromJson(in, writer)));
    }

    public boolean isClosed() {
        return closed;
    }

    /** Ends all sessions without a word to the auctions; whatever is under way fails. */
    public void close() {
        closed = true;
        webDirectory.close();
        calls.close();
        faults.close();
        erasures.close();
        polls.close();
        direct.close();
        censuses.close();
        context.auctioneers().sayGoodbye(self);
        eachSession(AuctionSession::close);
    }

    private <T> CompletableFuture<T> withSession(String auctionId, Function<AuctionSession, CompletableFuture<T>> call) {
        AuctionSession session;
        try {
            session = session(auctionId);
        } catch (RefusedException e) {
            return CompletableFuture.failedFuture(e);
        }
        return call.apply(session);
    }

    private AuctionSession session(String auctionId) {
        if (closed) {
            throw new RefusedException("this client is closed");
        }
        AuctionSession session = sessions.get(auctionId);
        if (session == null || session.isReplaceable()) {
            if (session == null && sessions.size() >= SESSIONS_MAX && !forgetEndedSessions()) {
                throw new RefusedException("this client already follows " + SESSIONS_MAX + " auctions");
            }
            session = new AuctionSession(context, calls, auctionId, this::onGroup);
            sessions.put(auctionId, session);
        }
        return session;
    }

    /** Over a copy: what a session tells may open another one. */
    private void eachSession(Consumer<AuctionSession> action) {
        new ArrayList<>(sessions.values()).forEach(action);
    }

    private boolean forgetEndedSessions() {
        sessionsByGroup.values().removeIf(AuctionSession::isEnded);
        return sessions.values().removeIf(AuctionSession::isEnded);
    }

    private void onGroup(AuctionSession session, long group) {
        sessionsByGroup.values().remove(session);
        sessionsByGroup.put(group, session);
    }

    public static <T> T read(String body, Class<T> type) {
        return ReplyJson.read(body, type);
    }

    /** From the link layer to whom it concerns; decides nothing else. */
    private final class Dispatcher implements LinkListener {
        @Override
        public void onMessage(PeerId from, Address address, long group, Message message) {
            calls.onHeard();
            switch (message.type()) {
                case APPLICATION -> onAuctionMessage(from, group, (AuctionMessage) message);
                case FAULT_REPLY -> faults.onReply((Message.FaultReply) message);
                case REFUSED -> {
                    censuses.onOtherVersion(address);
                    calls.onRefused((Message.Refused) message);
                }
                case PROBE -> answerProbe(from, address, group, (Message.Probe) message);
                case DELIVERED, ANSWER, RESEND_FROM, HEARTBEAT, NOTICE, GOODBYE -> onStream(from, group, message);
                default -> { }
            }
        }

        private void onAuctionMessage(PeerId from, long group, AuctionMessage message) {
            switch (message.wireType()) {
                case LOOKUP_REPLY -> onLookupReply((AuctionMessage.LookupReply) message);
                case REPLY -> {
                    calls.onReply(from, (AuctionMessage.Reply) message);
                    erasures.onReply(from, (AuctionMessage.Reply) message);
                    polls.onReply(from, (AuctionMessage.Reply) message);
                    direct.onReply((AuctionMessage.Reply) message);
                    censuses.onReply((AuctionMessage.Reply) message);
                }
                case CROWD_REPLY -> calls.onCrowdReply(from, (AuctionMessage.CrowdReply) message);
                case ATTACHED -> onAttached(from, group, (AuctionMessage.Attached) message);
                case DETACHED -> onDetached(from, (AuctionMessage.Detached) message);
                default -> { }
            }
        }

        private void onLookupReply(AuctionMessage.LookupReply reply) {
            calls.onCluster(reply);
            AuctionSession session = reply.auctionId() == null ? null : sessions.get(reply.auctionId());
            if (session != null) {
                session.attachment().onLookupReply(reply);
            }
        }

        private void answerProbe(PeerId from, Address address, long group, Message.Probe probe) {
            if (self.equals(probe.target())) {
                context.links().sendUnreliable(address, from, group, new Message.ProbeReply(probe.nonce(), probe.target()));
            }
        }

        private void onAttached(PeerId from, long group, AuctionMessage.Attached attached) {
            AuctionSession session = sessions.get(attached.auctionId());
            if (session != null) {
                session.onAttached(from, group, attached);
            }
        }

        private void onDetached(PeerId from, AuctionMessage.Detached detached) {
            AuctionSession session = sessions.get(detached.auctionId());
            if (session != null) {
                session.onDetached(from, detached);
            }
        }

        private void onStream(PeerId from, long group, Message message) {
            AuctionSession session = sessionsByGroup.get(group);
            if (session != null) {
                session.onStream(from, message);
            } else if (message instanceof Message.Goodbye) {
                onCrashHint(from);
            }
        }

        @Override
        public void onOverdue(PeerId peer) {
            calls.onCrashHint(peer);
        }

        @Override
        public void onUnacknowledged(PeerId peer) {
            calls.onCrashHint(peer);
            eachSession(session -> session.attachment().onSuspicion(peer, "does not acknowledge messages"));
        }

        @Override
        public void onCrashHint(PeerId peer) {
            calls.onCrashHint(peer);
            eachSession(session -> session.attachment().onCrashHint(peer));
        }

        @Override
        public void onUndelivered(NodeRef peer, long group, Message message) {
            AuctionSession session = sessionsByGroup.get(group);
            if (session != null && (message instanceof Message.Submit || message instanceof AuctionMessage.Attach)) {
                session.attachment().onSuspicion(peer.peer(), "closed the connection");
            }
            if (message instanceof Message.Fault fault) {
                faults.onUndelivered(peer, fault);
            }
        }

        @Override
        public void onRoom(NodeRef peer) {
            eachSession(AuctionSession::pump);
        }
    }
}
