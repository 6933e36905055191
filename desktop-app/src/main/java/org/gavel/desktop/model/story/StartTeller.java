package org.gavel.desktop.model.story;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Transfer;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.AuctionTraceKind;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/** Tells how an auction has got its nodes and its first auctioneer. */
final class StartTeller implements Teller {
    @Override
    public boolean isAnchor(TraceEvent event) {
        return event.is(AuctionTraceKind.START_ASSIGNED)
                && event.facts() != null
                && event.facts().parties() != null;
    }

    /** A manager waits 10 s for the nodes, and their election is summed up a moment after its end. */
    @Override
    public long openMs() {
        return 15_000;
    }

    @Override
    public Optional<Story> tell(Draft draft) {
        TraceEvent assigned = draft.anchor;
        Uid manager = assigned.node();
        Uid client = assigned.peer();
        List<Uid> chosen = assigned.facts().parties();
        String id = draft.auction.auctionId();
        Election election = draft.election(assigned.group(), Long.MIN_VALUE, account -> account.former()
                        .isNobody())
                .orElse(null);
        if (election == null) {
            return Optional.empty();
        }
        String who = draft.client(assigned);
        draft.show(draft.views.before(assigned.atMs()));
        draft.step(
                Stage.REQUEST,
                who + " asks the manager, " + draft.name(manager) + ", to start " + draft.auction.title(),
                "The request has an ID, so sending it again cannot start a second auction.",
                List.of(assigned),
                event -> Transfer.Kind.START_REQUEST.between(client, manager));

        ClusterView running = draft.views.after(election.atMs(), view -> view.group(id)
                .filter(group -> !group.active().isNobody())
                .isPresent());
        draft.show(Draft.changed(
                draft.views.before(assigned.atMs()),
                node -> chosen.contains(node.uid()) ? node.with(Role.FOLLOWER, id, node.health(), false) : node));
        draft.step(
                Stage.IDLE_NODES,
                draft.name(manager) + " assigns " + Draft.list(chosen.stream().map(draft::name), "nodes"),
                "It first records its choice and the item in the ring's log, so that no other auction can take them.",
                Stream.concat(
                                Stream.of(assigned),
                                Draft.once(
                                        draft.evidence
                                                .inGroup(assigned, TraceKind.ASSIGNED)
                                                .filter(event -> chosen.contains(event.node())
                                                        && event.atMs() <= election.atMs()),
                                        TraceEvent::node)
                                        .stream())
                        .toList(),
                chosen.stream()
                        .map(node -> Transfer.Kind.ASSIGNMENT.between(manager, node))
                        .toList());
        draft.include(election, running);

        String auctioneer = draft.name(election.account().leader());
        draft.show(running);
        draft.step(
                Stage.ANSWER,
                "The manager answers with the address of the auctioneer, " + auctioneer,
                "Bids now go straight to the auctioneer. The auction does not need the manager to take them.",
                draft.evidence
                        .inGroup(assigned, AuctionTraceKind.START_ANSWERED)
                        .limit(1)
                        .toList(),
                event -> Transfer.Kind.START_REPLY.between(event.node(), event.peer()));
        String detail = draft.auction.title() + ": " + draft.name(manager) + " assigned "
                + Plurals.count(chosen.size(), "node");
        return draft.finish(StoryKind.AUCTION_STARTS, client, new Story.Summary("", "Auction started", detail, false));
    }
}
