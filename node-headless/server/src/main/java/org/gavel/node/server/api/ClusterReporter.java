package org.gavel.node.server.api;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.gavel.node.server.auction.MachineRisks;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.PriceRules;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionInfo.Bidding;
import org.gavel.protocol.client.AuctionInfo.Nodes;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.Quorums;
import org.gavel.protocol.client.status.CatalogueStatus;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.client.status.GroupVerdict;
import org.gavel.protocol.client.status.MachineRisk;
import org.gavel.protocol.context.MembershipPolicy;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.MachineId;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.monitor.AccountWords;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.MalformedException;

/**
 * Builds the JSON replies to {@code list} and {@code status} from the ring's state and the auctions' latest reports.
 */
final class ClusterReporter {
    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

    private final NodeContext context;
    private final CurrentRing current;
    private final RingHealth health;
    private final ReplicaReports replicas;
    private final LostMachines lostMachines;

    ClusterReporter(
            NodeContext context,
            CurrentRing current,
            RingHealth health,
            ReplicaReports replicas,
            LostMachines lostMachines) {
        this.context = context;
        this.current = current;
        this.health = health;
        this.replicas = replicas;
        this.lostMachines = lostMachines;
    }

    String list(List<ItemInfo> items, String next, CatalogueStatus catalogue) {
        return GSON.toJson(new AuctionList(
                items, auctions(false), health.notice(), health.nodesToSwitchOn(), null, next, catalogue, doubt()));
    }

    /** Returns the ledger's warning if this node has no quorum, so that all reads carry the same one. */
    private String doubt() {
        return health.isManagerWithQuorum() ? null : health.ledgerDoubt();
    }

    String status() {
        RingView view = current.view();
        List<NodeInfo> nodes = new ArrayList<>();
        Iterator<String> names = names(view.nodes()).iterator();
        for (NodeRef member : view.nodes()) {
            nodes.add(describe(member, names.next(), !health.isPresent(member)));
        }
        current.ring().awaitedJoiners().stream()
                .filter(joiner ->
                        view.member(joiner.uid()).isEmpty() && context.health().isDead(joiner))
                .forEach(joiner ->
                        nodes.add(describe(joiner, names(List.of(joiner)).get(0), true)));
        NodeRef manager = current.ring().leader();
        return GSON.toJson(new ClusterStatus(
                context.settings().cluster(),
                view.id().toString(),
                manager == null ? null : manager.uid().toString(),
                nodes,
                auctions(true),
                health.notice(),
                health.nodesToSwitchOn(),
                operatorCommands(),
                null,
                machineRisks(),
                current.auctionManager().catalogueStatus().orElse(null),
                quorums(),
                doubt(),
                current.ring().state().founded() ? null : current.settings().founders(),
                current.ring().state().directory().limitWarning().orElse(null)));
    }

    private NodeInfo describe(NodeRef member, String name, boolean isMissing) {
        DirectoryEntry auction =
                current.ring().state().duties().auctionOf(member.uid()).orElse(null);
        return new NodeInfo(
                member.uid().toString(),
                name,
                context.links().current(member).address().toString(),
                role(member, auction),
                auction == null ? null : auction.auctionId(),
                member.incarnation(),
                context.isSelf(member) ? 0 : context.health().lastHeardAgoMs(member.uid()),
                isMissing ? true : null);
    }

    private List<String> names(List<NodeRef> nodes) {
        return NodeNames.distinct(nodes, current.view().nodes());
    }

