package org.gavel.desktop.model.story;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.model.AuctionBidders;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Sentences;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Transfer;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TracedCommit;
import org.gavel.protocol.monitor.TracedDelivery;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/** The steps that every entry of an auction's log takes once it has its place: to the followers, and to the bidders. */
final class EntrySteps {
    /** Further resends are counted in the caption of the last one that is drawn. */
    static final int RESENDS_DRAWN_MAX = 3;

    private final Draft draft;
    private final Uid auctioneer;
    private final long index;
    private final String label;

    /** The draft's anchor must be the auctioneer's report that it has committed the entry. */
    EntrySteps(Draft draft) {
        this.draft = draft;
        auctioneer = draft.anchor.node();
        index = draft.anchor.entry().index();
        label = "Entry " + index;
    }

    /** Returns what the auctioneer's report of a commit says, or nothing for any other event. */
    static Optional<TracedCommit> commitIn(TraceEvent event) {
        return Sentences.isCommit(event) && event.entry() != null
                ? Optional.of(TracedCommit.of(event))
                : Optional.empty();
    }

    long index() {
        return index;
    }

    /** Returns the first view in which the auction's living nodes report the entry. */
    ClusterView afterCommit() {
        String auctionId = draft.auction.auctionId();
        return draft.views.after(draft.anchor.atMs(), view -> view.nodes().stream()
                .filter(node -> node.health().isLiving())
                .map(node -> node.statusIn(auctionId))
                .filter(status -> status.auctionId().equals(auctionId) && status.auction() != null)
                .allMatch(status -> status.auction().lastIndex() >= index));
    }

    /** Returns the arrival of the client's command. */
    Optional<TraceEvent> submission() {
        return own(index, TraceKind.SUBMIT_RECEIVED).reduce((first, second) -> second);
    }

    /**
     * Returns the events of this kind for one client of each bidder. An app has two clients once its user has given a
     * name. The one that has sent the command is preferred, and then the newest.
     */
    Stream<TraceEvent> deliveries(TraceKind kind) {
        Uid sender = submission().map(TraceEvent::peer).orElse(Uid.NOBODY);
        Map<Uid, Uid> clientByBidder = own(index, TraceKind.DELIVERED_SENT)
                .filter(event -> !event.subject().isNobody())
                .collect(Collectors.toMap(
                        TraceEvent::subject, TraceEvent::peer, (older, newer) -> older.equals(sender) ? older : newer));
        return own(index, kind)
                .filter(event -> event.peer().equals(clientByBidder.getOrDefault(event.subject(), event.peer())));
    }

    private Stream<TraceEvent> own(long entry, TraceKind kind) {
        return draft.evidence.ofEntry(draft.anchor, entry, kind).filter(event -> event.node()
                .equals(auctioneer));
    }

    /**
     * Adds the entry's way to the followers and back, up to its commit. A message with several entries is reported
     * under its first, so a first bid travels as its client's join.
     */
    void store() {
        long carrier = own(index, TraceKind.APPEND_SENT).anyMatch(this::isBeforeCommit) ? index : index - 1;
        long sinceTime = submission().map(TraceEvent::logicalTime).orElse(carrier == index ? 0 : Long.MAX_VALUE);
        Predicate<TraceEvent> isOfEntry = event -> event.logicalTime() > sinceTime && isBeforeCommit(event);
        List<TraceEvent> sent = Draft.once(own(carrier, TraceKind.APPEND_SENT).filter(isOfEntry), TraceEvent::peer);
        List<TraceEvent> stored = Draft.once(
                Stream.concat(own(index, TraceKind.HELD_RECEIVED), own(carrier, TraceKind.HELD_RECEIVED))
                        .filter(isOfEntry),
                TraceEvent::peer);
        draft.step(
                Stage.STORE,
                draft.name(auctioneer) + " sends entry " + index + " to " + followers(sent),
                "Nobody learns the outcome before a majority of the voters has stored the entry.",
                sent,
                event -> Transfer.Kind.ENTRY.between(auctioneer, event.peer()).labelled(label));
        draft.step(
                Stage.STORE,
                followers(stored) + (stored.size() == 1 ? " has" : " have") + " stored it",
                "The auctioneer does not wait for a further follower, which catches up afterwards.",
                stored,
                event -> Transfer.Kind.STORED.between(event.peer(), auctioneer));
    }

