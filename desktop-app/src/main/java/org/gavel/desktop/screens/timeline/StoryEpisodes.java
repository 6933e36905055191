package org.gavel.desktop.screens.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Step;
import org.gavel.desktop.model.election.Transfer;
import org.gavel.desktop.model.story.Story;
import org.gavel.desktop.model.story.StoryKind;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;

/** Gives the diagram's groups the stages of their stories, and adds a group for each story that has none yet. */
final class StoryEpisodes {
    /** Identifies an event, whose time the Timeline may have corrected. */
    private record Key(Uid node, long logicalTime, String kind) {
        static Key of(TraceEvent event) {
            return new Key(event.node(), event.logicalTime(), event.kind());
        }
    }

    private final List<Story> stories;
    private final Set<Key> told = new HashSet<>();

    /** For a message that both its ends have reported, the sender's event by the receiver's. */
    private final Map<Key, Key> causes = new HashMap<>();

    /** For one that only one end has reported, what that end has sent or received. */
    private final Map<Key, String> notes = new HashMap<>();

    StoryEpisodes(List<Story> stories) {
        this.stories = stories;
        for (Story story : stories) {
            for (int i = 0; i < story.steps().size(); i++) {
                Step step = story.steps().get(i);
                List<Transfer> transfers = story.frames().get(i).transfers();
                if (step.stage() != Stage.ELECTION) {
                    step.events().forEach(event -> told.add(Key.of(event)));
                    transfers.forEach(transfer -> add(transfer, step.events()));
                }
            }
        }
    }

    private void add(Transfer transfer, List<TraceEvent> events) {
        Function<Uid, Optional<Key>> at = node -> events.stream()
                .filter(event -> event.message() == 0 && event.node().equals(node))
                .map(Key::of)
                .findFirst();
        Optional<Key> sent = at.apply(transfer.from());
        Optional<Key> received = at.apply(transfer.to());
        if (sent.isPresent() && received.isPresent()) {
            causes.put(received.get(), sent.get());
        } else {
            sent.ifPresent(
                    key -> notes.put(key, transfer.kind().isReply() ? "Answers" : "Sends “" + transfer.label() + "”"));
            received.ifPresent(key -> notes.putIfAbsent(key, "Gets “" + transfer.label() + "”"));
        }
    }

    /** Returns whether an entry is a step of a story, and so is drawn although it would be routine. */
    boolean tells(TimelineEntry entry) {
        return !entry.isClient() && told.contains(Key.of(entry.event()));
    }

    /** Returns the words beside a story's entry, which may be empty. */
    String note(TimelineEntry entry) {
        return notes.getOrDefault(Key.of(entry.event()), "");
    }

    /** Returns the sending of each of these entries that is the receipt of a story's message, by the entry's number. */
    Map<Long, TimelineEntry> causesAmong(List<TimelineEntry> entries) {
        Map<Key, TimelineEntry> earlier = new HashMap<>();
        Map<Long, TimelineEntry> found = new HashMap<>();
        for (TimelineEntry entry : entries) {
            if (tells(entry)) {
                Key key = Key.of(entry.event());
                earlier.put(key, entry);
                found.compute(entry.number(), (any, none) -> earlier.get(causes.get(key)));
            }
        }
        return found;
    }

    /**
     * Returns the groups, with those of the stories.
     *
     * @param entries the entries of the diagram, in its order
     */
    List<Episode> addTo(List<Episode> known, List<TimelineEntry> entries) {
        Map<Key, Integer> places = new HashMap<>();
        Map<Long, Integer> placesByNumber = new HashMap<>();
        for (int i = 0; i < entries.size(); i++) {
            placesByNumber.put(entries.get(i).number(), i);
            if (!entries.get(i).isClient()) {
                places.put(Key.of(entries.get(i).event()), i);
            }
        }
        List<Episode> episodes = new ArrayList<>(known);
        // A first bid shares its group with its bidder's join, and is the one that the group tells.
        for (Story story : stories.stream()
                .sorted(Comparator.comparing(one -> one.kind() != StoryKind.BID))
                .toList()) {
            Map<Stage, List<Integer>> stages = new LinkedHashMap<>();
            story.steps().forEach(step -> step.events().stream()
                    .map(event -> places.get(Key.of(event)))
                    .filter(Objects::nonNull)
                    .forEach(stages.computeIfAbsent(step.stage(), any -> new ArrayList<>())::add));
            stages.values().stream()
                    .flatMap(List::stream)
                    .filter(place -> isAnchor(entries.get(place), story))
                    .findFirst()
                    .ifPresent(anchor -> new Placing(story, stages, entries, placesByNumber).addTo(episodes, anchor));
        }
        return episodes;
    }

