package org.gavel.protocol.explain;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.gavel.protocol.wire.Worded;

/**
 * Says for each node with a higher ID than an election's winner why it did not win.
 *
 * @param reasons the reasons by node, highest ID first
 */
public record HigherIds(Map<Uid, Reason> reasons) {
    public static final HigherIds NONE = new HigherIds(Map.of());

    /** Nodes that share a reason are named only up to this number. */
    private static final int NAMED_MAX = 2;

    /** Why a node did not win. The most surprising reasons come first. */
    public enum Reason implements Worded {
        /** It acknowledged no token. */
        UNRETURNED("did not answer", "did not answer"),
        AHEAD("had a newer view of the group", "had a newer view of the group"),
        /** It stored the auction's log without being an acceptor. */
        SPARE("was a spare without a vote", "were spares without a vote"),
        DEAD("had been declared dead", "had been declared dead"),
        BUSY("was busy with an auction", "were busy with an auction"),
        OUTSIDE_AUCTION("was not in this auction", "were not in this auction"),
        OUTSIDE_RING("was not in the ring", "were not in the ring"),
        /** A recording of an earlier version shows no more than this. */
        NO_CANDIDATE("was not a candidate", "were not candidates");

        private final String ofOne;
        private final String ofMany;

        Reason(String ofOne, String ofMany) {
            this.ofOne = ofOne;
            this.ofMany = ofMany;
        }

        /** An election records its members only. An outsider that has died since may have left no trace. */
        private boolean isCountable() {
            return this != OUTSIDE_AUCTION && this != OUTSIDE_RING && this != NO_CANDIDATE;
        }
    }

    /** Copies and sorts the reasons. */
    public HigherIds {
        Map<Uid, Reason> sorted = new TreeMap<>(Comparator.reverseOrder());
        sorted.putAll(reasons);
        reasons = Collections.unmodifiableMap(sorted);
    }

    /**
     * Reads the winner's nomination.
     *
     * @param nomination the nomination, or null if it was not reported
     * @param nodes the nodes to account for besides the members of the winner's group
     * @param replicas the nodes that stored the group's log. The winner knows nothing of a spare that joined late
     */
    public static HigherIds of(Nomination nomination, Collection<Uid> nodes, Collection<Uid> replicas) {
        if (nomination == null) {
            return NONE;
        }
        TraceEvent event = nomination.event();
        boolean ofRing = event.group() == Links.RING_GROUP || event.group() == Links.NODE_GROUP;
        boolean lacksRelays = !event.is(TraceKind.ELECTED_SENT)
                && event.facts().parties() != null
                && event.facts().relays() == null;
        Reason outside = ofRing ? Reason.OUTSIDE_RING : Reason.OUTSIDE_AUCTION;
        Map<Uid, Reason> reasons = new TreeMap<>();
        put(reasons, nodes, lacksRelays ? Reason.NO_CANDIDATE : outside);
        put(reasons, ofRing || lacksRelays ? List.of() : replicas, Reason.SPARE);
        put(reasons, nomination.members(Part.RELAY), ofRing ? Reason.BUSY : Reason.SPARE);
        put(reasons, nomination.members(Part.DEAD), Reason.DEAD);
        put(reasons, nomination.members(Part.SILENT), Reason.UNRETURNED);
        put(reasons, nomination.members(Part.AHEAD), Reason.AHEAD);
        return new HigherIds(reasons).except((node, reason) -> node.compareTo(event.subject()) <= 0);
    }

    private static void put(Map<Uid, Reason> reasons, Collection<Uid> nodes, Reason reason) {
        nodes.forEach(node -> reasons.put(node, reason));
    }

    /** Accounts for dead nodes that the auction had already dropped, and that the nomination therefore omits. */
    public HigherIds withDead(Collection<Uid> dead) {
        Map<Uid, Reason> known = new TreeMap<>(reasons);
        dead.forEach(node -> known.replace(node, Reason.OUTSIDE_AUCTION, Reason.DEAD));
        return new HigherIds(known);
    }

    /** Leaves out the nodes that another sentence accounts for. */
    public HigherIds except(BiPredicate<Uid, Reason> explained) {
        return new HigherIds(reasons.entrySet().stream()
                .filter(entry -> !explained.test(entry.getKey(), entry.getValue()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    /** Returns whether the nodes lost for several different reasons, which makes a long sentence. */
    public boolean isMixed() {
        return reasons.values().stream().distinct().count() > 1;
    }

    /** Returns a sentence such as "ember has a higher ID but was not in this auction.", or an empty string. */
    public String sentence(Function<Uid, String> names) {
        Map<Reason, List<Uid>> groups = reasons.keySet().stream()
                .collect(Collectors.groupingBy(reasons::get, TreeMap::new, Collectors.toList()));
        boolean mixed = isMixed();
        String clauses = groups.entrySet().stream()
                .map(group -> clause(group.getValue(), group.getKey(), mixed, names))
                .collect(Collectors.joining("; "));
        return clauses.isEmpty() ? "" : (mixed ? "Of the higher IDs, " : "") + clauses + ".";
    }

    private static String clause(List<Uid> nodes, Reason reason, boolean brief, Function<Uid, String> names) {
        String several = brief ? "several" : "Several";
        String subject = nodes.size() > NAMED_MAX
                ? (reason.isCountable() ? Integer.toString(nodes.size()) : several) + " nodes"
                : nodes.stream().map(names).collect(Collectors.joining(" and "));
        return nodes.size() == 1
                ? subject + (brief ? " " : " has a higher ID but ") + reason.ofOne
                : subject + (brief ? " " : " have higher IDs but ") + reason.ofMany;
    }
}
