package org.gavel.node.server.manager;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.gavel.node.server.catalogue.DatabaseClaims;
import org.gavel.node.server.state.ClusterCommand;
import org.gavel.node.server.state.ClusterCurrency;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.messages.AuctioneerState;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.monitor.AuctionTraceKind;
import org.gavel.protocol.trace.StepTrace;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.MalformedException;

/**
 * Starts auctions on the manager (protocol.md section 8). It claims the item, assigns an auctioneer and three
 * followers, allows them to elect, and replies to the client. If too few of the nodes respond, the claim lapses.
 *
 * <p>Once the nodes may elect, one of them may have opened the auction without the others knowing. From then on the
 * claim cannot lapse: the manager waits for the nodes or for an operator's command. Everything that must survive a
 * change of manager is in the ring's log.
 */
public final class StartAuctionService {
    /**
     * An assignment lapses if its nodes are not allowed to elect within this time. If they are, but no auctioneer has
     * confirmed by then, the seller is notified.
     */
    public static final long LAPSE_MS = 10_000;
    /** After this time the auction starts without the nodes that have not replied, provided that enough others have. */
    static final long ASSIGN_TIMEOUT_MS = 1_000;
    /** For this long after a view change more nodes are expected, because nodes started together join one by one. */
    public static final long FORMING_MS = 10_000;
    /** The nodes of an auction that ends within this time count as about to be free. */
    static final long FREE_SOON_MS = 5_000;
    /** A client with no more time left than this is refused at once; otherwise it would time out without a reason. */
    static final long MIN_RETRY_WINDOW_MS = 3_000;
    /** This many start requests can wait for their auctioneer at once. */
    static final int PENDING_MAX = 256;

    private enum Due {
        ASK_AGAIN,
        LAPSE,
        OVERDUE
    }

    private record Timer(String auctionId, Due due) {}

    private final NodeContext context;
    private final RingGroup<RingState> ring;
    private final boolean hasDatabase;
    private final IdleNodes idle;
    private final RingStaffing staffing;
    private final Answers answers;
    private final NameService names;
    private final DatabaseClaims database;
    private final Function<String, AuctionMessage.ActiveReport> reports;
    private final Timers<Timer> timers;
    /** The nodes that have accepted each pending assignment. The size of the catalogue bounds this map. */
    private final Map<String, Set<Uid>> accepted = new LinkedHashMap<>();
    /** The auctions whose nodes may elect but have not produced an auctioneer in time. */
    private final Set<String> overdue = new LinkedHashSet<>();
    /**
     * When this node first learned of each assignment, even before it became the manager, because managers can change
     * faster than an assignment lapses. It is bounded like {@link #accepted}.
     */
    private final Map<String, Long> knownSinceMs = new LinkedHashMap<>();

    private final Map<Long, NodeRef> waiting = new LinkedHashMap<>();
    /** The clients whose items are being looked up in an external catalogue, by request ID. */
    private final Map<Long, NodeRef> lookingUp = new LinkedHashMap<>();

    private long changedAtMs;

    /**
     * Creates the service.
     *
     * @param reports returns the latest report of an auction's auctioneer, or null
     */
    StartAuctionService(
            NodeContext context,
            RingGroup<RingState> ring,
            boolean hasDatabase,
            RingStaffing staffing,
            IdleNodes idle,
            Answers answers,
            NameService names,
            DatabaseClaims database,
            Function<String, AuctionMessage.ActiveReport> reports) {
        this.reports = reports;
        this.context = context;
        this.ring = ring;
        this.hasDatabase = hasDatabase;
        this.idle = idle;
        this.answers = answers;
        this.names = names;
        this.database = database;
        this.staffing = staffing;
        timers = new Timers<>(context.host(), this::onTimer);
    }

    private RingState state() {
        return ring.state();
    }

    boolean isBusy() {
        return !waiting.isEmpty() || !accepted.isEmpty() || !lookingUp.isEmpty();
    }

    /** Continues the previous manager's pending assignments when this node becomes the manager. */
    void start() {
        onView();
        state().directory().auctions().stream()
                .filter(StartAuctionService::isAssigned)
                .forEach(this::assign);
    }

    /** Notes the time of a view change and the assignments that are pending. */
    void onView() {
        changedAtMs = context.host().nowMs();
        List<String> assigned = state().directory().auctions().stream()
                .filter(StartAuctionService::isAssigned)
                .map(DirectoryEntry::auctionId)
                .toList();
        knownSinceMs.keySet().retainAll(assigned);
        assigned.forEach(id -> knownSinceMs.putIfAbsent(id, changedAtMs));
    }

    void stop() {
        timers.cancelAll();
        accepted.clear();
        overdue.clear();
        waiting.putAll(lookingUp);
        lookingUp.clear();
        waiting.forEach(
                (id, client) -> answers.give(client, id, ReplyCode.NOT_MANAGER, "this node is no longer the manager"));
        waiting.clear();
    }

