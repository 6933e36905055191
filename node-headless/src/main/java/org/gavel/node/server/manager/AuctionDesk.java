package org.gavel.node.server.manager;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.node.catalogue.store.StoreExecutor;
import org.gavel.node.server.auction.Auctioneer;
import org.gavel.node.server.catalogue.BuiltInCatalogue;
import org.gavel.node.server.catalogue.Catalogue;
import org.gavel.node.server.catalogue.ExternalCatalogue;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.context.Strays;
import org.gavel.node.server.membership.ManagerDuties;
import org.gavel.node.server.membership.MemberRules;
import org.gavel.node.server.membership.RingGroup;
import org.gavel.node.server.state.AuctionStage;
import org.gavel.node.server.state.CatalogueItem;
import org.gavel.node.server.state.DirectoryEntry;
import org.gavel.node.server.state.RingCommand;
import org.gavel.node.server.state.RingOutcome;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.CatalogueStatus;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;

/**
 * The INM's desk for auctions (protocol.md section 8): takes the reports of actives, settles results, releases items. {@link StartAuctionService} brings auctions into
 * being, {@link ReplacementDesk} finds nodes for those that run. Everything that must outlive this INM is an entry of the ring's log; what stands here can be lost.
 */
public final class AuctionDesk implements ManagerDuties {
    /** Heartbeats after which an active that lives has reported to a new INM, if it still leads. */
    private static final int UNREPORTED_BEATS = 3;

    private final NodeContext context;
    private final RingGroup<RingState> ring;
    private final IdleNodes idle;
    private final Answers answers;
    private final StartAuctionService starts;
    private final ExternalCatalogue external;
    private final ReplacementDesk replacements;
    private final RingStaffing staffing;
    private final RecoveryService recoveries;
    private final NameService names;
    private final LedgerService ledger;
    private final WebService web;
    private final BuiltInCatalogue builtIn;
    private final Map<String, Message.ActiveReport> reports = new LinkedHashMap<>();
    /** By auction: when this INM last knew that a living active sells, or began and could not know it, in ms of the host's clock. */
    private final Map<String, Long> soldAtMs = new LinkedHashMap<>();
    /** By auction: when its active last reported, or this INM began, in ms of the host's clock. */
    private final Map<String, Long> heardAtMs = new LinkedHashMap<>();
    /** By auction that is over: when an active last spoke of it, or this INM first saw it, in ms of the host's clock. */
    private final Map<String, Long> lingeringSinceMs = new LinkedHashMap<>();
    private final RingSetup setup;
    private final Strays strays;
    private boolean serving;

    public AuctionDesk(NodeContext context, RingGroup<RingState> ring, List<Item> items, StoreExecutor database) {
        this.context = context;
        this.ring = ring;
        setup = new RingSetup(context, ring, items, database != null);
        strays = new Strays(context);
        idle = new IdleNodes(context, ring);
        answers = new Answers(context, ring);
        names = new NameService(context, ring, answers);
        builtIn = new BuiltInCatalogue(ring::state, command -> ring.group().propose(command.toBytes(), 0) >= 0);
        ledger = new LedgerService(context, ring, answers);
        web = new WebService(context, ring, answers);
        external = new ExternalCatalogue(context, ring, database);
        replacements = new ReplacementDesk(context, ring, idle, reports::get);
        staffing = switch (context.policy()) {
            case LAB -> new LabStaffing(context, ring, this, idle, replacements);
            case EVENT -> new EventStaffing(context, ring, this, replacements);
        };
        starts = new StartAuctionService(context, ring, database != null, staffing, idle, answers, names, external.claims(), reports::get);
        recoveries = new RecoveryService(context.links(), ring, answers,
            auctionId -> reports.containsKey(auctionId) && sells(reports.get(auctionId)), this::mayBeLed);
    }

    private RingState state() {
        return ring.state();
    }

    /** Newest report of an auction's active, or null. */
    public Message.ActiveReport report(String auctionId) {
        return reports.get(auctionId);
    }

    /** Returns true if the auctioneer's last report is not yet outdated. */
    public boolean hasRecentReport(String auctionId) {
        return isRecent(heardAtMs.get(auctionId));
    }

    /** True if that node is a follower of an auction whose living active answers for it, and names it: one that was only assigned may never get there. */
    @Override
    public boolean isVouchedFor(NodeRef node) {
        List<DirectoryEntry> served = state().auctionsOf(node);
        return served.stream().noneMatch(auction -> auction.group().active().equals(node.uid())) && served.stream().anyMatch(auction -> answersFor(auction, node));
    }

