package org.gavel.desktop.screens.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.election.Stage;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionMessage;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;

/** Groups the events of each finished election, and divides them into phases. */
final class ElectionEpisodes {
    /** The last promises may arrive this long after the new leader began to serve. */
    private static final long AFTER_MS = 400;
    /** The app may notice a crash this long before the first node does. */
    private static final long BEFORE_MS = 2_500;

    private ElectionEpisodes() {}

    /** Returns an episode for each election of which there are entries. Two episodes may share the entry of a crash. */
    static List<Episode> find(List<TimelineEntry> entries, List<Election> elections, Wording wording) {
        List<Episode> episodes = new ArrayList<>();

        for (Election election : elections) {
            ElectionAccount account = election.account();
            if (entries.isEmpty() || account.atMs() + AFTER_MS < entries.get(0).atMs()) {
                continue;
            }
            Set<ElectionMessage.Key> listed = account.lcr().all().stream()
                    .filter(message -> !message.isMissing())
                    .map(message -> ElectionMessage.Key.of(message.firstEvent()))
                    .collect(Collectors.toSet());
            long lastMs = election.events().stream().mapToLong(TraceEvent::atMs).reduce(account.atMs(), Math::max);
            List<TimelineEntry> own = new ArrayList<>();
            for (TimelineEntry entry : entries) {
                if (entry.atMs() > lastMs + AFTER_MS) {
                    break;
                }
                if (entry.atMs() >= account.sinceMs() - BEFORE_MS
                        && (ElectionMessage.isEnd(entry.event())
                                ? listed.contains(ElectionMessage.Key.of(entry.event()))
                                : entry.atMs() <= account.atMs() + AFTER_MS && belongs(entry, account))) {
                    own.add(entry);
                }
            }
            if (!own.isEmpty()) {
                String title = account.isOfRing() ? "Manager election" : "Election";
                episodes.add(new Episode(
                        title, detail(account, wording), Map.of(), own, phases(own, account), election, null, null));
            }
        }
        return episodes;
    }

    /**
     * Chooses one of the elections that overlap in time, and names the next of the others beside it.
     *
     * @param wanted the election that the user has chosen, or null for the earliest
     */
    static List<Episode> oneAtATime(List<Episode> all, Election wanted) {
        List<Episode> chosen = new ArrayList<>();
        all.stream()
                .sorted(Comparator.comparing(episode -> episode.election() != wanted))
                .forEach(episode -> {
                    if (chosen.stream().noneMatch(episode::overlaps)) {
                        chosen.add(episode);
                    }
                });
        return chosen.stream()
                .map(episode -> {
                    List<Election> together = all.stream()
                            .filter(episode::overlaps)
                            .map(Episode::election)
                            .toList();
                    int place = together.indexOf(episode.election());
                    return together.size() == 1
                            ? episode
                            : episode.among(place + 1, together.size(), together.get((place + 1) % together.size()));
                })
                .toList();
    }

    private static boolean belongs(TimelineEntry entry, ElectionAccount account) {
        TraceEvent event = entry.event();
        if (entry.isEnd()) {
            return event.node().equals(account.former()) && event.atMs() <= account.atMs();
        }
        if (event.atMs() < account.sinceMs()) {
            return false;
        }
        if (event.isFrom(TraceProtocol.HEARTBEAT)) {
            boolean takesPart =
                    account.candidates().isEmpty() || account.candidates().contains(event.node());
            return takesPart && event.subject().equals(account.former()) && event.atMs() <= account.atMs();
        }
        if (event.facts() == null) {
            return event.group() == account.group() && Way.of(event) == Way.PROMISE;
        }
        if (event.group() == Links.NODE_GROUP) {
            // The nodes elect the founder of a ring before that ring has a log.
            return account.isOfRing() && account.cause() == ElectionAccount.Cause.FIRST;
        }
        return event.isOfLeadership()
                && event.facts().log() == account.log()
                && event.epoch() > account.formerEpoch()
                && event.epoch() <= account.epoch();
    }

    /**
     * A phase begins with its first event. Phases overlap in a real run, so later events may belong to earlier ones.
     */
    private static List<Episode.Phase> phases(List<TimelineEntry> entries, ElectionAccount account) {
        List<Episode.Phase> phases = new ArrayList<>();
        Stage reached = null;
        for (TimelineEntry entry : entries) {
            Stage stage = stage(entry, account);
            if (stage != null && (reached == null || stage.compareTo(reached) > 0)) {
                reached = stage;
                phases.add(new Episode.Phase(name(stage, entry, account), entry));
            }
        }
        return phases;
    }

    /** Returns the stage that the entry may begin, or null. Failed rounds count as tokens. */
    private static Stage stage(TimelineEntry entry, ElectionAccount account) {
        TraceEvent event = entry.event();
        boolean ofWinner = event.node().equals(account.leader())
                && (event.epoch() == account.epoch() || event.group() == Links.NODE_GROUP);
        if (entry.isEnd()) {
            return Stage.CRASH;
        } else if (event.isFrom(TraceProtocol.HEARTBEAT)) {
            return Stage.SUSPECTED;
        } else if (ofWinner && event.is(TraceKind.NOMINATED)) {
            return Stage.NOMINATED;
        } else if (ofWinner && event.is(TraceKind.CANDIDATE)) {
            return Stage.PROMISES;
        } else if (ofWinner && event.is(TraceKind.SERVING)) {
            return Stage.LEADER;
        }
        return Way.of(event) == Way.TOKEN ? Stage.TOKENS : null;
    }

    private static String name(Stage stage, TimelineEntry first, ElectionAccount account) {
        return switch (first.event().type()) {
            case CRASHED -> "Crash";
            case SHUT_DOWN -> "Shutdown";
            case POWER_OFF -> "Power cut";
            case SILENT -> "Silence";
            default -> stage.title(account.cause(), account.shutDown(), account.isOfRing());
        };
    }

    private static String detail(ElectionAccount account, Wording wording) {
        String took = account.time().total();
        String detail = wording.name(account.leader())
                + switch (account.cause()) {
                    case FIRST -> account.isOfRing() ? " is the first manager" : " is the first auctioneer";
                    case ITSELF -> " was re-elected in " + took;
                    case UNKNOWN -> " took over";
                    case YIELDED, ENDED, SILENT -> " took over in " + took;
                };
        if (account.messages() > 0) {
            int missing = account.lcr().missingCount();
            detail += " · " + account.lcr().figure() + (account.messages() == 1 ? " LCR message" : " LCR messages")
                    + (missing > 0 ? " (" + missing + " missing)" : "") + ", then promises";
        }
        boolean noLoss = !account.isOfRing()
                && account.cause() != ElectionAccount.Cause.FIRST
                && account.lost() == 0
                && !account.forgotten();
        return noLoss ? detail + " · no bids lost" : detail;
    }
}