    static boolean isAssigned(DirectoryEntry auction) {
        return auction.stage().isBeginning();
    }

    private static long requestId(DirectoryEntry auction) {
        return Answers.requestId(auction.assignment().requestId());
    }

    // ---------------------------------------------------------------- start requests

    /** Handles a start request. A repeated request with the same ID starts no second auction. */
    public void onStart(NodeRef client, AuctionMessage.Request request, StartArguments arguments) {
        long id = request.requestId();
        if (isRepeat(client, id)) {
            return;
        }
        String objection = names.objection(client, request.client(), arguments);
        DirectoryCommand.Start start = start(request, arguments);
        if (hasDatabase && !state().items().hasCatalogue()) {
            answers.give(client, id, ReplyCode.FORMING, "the catalogue is still being set up");
        } else if (objection != null
                || start.sale() != null
                || !state().items().external().isUsed()) {
            admit(client, start, objection, arguments.leftMs());
        } else if (state().items().item(start.itemId()).isPresent()) {
            admit(client, start, state().directory().startRefusal(start).orElse(null), arguments.leftMs());
        } else if (lookingUp.size() < PENDING_MAX) {
            lookUp(client, start, arguments.leftMs());
        }
    }

    /** Handles a request that is decided or in progress. Returns false if the request is new. */
    private boolean isRepeat(NodeRef client, long id) {
        if (answers.giveDecided(client, id)) {
            return true;
        }
        DirectoryEntry existing =
                state().directory().auctionOfRequest(Answers.name(id)).orElse(null);
        if (existing != null) {
            answer(client, id, existing);
            return true;
        }
        return waiting.replace(id, client) != null || lookingUp.replace(id, client) != null;
    }

    private void lookUp(NodeRef client, DirectoryCommand.Start start, long leftMs) {
        long id = Answers.requestId(start.requestId());
        long deadlineMs = context.host().nowMs() + leftMs;
        lookingUp.put(id, client);
        database.find(start.itemId(), found -> {
            NodeRef asker = lookingUp.remove(id);
            if (!isRepeat(asker, id)) {
                // If this cluster took the item in the meantime, the ring's log has the better explanation.
                String objection = state().items().item(start.itemId()).isPresent()
                        ? state().directory().startRefusal(start).orElse(null)
                        : found.refusal();
                admit(
                        asker,
                        start.withRow(found.item()),
                        objection,
                        deadlineMs - context.host().nowMs());
            }
        });
    }

    private void admit(NodeRef client, DirectoryCommand.Start start, String objection, long leftMs) {
        long id = Answers.requestId(start.requestId());
        if (objection == null && leftMs > MIN_RETRY_WINDOW_MS && lacksOnlyNodes(start) && areMoreNodesExpected()) {
            answers.give(
                    client,
                    id,
                    state().founded() ? ReplyCode.NOT_MANAGER : ReplyCode.FORMING,
                    "more nodes are expected in a moment");
        } else if (waiting.size() < PENDING_MAX && decide(start, objection)) {
            waiting.put(id, client);
        }
        // Otherwise the manager or the ring's log is at capacity, and the client retries.
    }

    /**
     * Proposes a claim or a refusal, and returns false if the log accepts no command at the moment. A refusal is logged
     * too, because the next manager might have enough nodes and would otherwise accept a retry.
     */
    private boolean decide(DirectoryCommand.Start asked, String objection) {
        DirectoryCommand.Start start;
        try {
            start = objection == null ? new ClusterCurrency(state()).settle(asked) : asked;
        } catch (RefusedException e) {
            return refuse(asked, e.getMessage(), e.code());
        }
        String refusal = objection == null ? refusal(start) : objection;
        if (refusal == null) {
            return claim(start);
        }
        RefusalCode code = objection == null && lacksOnlyNodes(start)
                ? RefusalCode.NO_IDLE_NODES
                : state().directory().refusalCode(start, refusal);
        return refuse(start, refusal, code);
    }

    private boolean refuse(DirectoryCommand.Start start, String reason, RefusalCode code) {
        return ring.group().propose(new ClusterCommand.Refuse(start.requestId(), reason, code).toBytes(), 0) >= 0;
    }

    private boolean claim(DirectoryCommand.Start start) {
        List<NodeRef> members = staffing.chooseMembers();
        List<Acceptor> acceptors = staffing.chooseAcceptors(members).stream()
                .map(node -> new Acceptor(node, context.randomId()))
                .toList();
        return idle.propose(start.requestId(), members, new DirectoryCommand.Claim(start, members, acceptors, true));
    }