    private boolean answersFor(DirectoryEntry auction, NodeRef follower) {
        NodeRef active = auction.group().activeNode();
        Message.ActiveReport report = reports.get(auction.auctionId());
        return active != null && (report == null || report.members().contains(follower.uid())) && lives(active);
    }

    public RingStaffing staffing() {
        return staffing;
    }

    public Strays strays() {
        return strays;
    }

    public StartAuctionService starts() {
        return starts;
    }

    public RecoveryService recoveries() {
        return recoveries;
    }

    public NameService names() {
        return names;
    }

    /** Returns the catalogue that this ring uses. */
    public Catalogue catalogue() {
        return state().external().isUsed() ? external : builtIn;
    }

    /** Returns the state of the database, or says that this node ignores the one that it was given. */
    public Optional<CatalogueStatus> catalogueStatus() {
        return external.status();
    }

    public LedgerService ledger() {
        return ledger;
    }

    public WebService web() {
        return web;
    }

    public boolean isBusy() {
        return starts.isBusy();
    }

    @Override
    public MemberRules memberRules() {
        return staffing;
    }

    @Override
    public Optional<String> nameRefusal(NodeRef node) {
        return names.refusal(node);
    }

    @Override
    public void start() {
        staffing.start();
        serving = true;
        state().auctionsRunning().stream().filter(a -> a.stage() != AuctionStage.ASSIGNED).forEach(a -> soldAtMs.put(a.auctionId(), context.host().nowMs()));
        heardAtMs.putAll(soldAtMs);
        external.start();
        starts.start();
    }

    /** The ring has changed. */
    @Override
    public void onView(RingView view, boolean isManager) {
        starts.onView();
        if (isManager) {
            setup.onView();
            staffing.onView();
            names.onView(view);
        }
    }

    @Override
    public void stop() {
        setup.stop();
        serving = false;
        starts.stop();
        external.stop();
        replacements.stop();
        staffing.stop();
        idle.clear();
        names.stop();
        answers.stop();
        builtIn.stop();
        reports.clear();
        soldAtMs.clear();
        heardAtMs.clear();
        lingeringSinceMs.clear();
    }

    // ---------------------------------------------------------------- messages

    public void onAssignReply(NodeRef from, Message.AssignReply reply) {
        DirectoryEntry auction = state().auction(reply.auctionId()).orElse(null);
        if (!serving || auction == null || auction.stage().isOver()) {
            return;
        }
        // As the ring names it: of a sender that the view does without just now no more is known than its start and address, and the group would count that.
        NodeRef member = auction.group().members().stream().filter(m -> m.sameStart(from)).findFirst().orElse(null);
        if (StartAuctionService.isAssigned(auction)) {
            starts.onAssignReply(from, auction, reply.accepted());
        } else if (member != null) {
            replacements.onAssignReply(member, auction, reply, staffing);
        } else {
            strays.drop(from, auction.assignment().group(), reply, "the sender is not one of the auction's nodes");
        }
    }

    public void onActiveReport(NodeRef from, Message.ActiveReport report) {
        DirectoryEntry auction = state().auction(report.auctionId()).orElse(null);
        if (!serving || auction == null || auction.freed()) {
            return;
        }
        String objection = objection(from, auction, report);
        if (objection != null) {
            strays.drop(from, auction.assignment().group(), report, objection);
            return;
        }
        reports.put(report.auctionId(), report);
        heardAtMs.put(report.auctionId(), context.host().nowMs());
        noteWhoSells(report);
        lingeringSinceMs.remove(report.auctionId());
        staffing.onReport(auction, report);
        if (!report.title().isEmpty() && !report.title().equals(auction.assignment().item().title())) {
            ring.group().propose(new RingCommand.Retitle(auction.auctionId(), report.title()).toBytes(), 0);
        }
        if (report.state().equals("over")) {
            ring.group().propose(new RingCommand.Freed(auction.auctionId()).toBytes(), 0);
        } else if (!auction.stage().isOver() && (auction.group().activeNode() == null || auction.group().epoch() < report.epoch())) {
            ring.group().propose(new RingCommand.Activated(auction.auctionId(), report.epoch(), report.active().uid(), staffing.membersToRecord(report)).toBytes(), 0);
        }
    }

    /** Why this report does not count; null if it does. An active that the ring put out of the group may still be the one that the group elected. */
    private String objection(NodeRef from, DirectoryEntry auction, Message.ActiveReport report) {
        Message.ActiveReport newest = reports.get(auction.auctionId());
        long known = Math.max(auction.group().epoch(), newest == null ? 0 : newest.epoch());
        if (!report.active().sameStart(from) || !ring.isMember(from.peer())) {
            return "the sender reports for another node or is not a member of the ring";
        }
        if (report.epoch() < known) {
            return "epoch " + report.epoch() + " is older than the current epoch " + known;
        }
        boolean another = report.epoch() == known && !isActive(from, auction);
        return another ? "another node leads epoch " + known : state().busyElsewhere(from, auction).map(other -> "the sender serves " + other.auctionId()).orElse(null);
    }