    private static boolean isAnchor(TimelineEntry entry, Story story) {
        return entry.event().node().equals(story.id().reporter())
                && entry.event().logicalTime() == story.id().logicalTime();
    }

    /** One story, with the places of each stage's entries. */
    private record Placing(
            Story story, Map<Stage, List<Integer>> stages, List<TimelineEntry> entries, Map<Long, Integer> places) {
        void addTo(List<Episode> episodes, int anchor) {
            Episode home = episodes.stream()
                    .filter(episode -> from(episode) <= anchor && anchor <= to(episode))
                    .filter(episode -> episode.entries().contains(entries.get(anchor)))
                    .findFirst()
                    .orElse(null);
            if (home == null) {
                addOwn(episodes, anchor);
            } else if (home.story() == null && home.election() == null) {
                // The headings of two groups that run at once would mix.
                boolean isAlone = episodes.stream()
                        .noneMatch(other -> other != home && from(other) <= to(home) && from(home) <= to(other));
                episodes.set(
                        episodes.indexOf(home), home.telling(story.id(), isAlone ? phases(home.entries()) : List.of()));
            }
        }

        /** Groups cannot overlap, so the story keeps the entries that no other group separates from its anchor. */
        private void addOwn(List<Episode> episodes, int anchor) {
            Episode election = episodes.stream()
                    .filter(episode ->
                            story.kind() == StoryKind.AUCTION_STARTS && episode.election() == story.election())
                    .findFirst()
                    .orElse(null);
            int from = 0;
            int to = entries.size();
            for (Episode other : episodes) {
                if (other != election) {
                    from = from(other) <= anchor ? Math.max(from, to(other) + 1) : from;
                    to = from(other) > anchor ? Math.min(to, from(other)) : to;
                }
            }
            TreeSet<Integer> own = new TreeSet<>();
            stages.forEach((stage, some) -> own.addAll(stage == Stage.ELECTION ? List.of() : some));
            if (election != null && to(election) < to && from(election) >= from) {
                election.entries().forEach(entry -> own.add(places.get(entry.number())));
            } else {
                to = election == null ? to : Math.min(to, from(election));
                election = null;
            }
            List<TimelineEntry> kept = from > anchor || to <= anchor
                    ? List.of()
                    : own.subSet(from, to).stream().map(entries::get).toList();
            if (kept.size() > 1) {
                episodes.remove(election);
                episodes.add(new Episode(
                        story.summary().headline(),
                        "",
                        Map.of(),
                        kept,
                        phases(kept),
                        election == null ? null : election.election(),
                        null,
                        story.id()));
            }
        }

        private int from(Episode episode) {
            return places.getOrDefault(episode.first().number(), 0);
        }

        private int to(Episode episode) {
            return places.getOrDefault(episode.last().number(), 0);
        }

        /** Stages that one event reports share a phase. So does a stage that began before the one ahead of it. */
        private List<Episode.Phase> phases(List<TimelineEntry> kept) {
            Set<Integer> present =
                    kept.stream().map(entry -> places.get(entry.number())).collect(Collectors.toSet());
            TreeMap<Integer, String> names = new TreeMap<>();
            stages.forEach((stage, some) -> some.stream()
                    .filter(present::contains)
                    .min(Integer::compare)
                    .map(first -> names.isEmpty() ? first : Math.max(first, names.lastKey()))
                    .ifPresent(first -> names.merge(first, stage.title(), (one, other) -> one + ", " + other)));
            if (!names.isEmpty()) {
                names.put(
                        places.get(kept.get(0).number()), names.pollFirstEntry().getValue());
            }
            return names.entrySet().stream()
                    .map(phase -> new Episode.Phase(phase.getValue(), entries.get(phase.getKey())))
                    .toList();
        }
    }
}
