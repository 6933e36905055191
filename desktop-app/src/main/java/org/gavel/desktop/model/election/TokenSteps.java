package org.gavel.desktop.model.election;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.gavel.desktop.model.election.Flight.Fate;
import org.gavel.desktop.model.election.Flight.Span;
import org.gavel.desktop.model.election.Step.Caption;
import org.gavel.desktop.model.election.Step.Cast;
import org.gavel.desktop.model.election.Step.TokenState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/**
 * Writes the steps in which the tokens of one attempt travel. In a small election each arrival is a step, and the other
 * tokens rest on their links meanwhile. In a large one each step covers several rounds. Both orders are causal.
 */
final class TokenSteps {
    /** With more arrivals than this, one step for each would take too long. */
    static final int SINGLE_ARRIVALS_MAX = 14;

    private static final long SEND_MS = 2_400;
    private static final long DISCARD_MS = 2_000;
    private static final long PASS_MS = 1_500;
    private static final long ROUNDS_MS = 1_800;
    /** A token that is alone on its link rests in the middle. Several spread out between the other two places. */
    private static final double MIDDLE = 0.5;

    private static final double FRONT = 0.85;
    private static final double REAR = 0.1;

    private final Attempt attempt;
    private final Captions captions;
    private final Set<Uid> candidates;
    private final List<Hop> hops;
    private final Set<Hop> arrived = new HashSet<>();
    private final Map<Hop, Double> positions = new HashMap<>();
    private final Map<Uid, Uid> highestSent = new HashMap<>();
    private final Map<Uid, TokenState> tokens = new TreeMap<>(Comparator.reverseOrder());
    private final List<Step> steps = new ArrayList<>();

    TokenSteps(Attempt attempt, Captions captions, Set<Uid> candidates) {
        this.attempt = attempt;
        this.captions = captions;
        this.candidates = candidates;
        hops = attempt.hops();
        hops.sort(Comparator.comparingInt(Hop::round));
    }

    /** Returns the steps up to the moment before a token returns to its sender. */
    List<Step> write() {
        if (hops.isEmpty()) {
            return steps;
        }
        send();
        List<Hop> arrivals = hops.stream()
                .filter(hop -> hop.hasEnded() && hop.fate() != Fate.RETURNED)
                .toList();
        if (arrivals.size() <= SINGLE_ARRIVALS_MAX) {
            for (int next = 0; next < arrivals.size(); ) {
                List<Hop> relayed = relayedFrom(arrivals, next);
                if (relayed.isEmpty()) {
                    arrive(arrivals.get(next));
                } else {
                    relay(relayed);
                }
                next += Math.max(1, relayed.size());
            }
        } else {
            // A token that survives r rounds is rare (about 1 in r), so each step covers twice as many as the last.
            int last = arrivals.get(arrivals.size() - 1).round();
            for (int round = 1; round <= last; round *= 2) {
                playRounds(arrivals, round, Math.min(last, 2 * round - 1));
            }
        }
        return steps;
    }

    /** Returns the flight with which the nominee's token returns, if it was reported. */
    List<Flight> returnTo(Uid nominee) {
        List<Flight> flights = hops.stream()
                .filter(hop -> hop.fate() == Fate.RETURNED && hop.to().equals(nominee))
                .reduce((first, second) -> second)
                .map(hop -> List.of(landing(hop, Span.WHOLE, nominee.shortForm() + " = " + nominee.shortForm())))
                .orElse(List.of());
        tokens.put(nominee, new TokenState(nominee, Fate.RETURNED, nominee, ""));
        return flights;
    }

    List<TokenState> tokens() {
        return List.copyOf(tokens.values());
    }

    private void send() {
        List<Hop> first = waiting();
        List<Uid> senders = first.stream()
                .filter(hop -> hop.candidate().equals(hop.from()))
                .map(Hop::from)
                .distinct()
                .toList();
        boolean relayed = hops.stream().anyMatch(hop -> !candidates.contains(hop.from()));
        List<TraceEvent> events = new ArrayList<>(attempt.all(TraceKind.STARTED));
        first.forEach(hop -> events.add(hop.firstEvent()));
        add("send", captions.sending(senders, hops.get(0).from(), relayed), SEND_MS, events, rest(null));
    }

