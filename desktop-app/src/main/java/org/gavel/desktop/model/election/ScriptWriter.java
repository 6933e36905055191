package org.gavel.desktop.model.election;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.gavel.desktop.model.election.Flight.Span;
import org.gavel.desktop.model.election.Step.Caption;
import org.gavel.desktop.model.election.Step.Cast;
import org.gavel.desktop.model.election.Step.TokenState;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccount.Names;
import org.gavel.protocol.explain.ElectionMessage;
import org.gavel.protocol.explain.ElectionMessages;
import org.gavel.protocol.explain.LogicalOrder;
import org.gavel.protocol.explain.Nomination;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.ElectionRecord.Part;

/**
 * Writes the steps of an election from its trace events. Of several attempts it shows the first and the successful one,
 * so that a script only grows at its end, and stays short even if the election never finishes.
 */
public final class ScriptWriter {
    private static final long READ_MS = 2_200;
    private static final long SHORT_MS = 1_700;

    private final ElectionEvidence evidence;
    private final Captions captions;
    private final List<TraceEvent> events;
    private final List<Step> steps = new ArrayList<>();
    private final Set<Uid> nominees = new HashSet<>();
    private List<TokenState> tokens = List.of();

    /** Writes the steps. Once the election has an account, they show exactly the messages that it lists. */
    public ScriptWriter(ElectionEvidence evidence, Optional<ElectionAccount> account, Names names) {
        this.evidence = evidence;
        captions = new Captions(evidence, names);
        events = ofWinnersSide(LogicalOrder.of(evidence.events().stream()
                .filter(event -> event.facts() != null)
                .distinct()
                .toList()));
        events.stream().filter(event -> event.is(TraceKind.NOMINATED)).forEach(event -> nominees.add(event.node()));
        writeFailure();
        List<Attempt> attempts =
                attempts(account.map(known -> known.lcr().all()).orElseGet(() -> ElectionMessage.in(events)));
        for (int i = 0; i < attempts.size(); i++) {
            Attempt attempt = attempts.get(i);
            if (i > 0) {
                tokens = List.of();
                add("retry", Stage.TOKENS, captions.retry(), attempt.events().subList(0, 1), List.of(), Cast.NONE);
            }
            writeAttempt(attempt, i == attempts.size() - 1 && isFinished());
        }
        if (isFinished()) {
            writeLeader();
        }
    }

    public List<Step> steps() {
        return List.copyOf(steps);
    }

    /** Returns the script. The claimant is a node whose status says that it leads, or NOBODY. */
    ElectionScript script(long id, String auctionId, Set<Uid> members, Uid claimant, long formerEpoch, long endedMs) {
        Set<Uid> hidden = new HashSet<>(nominees);
        hidden.add(claimant);
        hidden.add(evidence.leader());
        hidden.remove(Uid.NOBODY);
        Optional<Nomination> nomination = Nomination.of(evidence.leader(), events);
        return new ElectionScript(
                id,
                evidence.group(),
                auctionId,
                evidence.cause(),
                evidence.isShutDown(),
                evidence.former(),
                evidence.leader(),
                Set.copyOf(hidden),
                members(nomination, Part.CANDIDATE),
                members(nomination, Part.RELAY),
                members,
                nomination.orElse(null),
                formerEpoch,
                endedMs,
                steps());
    }

    private static Set<Uid> members(Optional<Nomination> nomination, Part part) {
        return nomination.map(found -> Set.copyOf(found.members(part))).orElse(Set.of());
    }

    private boolean isFinished() {
        return !evidence.leader().isNobody();
    }

    /** Leaves out the nodes that held an election of their own beyond a network partition. */
    private List<TraceEvent> ofWinnersSide(List<TraceEvent> all) {
        if (!isFinished()) {
            return all;
        }
        List<Uid> partners = all.stream()
                .filter(event ->
                        event.node().equals(evidence.leader()) && event.facts().parties() != null)
                .flatMap(event -> event.facts().parties().stream())
                .toList();
        return ElectionMessages.ofSide(evidence.leader(), partners, all);
    }

