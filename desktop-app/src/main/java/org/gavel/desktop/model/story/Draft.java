package org.gavel.desktop.model.story;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Step;
import org.gavel.desktop.model.election.Transfer;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.trace.TraceEvent;

/** A story that is being written, with all that its teller may draw on. */
final class Draft {
    /** A step is on show for long enough to read its caption. */
    private static final long STEP_MS = 3_400;

    /** A caption names no more than this many parties. */
    private static final int NAMED_MAX = 4;

    /** People choose their own names, of which a caption has room for this many characters. */
    private static final int PEOPLE_CHARS_MAX = 30;

    /** What the app knows of an auction. */
    record AuctionName(String auctionId, String title) {
        static final AuctionName UNKNOWN = new AuctionName("", "the auction");
    }

    final TraceEvent anchor;
    final RecentEvents evidence;
    final RecentViews views;
    final AuctionName auction;

    private final List<Step> steps = new ArrayList<>();
    private final List<Story.Frame> frames = new ArrayList<>();
    private final Map<Uid, String> clients = new LinkedHashMap<>();
    private final Set<Uid> namedClients = new HashSet<>();
    private ClusterView picture;
    private Set<Uid> outsiders = Set.of();
    private Map<Uid, String> notes = Map.of();
    private Election election;

    Draft(TraceEvent anchor, RecentEvents evidence, RecentViews views, AuctionName auction) {
        this.anchor = anchor;
        this.evidence = evidence;
        this.views = views;
        this.auction = auction;
    }

    /** Sets the picture of the steps that follow. */
    void show(ClusterView view) {
        show(view, Set.of());
    }

    /** @param outside the nodes that are not in the ring yet */
    void show(ClusterView view, Set<Uid> outside) {
        picture = view.in(auction.auctionId());
        outsiders = outside;
    }

    /** Puts a few words beside a node or a client in the steps that follow. An empty text removes them. */
    void note(Uid party, String text) {
        Map<Uid, String> changed = new HashMap<>(notes);
        changed.put(party, text);
        changed.values().remove("");
        notes = Map.copyOf(changed);
    }

    /** Adds a step without messages. */
    void step(Stage stage, String headline, String detail, List<TraceEvent> events) {
        step(stage, headline, detail, events, List.of());
    }

    /** Adds a step with one message for each event. */
    void step(
            Stage stage,
            String headline,
            String detail,
            List<TraceEvent> events,
            Function<TraceEvent, Transfer> message) {
        step(stage, headline, detail, events, events.stream().map(message).toList());
    }

    /**
     * Adds a step, unless no event reports it. A message has no arrow if a node sends it to itself, or if the app has
     * never heard one of its ends.
     */
    void step(Stage stage, String headline, String detail, List<TraceEvent> events, List<Transfer> transfers) {
        if (events.isEmpty()) {
            return;
        }
        long number = steps.stream().filter(step -> step.stage() == stage).count();
        steps.add(new Step(
                stage + "/" + number,
                stage,
                new Step.Caption(headline, detail),
                STEP_MS,
                events.stream().mapToLong(TraceEvent::atMs).min().orElseThrow(),
                events,
                List.of(),
                new Step.Cast(Set.of(), notes, List.of())));
        ClusterView drawn = withEndsOf(transfers);
        frames.add(new Story.Frame(
                drawn,
                outsiders,
                transfers.stream()
                        .filter(one -> !one.from().equals(one.to()))
                        .filter(one -> hasPlace(one.from(), drawn) && hasPlace(one.to(), drawn))
                        .distinct()
                        .toList()));
    }

    private boolean hasPlace(Uid end, ClusterView view) {
        return end.isNobody() || clients.containsKey(end) || view.node(end).isPresent();
    }