    /** Returns the consecutive arrivals from this one on in which nodes that are not candidates relay one token. */
    private List<Hop> relayedFrom(List<Hop> arrivals, int first) {
        return arrivals.subList(first, arrivals.size()).stream()
                .takeWhile(hop -> hop.fate() == Fate.PASSED
                        && !hop.isSkipped()
                        && !candidates.contains(hop.to())
                        && hop.candidate().equals(arrivals.get(first).candidate()))
                .toList();
    }

    private void relay(List<Hop> chain) {
        List<Flight> flights = rest(chain.get(0));
        double count = chain.size();
        for (int i = 0; i < chain.size(); i++) {
            depart(chain.get(i));
            flights.add(landing(chain.get(i), new Span(i / count, (i + 1) / count), ""));
        }
        Caption caption = captions.relay(
                chain.stream().map(Hop::to).toList(), chain.get(0).candidate());
        List<TraceEvent> events =
                chain.stream().flatMap(hop -> hop.events().stream()).toList();
        add(key(chain.get(0)), caption, chain.size() == 1 ? PASS_MS : SEND_MS, events, flights);
    }

    private static String key(Hop hop) {
        return "hop/" + hop.from() + "/" + hop.firstEvent().message();
    }

    private void arrive(Hop hop) {
        List<Flight> flights = rest(hop);
        Uid rival = rival(hop);
        Caption caption = captions.arrival(hop, rival);
        flights.add(landing(hop, Span.WHOLE, comparison(hop, rival)));
        long durationMs = hop.fate() == Fate.PASSED && !hop.isSkipped() ? PASS_MS : DISCARD_MS;
        add(key(hop), caption, durationMs, hop.events(), flights);
    }

    private void playRounds(List<Hop> arrivals, int first, int last) {
        List<Hop> due = arrivals.stream()
                .filter(hop -> hop.round() >= first && hop.round() <= last)
                .toList();
        if (due.isEmpty()) {
            return;
        }
        double count = last - first + 1;
        List<Flight> flights = new ArrayList<>();
        for (Hop hop : due) {
            depart(hop);
            int index = hop.round() - first;
            Flight flight = landing(hop, new Span(index / count, (index + 1) / count), "");
            flights.removeIf(
                    copy -> isSameToken(hop, copy.candidate()) && copy.time().equals(flight.time()));
            flights.add(flight);
        }
        List<Uid> discarded = due.stream()
                .filter(hop -> hop.fate() == Fate.DISCARDED && !hop.candidate().isNobody())
                .map(Hop::candidate)
                .distinct()
                .toList();
        List<Uid> left = hops.stream()
                .filter(hop -> hop.round() == last + 1 && !hop.candidate().isNobody())
                .map(Hop::candidate)
                .distinct()
                .toList();
        List<TraceEvent> events =
                due.stream().flatMap(hop -> hop.events().stream()).toList();
        add("rounds/" + first, captions.rounds(discarded, left), ROUNDS_MS, events, flights);
    }

    /** Returns the hops that have been sent and have not arrived. */
    private List<Hop> waiting() {
        return hops.stream()
                .filter(hop -> !arrived.contains(hop))
                .filter(hop -> hop.cause() == null || arrived.contains(hop.cause()))
                .toList();
    }

    /**
     * Returns the waiting hops that are drawn, at most one for each token. A token has several if it was sent again, or
     * if the receipt of an earlier hop was not reported.
     */
    private List<Hop> drawn(Hop arriving) {
        List<Hop> waiting = waiting();
        Map<Uid, Hop> chosen = new HashMap<>();
        for (Hop hop : waiting) {
            boolean overtaken = !hop.hasEnded()
                    && hops.subList(hops.indexOf(hop), hops.size()).stream()
                            .anyMatch(later -> arrived.contains(later) && isSameToken(later, hop.candidate()));
            if (!overtaken) {
                chosen.merge(hop.candidate(), hop, (earlier, later) -> earlier.hasEnded() ? earlier : later);
            }
        }
        if (arriving != null) {
            chosen.put(arriving.candidate(), arriving);
        }
        return waiting.stream()
                .filter(hop -> hop.candidate().isNobody() || chosen.get(hop.candidate()) == hop)
                .toList();
    }

