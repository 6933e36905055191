package org.gavel.desktop.screens.timeline;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.gavel.desktop.model.election.Election;
import org.gavel.protocol.explain.ElectionMessage;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.AuctionTraceKind;
import org.gavel.protocol.monitor.RecordingLines;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/**
 * Places events from left to right in order of time. Each mark lies to the right of the previous one on its lane and of
 * the sending that caused it, so no arrow points backwards. Groups and phases get the room that their labels need.
 */
final class DiagramLayout {
    /** The most events in the diagram. Older ones remain in the log. */
    static final int MARKS_MAX = 4_000;

    private static final double STEP = 6;
    private static final double LARGE_RADIUS = 11;
    private static final double FLIGHT = 40;
    /** A token's arrow carries a label, so it is longer. */
    private static final double TOKEN_FLIGHT = 50;

    private static final double PADDING = 18;
    private static final double BOX_GAP = 10;
    /** A generous average for the labels' font, because the layout cannot measure text. */
    private static final double LETTER_WIDTH = 6.2;

    private static final double BOLD_LETTER_WIDTH = 7.2;
    private static final double REPLAY_BUTTON_WIDTH = 170;
    private static final double NEXT_BUTTON_WIDTH = 150;

    private final Wording wording;
    private final StoryEpisodes stories;
    private final TimeAxis axis = new TimeAxis();
    private final Map<Long, Episode> episodeOf = new HashMap<>();
    private final Map<Long, String> phaseAt = new HashMap<>();
    private final Map<Object, Integer> laneOf = new HashMap<>();
    private final Map<Long, SpaceTimeDiagram.Mark> marks = new LinkedHashMap<>();
    private final Map<Integer, SpaceTimeDiagram.Mark> lastOnLane = new HashMap<>();
    /** No further mark may lie to the left of this. */
    private double floorX;

    private double rightmostX;
    /** The right edge of the newest group, including its title. */
    private double boxEndX;

    private double phaseEndX;

    private DiagramLayout(Wording wording, StoryEpisodes stories) {
        this.stories = stories;
        this.wording = wording;
    }

    /**
     * Lays out the newest events of a topic.
     *
     * @param entries all entries, oldest first
     * @param nodes the nodes that get a lane even without an event, in ring order
     * @param routine whether routine events are drawn
     * @param wanted the election to draw if others happened at the same time, or null
     */
    static SpaceTimeDiagram of(
            List<TimelineEntry> entries,
            List<Election> elections,
            StoryEpisodes stories,
            List<Uid> nodes,
            Topic topic,
            boolean routine,
            Election wanted,
            Wording wording) {
        List<TimelineEntry> candidates = new ArrayList<>();
        for (int i = entries.size() - 1; i >= 0 && candidates.size() < MARKS_MAX; i--) {
            TimelineEntry entry = entries.get(i);
            if (entry.election() == null
                    && topic.includes(entry)
                    && (routine || Symbol.of(entry) != Symbol.ROUTINE || stories.tells(entry))) {
                candidates.add(entry);
            }
        }
        Collections.reverse(candidates);

        List<Episode> episodes = new ArrayList<>(BidEpisodes.find(candidates, wording));
        if (topic != Topic.BIDS) {
            ListedMessages.applyTo(candidates, elections);
            List<Episode> all = ElectionEpisodes.find(candidates, elections, wording);
            List<Episode> chosen = ElectionEpisodes.oneAtATime(all, wanted);
            episodes.addAll(chosen);
            Set<Long> hidden = numbers(all);
            hidden.removeAll(numbers(chosen));
            candidates.removeIf(entry -> hidden.contains(entry.number()) && !entry.isEnd());
        }
        List<Episode> groups = stories.addTo(episodes, candidates);
        // A story's steps that are in no group would be unexplained dots.
        Set<Long> grouped = numbers(groups);
        candidates.removeIf(
                entry -> !routine && Symbol.of(entry) == Symbol.ROUTINE && !grouped.contains(entry.number()));
        return new DiagramLayout(wording, stories).lay(entries, candidates, groups, nodes, routine);
    }