    /** A node may send its first messages before the app has heard of it. */
    private ClusterView withEndsOf(List<Transfer> transfers) {
        List<NodeView> missing = transfers.stream()
                .flatMap(transfer -> Stream.of(transfer.from(), transfer.to()))
                .filter(end -> !hasPlace(end, picture))
                .distinct()
                .flatMap(end ->
                        views.first(picture.nowMs(), view -> view.node(end).isPresent()).node(end).stream())
                .toList();
        return missing.isEmpty()
                ? picture
                : picture.with(
                        Stream.concat(picture.nodes().stream(), missing.stream())
                                .toList(),
                        picture.elections());
    }

    /**
     * Adds the steps of an election as one stage. They are drawn on the present picture, until the winner serves. A
     * former leader has stepped down in them.
     *
     * @param decided the picture of its last step
     */
    void include(Election included, ClusterView decided) {
        election = included;
        for (Step step : included.steps()) {
            steps.add(new Step(
                    step.key(),
                    Stage.ELECTION,
                    step.caption(),
                    step.durationMs(),
                    step.atMs(),
                    step.events(),
                    step.flights(),
                    step.cast()));
            ClusterView view = step.stage() == Stage.LEADER
                    ? decided.in(auction.auctionId())
                    : changed(
                            picture,
                            node -> node.with(
                                    node.uid().equals(included.account().former()) ? Role.IDLE : node.role(),
                                    node.auctionId(),
                                    node.health(),
                                    step.cast().candidates().contains(node.uid())));
            frames.add(new Story.Frame(view, Set.of(), List.of()));
        }
    }

    /** Returns the first election of this group from this time on that meets the condition. */
    Optional<Election> election(long group, long fromMs, Predicate<ElectionAccount> isWanted) {
        return views.latest().elections().all().stream()
                .filter(one -> one.account().group() == group && one.atMs() >= fromMs && isWanted.test(one.account()))
                .findFirst();
    }

    static ClusterView changed(ClusterView view, UnaryOperator<NodeView> change) {
        return view.with(view.nodes().stream().map(change).toList(), view.elections());
    }

    /** Puts the event's peer beside the ring, and returns its name. */
    String client(TraceEvent event) {
        String name = PlainText.line(event.peerName());
        if (!name.isBlank() && namedClients.add(event.peer())) {
            clients.put(event.peer(), name);
        }
        return clients.computeIfAbsent(event.peer(), any -> "A client");
    }

    String name(Uid node) {
        ClusterView latest = views.latest();
        return (latest.node(node).isPresent() ? latest : views.before(anchor.atMs())).nameOf(node);
    }

    /** Lists names, or counts them if they are many. */
    static String list(Stream<String> names, String plural) {
        List<String> all = names.toList();
        int last = all.size() - 1;
        if (last < 1 || all.size() > NAMED_MAX) {
            return last == 0 ? all.get(0) : all.size() + " " + plural;
        }
        return String.join(", ", all.subList(0, last)) + " and " + all.get(last);
    }

    /** Lists participants, or counts them if they are many or their names are long. */
    static String participants(List<String> names) {
        String listed = list(names.stream(), "participants");
        return names.size() > 1 && listed.length() > PEOPLE_CHARS_MAX ? names.size() + " participants" : listed;
    }

    /** Keeps the first event for each party. */
    static List<TraceEvent> once(Stream<TraceEvent> events, Function<TraceEvent, Uid> party) {
        Set<Uid> seen = new HashSet<>();
        return events.filter(event -> seen.add(party.apply(event))).toList();
    }

    Optional<Story> finish(StoryKind kind, Uid subject, Story.Summary summary) {
        return Optional.of(new Story(
                new Story.Id(
                        kind,
                        subject,
                        anchor.node(),
                        anchor.logicalTime(),
                        anchor.entry() == null ? 0 : anchor.entry().index(),
                        anchor.atMs()),
                auction.auctionId(),
                summary,
                List.copyOf(steps),
                List.copyOf(frames),
                Collections.unmodifiableMap(clients),
                election));
    }
}