    /** By its newest report, else by the ring's log, which may have given its place away. */
    private boolean isActive(NodeRef node, DirectoryEntry auction) {
        Message.ActiveReport newest = reports.get(auction.auctionId());
        if (newest != null && newest.epoch() >= auction.group().epoch()) {
            return newest.active().sameStart(node);
        }
        NodeRef named = auction.group().activeNode();
        return named == null ? auction.group().active().equals(node.uid()) : named.sameStart(node);
    }

    public void onNeedMember(NodeRef from, Message.NeedMember need) {
        DirectoryEntry auction = state().auction(need.auctionId()).orElse(null);
        if (!serving || auction == null || auction.stage().isOver()) {
            return;
        }
        if (need.epoch() < auction.group().epoch() || !isActive(from, auction)) {
            strays.drop(from, auction.assignment().group(), need, "the sender is not the auctioneer");
        } else {
            staffing.onNeedMember(from, auction, need);
        }
    }

    /** The active's result, or, where none is left, that of any node of the auction: it is a committed entry. */
    public void onFinished(NodeRef from, Message.Finished finished) {
        DirectoryEntry auction = state().auction(finished.auctionId()).orElse(null);
        if (!serving || auction == null || auction.stage().isOver()) {
            return;
        }
        // After a recovery, a former member may have the result of a replica that was overruled.
        List<NodeRef> trusted = EpochGeneration.of(auction.group().epoch()) == 0 ? auction.group().everNamed() : auction.group().members();
        if (isActive(from, auction) || !isLed(auction) && trusted.stream().anyMatch(m -> m.sameStart(from))) {
            ring.group().propose(new RingCommand.Settle(auction.auctionId(), finished.result(), finished.history()).toBytes(), 0);
        } else {
            strays.drop(from, auction.assignment().group(), finished, "the sender is not the auctioneer");
        }
    }

    /** As far as is known here: its last active is a member, lives, and speaks as such. One that was deposed may live on, and says no more. */
    private boolean isLed(DirectoryEntry auction) {
        Message.ActiveReport report = reports.get(auction.auctionId());
        NodeRef active = report != null ? report.active() : auction.group().activeNode();
        return active != null && lives(active) && isRecent(heardAtMs.get(auction.auctionId()));
    }

    private boolean isRecent(Long atMs) {
        return atMs != null && context.host().nowMs() - atMs < UNREPORTED_BEATS * context.settings().heartbeatMs();
    }

    private boolean lives(NodeRef node) {
        return ring.isMember(node.peer()) && !ring.isDead(node.uid());
    }

    // ---------------------------------------------------------------- release

    /** The operator's word that no auction of this item is alive; answered with what the ring made of it. */
    public void onRelease(NodeRef client, long requestId, String itemId) {
        if (answers.giveDecided(client, requestId)) {
            return;
        }
        String name = Answers.name(requestId);
        String goesOn = whoSells(itemId);
        answers.decide(client, requestId, goesOn == null ? new RingCommand.Release(itemId, name) : new RingCommand.Refuse(name, goesOn));
    }

    /** Accepted bids would be void, and those who bid there might still hear that they have won: the operator may end the nodes, not the auction. Null if nobody sells it. */
    private String whoSells(String itemId) {
        String auctionId = state().item(itemId).map(CatalogueItem::auctionId).orElse("");
        Message.ActiveReport report = reports.get(auctionId);
        DirectoryEntry auction = state().auction(auctionId).filter(a -> !a.stage().isOver()).orElse(null);
        if (auction == null) {
            return null;
        }
        if (report != null && sells(report)) {
            return "item '" + itemId + "' is being auctioned: " + auctionId + " is running on " + report.active()
                + "; wait until it ends, or stop its nodes first";
        }
        boolean mayBeSold = mayBeLed(auction) || report == null && starts.mayBegin(auction);
        return mayBeSold ? "item '" + itemId + "' may still be on sale: " + auctionId + " may have an auctioneer that has not reported to this manager yet; try again in a moment" : null;
    }

    /** Its active led until a moment ago, or this INM has only just begun; and one of those who are left may lead already. */
    private boolean mayBeLed(DirectoryEntry auction) {
        return isRecent(soldAtMs.get(auction.auctionId())) && !auction.group().everNamed().stream().allMatch(ring::isKnownEnded);
    }