    private Quorums quorums() {
        List<GroupVerdict> groups = new ArrayList<>();
        current.ring().state().directory().auctionsRunning().stream()
                .filter(auction -> !replicas.withReportedResult(auction).stage().isOver())
                .map(this::verdict)
                .forEach(groups::add);
        if (!health.isManagerWithQuorum()) {
            GroupAccount ring = health.account();
            groups.add(0, verdict(ring));
            return new Quorums(
                    false,
                    false,
                    Map.of(),
                    false,
                    context.policy().keepsSilentVoters() && ring.lacksQuorum(),
                    groups,
                    health.keptDown().all());
        }
        groups.add(0, new GroupVerdict("", GroupState.SERVING, "", false));
        Map<String, List<String>> acceptors = new LinkedHashMap<>();
        for (DirectoryEntry auction : current.ring().state().directory().auctionsRunning()) {
            AuctionMessage.ActiveReport report = replicas.auctioneerReport(auction);
            if (isServing(auction) && AuctionStatus.reportedAs(report.state()).isServed() && keepsQuorum(report)) {
                acceptors.put(
                        auction.auctionId(),
                        reachableAcceptors(report).stream()
                                .map(node -> node.uid().toString())
                                .toList());
            }
        }
        return new Quorums(
                true,
                current.manager().otherRings().splitNotice() != null,
                acceptors,
                current.auctionManager().staffing().isSettled(),
                false,
                groups,
                health.keptDown().all());
    }

    private GroupVerdict verdict(DirectoryEntry auction) {
        return pauseOf(auction)
                .map(pause -> verdict(pause.account()))
                .orElseGet(() -> new GroupVerdict(
                        auction.auctionId(), isServing(auction) ? GroupState.SERVING : GroupState.ELECTING, "", false));
    }

    private GroupVerdict verdict(GroupAccount account) {
        return new GroupVerdict(
                account.auctionId(),
                account.state(),
                health.observer().advice(account),
                account.remedy().giveUp());
    }

    /** Returns true if a reachable auctioneer has just reported that it has its quorum. */
    private boolean isServing(DirectoryEntry auction) {
        AuctionMessage.ActiveReport report = replicas.auctioneerReport(auction);
        if (report == null) {
            return replicas.evictedAuctioneer(auction).isPresent();
        }
        return auctioneerOf(auction) != null
                && isCurrent(auction)
                && AuctionStatus.reportedAs(report.state()) != AuctionStatus.PAUSED;
    }

    /** An outdated report from another replica may still be stored, so the auctioneer's report wins. */
    private Optional<ReplicaReports.Pause> pauseOf(DirectoryEntry auction) {
        return isServing(auction) ? Optional.empty() : replicas.pauseOf(auction);
    }

    /** This node may know of a failure before the auctioneer has reported it. */
    private boolean keepsQuorum(AuctionMessage.ActiveReport report) {
        List<Uid> reachable =
                reachableAcceptors(report).stream().map(NodeRef::uid).toList();
        return !GroupAccount.assuming(
                        report.voters().isEmpty() ? report.acceptors() : report.voters(), reachable::contains)
                .lacksQuorum();
    }

    private List<NodeRef> reachableAcceptors(AuctionMessage.ActiveReport report) {
        return current.view().nodes().stream()
                .filter(node -> (report.acceptors().contains(node.uid())
                                || report.voters().contains(node.uid()))
                        && health.isPresent(node))
                .toList();
    }

    private List<MachineRisk> machineRisks() {
        if (!health.isManagerWithQuorum()) {
            return List.of();
        }
        RingState state = current.ring().state();
        List<NodeRef> reachable =
                current.view().nodes().stream().filter(health::isPresent).toList();
        List<MachineRisks.Auction> auctions = new ArrayList<>();
        for (DirectoryEntry auction : state.directory().auctionsRunning()) {
            AuctionMessage.ActiveReport report = replicas.auctioneerReport(auction);
            if (report != null) {
                auctions.add(new MachineRisks.Auction(
                        auction.auctionId(),
                        reachable.stream()
                                .filter(node -> auction.group().contains(node.uid()))
                                .toList(),
                        reachableAcceptors(report),
                        current.auctionManager().staffing().acceptorsWanted()));
            }
        }
        List<NodeRef> idle = state.duties().availableNodes().stream()
                .filter(health::isReachable)
                .toList();
        List<MachineId> lost = lostMachines.find(reachable);
        return new MachineRisks(
                        context::machineOf,
                        context.policy() == MembershipPolicy.EVENT,
                        current.view().size(),
                        reachable,
                        idle,
                        lost)
                .find(auctions);
    }