    private boolean isBeforeCommit(TraceEvent event) {
        return event.logicalTime() < draft.anchor.logicalTime();
    }

    private String followers(List<TraceEvent> events) {
        return Draft.list(events.stream().map(event -> draft.name(event.peer())), "followers");
    }

    /** Adds the entry's multicast and its resends, and returns the participants that a loss has hit. */
    List<String> multicast(Stage stage, String why) {
        List<TraceEvent> sent = Draft.once(deliveries(TraceKind.DELIVERED_SENT), TraceEvent::peer);
        List<TraceEvent> resends =
                new ArrayList<>(deliveries(TraceKind.DELIVERED_REPAIRED).toList());
        List<TraceEvent> repaired = Draft.once(resends.stream(), TraceEvent::peer);
        draft.step(
                stage,
                draft.name(auctioneer) + " multicasts entry " + index + " to " + participants(sent),
                why,
                sent,
                event -> delivery(event, resends));
        for (int round = 1; round <= RESENDS_DRAWN_MAX && !resends.isEmpty(); round++) {
            List<TraceEvent> next = Draft.once(resends.stream(), TraceEvent::peer);
            int left = resends.size();
            resends.removeAll(round == RESENDS_DRAWN_MAX ? List.copyOf(resends) : next);
            draft.step(
                    stage,
                    participants(next) + (next.size() == 1 ? " has" : " have") + " not acknowledged entry " + index
                            + ", so it is sent again"
                            + (resends.isEmpty() && left > next.size()
                                    ? ", and then " + Plurals.count(left - next.size(), "more time")
                                    : ""),
                    (isLost(next) ? "The datagram was lost." : "The entry or its acknowledgement is lost or late.")
                            + " A bidder holds later entries back until it has this one.",
                    next,
                    event -> delivery(event, resends));
        }
        // A busy computer often answers a moment too late, which costs one resend and is not worth a line.
        return repaired.stream()
                .filter(event ->
                        isLost(List.of(event)) || attempts(event.peer()).count() > 2)
                .map(draft::client)
                .distinct()
                .toList();
    }

    private Stream<TraceEvent> attempts(Uid client) {
        return Stream.concat(deliveries(TraceKind.DELIVERED_SENT), deliveries(TraceKind.DELIVERED_REPAIRED))
                .filter(event -> event.peer().equals(client));
    }

    /** Returns whether the auctioneer knows that it has lost the datagram before each of these resends. */
    private boolean isLost(List<TraceEvent> resends) {
        return resends.stream().allMatch(resend -> attempts(resend.peer())
                .map(TracedDelivery::of)
                .anyMatch(earlier -> earlier.lost()
                        && earlier.attempt() == TracedDelivery.of(resend).attempt() - 1));
    }

    private Transfer delivery(TraceEvent event, List<TraceEvent> laterResends) {
        Transfer transfer =
                Transfer.Kind.DELIVERY.between(auctioneer, event.peer()).labelled(label);
        return laterResends.stream().anyMatch(again -> again.peer().equals(event.peer()))
                ? transfer.unanswered()
                : transfer;
    }

    /** Adds the participants' acknowledgements. */
    void deliver(Stage stage) {
        List<TraceEvent> acknowledged = Draft.once(deliveries(TraceKind.DELIVERY_ACKNOWLEDGED), TraceEvent::peer);
        acknowledged.stream()
                .filter(any -> stage == Stage.DELIVER)
                .mapToLong(TraceEvent::atMs)
                .max()
                .ifPresent(lastMs -> draft.show(draft.views.after(lastMs, this::isAcknowledgedIn)));
        acknowledged.forEach(event -> draft.note(event.peer(), "has " + index));
        draft.step(
                stage,
                participants(acknowledged) + (acknowledged.size() == 1 ? " has" : " have") + " acknowledged entry "
                        + index,
                "Each delivers the entries once and in the order of their numbers, so all see the same auction.",
                acknowledged,
                event -> Transfer.Kind.ACKNOWLEDGEMENT.between(event.peer(), auctioneer));
    }

    private boolean isAcknowledgedIn(ClusterView view) {
        return AuctionBidders.of(view, draft.auction.auctionId()).rows().stream()
                .allMatch(row -> row.acknowledged() >= index);
    }

    private String participants(List<TraceEvent> events) {
        return Draft.participants(events.stream().map(draft::client).toList());
    }
}