    /** By a living active that can commit, and speaks as such. One that has not opened the auction yet may do so at any moment. */
    private boolean sells(Message.ActiveReport report) {
        return !report.state().equals("paused") && lives(report.active()) && isRecent(heardAtMs.get(report.auctionId()));
    }

    private void noteWhoSells(Message.ActiveReport report) {
        if (sells(report)) {
            soldAtMs.put(report.auctionId(), context.host().nowMs());
        } else if (report.state().equals("paused")) {
            soldAtMs.remove(report.auctionId());
        }
    }

    // ---------------------------------------------------------------- the ring's log

    @Override
    public void onCommand(LogEntry entry, byte[] outcome, boolean isManager) {
        try {
            RingOutcome result = RingOutcome.fromJson(outcome);
            if (isManager || result.type().equals("unknown")) {
                onApplied(RingCommand.parse(entry.body()), result);
            }
        } catch (MalformedException e) {
            context.trace("ring", TraceKind.UNKNOWN_COMMAND, Links.RING_GROUP, context.self().uid(), e.getMessage() + "; the command is ignored");
        }
    }

    private void onApplied(RingCommand command, RingOutcome outcome) {
        if (command instanceof RingCommand.Claim claim) {
            starts.onDecided(claim.start().requestId());
        } else if (command instanceof RingCommand.Refuse refuse) {
            starts.onDecided(refuse.requestId());
            answers.onDecided(refuse.requestId());
        } else if (command instanceof RingCommand.Release release) {
            answers.onDecided(release.requestId());
        } else if (command instanceof RingCommand.Name name) {
            names.onDecided(name);
            answers.onDecided(name.requestId());
        } else if (command instanceof RingCommand.Members members) {
            state().auction(members.auctionId()).ifPresentOrElse(replacements::onMembers, () -> idle.applied(members.auctionId()));
        }
        builtIn.onApplied(command);
        ledger.onApplied(command, outcome);
        web.onApplied(command, outcome);
        state().auction(outcome.auctionId()).ifPresent(starts::onBegunOrOver);
        external.onApplied();
    }

    // ---------------------------------------------------------------- housekeeping

    /**
     * An auction of which no member is left can neither go on nor be settled, nor its nodes freed, by its group. It is called off only once all of them are known
     * ended: those that are merely cut off may sell meanwhile, and tell it when they are back. One that is over needs its nodes no longer than an active would keep them.
     */
    private void settleOrphans() {
        RingView view = ring.view();
        for (DirectoryEntry auction : state().auctions()) {
            boolean orphaned = auction.group().members().stream().noneMatch(m -> view.contains(m.peer()));
            if (!auction.stage().isOver() && haveAllEnded(auction)) {
                ring.group().propose(callOff(auction, "all its nodes are confirmed dead").toBytes(), 0);
            } else if (!auction.freed() && (orphaned && auction.stage().isOver() || auction.stage() == AuctionStage.CANCELLED || hasLingered(auction))) {
                ring.group().propose(new RingCommand.Freed(auction.auctionId()).toBytes(), 0);
            }
        }
    }

    /** Those included whose places were given away: they may have sold meanwhile, without those who came for them. */
    private boolean haveAllEnded(DirectoryEntry auction) {
        return auction.group().everNamed().stream().allMatch(ring::isKnownEnded);
    }

    /** Whose nodes were never let elect was not opened by any of them: its item is free. */
    private static RingCommand callOff(DirectoryEntry auction, String reason) {
        return auction.stage() == AuctionStage.ASSIGNED ? new RingCommand.Lapse(auction.auctionId(), reason)
            : new RingCommand.Settle(auction.auctionId(), DirectoryEntry.cancelled(reason));
    }

    /** Its active ended while it answered for the result, and those who are left may be too few for another one. */
    private boolean hasLingered(DirectoryEntry auction) {
        long nowMs = context.host().nowMs();
        return auction.stage().isOver() && nowMs - lingeringSinceMs.computeIfAbsent(auction.auctionId(), id -> nowMs) > Auctioneer.LINGER_MS;
    }

    @Override
    public void beat(Runnable reviewView) {
        staffing.beat(reviewView);
        settleOrphans();
        reports.values().forEach(this::noteWhoSells);
        reports.keySet().removeIf(this::isForgotten);
        soldAtMs.keySet().removeIf(this::isForgotten);
        heardAtMs.keySet().removeIf(this::isForgotten);
        lingeringSinceMs.keySet().removeIf(this::isForgotten);
    }

    /** Nobody serves it any more. */
    private boolean isForgotten(String auctionId) {
        return state().auction(auctionId).map(DirectoryEntry::freed).orElse(true);
    }
}