    /** Each node that starts an election without being a candidate sends an empty token of its own. */
    private static boolean isSameToken(Hop hop, Uid candidate) {
        return !candidate.isNobody() && hop.candidate().equals(candidate);
    }

    /** Moves the waiting tokens, apart from the one that arrives, to their resting places. */
    private List<Flight> rest(Hop arriving) {
        List<Hop> waiting = drawn(arriving);
        Map<Uid, List<Hop>> links = waiting.stream().collect(Collectors.groupingBy(Hop::from));
        List<Flight> flights = new ArrayList<>();
        for (Hop hop : waiting) {
            depart(hop);
            if (hop != arriving) {
                double from = positions.getOrDefault(hop, 0.0);
                List<Hop> link = links.get(hop.from());
                double place =
                        link.size() == 1 ? MIDDLE : FRONT - (FRONT - REAR) * link.indexOf(hop) / (link.size() - 1);
                double to = Math.max(from, place);
                positions.put(hop, to);
                flights.add(flight(hop, new Span(from, to), Span.WHOLE, Fate.PASSED, ""));
            }
        }
        return flights;
    }

    private void depart(Hop hop) {
        highestSent.merge(hop.from(), hop.candidate(), (one, other) -> one.compareTo(other) >= 0 ? one : other);
        note(hop, Fate.PASSED);
    }

    private Flight landing(Hop hop, Span time, String comparison) {
        arrived.add(hop);
        note(hop, hop.fate());
        return flight(hop, new Span(positions.getOrDefault(hop, 0.0), 1), time, hop.fate(), comparison);
    }

    private void note(Hop hop, Fate fate) {
        if (!hop.candidate().isNobody()) {
            boolean isException = fate == Fate.DISCARDED && hop.candidate().compareTo(hop.to()) >= 0;
            tokens.put(
                    hop.candidate(),
                    new TokenState(
                            hop.candidate(),
                            fate,
                            hop.to(),
                            isException ? Captions.whyDiscarded(hop, rival(hop)) : ""));
        }
    }

    private static Flight flight(Hop hop, Span way, Span time, Fate fate, String comparison) {
        return new Flight(
                hop.id(), Flight.Kind.TOKEN, hop.candidate(), hop.from(), hop.to(), way, time, fate, comparison);
    }

    /** Returns the ID that the receiver compares a token with: its own, or a higher one that it has passed on. */
    private Uid rival(Hop hop) {
        Uid own = candidates.contains(hop.to()) ? hop.to() : Uid.NOBODY;
        Uid sent = highestSent.getOrDefault(hop.to(), Uid.NOBODY);
        boolean ownDecides = hop.fate() == Fate.PASSED || own.compareTo(hop.candidate()) > 0;
        return ownDecides ? own : sent;
    }

    private static String comparison(Hop hop, Uid rival) {
        int order = hop.candidate().compareTo(rival);
        boolean decides = hop.fate() == Fate.PASSED ? order > 0 : order < 0;
        if (!decides || hop.isSkipped() || rival.isNobody() || hop.candidate().isNobody()) {
            return "";
        }
        return hop.candidate().shortForm() + (order < 0 ? " < " : " > ") + rival.shortForm();
    }

    private void add(String key, Caption caption, long durationMs, List<TraceEvent> events, List<Flight> flights) {
        long atMs = events.stream()
                .mapToLong(TraceEvent::atMs)
                .max()
                .orElse(hops.get(0).firstEvent().atMs());
        Cast cast = new Cast(candidates, Map.of(), tokens());
        steps.add(new Step(
                attempt.epoch() + "/" + key,
                Stage.TOKENS,
                caption,
                durationMs,
                atMs,
                List.copyOf(events),
                List.copyOf(flights),
                cast));
    }
}
