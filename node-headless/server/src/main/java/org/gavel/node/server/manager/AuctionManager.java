package org.gavel.node.server.manager;

import java.util.List;
import java.util.Optional;
import org.gavel.node.catalogue.store.StoreExecutor;
import org.gavel.node.server.catalogue.BuiltInCatalogue;
import org.gavel.node.server.catalogue.Catalogue;
import org.gavel.node.server.catalogue.ExternalCatalogue;
import org.gavel.node.server.context.NodeSettings;
import org.gavel.node.server.context.Strays;
import org.gavel.node.server.state.ClusterCommand;
import org.gavel.node.server.state.RingCommands;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.access.AccessCommand;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.status.CatalogueStatus;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.membership.ManagerDuties;
import org.gavel.protocol.membership.MemberRules;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.AuctioneerState;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * What the manager does for the auction house (protocol.md section 8). It constructs the services, and passes them the
 * ring's events and the messages of the auctions' nodes. All that must outlive this manager is in the ring's log.
 */
public final class AuctionManager implements ManagerDuties {
    private final NodeContext context;
    private final RingGroup<RingState> ring;
    private final IdleNodes idle;
    private final Answers answers;
    private final StartAuctionService starts;
    private final ExternalCatalogue external;
    private final ReplacementDesk replacements;
    private final RingStaffing staffing;
    private final NameService names;
    private final LedgerService ledger;
    private final WebService web;
    private final BuiltInCatalogue builtIn;
    private final RingSetup setup;
    private final Strays strays;
    private final AuctioneerReports reports;
    private final AuctionSettlement settlement;
    private final RequestRouter requests;

    /**
     * Creates the services, which do nothing until this node becomes the manager.
     *
     * @param items the catalogue of a new ring
     * @param database the way to an external catalogue, or null
     */
    public AuctionManager(
            NodeContext context,
            NodeSettings settings,
            RingGroup<RingState> ring,
            List<Item> items,
            StoreExecutor database) {
        this.context = context;
        this.ring = ring;
        setup = new RingSetup(context, settings.founders(), ring, items, database != null);
        strays = new Strays(context);
        reports = new AuctioneerReports(context, ring);
        idle = new IdleNodes(context, ring);
        answers = new Answers(context, settings.founders(), ring);
        names = new NameService(context, ring, answers);
        builtIn = new BuiltInCatalogue(ring::state, command -> ring.group().propose(command.toBytes(), 0) >= 0);
        ledger = new LedgerService(context, ring, answers);
        web = new WebService(context, ring, answers);
        external = new ExternalCatalogue(context, ring, database);
        replacements = new ReplacementDesk(context, ring, idle, reports::newest);
        staffing = switch (context.policy()) {
            case LAB -> new LabStaffing(context, settings, ring, this::isBusy, idle, reports, replacements);
            case EVENT -> new EventStaffing(context, ring, reports, replacements);
        };
        starts = new StartAuctionService(
                context, ring, database != null, staffing, idle, answers, names, external.claims(), reports::newest);
        settlement = new AuctionSettlement(context, ring, reports, starts, answers, strays);
        RecoveryService recoveries =
                new RecoveryService(context.links(), ring, answers, reports::isSelling, reports::mayBeLed);
        requests = new RequestRouter(answers, staffing, starts, settlement, recoveries, names, ledger, web);
    }

    public RequestRouter requests() {
        return requests;
    }

    public AuctionSettlement settlement() {
        return settlement;
    }

    public AuctioneerReports reports() {
        return reports;
    }

    public RingStaffing staffing() {
        return staffing;
    }

    /** Returns the catalogue that this ring uses. */
    public Catalogue catalogue() {
        return ring.state().items().external().isUsed() ? external : builtIn;
    }

    /** Returns the state of the database, or says that this node ignores the one that it was given. */
    public Optional<CatalogueStatus> catalogueStatus() {
        return external.status();
    }

    /** Returns true while an auction is being started. */
    public boolean isBusy() {
        return starts.isBusy();
    }

    // ---------------------------------------------------------------- events of the ring

    @Override
    public MemberRules memberRules() {
        return staffing;
    }

    @Override
    public Optional<String> nameRefusal(NodeRef node) {
        return names.refusal(node);
    }

    @Override
    public boolean isVouchedFor(NodeRef node) {
        return reports.isVouchedFor(node);
    }

    @Override
    public void start() {
        staffing.start();
        reports.start();
        external.start();
        starts.start();
    }

    @Override
    public void stop() {
        setup.stop();
        starts.stop();
        external.stop();
        replacements.stop();
        staffing.stop();
        idle.clear();
        names.stop();
        answers.stop();
        builtIn.stop();
        reports.stop();
        settlement.stop();
    }