    private List<Attempt> attempts(List<ElectionMessage> messages) {
        TreeMap<Long, List<TraceEvent>> epochs = events.stream()
                .filter(event -> event.isFrom(TraceProtocol.ELECTION))
                .collect(Collectors.groupingBy(TraceEvent::epoch, TreeMap::new, Collectors.toList()));
        if (epochs.isEmpty()) {
            return List.of();
        }
        long first = epochs.firstKey();
        long last = !isFinished()
                ? first
                : by(evidence.leader(), TraceKind.NOMINATED)
                        .map(TraceEvent::epoch)
                        .orElse(epochs.lastKey());
        Attempt decisive = new Attempt(last, epochs.get(last), messages);
        return first == last ? List.of(decisive) : List.of(new Attempt(first, epochs.get(first), messages), decisive);
    }

    private void writeFailure() {
        List<TraceEvent> verdicts = evidence.verdicts();
        long beganMs =
                evidence.events().stream().mapToLong(TraceEvent::atMs).min().orElse(0);
        // No node reports its own crash, so the step bears the time of the first sign of it.
        steps.add(
                new Step("crash", Stage.CRASH, captions.failure(), READ_MS, beganMs, List.of(), List.of(), Cast.NONE));
        // A member may check on a leader that has stepped down, but that is not why the election is held.
        if (!verdicts.isEmpty() && evidence.cause() != ElectionAccount.Cause.YIELDED) {
            List<TraceEvent> suspicions = verdicts.stream()
                    .filter(event -> event.is(TraceKind.SUSPECTED))
                    .toList();
            List<Uid> witnesses = (suspicions.isEmpty() ? verdicts : suspicions)
                    .stream().map(TraceEvent::node).distinct().toList();
            String note = evidence.isShutDown() ? "is notified" : "suspects " + captions.name(evidence.former());
            Cast cast = new Cast(Set.of(), notes(witnesses, note), tokens);
            add("suspected", Stage.SUSPECTED, captions.suspicion(witnesses), verdicts, List.of(), cast);
        }
    }

    private void writeAttempt(Attempt attempt, boolean succeeds) {
        Set<Uid> candidates = attempt.candidates(evidence.leader());
        TokenSteps travel = new TokenSteps(attempt, captions, Set.copyOf(candidates));
        steps.addAll(travel.write());
        tokens = travel.tokens();
        Optional<TraceEvent> nomination = attempt.nomination(evidence.leader());
        if (nomination.isEmpty()) {
            return;
        }
        Uid nominee = nomination.get().node();
        Set<Uid> counted = members(Nomination.of(nominee, attempt.events()), Part.CANDIDATE);
        List<Flight> home = travel.returnTo(nominee);
        tokens = travel.tokens();
        Cast cast = new Cast(counted, Map.of(nominee, "nominated"), tokens);
        Caption caption = captions.nomination(nominee, home.isEmpty());
        add(attempt.epoch() + "/nominated", Stage.NOMINATED, caption, List.of(nomination.get()), home, cast);
        writeAnnouncement(attempt, nominee);
        writePromises(attempt, nominee, succeeds);
    }

    private void writeAnnouncement(Attempt attempt, Uid nominee) {
        List<ElectionMessage> lap = attempt.messages(ElectionMessage.Kind.ANNOUNCEMENT).stream()
                .filter(message -> message.carries().equals(nominee))
                .toList();
        List<Flight> flights = new ArrayList<>();
        for (int i = 0; i < lap.size(); i++) {
            Span time = new Span(i / (double) lap.size(), (i + 1.0) / lap.size());
            ElectionMessage sent = lap.get(i);
            flights.add(flight(attempt, Flight.Kind.ANNOUNCEMENT, nominee, sent.from(), sent.to(), time));
        }
        if (!lap.isEmpty()) {
            Caption caption = captions.announcement(nominee);
            List<TraceEvent> shown =
                    lap.stream().map(ElectionMessage::firstEvent).toList();
            add(
                    attempt.epoch() + "/announced",
                    Stage.NOMINATED,
                    caption,
                    shown,
                    flights,
                    nominated(nominee, List.of()));
        }
    }

