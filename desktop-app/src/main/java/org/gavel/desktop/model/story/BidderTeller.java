package org.gavel.desktop.model.story;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Transfer;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.AuctionTraceKind;
import org.gavel.protocol.monitor.TracedCommit;
import org.gavel.protocol.trace.TraceEvent;

/** Tells how a bidder has joined an auction, has left it, or has found its auctioneer again. */
final class BidderTeller implements Teller {
    @Override
    public boolean isAnchor(TraceEvent event) {
        return isReturn(event)
                || EntrySteps.commitIn(event)
                        .map(TracedCommit::effect)
                        .filter(effect -> effect != TracedCommit.Effect.END)
                        .isPresent();
    }

    private static boolean isReturn(TraceEvent event) {
        return event.is(AuctionTraceKind.CLIENT_ATTACHED) && missedFrom(event) > 0 && event.entry() != null;
    }

    private static long missedFrom(TraceEvent attached) {
        return attached.facts() == null ? 0 : attached.facts().index();
    }

    @Override
    public long openMs() {
        return 5_000;
    }

    @Override
    public Optional<Story> tell(Draft draft) {
        return isReturn(draft.anchor)
                ? tellReturn(draft)
                : new EntrySteps(draft).submission().flatMap(submitted -> tellEntry(draft, submitted));
    }

    private static Optional<Story> tellEntry(Draft draft, TraceEvent submitted) {
        boolean joins = TracedCommit.of(draft.anchor).effect() == TracedCommit.Effect.JOIN;
        EntrySteps entry = new EntrySteps(draft);
        String name = draft.client(submitted);
        draft.show(draft.views.before(submitted.atMs()));
        draft.evidence
                .lastBefore(submitted, AuctionTraceKind.CLIENT_ATTACHED, event -> event.peer()
                        .equals(submitted.peer()))
                .filter(attached -> joins)
                .ifPresent(attached -> arrive(draft, attached));
        draft.step(
                Stage.SUBMIT,
                name + (joins ? " asks to join " : " asks to leave ") + draft.auction.title(),
                "That is a command like a bid, so it gets a place in the same order.",
                List.of(submitted),
                event -> Transfer.Kind.COMMAND
                        .between(event.peer(), event.node())
                        .labelled(joins ? "Join" : "Leave"));
        draft.show(entry.afterCommit());
        draft.step(
                Stage.COMMIT,
                "Entry " + entry.index() + " is committed, and " + name + (joins ? " is a bidder" : " has left"),
                joins
                        ? "The followers have the entry too, so a new auctioneer would know this bidder."
                        : "Bids that were accepted before this entry still count. A new bid joins again.",
                List.of(draft.anchor));
        entry.multicast(Stage.MULTICAST, "All participants learn of it at the same place between the bids.");
        return draft.finish(
                joins ? StoryKind.BIDDER_JOINS : StoryKind.BIDDER_LEAVES,
                submitted.peer(),
                new Story.Summary(name, joins ? " joined" : " left", draft.auction.title(), false));
    }

    private static Optional<Story> tellReturn(Draft draft) {
        TraceEvent attached = draft.anchor;
        String name = draft.client(attached);
        Uid auctioneer = attached.node();
        boolean isNew = draft.election(
                        attached.group(),
                        attached.atMs() - RecentEvents.KEPT_MS,
                        account -> account.leader().equals(auctioneer)
                                && !account.former().isNobody())
                .filter(election -> draft.evidence
                        .lastBefore(attached, AuctionTraceKind.CLIENT_ATTACHED, event -> event.peer()
                                .equals(attached.peer()))
                        .isEmpty())
                .isPresent();
        draft.show(draft.views.after(attached.atMs(), view -> true));
        String caughtUp = arrive(draft, attached);
        List<TraceEvent> repeated = draft.evidence
                .inGroup(attached, AuctionTraceKind.COMMAND_REPEATED)
                .filter(event -> event.node().equals(auctioneer) && event.peer().equals(attached.peer()))
                .filter(event -> event.logicalTime() > attached.logicalTime())
                .limit(1)
                .toList();
        draft.step(
                Stage.REPEAT,
                name + " repeats a command that was never answered, and it counts once",
                "The log already has a command with this number from this client, so it gets no second entry.",
                repeated,
                event -> Transfer.Kind.COMMAND.between(event.peer(), auctioneer).labelled("Again"));
        return draft.finish(
                StoryKind.BIDDER_RETURNS,
                attached.peer(),
                new Story.Summary(
                        name,
                        isNew ? " found the new auctioneer" : " is back",
                        caughtUp + (repeated.isEmpty() ? "" : "; a repeated command counted once"),
                        false));
    }

    /** Adds the client's search and its catching up, and returns in a few words what it has got. */
    private static String arrive(Draft draft, TraceEvent attached) {
        Uid client = attached.peer();
        Uid auctioneer = attached.node();
        String name = draft.client(attached);
        Predicate<TraceEvent> isOfClient = event -> event.peer().equals(client);
        long sinceTime = draft.evidence
                .lastBefore(attached, AuctionTraceKind.CLIENT_ATTACHED, isOfClient)
                .map(TraceEvent::logicalTime)
                .orElse(0L);
        List<TraceEvent> found = draft
                .evidence
                .lastBefore(
                        attached,
                        AuctionTraceKind.LOOKUP_ANSWERED,
                        isOfClient.and(event -> event.logicalTime() > sinceTime))
                .stream()
                .toList();
        draft.step(
                Stage.SEARCH,
                name + " asks all nodes for the auctioneer of " + draft.auction.title(),
                "A client cannot know which node that is now, so it broadcasts, and repeats that until one answers.",
                found,
                event -> Transfer.Kind.LOOKUP.between(client, Uid.NOBODY));
        draft.step(
                Stage.ANSWER,
                draft.name(auctioneer) + " answers that it is the auctioneer",
                "From here on, the two talk over a reliable link.",
                found,
                event -> Transfer.Kind.LOOKUP_REPLY.between(auctioneer, client));

        long from = missedFrom(attached);
        long to = attached.entry() == null ? 0 : attached.entry().index();
        String entries = from == to ? "entry " + to : "entries " + from + " to " + to;
        draft.step(
                Stage.CATCH_UP,
                name + (from == 0 ? " asks to follow the auction" : " asks for the entries from " + from + " on"),
                from == 0 ? "It knows nothing of the auction yet." : "It has delivered all entries before that one.",
                List.of(attached),
                event -> Transfer.Kind.ATTACH
                        .between(client, auctioneer)
                        .labelled(from == 0 ? "Follow" : "From " + from));
        if (from <= to) {
            draft.step(
                    Stage.CATCH_UP,
                    draft.name(auctioneer) + " sends " + (from == 0 ? "the state after entry " + to : entries),
                    "Every later entry follows by multicast, so the client sees the order without a gap.",
                    List.of(attached),
                    event -> from == 0
                            ? Transfer.Kind.STATE.between(auctioneer, client)
                            : Transfer.Kind.DELIVERY
                                    .between(auctioneer, client)
                                    .labelled(from == to ? "Entry " + to : from + " to " + to));
        }
        return from > to ? "No entry was missing" : "It fetched " + entries;
    }
}
