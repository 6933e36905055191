package org.gavel.node.server.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.Auctions;
import org.gavel.node.server.auction.GroupMembers;
import org.gavel.node.server.context.NodeControl;
import org.gavel.node.server.context.NodeSummary;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.membership.Membership;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.monitor.NodePhase;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.Watchers;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Message;

/** Describes this node's own state, and publishes it to the monitors that have subscribed (protocol.md section 11). */
public final class StatusPublisher {
    private final NodeContext context;
    private final CurrentRing current;
    private final Auctions auctions;
    private final RingHealth health;
    private final Watchers watchers;

    private final LinkLayer links;
    private final FaultHandler faults;
    private final Describers published = Describers.create();
    /** A simulation that looks at this node must not change what it sends, so that uses caches of its own. */
    private final Describers inspected = Describers.create();

    private boolean publishScheduled;
    private boolean answerScheduled;

    private record Describers(LogDescriber ring, LogDescriber auction) {
        static Describers create() {
            EntrySummaries summaries = new EntrySummaries();
            return new Describers(
                    new LogDescriber(summaries::ofRing, new ConfigurationChanges(RingEntries::members)),
                    new LogDescriber(summaries::ofAuction, new ConfigurationChanges(GroupMembers::parse)));
        }
    }

    StatusPublisher(
            NodeContext context,
            CurrentRing current,
            Auctions auctions,
            RingHealth health,
            Watchers watchers,
            LinkLayer links,
            NodeControl control) {
        this.context = context;
        this.current = current;
        this.auctions = auctions;
        this.health = health;
        this.watchers = watchers;

        this.links = links;
        faults = new FaultHandler(context, current, links, control, this::publishAtEndOfPass);
        links.clients(peer -> auctions.all().stream()
                .anyMatch(auction -> auction.auctioneerRole().serves(peer)));
    }

    FaultHandler faults() {
        return faults;
    }

    public void onSubscribe(NodeRef monitor, Message.Subscribe subscribe) {
        if (watchers.subscribe(monitor, subscribe) && !answerScheduled) {
            answerScheduled = true;
            context.host().atEndOfPass(() -> {
                answerScheduled = false;
                watchers.answer(snapshot());
            });
        }
    }

    /** Sends the status of a heartbeat to all monitors. */
    public void publish() {
        if (watchers.pace().isCrowd()) {
            watchers.publishSoon(this::snapshot);
        } else if (!watchers.isEmpty()) {
            watchers.publish(snapshot());
        }
    }

    /** Publishes a change at the end of this event-loop iteration, or to a crowd with the next batch. */
    public void changed() {
        if (watchers.pace().isCrowd()) {
            watchers.publishGathered(this::snapshot);
        } else {
            publishAtEndOfPass();
        }
    }

    /** Publishes a frequent kind of change with the next batch of events. */
    public void progressed() {
        if (!watchers.isEmpty()) {
            watchers.publishGathered(this::snapshot);
        }
    }

    /** Even a crowd learns of an injected fault at once, because the node may be about to die. */
    private void publishAtEndOfPass() {
        if (!publishScheduled && !watchers.isEmpty()) {
            publishScheduled = true;
            context.host().atEndOfPass(() -> {
                publishScheduled = false;
                watchers.publish(snapshot());
            });
        }
    }

    /** Returns the status that a monitor would receive. */
    public NodeStatus snapshot() {
        return snapshot(published);
    }

    public NodeStatus inspect() {
        return snapshot(inspected);
    }