    private static DirectoryCommand.Start start(AuctionMessage.Request request, StartArguments arguments) {
        return new DirectoryCommand.Start(
                arguments.itemId(),
                Answers.name(request.requestId()),
                arguments.houseSells() ? Uid.NOBODY : request.client(),
                arguments.sellerName(),
                arguments.durationMs(),
                arguments.startPriceCents(),
                arguments.reserveCents(),
                arguments.saleItem(),
                null,
                arguments.currency());
    }

    private boolean lacksOnlyNodes(DirectoryCommand.Start start) {
        return refusal(start) != null && state().directory().startRefusal(start).isEmpty();
    }

    /** A ring that lacks its founding members is always expected to grow, because people start nodes one at a time. */
    private boolean areMoreNodesExpected() {
        return !state().founded()
                || context.host().nowMs() - changedAtMs < FORMING_MS
                || state().directory().auctions().stream()
                        .anyMatch(a -> !a.freed() && (a.stage().isOver() || endsSoon(a)));
    }

    /** An auctioneer reports the close before the ring's log has the result, and a client may be quicker than that. */
    private boolean endsSoon(DirectoryEntry auction) {
        AuctionMessage.ActiveReport report = reports.apply(auction.auctionId());
        if (report == null) {
            return false;
        }
        return report.state() == AuctioneerState.CLOSED
                || report.state() == AuctioneerState.RUNNING && report.endsInMs() < FREE_SOON_MS;
    }

    private String refusal(DirectoryCommand.Start start) {
        return state().founded() ? staffing.refusal(start) : answers.whyForming("auctions start");
    }

    private void answer(NodeRef client, long requestId, DirectoryEntry auction) {
        boolean starting = isAssigned(auction);
        boolean neverStarted = auction.stage() == AuctionStage.LAPSED
                || auction.stage() == AuctionStage.CANCELLED
                        && auction.group().active().isNobody();
        if (starting) {
            waiting.put(requestId, client);
        } else if (neverStarted) {
            answers.give(
                    client,
                    requestId,
                    ReplyCode.REFUSED,
                    "the auction could not be started: " + reason(auction) + "; try again");
        } else {
            answers.give(client, requestId, ReplyCode.OK, StartArguments.reply(auction));
            context.trace(() -> step(AuctionTraceKind.START_ANSWERED, auction, client, "confirms the start of "));
        }
    }

    private static StepTrace step(AuctionTraceKind kind, DirectoryEntry auction, NodeRef client, String words) {
        String seller = auction.assignment().seller().isNobody()
                ? ""
                : auction.assignment().sellerName();
        NodeRef named = new NodeRef(client.uid(), client.incarnation(), client.address(), seller, client.process());
        return StepTrace.of(
                AuctionTraceSource.AUCTION, kind, auction.assignment().group(), named, words + auction.auctionId());
    }

    private static String reason(DirectoryEntry auction) {
        try {
            return Outcome.fromJson(auction.result()).reason();
        } catch (MalformedException e) {
            return auction.stage().word(); // A manager of another version wrote the result, so the stage has to do.
        }
    }

    // ---------------------------------------------------------------- assignment

    private void assign(DirectoryEntry auction) {
        accepted.put(auction.auctionId(), new LinkedHashSet<>());
        long leftMs = knownSinceMs.computeIfAbsent(
                        auction.auctionId(), id -> context.host().nowMs())
                + LAPSE_MS
                - context.host().nowMs();
        timers.setIfIdle(
                new Timer(auction.auctionId(), Due.LAPSE),
                Math.max(leftMs, 2 * ASSIGN_TIMEOUT_MS)); // Every new manager gets time to ask the nodes itself.
        timers.setIfIdle(new Timer(auction.auctionId(), Due.OVERDUE), LAPSE_MS);
        if (auction.stage() == AuctionStage.ASSIGNED) {
            claimInDatabase(auction);
            AuctionMessage.Assign assign = auction.toAssign(
                    ring.view().id(),
                    ring.group().epoch(),
                    staffing.firstMembers(auction),
                    auction.group().acceptors());
            staffing.firstMembers(auction)
                    .forEach(m -> context.links().send(m, auction.assignment().group(), assign));
            timers.set(new Timer(auction.auctionId(), Due.ASK_AGAIN), ASSIGN_TIMEOUT_MS);
        }
    }

    private void claimInDatabase(DirectoryEntry auction) {
        database.claim(auction, () -> state().directory()
                .auction(auction.auctionId())
                .filter(this::haveAllAccepted)
                .ifPresent(this::allowElection));
    }

    private boolean haveAllAccepted(DirectoryEntry auction) {
        return accepted.getOrDefault(auction.auctionId(), Set.of()).size()
                == staffing.firstMembers(auction).size();
    }