    private static Set<Long> numbers(List<Episode> episodes) {
        return episodes.stream()
                .flatMap(episode -> episode.entries().stream())
                .map(TimelineEntry::number)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private SpaceTimeDiagram lay(
            List<TimelineEntry> all,
            List<TimelineEntry> candidates,
            List<Episode> episodes,
            List<Uid> nodes,
            boolean routine) {
        for (Episode episode : episodes) {
            episode.entries().forEach(entry -> episodeOf.put(entry.number(), episode));
            episode.phases().forEach(phase -> phaseAt.put(phase.first().number(), phase.name()));
        }
        List<TimelineEntry> drawn = routine ? candidates : withoutRepetitions(candidates);
        List<SpaceTimeDiagram.Lane> lanes = lanes(drawn, nodes);
        Map<Long, TimelineEntry> causes = stories.causesAmong(drawn);
        new HappenedBefore(drawn)
                .arrows().stream()
                        .filter(DiagramLayout::joinsOneMessage)
                        .forEach(arrow -> causes.put(arrow.received().number(), arrow.sent()));
        List<SpaceTimeDiagram.Arrow> arrows = new ArrayList<>();
        Set<Long> received = new HashSet<>();
        TimelineEntry previous = null;
        for (TimelineEntry entry : drawn) {
            TimelineEntry cause = causes.get(entry.number());
            SpaceTimeDiagram.Mark sent = cause == null ? null : marks.get(cause.number());
            SpaceTimeDiagram.Mark mark = place(entry, sent, previous == null || previous.atMs() != entry.atMs());
            if (sent != null) {
                received.add(cause.number());
                arrows.add(arrow(sent, mark, mark.lane()));
            }
            previous = entry;
        }
        for (SpaceTimeDiagram.Mark mark : marks.values()) {
            TraceEvent event = mark.entry().event();
            Integer toLane = laneOf.get(event.peerName().isEmpty() ? event.peer() : event.peerName());
            if (event.isSending() && !received.contains(mark.entry().number()) && toLane != null) {
                arrows.add(arrow(mark, null, toLane));
            }
        }
        List<SpaceTimeDiagram.Box> boxes = episodes.stream()
                .map(this::box)
                .sorted(Comparator.comparingDouble(SpaceTimeDiagram.Box::fromX))
                .toList();
        List<SpaceTimeDiagram.Span> spans = Lifelines.spans(all, laneOf, entry -> {
            SpaceTimeDiagram.Mark mark = marks.get(entry.number());
            return mark == null ? axis.x(entry.atMs()) : mark.x();
        });
        double width = Math.max(boxEndX, rightmostX + 2 * PADDING) + PADDING;
        return new SpaceTimeDiagram(lanes, List.copyOf(marks.values()), arrows, boxes, spans, axis, width);
    }

    /**
     * A restarted node uses its numbers again, so a receipt without its own sending may find one of an earlier
     * election.
     */
    private static boolean joinsOneMessage(HappenedBefore.Arrow arrow) {
        return !ElectionMessage.isEnd(arrow.sent().event())
                || arrow.sent().event().epoch() == arrow.received().event().epoch();
    }

    /** Leaves out replication that is not part of a command, and suspicions that add nothing to a known crash. */
    private List<TimelineEntry> withoutRepetitions(List<TimelineEntry> entries) {
        Map<Uid, TimelineEntry> crashes = new HashMap<>();
        List<TimelineEntry> drawn = new ArrayList<>();
        for (TimelineEntry entry : entries) {
            TraceEvent event = entry.event();
            if (entry.isEnd()) {
                crashes.put(event.node(), entry);
            } else if (entry.isStart()) {
                crashes.remove(event.node());
            }
            TimelineEntry crash = entry.is(TraceKind.SUSPECTED) ? crashes.get(event.subject()) : null;
            boolean isKnown = crash != null
                    && (episodeOf.containsKey(crash.number()) || entry.atMs() - crash.atMs() > TimeAxis.QUIET_MS);
            boolean isRepetition = isKnown || Way.of(event) == Way.BID && !RecordingLines.isOfLostBid(event);
            if (!isRepetition || episodeOf.containsKey(entry.number())) {
                drawn.add(entry);
            }
        }
        return drawn;
    }

    /** Clients come first, then the nodes that work on auctions, then the others. */
    private List<SpaceTimeDiagram.Lane> lanes(List<TimelineEntry> drawn, List<Uid> known) {
        Set<String> clients = new TreeSet<>();
        Set<Uid> nodes = new LinkedHashSet<>(known);
        Set<Uid> busy = new HashSet<>();
        for (TimelineEntry entry : drawn) {
            TraceEvent event = entry.event();
            if (entry.isClient()) {
                clients.add(entry.client());
            } else {
                nodes.add(event.node());
                if (event.isSending() && !event.peerName().isEmpty()) {
                    clients.add(event.peerName());
                }
                if (ElectionMessage.isEnd(event)) {
                    nodes.add(event.peer());
                }
                boolean ofAuction = event.group() != Links.NODE_GROUP && event.group() != Links.RING_GROUP;
                if (ofAuction || entry.isEnd()) {
                    busy.add(event.node());
                }
            }
        }
        List<SpaceTimeDiagram.Lane> lanes = new ArrayList<>();
        clients.forEach(name -> lanes.add(new SpaceTimeDiagram.Lane(name, name, false)));
        nodes.stream()
                .map(node ->
                        new SpaceTimeDiagram.Lane(node, wording.name(node), busy.size() > 1 && !busy.contains(node)))
                .sorted(Comparator.comparing(SpaceTimeDiagram.Lane::isMinor))
                .forEach(lanes::add);
        lanes.forEach(lane -> laneOf.put(lane.key(), laneOf.size()));
        return lanes;
    }

    private SpaceTimeDiagram.Mark place(TimelineEntry entry, SpaceTimeDiagram.Mark sent, boolean beginsInstant) {
        int lane = laneOf.get(entry.lane());
        Symbol symbol = Symbol.of(entry);
        Episode episode = episodeOf.get(entry.number());
        double x = Math.max(floorX, axis.advance(entry.atMs(), boxEndX + BOX_GAP));
        SpaceTimeDiagram.Mark before = lastOnLane.get(lane);
        if (before != null) {
            x = Math.max(x, before.x() + STEP + radius(before.symbol()) + radius(symbol));
        }
        if (sent != null) {
            x = Math.max(x, sent.x() + (Way.of(sent.entry().event()) == Way.TOKEN ? TOKEN_FLIGHT : FLIGHT));
        }
        boolean beginsBox = episode != null && episode.first().equals(entry);
        if (beginsBox) {
            double clearX = marks.isEmpty() ? 0 : Math.max(boxEndX, rightmostX + PADDING) + BOX_GAP;
            x = Math.max(x, clearX + PADDING);
            floorX = x;
            boxEndX = x - PADDING + titleWidth(episode);
        }
        String phase = phaseAt.get(entry.number());
        if (phase != null) {
            x = beginsBox ? x : Math.max(x, Math.max(phaseEndX, rightmostX + LARGE_RADIUS) + PADDING);
            floorX = x;
            phaseEndX = x - PADDING + phaseWidth(phase);
            boxEndX = Math.max(boxEndX, phaseEndX);
        }
        if (episode != null) {
            boxEndX = Math.max(boxEndX, x + PADDING);
            if (episode.last().equals(entry)) {
                floorX = Math.max(floorX, boxEndX + PADDING);
            }
        }
        rightmostX = Math.max(rightmostX, x);
        axis.include(x, beginsInstant);
        SpaceTimeDiagram.Mark mark = new SpaceTimeDiagram.Mark(entry, lane, x, symbol, note(entry, symbol, episode));
        marks.put(entry.number(), mark);
        lastOnLane.put(lane, mark);
        return mark;
    }

    private static double radius(Symbol symbol) {
        return symbol.isLarge() ? LARGE_RADIUS : 0;
    }

    private static double titleWidth(Episode episode) {
        return (episode.title().length() + episode.detail().length()) * LETTER_WIDTH
                + (episode.canBeReplayed() ? REPLAY_BUTTON_WIDTH : 2 * PADDING)
                + (episode.alongside() == null ? 0 : NEXT_BUTTON_WIDTH);
    }

    private static double phaseWidth(String name) {
        return name.length() * BOLD_LETTER_WIDTH + PADDING;
    }

    private String note(TimelineEntry entry, Symbol symbol, Episode episode) {
        TraceEvent event = entry.event();
        return switch (symbol) {
            case CRASH -> wording.place(entry) + " " + event.sentence();
            case START -> "Starts";
            case SUSPICION -> "Suspects " + wording.name(event.subject());
            case DISCARD -> "Discarded";
            case NOMINATION -> "Own ID is back";
            case AUCTIONEER, MANAGER -> wording.place(entry) + " leads";
            case CLIENT -> clientNote(entry, episode);
            case ROUTINE ->
                switch (event.type()) {
                    case DEAD -> "Gives up on " + wording.name(event.subject());
                    case RESTARTED -> "Sees " + wording.name(event.subject()) + " restart";
                    default -> stories.tells(entry) ? stories.note(entry) : event.kind();
                };
            case DOT ->
                switch (event.type()) {
                    case PROMISED -> "Quorum";
                    case DELIVERED_REPAIRED -> "Sent again";
                    case FENCED -> "Steps down";
                    case TAKE_OVER_FAILED -> "Failover failed";
                    case CORRUPTION -> "Corruption";
                    default -> event.is(AuctionTraceKind.BID_LOST) ? "Bid lost" : "";
                };
        };
    }

    /** A client that is not the bid's sender shows which entry it delivers, so that its order can be read. */
    private static String clientNote(TimelineEntry entry, Episode episode) {
        String note = episode == null ? "" : episode.notes().getOrDefault(entry.number(), "");
        return note.isEmpty() && entry.event().entry() != null
                ? "Entry " + entry.event().entry().index()
                : note;
    }

    private SpaceTimeDiagram.Arrow arrow(SpaceTimeDiagram.Mark from, SpaceTimeDiagram.Mark to, int toLane) {
        TraceEvent event = from.entry().event();
        if (Way.of(event) != Way.TOKEN) {
            return new SpaceTimeDiagram.Arrow(from, to, toLane, "", false);
        }
        Episode episode = episodeOf.get(from.entry().number());
        boolean isWinning = episode != null
                && episode.election() != null
                && episode.election().account().leader().equals(event.subject());
        return new SpaceTimeDiagram.Arrow(
                from,
                to,
                toLane,
                event.subject().isNobody() ? "empty" : event.subject().shortForm(),
                isWinning);
    }

    private SpaceTimeDiagram.Box box(Episode episode) {
        double fromX = marks.get(episode.first().number()).x() - PADDING;
        double toX = fromX + titleWidth(episode);
        int lastLane = 0;
        for (TimelineEntry entry : episode.entries()) {
            SpaceTimeDiagram.Mark mark = marks.get(entry.number());
            toX = Math.max(toX, mark.x() + PADDING);
            lastLane = Math.max(lastLane, mark.lane());
        }
        List<SpaceTimeDiagram.Column> columns = new ArrayList<>();
        double endX = toX;
        for (int i = episode.phases().size() - 1; i >= 0; i--) {
            Episode.Phase phase = episode.phases().get(i);
            double startX = marks.get(phase.first().number()).x() - PADDING;
            if (columns.isEmpty()) {
                toX = Math.max(toX, startX + phaseWidth(phase.name()));
                endX = toX;
            }
            columns.add(0, new SpaceTimeDiagram.Column(phase.name(), startX, endX));
            endX = startX;
        }
        return new SpaceTimeDiagram.Box(episode, fromX, toX, lastLane, columns);
    }
}
