package org.gavel.desktop.model.story;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Transfer;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.AuctionTraceKind;
import org.gavel.protocol.monitor.TracedCommit;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/** Tells how an auction has closed, and how its nodes have become idle again. */
final class EndTeller implements Teller {
    @Override
    public boolean isAnchor(TraceEvent event) {
        return EntrySteps.commitIn(event)
                .filter(commit -> commit.effect() == TracedCommit.Effect.END)
                .isPresent();
    }

    @Override
    public long openMs() {
        return RecentEvents.KEPT_MS;
    }

    @Override
    public Optional<Story> tell(Draft draft) {
        TraceEvent closed = draft.anchor;
        EntrySteps entry = new EntrySteps(draft);
        String auctioneer = draft.name(closed.node());
        draft.show(draft.views.before(closed.atMs()));
        draft.step(
                Stage.CLOSE,
                "Entry " + entry.index() + " closes " + draft.auction.title(),
                "The close has a place in the same order as the bids. Those before it count, and those after it do not.",
                List.of(closed));
        entry.multicast(Stage.NOTICE, "All participants get the same last entry, and so see the same winner.");
        entry.deliver(Stage.NOTICE);

        List<TraceEvent> reported = draft.evidence
                .inGroup(closed, AuctionTraceKind.RESULT_REPORTED)
                .limit(1)
                .toList();
        List<TraceEvent> accepted = draft.evidence
                .inGroup(closed, AuctionTraceKind.RESULT_ACCEPTED)
                .limit(1)
                .toList();
        draft.step(
                Stage.RESULT,
                reported.stream()
                                .map(event -> draft.name(event.node()))
                                .findFirst()
                                .orElse(auctioneer) + " sends the result to the manager",
                "The manager records it in the ring's log, where it outlasts the auction's nodes.",
                Stream.concat(reported.stream(), accepted.stream()).toList(),
                reported.stream()
                        .map(event -> Transfer.Kind.RESULT.between(event.node(), event.peer()))
                        .toList());

        List<TraceEvent> left = Draft.once(
                draft.evidence
                        .inGroup(closed, TraceKind.LEFT)
                        .filter(event -> event.logicalTime() > closed.logicalTime()),
                TraceEvent::node);
        long freedMs = left.stream().mapToLong(TraceEvent::atMs).reduce(closed.atMs(), Math::max);
        draft.show(draft.views.after(freedMs, view -> true));
        draft.step(
                Stage.IDLE_AGAIN,
                Draft.list(left.stream().map(event -> draft.name(event.node())), "nodes")
                        + (left.size() == 1 ? " is" : " are") + " free again",
                "The nodes drop the auction's log only now that the ring has the result.",
                left);
        return draft.finish(
                StoryKind.AUCTION_ENDS,
                Uid.NOBODY,
                new Story.Summary("", "Auction ended", draft.auction.title(), false));
    }
}