    private void writePromises(Attempt attempt, Uid nominee, boolean succeeds) {
        // A nominee may ask in a later epoch than that of its token, as after a bootstrap.
        long epoch = succeeds
                ? by(nominee, TraceKind.CANDIDATE).map(TraceEvent::epoch).orElse(0L)
                : attempt.epoch();
        Optional<TraceEvent> promised = by(nominee, TraceKind.PROMISED).filter(event -> event.epoch() == epoch);
        List<Uid> others = promised.map(event -> event.facts().parties()).orElse(List.of()).stream()
                .filter(node -> !node.equals(nominee))
                .toList();
        String prefix = attempt.epoch() + "/";
        for (TraceEvent event : events) {
            if (!event.node().equals(nominee) || event.epoch() != epoch) {
                continue;
            }
            Cast waiting = nominated(nominee, List.of());
            if (event.is(TraceKind.CANDIDATE)) {
                List<Flight> flights = others.stream()
                        .map(node -> flight(attempt, Flight.Kind.REQUEST, nominee, nominee, node, Span.WHOLE))
                        .toList();
                add(prefix + "asked", Stage.PROMISES, captions.request(nominee), List.of(event), flights, waiting);
            } else if (event.is(TraceKind.PROMISED)) {
                List<Flight> flights = others.stream()
                        .map(node -> flight(attempt, Flight.Kind.PROMISE, nominee, node, nominee, Span.WHOLE))
                        .toList();
                Caption caption = captions.promises(nominee, others);
                add(prefix + "promised", Stage.PROMISES, caption, List.of(event), flights, nominated(nominee, others));
            } else if (event.is(TraceKind.TAKE_OVER_FAILED)) {
                add(prefix + "refused", Stage.PROMISES, captions.refusal(nominee), List.of(event), List.of(), waiting);
            }
        }
    }

    private void writeLeader() {
        Uid leader = evidence.leader();
        if (steps.get(steps.size() - 1).events().stream().noneMatch(event -> event.is(TraceKind.PROMISED))) {
            List<TraceEvent> promised = by(leader, TraceKind.PROMISED).stream().toList();
            Caption caption = promised.isEmpty() ? captions.unreported() : captions.promises(leader, List.of());
            add("promised", Stage.PROMISES, caption, promised, List.of(), nominated(leader, List.of()));
        }
        Cast cast = new Cast(Set.of(), Map.of(leader, "just elected"), tokens);
        add(
                "leader",
                Stage.LEADER,
                captions.leader(),
                by(leader, TraceKind.SERVING).stream().toList(),
                List.of(),
                cast);
    }

    private Cast nominated(Uid nominee, List<Uid> promisers) {
        Map<Uid, String> notes = notes(promisers, "promises");
        notes.put(nominee, "nominated");
        return new Cast(Set.of(nominee), notes, tokens);
    }

    private static Map<Uid, String> notes(Collection<Uid> nodes, String note) {
        Map<Uid, String> notes = new HashMap<>();
        nodes.forEach(node -> notes.put(node, note));
        return notes;
    }

    private static Flight flight(Attempt attempt, Flight.Kind kind, Uid nominee, Uid from, Uid to, Span time) {
        return new Flight(attempt.nextId(), kind, nominee, from, to, Span.WHOLE, time, Flight.Fate.PASSED, "");
    }

    /** Returns the node's last event of this kind. */
    private Optional<TraceEvent> by(Uid node, TraceKind kind) {
        return events.stream()
                .filter(event -> event.node().equals(node) && event.is(kind))
                .reduce((first, second) -> second);
    }

    private void add(
            String key, Stage stage, Caption caption, List<TraceEvent> shown, List<Flight> flights, Cast cast) {
        long atMs = shown.stream()
                .mapToLong(TraceEvent::atMs)
                .min()
                .orElse(steps.get(steps.size() - 1).atMs());
        boolean isRequest = shown.stream().anyMatch(event -> event.is(TraceKind.CANDIDATE));
        long durationMs = isRequest || stage == Stage.LEADER ? SHORT_MS : READ_MS;
        steps.add(new Step(key, stage, caption, durationMs, atMs, List.copyOf(shown), flights, cast));
    }
}