    private List<ClusterStatus.Word> operatorCommands() {
        List<ClusterStatus.Word> commands = current.ring().state().access().operators().all().stream()
                .map(w -> new ClusterStatus.Word(w.atMs(), w.operator(), w.text()))
                .toList();
        return commands.isEmpty() ? null : commands;
    }

    private Duty role(NodeRef member, DirectoryEntry auction) {
        NodeRef manager = current.ring().leader();
        if (manager != null && manager.sameStart(member)) {
            return Duty.INM;
        }
        if (auction == null) {
            return Duty.IDLE;
        }
        NodeRef auctioneer = auctioneerOf(auction);
        return auctioneer != null && auctioneer.sameStart(member) ? Duty.ACTIVE : Duty.FOLLOWER;
    }

    private NodeRef auctioneerOf(DirectoryEntry auction) {
        AuctionMessage.ActiveReport report = replicas.auctioneerReport(auction);
        Optional<NodeRef> evicted = report == null ? replicas.evictedAuctioneer(auction) : Optional.empty();
        if (evicted.isPresent()) {
            return evicted.get();
        }
        NodeRef auctioneer = report == null ? auction.group().activeNode() : report.active();
        if (auctioneer == null || current.view().contains(auctioneer.peer())) {
            return auctioneer == null || !health.isReachable(auctioneer) ? null : auctioneer;
        }
        // Nobody monitors an auctioneer that the ring has evicted, so it counts only for as long as it reports.
        boolean isReporting = report != null && isCurrent(auction);
        return isReporting && current.ring().deadOutside(auctioneer.peer()).isEmpty() ? auctioneer : null;
    }

    /** A manager keeps the last report of an auctioneer, even if that node has restarted as a follower since. */
    private boolean isCurrent(DirectoryEntry auction) {
        return !current.isManager() || current.auctionManager().reports().hasRecent(auction.auctionId());
    }

    List<AuctionInfo> auctions(boolean includeFinished) {
        List<AuctionInfo> infos = new ArrayList<>();
        for (DirectoryEntry listed : current.ring().state().directory().auctions()) {
            DirectoryEntry auction = replicas.withReportedResult(listed);
            if (includeFinished || !auction.stage().isOver()) {
                infos.add(auction(auction));
            }
        }
        return infos;
    }

    AuctionInfo auction(DirectoryEntry auction) {
        if (auction.stage().isOver()) {
            return ended(auction);
        }
        NodeRef auctioneer = auctioneerOf(auction);
        String active = auctioneer == null ? null : auctioneer.uid().toString();
        List<String> followers = followers(auction, auctioneer);
        Optional<ReplicaReports.Pause> pause = pauseOf(auction);
        if (pause.isPresent()) {
            return paused(auction, new Nodes(active, followers, copies(auction, pause.get())), pause.get());
        }
        AuctionMessage.ActiveReport report = replicas.auctioneerReport(auction);
        AuctionStatus reported = report == null ? AuctionStatus.RUNNING : AuctionStatus.reportedAs(report.state());
        Bidding bidding = report == null
                ? Bidding.UNREPORTED
                : bidding(
                        auction,
                        new Standing(report.priceCents(), report.leader(), report.leaderName(), 0, report.bids(), 0),
                        report.endsInMs(),
                        reported != AuctionStatus.PENDING);
        String notice = auctioneer != null && !context.policy().keepsSilentVoters() && followers.size() < 2
                ? "no fault tolerance: " + (followers.isEmpty() ? "no followers" : "only 1 follower")
                : null;
        AuctionStatus status = auctioneer == null ? AuctionStatus.ELECTING : reported;
        return info(auction, status, new Nodes(active, followers, null), bidding, notice);
    }

