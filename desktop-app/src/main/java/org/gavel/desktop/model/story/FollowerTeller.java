package org.gavel.desktop.model.story;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Transfer;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.AuctionTraceKind;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/** Tells why an auction has needed a new follower, and how an idle node has become it. */
final class FollowerTeller implements Teller {
    /** The auctioneer learns of an assigned node within this time, even if it has to ask again. */
    static final long ASSIGNED_MS = 6_000;

    /** Every node has sent a status within this time. */
    private static final long STATUS_MS = 2_000;

    @Override
    public boolean isAnchor(TraceEvent event) {
        return event.is(TraceKind.CAUGHT_UP) && event.group() != Links.RING_GROUP;
    }

    /** The vote follows with the auctioneer's next heartbeat at the latest. */
    @Override
    public long openMs() {
        return 6_000;
    }

    @Override
    public Optional<Story> tell(Draft draft) {
        TraceEvent caughtUp = draft.anchor;
        Uid node = caughtUp.peer();
        Uid auctioneer = caughtUp.node();
        String name = draft.name(node);
        String id = draft.auction.auctionId();
        TraceEvent learner = draft.evidence
                .lastBefore(caughtUp, TraceKind.LEARNER, event -> event.peer().equals(node))
                .orElse(null);
        if (learner == null) {
            return Optional.empty();
        }
        List<TraceEvent> assigned = last(draft.evidence
                .inGroup(caughtUp, TraceKind.ASSIGNED)
                .filter(event -> event.node().equals(node) && event.logicalTime() < caughtUp.logicalTime())
                .filter(event -> !event.subject().isNobody() && learner.atMs() - event.atMs() <= ASSIGNED_MS));
        if (assigned.isEmpty()) {
            // A new auctioneer also brings the spare up to date, which has been a follower all along.
            return Optional.empty();
        }
        long chosenMs = assigned.stream().mapToLong(TraceEvent::atMs).reduce(learner.atMs(), Math::min);
        ClusterView caughtUpView = draft.views.after(caughtUp.atMs(), view -> true);
        // The failure may lie after the last view of the old voters, so the nodes are taken from the later one.
        ClusterView oldVoters = draft.views.first(draft.views.before(chosenMs).nowMs(), view -> view.group(id)
                .filter(group -> group.active().equals(auctioneer))
                .isPresent());
        ClusterView waiting = oldVoters.with(caughtUpView.nodes(), oldVoters.elections());
        draft.show(Draft.changed(
                waiting, one -> one.uid().equals(node) ? one.with(Role.IDLE, "", one.health(), false) : one));
        String reason = reason(draft, learner, chosenMs);

        draft.step(
                Stage.IDLE_NODE,
                "The manager assigns " + name + " to " + draft.auction.title(),
                "It chooses an idle node, on a machine that the auction does not use yet if there is one.",
                assigned,
                event -> Transfer.Kind.ASSIGNMENT.between(event.subject(), node));
        draft.show(Draft.changed(
                waiting, one -> one.uid().equals(node) ? one.with(Role.FOLLOWER, id, one.health(), false) : one));
        draft.note(node, "catching up");
        draft.step(
                Stage.CATCH_UP,
                draft.name(auctioneer) + " sends " + name + " the auction's log",
                "Bidding continues meanwhile. The new follower has no vote yet, because it lacks the earlier bids.",
                List.of(learner),
                event -> Transfer.Kind.LOG.between(auctioneer, node));
        draft.step(
                Stage.CATCH_UP,
                name + " has stored every entry",
                "It can now become a voter.",
                List.of(caughtUp),
                event -> Transfer.Kind.STORED.between(node, auctioneer));
        draft.note(node, "");
        vote(draft, name);
        return draft.finish(StoryKind.NEW_FOLLOWER, node, new Story.Summary(name, " became a follower", reason, false));
    }

