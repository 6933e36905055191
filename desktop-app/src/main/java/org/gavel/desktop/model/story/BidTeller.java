package org.gavel.desktop.model.story;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Transfer;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TracedCommit;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/** Tells a bid's way from its bidder into the log, and out to all participants. */
final class BidTeller implements Teller {
    @Override
    public boolean isAnchor(TraceEvent event) {
        return EntrySteps.commitIn(event).map(TracedCommit::bid).isPresent();
    }

    /** At 40 % loss, the last participant may need this long to acknowledge. */
    @Override
    public long openMs() {
        return 8_000;
    }

    @Override
    public Optional<Story> tell(Draft draft) {
        TraceEvent committed = draft.anchor;
        EntrySteps entry = new EntrySteps(draft);
        TraceEvent submitted = entry.submission().orElse(null);
        if (submitted == null) {
            return Optional.empty();
        }
        TracedCommit.Bid bid = TracedCommit.of(committed).bid();
        String amount =
                MoneyFormat.of(draft.views.latest(), draft.auction.auctionId()).format(bid.amountCents());
        String bidder = PlainText.line(submitted.peerName());
        Uid auctioneer = committed.node();
        long index = entry.index();
        // A web node relays the bids of its phones, and is named by its own deliveries.
        entry.deliveries(TraceKind.DELIVERED_SENT)
                .sorted(Comparator.comparing(event -> !event.peer().equals(submitted.peer())))
                .forEach(draft::client);
        draft.client(submitted);

        draft.show(draft.views.before(submitted.atMs()));
        draft.step(
                Stage.SUBMIT,
                bidder + " sends a bid of " + amount + " to the auctioneer, " + draft.name(auctioneer),
                "The client numbers its bids and repeats each until it is answered, so that each counts once.",
                List.of(submitted),
                event -> Transfer.Kind.COMMAND.between(event.peer(), auctioneer).labelled(amount));
        draft.note(auctioneer, "entry " + index);
        draft.step(
                Stage.ORDER,
                draft.name(auctioneer) + " makes it entry " + index + " of the log",
                "The auctioneer is the sequencer. The order in which bids reach it is the order for everybody.",
                List.of(submitted));
        entry.store();

        Optional<TraceEvent> rival = equalBidBefore(draft, bid);
        String outcome = bid.accepted() ? "accepted" : "rejected";
        draft.show(entry.afterCommit());
        draft.step(
                Stage.COMMIT,
                "Entry " + index + " is committed, and the bid is " + outcome + answeredBy(committed, bidder),
                rival.map(first -> "An equal bid of " + PlainText.line(first.peerName()) + " came first, as entry "
                                + first.entry().index() + ". Every replica decides the same.")
                        .orElse(
                                "It now survives the auctioneer's crash. Every replica applies it, and decides the same."),
                List.of(committed));
        List<String> repaired = entry.multicast(
                Stage.MULTICAST, "Every participant gets every entry with its number, not only the bid's sender.");
        entry.deliver(Stage.DELIVER);

        Story.Summary summary = rival.map(first -> new Story.Summary(
                        "",
                        "Two bids of " + amount + " met",
                        PlainText.line(first.peerName()) + " got entry "
                                + first.entry().index() + ", and " + bidder + " entry " + index,
                        false))
                .orElse(new Story.Summary(
                        bidder,
                        " bid " + amount,
                        repaired.isEmpty()
                                ? "Entry " + index + ", " + outcome
                                : "Entry " + index + " was sent again to " + Draft.participants(repaired),
                        repaired.isEmpty()));
        return draft.finish(StoryKind.BID, submitted.peer(), summary);
    }

    /** An accepted bid does not lead if another bidder's maximum has answered it in the same entry. */
    private static String answeredBy(TraceEvent committed, String bidder) {
        TracedCommit commit = TracedCommit.of(committed);
        String leader = commit.highBid() == null
                ? bidder
                : PlainText.line(commit.highBid().name());
        return commit.bid().accepted()
                        && commit.highBid() != null
                        && commit.highBid().priceCents() > commit.bid().amountCents()
                        && !leader.equals(bidder)
                ? ", but " + leader + " outbids it at once"
                : "";
    }

    /** Returns the arrival of an accepted bid of the same amount, if it is the bid just before this rejected one. */
    private static Optional<TraceEvent> equalBidBefore(Draft draft, TracedCommit.Bid bid) {
        long index = draft.anchor.entry().index();
        TracedCommit.Bid same = new TracedCommit.Bid(bid.amountCents(), true);
        // The bidder's own join may lie between the two.
        return LongStream.of(index - 1, index - 2)
                .filter(earlier -> !bid.accepted()
                        && draft.evidence
                                .ofEntry(draft.anchor, earlier, TraceKind.COMMITTED)
                                .anyMatch(event ->
                                        same.equals(TracedCommit.of(event).bid())))
                .boxed()
                .flatMap(earlier -> draft.evidence.ofEntry(draft.anchor, earlier, TraceKind.SUBMIT_RECEIVED))
                .findFirst();
    }
}
