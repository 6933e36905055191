package org.gavel.desktop.screens.timeline;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeEpisode;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Sentences;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.model.story.Story;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;

/** Collects the events of a feed, and provides the log and the diagram for the chosen filters. It knows no control. */
final class TimelineModel {
    /** The most lines in the log. The newest that match are shown. */
    static final int SHOWN_MAX = DiagramLayout.MARKS_MAX;
    /** While the screen is hidden, events are sorted in batches of this size. */
    private static final int UNSORTED_MAX = 1_000;

    private final EventOrder order = new EventOrder();
    private final List<TraceEvent> unsorted = new ArrayList<>();
    private final Wording wording = new Wording();
    private final Set<String> protocols = new TreeSet<>();
    private final Set<String> hiddenProtocols = new HashSet<>();
    private List<Election> elections = List.of();
    private List<Story> stories = List.of();
    private List<NodeEpisode> episodes = List.of();
    private List<Uid> nodes = List.of();
    private Topic topic = Topic.ALL;
    private boolean routine;
    private Election wanted;
    private List<String> words = List.of();
    private boolean hasNews;

    private List<TimelineEntry> entries = List.of();
    private SpaceTimeDiagram diagram = SpaceTimeDiagram.EMPTY;
    private HappenedBefore relation;

    /** Takes in a tick. The log and the diagram stay as they are until {@link #update}. */
    void absorb(Tick tick) {
        if (tick.reset()) {
            clear();
        }
        ClusterView view = tick.view();
        for (NodeView node : view.nodes()) {
            hasNews |= wording.name(node.uid(), node.name());
        }
        if (view.market().list() != null) {
            view.market()
                    .list()
                    .auctions()
                    .forEach(auction ->
                            hasNews |= wording.currency(auction.group(), MoneyFormat.of(view, auction.auctionId())));
        }
        hasNews |= !view.episodes().equals(episodes);
        episodes = view.episodes();
        // A machine that has been off since the app opened has no lifeline to draw.
        List<Uid> ring = view.nodes().stream()
                .map(NodeView::uid)
                .filter(node -> view.power().of(node) != NodePower.ABSENT)
                .toList();
        know(ring, view.elections().all());
        add(tick.remembered());
        add(tick.events());
    }

    /** Sets the nodes, in ring order, and the finished elections. */
    void know(List<Uid> ring, List<Election> finished) {
        hasNews |= !ring.equals(nodes) || !finished.equals(elections);
        nodes = ring;
        elections = finished;
    }

    void know(List<Story> told) {
        hasNews |= told != stories;
        stories = told;
    }

    void add(List<TraceEvent> events) {
        for (TraceEvent event : events) {
            if (!event.isForgetting()) {
                unsorted.add(event);
                protocols.add(event.protocol());
                hasNews = true;
            }
        }
        if (unsorted.size() > UNSORTED_MAX) {
            sort();
        }
    }

    private void sort() {
        if (!unsorted.isEmpty()) {
            order.addAll(unsorted);
            unsorted.clear();
        }
    }

    private void clear() {
        order.clear();
        unsorted.clear();
        wording.clear();
        hasNews = true;
    }

    /** Brings the log and the diagram up to date, and returns whether anything had changed. */
    boolean update() {
        if (!hasNews) {
            return false;
        }
        hasNews = false;
        sort();
        // The sort is stable: a crash precedes the suspicions of its millisecond, and a summary follows its election.
        List<TimelineEntry> merged = new ArrayList<>(LifelineEnds.of(episodes, order.entries()));
        merged.addAll(order.entries());
        elections.forEach(election -> merged.add(TimelineEntry.of(election)));
        merged.sort(Comparator.comparingLong(TimelineEntry::atMs));
        entries = merged;
        relation = null;
        lay();
        return true;
    }

    private void lay() {
        diagram = DiagramLayout.of(
                entries,
                elections,
                new StoryEpisodes(topic == Topic.ELECTIONS ? List.of() : stories),
                nodes,
                topic,
                routine,
                wanted,
                wording);
    }

    /** Draws this election in place of others that happened at the same time. */
    void prefer(Election election) {
        wanted = election;
        lay();
    }

    void topic(Topic chosen) {
        topic = chosen;
        lay();
    }

    void routine(boolean shown) {
        routine = shown;
        lay();
    }

    /** Limits the log to the lines that contain all of these words. */
    void words(String text) {
        words = text.isBlank()
                ? List.of()
                : List.of(text.strip().toLowerCase(Locale.ROOT).split("\\s+"));
    }

    void protocol(String protocol, boolean shown) {
        if (shown) {
            hiddenProtocols.remove(protocol);
        } else {
            hiddenProtocols.add(protocol);
        }
    }

    SpaceTimeDiagram diagram() {
        return diagram;
    }

    /** Returns a diagram of one election, with lanes only for the nodes that took part. */
    SpaceTimeDiagram diagramOf(Election election) {
        List<TimelineEntry> own = ElectionEpisodes.find(entries, List.of(election), wording).stream()
                .flatMap(episode -> episode.entries().stream())
                .filter(entry -> Symbol.of(entry) != Symbol.ROUTINE)
                .toList();
        Set<Object> lanes = own.stream().map(TimelineEntry::lane).collect(Collectors.toSet());
        List<Uid> parties = nodes.stream().filter(lanes::contains).toList();
        return DiagramLayout.of(
                own,
                List.of(election),
                new StoryEpisodes(List.of()),
                parties,
                Topic.ELECTIONS,
                false,
                election,
                wording);
    }

    /** Returns the lines of the log, oldest first. Unless it is filtered, it has a line for each mark. */
    List<TimelineEntry> log() {
        Set<Long> drawn =
                diagram.marks().stream().map(mark -> mark.entry().number()).collect(Collectors.toSet());
        List<TimelineEntry> lines = new ArrayList<>();
        for (int i = entries.size() - 1; i >= 0; i--) {
            TimelineEntry entry = entries.get(i);
            boolean isWanted = drawn.contains(entry.number())
                    || lines.size() < SHOWN_MAX
                            && (routine || Sentences.isNews(entry.event()))
                            && topic.includes(entry);
            if (isWanted && matches(entry)) {
                lines.add(entry);
            }
        }
        Collections.reverse(lines);
        return lines;
    }

    private boolean matches(TimelineEntry entry) {
        TraceEvent event = entry.event();
        if (hiddenProtocols.contains(event.protocol())) {
            return false;
        }
        if (words.isEmpty()) {
            return true;
        }
        String line =
                wording.place(entry) + " " + event.protocol() + " " + event.kind() + " " + wording.sentence(entry);
        return words.stream().allMatch(line.toLowerCase(Locale.ROOT)::contains);
    }

    /** Returns the numbers of the entry and of all that happened before it, also through events that are not drawn. */
    Set<Long> past(TimelineEntry entry) {
        if (relation == null) {
            relation = new HappenedBefore(entries);
        }
        return relation.past(entry.number());
    }

    /** Returns all traced events, oldest first, without what the app concludes from them. */
    List<TimelineEntry> traced() {
        sort();
        return List.copyOf(order.entries());
    }

    /** Returns the number of entries, including those that the filters hide. */
    int total() {
        return entries.size();
    }

    Set<String> protocols() {
        return Collections.unmodifiableSet(protocols);
    }

    Wording wording() {
        return wording;
    }
}