    /** Adds the steps up to the manager's choice, and returns the reason in a few words. */
    private static String reason(Draft draft, TraceEvent learner, long chosenMs) {
        Uid auctioneer = learner.node();
        List<TraceEvent> moves = last(draft.evidence
                .inGroup(learner, TraceKind.REBALANCED)
                .filter(event -> event.subject().equals(learner.peer()) && event.atMs() <= chosenMs)
                .filter(event -> !named(event).isEmpty()));
        if (!moves.isEmpty()) {
            Uid leaving = named(moves.get(0)).get(0);
            draft.note(leaving, "gives way");
            draft.step(
                    Stage.REASON,
                    draft.name(leaving) + " is healthy, but shares its machine with another node of the auction",
                    "The manager spreads the auction over more machines, so that it survives the loss of any one.",
                    moves);
            return "It replaces " + draft.name(leaving) + ", to spread the auction over more machines";
        }
        List<TraceEvent> requests =
                draft.evidence.lastBefore(learner, AuctionTraceKind.FOLLOWER_REQUESTED, event -> true).stream()
                        .toList();
        List<TraceEvent> verdicts = last(requests.stream().flatMap(request -> draft.evidence
                .near(learner, TraceKind.DEAD)
                .filter(event -> named(request).contains(event.subject()) && event.atMs() <= chosenMs)));
        for (TraceEvent verdict : verdicts) {
            draft.step(
                    Stage.REASON,
                    draft.name(verdict.subject()) + " " + failure(verdict) + ", so the auction lacks a node",
                    "An auction keeps an auctioneer and three followers, so that it also survives the next failure.",
                    verdicts);
        }
        draft.step(
                Stage.REQUEST,
                draft.name(auctioneer) + " asks the manager for a follower",
                "It repeats the request with each heartbeat, until a node is idle.",
                requests,
                event -> Transfer.Kind.FOLLOWER_REQUEST.between(auctioneer, event.peer()));
        return verdicts.stream()
                .map(verdict -> "It replaces " + draft.name(verdict.subject()) + ", which " + failure(verdict))
                .findFirst()
                .orElse(
                        requests.isEmpty()
                                ? "The manager assigned it"
                                : draft.name(auctioneer) + " asked the manager for one");
    }

    private static String failure(TraceEvent verdict) {
        return verdict.isShutdownNotice()
                ? "has shut down"
                : verdict.showsCrash() ? "has crashed" : "has stopped responding";
    }

    private static void vote(Draft draft, String name) {
        TraceEvent caughtUp = draft.anchor;
        Predicate<TraceEvent> follows =
                event -> event.node().equals(caughtUp.node()) && event.logicalTime() > caughtUp.logicalTime();
        TraceEvent granted = draft.evidence
                .inGroup(caughtUp, AuctionTraceKind.VOTE_GRANTED)
                .filter(follows.and(event -> event.peer().equals(caughtUp.peer()) && event.entry() != null))
                .findFirst()
                .orElse(null);
        if (granted == null) {
            List<TraceEvent> own = last(draft.evidence
                    .inGroup(caughtUp, AuctionTraceKind.VOTE_GRANTED)
                    .filter(follows.and(event -> event.peer().equals(event.node()))));
            draft.show(draft.views.after(caughtUp.atMs() + STATUS_MS, view -> true));
            draft.step(
                    Stage.VOTE,
                    name
                            + (own.isEmpty()
                                    ? " follows, so far without a vote"
                                    : " stays a spare, and the auctioneer takes the free vote"),
                    "An auction has three voters, and prefers three on different machines. Its fourth node is a spare.",
                    own.isEmpty() ? List.of(caughtUp) : own);
            return;
        }
        String instead = draft.evidence
                .inGroup(caughtUp, AuctionTraceKind.VOTE_ENDED)
                .filter(follows.and(event -> granted.entry().equals(event.entry())))
                .map(event -> ", in place of "
                        + (event.peer().equals(event.node()) ? "the auctioneer" : draft.name(event.peer())))
                .findFirst()
                .orElse("");
        draft.show(draft.views.after(granted.atMs() + STATUS_MS, view -> true));
        draft.step(
                Stage.VOTE,
                "Entry " + granted.entry().index() + " makes " + name + " a voter" + instead,
                "The change of voters is an entry of the log, so all replicas agree from which bid on it counts.",
                List.of(granted));
    }

    private static List<Uid> named(TraceEvent event) {
        return event.facts() == null || event.facts().parties() == null
                ? List.of()
                : event.facts().parties();
    }

    private static List<TraceEvent> last(Stream<TraceEvent> events) {
        return events.reduce((first, second) -> second).stream().toList();
    }
}