    private NodeStatus snapshot(Describers logs) {
        RingView view = current.view();
        AuctionGroup auction = auctions.current();
        NodeRef manager = current.leader();
        NodeRef self = context.self();
        List<String> suspicions = context.health().suspects().keySet().stream()
                .map(s -> s.uid().toString())
                .toList();
        List<NodeStatus.Heard> heard = new ArrayList<>();
        context.health()
                .monitored()
                .forEach(n -> heard.add(new NodeStatus.Heard(
                        n.uid().toString(), context.health().lastHeardAgoMs(n.uid()))));
        return new NodeStatus(
                self.uid().toString(),
                self.name(),
                context.host().address().toString(),
                self.incarnation(),
                phase(),
                ownRole(auction),
                auction == null ? "" : auction.auctionId(),
                view == null ? "" : view.id().toString(),
                current.ring() == null ? 0 : current.ring().group().epoch(),
                manager == null ? "" : manager.uid().toString(),
                current.ring() != null && manager == null && health.answersForRing(),
                view == null
                        ? ""
                        : view.successor(self.uid())
                                .map(m -> m.uid().toString())
                                .orElse(""),
                view == null
                        ? ""
                        : view.predecessor(self.uid())
                                .map(m -> m.uid().toString())
                                .orElse(""),
                suspicions,
                current.ring() == null
                        ? null
                        : current.ring().election().status().state(),
                current.ring() == null ? null : logs.ring.status(current.ring().group()),
                auction == null ? null : logs.auction.status(auction.group()),
                heard,
                links.counters().sent(),
                links.counters().resent(),
                context.host().wallClockMs(),
                StatusDetails.of(
                        context, current, health, auction, otherAuctions(auction, logs), links.counters(), faults));
    }

    private NodePhase phase() {
        return switch (current.membership().phase()) {
            case SEARCHING -> current.membership().isWaitingForOwnRing() ? NodePhase.BOUND : NodePhase.SEARCHING;
            case FOUNDING -> NodePhase.FOUNDING;
            case JOINING -> NodePhase.JOINING;
            case MEMBER -> NodePhase.MEMBER;
        };
    }

    private List<NodeStatus.OtherAuction> otherAuctions(AuctionGroup first, Describers logs) {
        return auctions.all().stream()
                .filter(auction -> auction != first)
                .map(auction -> StatusDetails.other(auction, ownRole(auction), logs.auction.status(auction.group())))
                .toList();
    }

    /** Returns a short summary for the terminal in which the node runs. */
    public NodeSummary summary() {
        RingView view = current.membership().phase() == Membership.Phase.MEMBER ? current.view() : null;
        if (view == null) {
            return new NodeSummary(
                    List.of(),
                    List.of(),
                    0,
                    "",
                    Duty.IDLE,
                    "",
                    current.membership().waitingNotice());
        }
        AuctionGroup auction = auctions.current();
        NodeRef manager = current.ring().leader();
        // Accounting for a large ring would take as much processor time as the election that is probably running.
        boolean mayBeElecting = current.ring().election().hasRecentLeader()
                && 2 * health.missing(view).size() < view.size();
        boolean waiting =
                current.ring().isPaused() || manager == null && !mayBeElecting && health.nodesToSwitchOn() != null;
        List<String> missing = waiting ? NodeNames.distinct(health.missing(view), view.nodes()) : List.of();
        int foundersMissing =
                current.ring().state().founded() ? 0 : current.settings().founders() - view.size();
        return new NodeSummary(
                NodeNames.distinct(view.nodes(), List.of()),
                missing,
                Math.max(0, foundersMissing),
                manager == null
                        ? ""
                        : NodeNames.distinct(List.of(manager), view.nodes()).get(0),
                ownRole(auction),
                auction == null ? "" : auction.auctionId(),
                Optional.ofNullable(health.otherRingNotice())
                        .map(other -> "two clusters have this name: " + other)
                        .orElse(""));
    }

    private Duty ownRole(AuctionGroup auction) {
        if (current.isManager()) {
            return Duty.INM;
        }
        return auction == null ? Duty.IDLE : auction.isAuctioneer() ? Duty.ACTIVE : Duty.FOLLOWER;
    }

    /** Returns a stretch of one of this node's logs. It is empty if the node has no replica of that group. */
    public LogPage page(LogPage.Query query) {
        if (query.group() == Links.RING_GROUP && current.ring() != null) {
            return inspected.ring.page(current.ring().group(), query.fromIndex());
        }
        AuctionGroup auction = auctions.byNumber(query.group());
        return auction == null ? new LogPage(0, List.of()) : inspected.auction.page(auction.group(), query.fromIndex());
    }
}