    @Override
    public void beat(Runnable reviewView) {
        staffing.beat(reviewView);
        settlement.beat();
        reports.beat();
    }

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
    public void onCommand(LogEntry entry, byte[] outcome, boolean isManager) {
        try {
            RingOutcome result = RingOutcome.fromJson(outcome);
            if (isManager || result.type().equals(RingOutcome.UNKNOWN)) {
                onApplied(RingCommands.parse(entry.body()), result);
            }
        } catch (MalformedException e) {
            context.trace(
                    TraceProtocol.RING,
                    TraceKind.UNKNOWN_COMMAND,
                    Links.RING_GROUP,
                    context.self().uid(),
                    e.getMessage() + "; the command is ignored");
        }
    }

    private void onApplied(RingCommand command, RingOutcome outcome) {
        if (command instanceof DirectoryCommand.Claim claim) {
            starts.onDecided(claim.start().requestId());
        } else if (command instanceof ClusterCommand.Refuse refuse) {
            starts.onDecided(refuse.requestId());
            answers.onDecided(refuse.requestId());
        } else if (command instanceof DirectoryCommand.Release release) {
            answers.onDecided(release.requestId());
        } else if (command instanceof AccessCommand.Name name) {
            names.onDecided(name);
            answers.onDecided(name.requestId());
        } else if (command instanceof DirectoryCommand.Members members) {
            ring.state()
                    .directory()
                    .auction(members.auctionId())
                    .ifPresentOrElse(replacements::onMembers, () -> idle.applied(members.auctionId()));
        }
        builtIn.onApplied(command);
        ledger.onApplied(command, outcome);
        web.onApplied(command, outcome);
        ring.state().directory().auction(outcome.auctionId()).ifPresent(starts::onBegunOrOver);
        external.onApplied();
    }

    // ---------------------------------------------------------------- messages of the auctions' nodes

    /** Handles a node's answer to its assignment. */
    public void onAssignReply(NodeRef from, AuctionMessage.AssignReply reply) {
        DirectoryEntry auction =
                ring.state().directory().auction(reply.auctionId()).orElse(null);
        if (auction == null || auction.stage().isOver()) {
            return;
        }
        // A sender outside the view has no name, and the group would list it that way.
        NodeRef member = auction.group().members().stream()
                .filter(m -> m.sameStart(from))
                .findFirst()
                .orElse(null);
        if (StartAuctionService.isAssigned(auction)) {
            starts.onAssignReply(from, auction, reply.accepted());
        } else if (member != null) {
            replacements.onAssignReply(member, auction, reply, staffing);
        } else {
            strays.drop(from, auction.assignment().group(), reply, "the sender is not one of the auction's nodes");
        }
    }

    /** Handles an auctioneer's periodic report, and records in the log what the ring does not know yet. */
    public void onActiveReport(NodeRef from, AuctionMessage.ActiveReport report) {
        DirectoryEntry auction =
                ring.state().directory().auction(report.auctionId()).orElse(null);
        if (auction == null || auction.freed()) {
            return;
        }
        String objection = reports.objection(from, auction, report);
        if (objection != null) {
            strays.drop(from, auction.assignment().group(), report, objection);
            return;
        }
        reports.add(report);
        settlement.onReport(report.auctionId());
        staffing.onReport(auction, report);
        if (!report.title().isEmpty()
                && !report.title().equals(auction.assignment().item().title())) {
            ring.group().propose(new DirectoryCommand.Retitle(auction.auctionId(), report.title()).toBytes(), 0);
        }
        if (report.state() == AuctioneerState.OVER) {
            ring.group().propose(new DirectoryCommand.Freed(auction.auctionId()).toBytes(), 0);
        } else if (!auction.stage().isOver()
                && (auction.group().activeNode() == null || auction.group().epoch() < report.epoch())) {
            ring.group()
                    .propose(
                            new DirectoryCommand.Activated(
                                            auction.auctionId(),
                                            report.epoch(),
                                            report.active().uid(),
                                            staffing.membersToRecord(report))
                                    .toBytes(),
                            0);
        }
    }

    /** Handles an auctioneer's request for another follower. */
    public void onNeedMember(NodeRef from, AuctionMessage.NeedMember need) {
        DirectoryEntry auction =
                ring.state().directory().auction(need.auctionId()).orElse(null);
        if (auction == null || auction.stage().isOver()) {
            return;
        }
        if (need.epoch() < auction.group().epoch() || !reports.isAuctioneer(from, auction)) {
            strays.drop(from, auction.assignment().group(), need, "the sender is not the auctioneer");
        } else if (!ring.isMember(from.peer()) || ring.isDead(from.uid())) {
            // It may be deaf, and would then never use or release the nodes that are reserved for it.
            strays.drop(from, auction.assignment().group(), need, "the sender is presumed dead");
        } else {
            staffing.onNeedMember(from, auction, need);
        }
    }
}
