package org.gavel.desktop.screens.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.protocol.explain.MessageKey;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TracedCommit;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/** Groups the messages of each traced command, from its submission to the answer. */
final class BidEpisodes {
    private record Key(long group, long index) {}

    private record Session(long group, Uid client) {}

    private static final class Command {
        private final List<TimelineEntry> entries = new ArrayList<>();
        private final Set<Uid> replicas = new HashSet<>();
        private TimelineEntry submitted;
        private TimelineEntry committed;

        /** A replica that catches up later receives the same entry, but that is not part of the bid. */
        boolean accepts(TimelineEntry entry) {
            TraceEvent event = entry.event();
            boolean atAuctioneer = event.node().equals(submitted.event().node());
            return switch (Way.message(event)) {
                case "append" -> atAuctioneer ? committed == null : isReplica(event.node(), event.peer());
                case "held" ->
                    isFirst(event)
                            && (event.isSending()
                                    ? isReplica(event.node(), event.peer())
                                    : isReplica(event.peer(), event.node()));
                case "committed" -> atAuctioneer && event.message() == 0 && committed == null;
                case "delivered" -> atAuctioneer && (event.is(TraceKind.DELIVERED_REPAIRED) || isFirst(event));
                default -> false;
            };
        }

        /** After a recovery, the last entry is acknowledged and delivered again, which is not part of the bid. */
        private boolean isFirst(TraceEvent event) {
            return entries.stream()
                    .map(TimelineEntry::event)
                    .noneMatch(earlier -> earlier.kind().equals(event.kind())
                            && earlier.node().equals(event.node())
                            && earlier.peer().equals(event.peer()));
        }

        private boolean isReplica(Uid node, Uid auctioneer) {
            return replicas.contains(node)
                    && auctioneer.equals(submitted.event().node());
        }

        boolean isBid() {
            return committed != null && TracedCommit.of(committed.event()).bid() != null;
        }

        Episode episode(String title, String detail, String answer) {
            Map<Long, String> notes = new HashMap<>();
            entries.stream()
                    .filter(TimelineEntry::isClient)
                    .forEach(entry -> notes.put(
                            entry.number(), entry.event().isSending() ? title : isSubmitter(entry) ? answer : ""));
            return new Episode(title, detail, notes, entries, List.of(), null, null, null);
        }

        private boolean isSubmitter(TimelineEntry client) {
            return client.event().node().equals(submitted.event().peer());
        }

        void add(TimelineEntry entry) {
            entries.add(entry);
            if (entry.is(TraceKind.COMMITTED)) {
                committed = entry;
            } else if (Way.message(entry.event()).equals("append")
                    && entry.event().isSending()) {
                replicas.add(entry.event().peer());
            }
        }
    }

    private BidEpisodes() {}

    static List<Episode> find(List<TimelineEntry> entries, Wording wording) {
        List<Command> commands = new ArrayList<>();
        Map<Key, Command> byEntry = new HashMap<>();
        Map<MessageKey, TimelineEntry> requests = new HashMap<>();
        Map<MessageKey, Command> answers = new HashMap<>();
        for (TimelineEntry entry : entries) {
            TraceEvent event = entry.event();
            if (Way.of(event) != Way.BID) {
                continue;
            }
            Command command;
            if (entry.isClient() && event.isSending()) {
                requests.put(MessageKey.of(event), entry);
                command = null;
            } else if (entry.isClient()) {
                command = answers.remove(MessageKey.of(event));
            } else if (entry.is(TraceKind.SUBMIT_RECEIVED)) {
                command = new Command();
                command.submitted = entry;
                Optional.ofNullable(requests.remove(MessageKey.of(event))).ifPresent(command::add);
                commands.add(command);
                byEntry.put(key(event), command);
            } else {
                command = byEntry.get(key(event));
                command = command != null && command.accepts(entry) ? command : null;
            }
            if (command != null) {
                command.add(entry);
                if (entry.is(TraceKind.DELIVERED_SENT) || entry.is(TraceKind.DELIVERED_REPAIRED)) {
                    answers.put(MessageKey.of(event), command);
                }
            }
        }
        return episodes(commands, entries, wording);
    }

    /** A client sends its first bid right after its join, and both travel together. They form one episode. */
    private static List<Episode> episodes(List<Command> commands, List<TimelineEntry> entries, Wording wording) {
        Map<Long, Integer> positions = new HashMap<>();
        entries.forEach(entry -> positions.put(entry.number(), positions.size()));
        Comparator<TimelineEntry> order = Comparator.comparing(entry -> positions.get(entry.number()));
        Map<Command, Episode> episodes = new LinkedHashMap<>();
        Map<Session, Command> latest = new HashMap<>();
        for (Command command : commands) {
            TraceEvent submitted = command.submitted.event();
            Command before = latest.put(new Session(submitted.group(), submitted.peer()), command);
            Episode episode = episode(command, wording);
            boolean followsRequest = before != null && before.committed != null && !before.isBid();
            if (command.isBid()
                    && followsRequest
                    && order.compare(episode.first(), episodes.get(before).last()) < 0) {
                episode = episode.including(episodes.remove(before), order);
            }
            episodes.put(command, episode);
        }
        return List.copyOf(episodes.values());
    }

    private static Key key(TraceEvent event) {
        return new Key(event.group(), event.entry() == null ? -1 : event.entry().index());
    }

    /** A command that is not known to be a bid, such as a join, is called a request. */
    private static Episode episode(Command command, Wording wording) {
        // The entry's number distinguishes the answer to a join from the answer to the bid that travels with it.
        String plainAnswer =
                "Answer for entry " + key(command.submitted.event()).index();
        if (command.committed == null) {
            return command.episode("Request", "no commit seen", plainAnswer);
        }
        TraceEvent committed = command.committed.event();
        String took = " in "
                + Episode.duration(committed.atMs() - command.submitted.event().atMs());
        TracedCommit.Bid bid = TracedCommit.of(committed).bid();
        if (bid == null) {
            return command.episode("Request", "committed" + took, plainAnswer);
        }
        String amount = wording.money(committed.group()).format(bid.amountCents());
        String answer = bid.accepted() ? "Accepted" : "Rejected";
        return command.episode("Bid " + amount, answer.toLowerCase(Locale.ROOT) + took, answer);
    }
}