    /** Handles the reply of one of the auction's initial members. */
    void onAssignReply(NodeRef from, DirectoryEntry auction, boolean accepts) {
        if (!accepts) {
            idle.refused(from);
            return;
        }
        Set<Uid> acceptedBy = accepted.get(auction.auctionId());
        if (acceptedBy != null
                && auction.group().contains(from.uid())
                && acceptedBy.add(from.uid())
                && haveAllAccepted(auction)) {
            allowElection(auction);
        }
    }

    /**
     * Logs the permission to elect. The nodes read it from the ring's log, so an auction without this entry cannot have
     * been opened. If the log accepts no command at the moment, the timer retries. An item from a database must be
     * claimed there first, or another cluster could sell it too.
     */
    private void allowElection(DirectoryEntry auction) {
        if (auction.stage() == AuctionStage.ASSIGNED) {
            if (database.isConfirmed(auction)) {
                ring.group().propose(new DirectoryCommand.Elect(auction.auctionId()).toBytes(), 0);
            } else {
                claimInDatabase(auction);
            }
            timers.set(new Timer(auction.auctionId(), Due.ASK_AGAIN), ASSIGN_TIMEOUT_MS);
        }
    }

    private void onTimer(Timer timer) {
        DirectoryEntry auction = state().directory().auction(timer.auctionId()).orElse(null);
        if (auction == null || !isAssigned(auction)) {
            return;
        }
        if (timer.due() != Due.ASK_AGAIN) {
            onLate(auction, timer.due());
        } else if (haveEnoughAccepted(auction)) {
            allowElection(auction);
        } else {
            assign(auction);
        }
    }

    private boolean haveEnoughAccepted(DirectoryEntry auction) {
        return accepted.getOrDefault(auction.auctionId(), Set.of()).size() >= staffing.acceptancesNeeded(auction);
    }

    private void onLate(DirectoryEntry auction, Due due) {
        if (due == Due.LAPSE && auction.stage() == AuctionStage.ASSIGNED) {
            String reason = database.delay(auction).orElse("too few of its nodes responded");
            ring.group().propose(new DirectoryCommand.Lapse(auction.auctionId(), reason).toBytes(), 0);
        } else if (due == Due.OVERDUE && auction.stage() == AuctionStage.ELECTING) {
            overdue.add(auction.auctionId());
            notifySeller(auction);
        }
        timers.set(new Timer(auction.auctionId(), due), ASSIGN_TIMEOUT_MS);
    }

    /**
     * Tells the seller that the start is undecided. It is not refused, because the nodes may return and run the
     * auction.
     */
    private void notifySeller(DirectoryEntry auction) {
        NodeRef client = waiting.remove(requestId(auction));
        if (client != null) {
            List<String> unreachable = auction.group().members().stream()
                    .filter(m -> ring.isDead(m.uid()) || !ring.isMember(m.peer()))
                    .map(NodeRef::toString)
                    .toList();
            answers.give(
                    client,
                    requestId(auction),
                    ReplyCode.UNDECIDED,
                    auction.auctionId() + " has no auctioneer yet"
                            + (unreachable.isEmpty()
                                    ? ""
                                    : ", and " + String.join(", ", unreachable) + " cannot be reached")
                            + "; 'list' shows the auction once it starts; if its nodes are permanently gone, run 'release "
                            + auction.itemId() + "' and try again");
        }
    }

    /** Returns true if the auction's nodes may elect and this manager is still waiting for their auctioneer. */
    boolean mayBegin(DirectoryEntry auction) {
        return auction.stage() == AuctionStage.ELECTING && !overdue.contains(auction.auctionId());
    }

    // ---------------------------------------------------------------- the ring's log

    void onDecided(String request) {
        idle.applied(request);
        long requestId = Answers.requestId(request);
        DirectoryEntry auction = state().directory().auctionOfRequest(request).orElse(null);
        if (auction != null && isAssigned(auction)) {
            if (waiting.containsKey(requestId)) {
                context.trace(() -> step(
                                AuctionTraceKind.START_ASSIGNED, auction, waiting.get(requestId), "assigns nodes to ")
                        .naming(staffing.firstMembers(auction).stream()
                                .map(NodeRef::uid)
                                .toList()));
            }
            assign(auction);
        } else if (auction == null && waiting.containsKey(requestId)) {
            answers.giveDecided(waiting.remove(requestId), requestId);
        }
    }

    /** Replies to the waiting client once the auction is running or over. */
    void onBegunOrOver(DirectoryEntry auction) {
        if (isAssigned(auction)) {
            return;
        }
        accepted.remove(auction.auctionId());
        overdue.remove(auction.auctionId());
        knownSinceMs.remove(auction.auctionId());
        database.forget(auction.auctionId());
        for (Due due : Due.values()) {
            timers.cancel(new Timer(auction.auctionId(), due));
        }
        NodeRef client = waiting.remove(requestId(auction));
        if (client != null) {
            answer(client, requestId(auction), auction);
        }
    }
}