    private AuctionInfo ended(DirectoryEntry auction) {
        Outcome result = result(auction);
        Bidding bidding = result == null
                ? new Bidding(0, null, null, 0, 0, null, null, null)
                : new Bidding(
                        result.standing().priceCents(),
                        result.winnerName().isEmpty() ? null : result.winnerName(),
                        null,
                        result.standing().bids(),
                        0,
                        null,
                        result.sold() ? result.winner().toString() : null,
                        null);
        String notice = result == null || result.sold() || result.reason().isEmpty()
                ? null
                : result.why().withoutReserve().sentence();
        AuctionStatus status = AuctionStatus.of(auction.stage().word());
        return info(auction, status, new Nodes(null, List.of(), null), bidding, notice);
    }

    /** Describes a paused auction as its reachable replicas report it. */
    private AuctionInfo paused(DirectoryEntry auction, Nodes nodes, ReplicaReports.Pause pause) {
        AuctionMessage.CopyReport report = pause.bids().committed();
        Standing standing =
                new Standing(report.priceCents(), report.leader(), report.leaderName(), 0, report.bids(), 0);
        Bidding bidding = bidding(auction, standing, report.leftMs(), false);
        AuctionStatus status = nodes.active() == null ? AuctionStatus.ELECTING : AuctionStatus.PAUSED;
        return info(auction, status, nodes, bidding, AccountWords.notice(pause.account()));
    }

    private AuctionInfo.Copies copies(DirectoryEntry auction, ReplicaReports.Pause pause) {
        SaleTerms sale = auction.assignment().item().sale();
        String currency = sale != null
                ? sale.currency()
                : Objects.requireNonNullElse(auction.assignment().currency(), "");
        return new AuctionInfo.Copies(
                pause.account().present().size(),
                pause.voters(),
                names(pause.missing()),
                pause.account().state() == GroupState.UNKNOWN,
                pause.bids().unconfirmed(currency));
    }

    /**
     * Describes the bidding of an auction that is not over.
     *
     * @param areZerosTrue whether the auctioneer of an opened auction has sent the report, which is all zeros for a new
     *     sale
     */
    private static Bidding bidding(DirectoryEntry auction, Standing standing, long endsInMs, boolean areZerosTrue) {
        Item item = auction.assignment().item();
        boolean isReported = areZerosTrue || standing.bids() > 0 || standing.priceCents() > 0 || endsInMs > 0;
        boolean isSingle = item.sale() == null;
        long buyNowCents =
                isSingle && isReported ? PriceRules.of(item).buyNowOffer(standing.bids(), standing.priceCents()) : 0;
        return new Bidding(
                standing.priceCents(),
                standing.leaderName().isEmpty() ? null : standing.leaderName(),
                isSingle && !standing.leader().isNobody() ? standing.leader().toString() : null,
                standing.bids(),
                endsInMs,
                buyNowCents == 0 ? null : buyNowCents,
                null,
                isReported);
    }

    private AuctionInfo info(
            DirectoryEntry auction, AuctionStatus status, Nodes nodes, Bidding bidding, String notice) {
        SaleTerms sale = auction.assignment().item().sale();
        return new AuctionInfo(
                auction.auctionId(),
                auction.assignment().group(),
                auction.itemId(),
                title(auction),
                status,
                nodes,
                bidding,
                notice,
                sale == null ? null : sale.way(),
                sale == null ? auction.assignment().currency() : null);
    }

    private List<String> followers(DirectoryEntry auction, NodeRef auctioneer) {
        List<String> followers = new ArrayList<>();
        for (NodeRef member : auction.group().members()) {
            boolean alive = health.isReachable(member) && current.view().contains(member.peer());
            if (alive && (auctioneer == null || !auctioneer.sameStart(member))) {
                followers.add(member.uid().toString());
            }
        }
        return followers;
    }

    private static String title(DirectoryEntry auction) {
        return auction.assignment().item().title();
    }

    /** Returns the auction's final outcome, or null if it never started. */
    private static Outcome result(DirectoryEntry auction) {
        try {
            return auction.result().isEmpty() ? null : Outcome.fromJson(auction.result());
        } catch (MalformedException e) {
            return null; // An auctioneer of another version wrote the result, so the status omits it.
        }
    }
}
