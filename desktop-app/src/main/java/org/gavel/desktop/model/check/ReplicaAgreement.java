package org.gavel.desktop.model.check;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.feed.AuctionLog;
import org.gavel.desktop.model.NodeView;
import org.gavel.protocol.identity.Uid;

/**
 * Compares the log tails in the replicas' statuses with a reference. An epoch has one leader, so two logs that have an
 * entry of the same epoch at one index are equal up to it.
 */
final class ReplicaAgreement {
    private static final Pattern TAIL_ENTRY = Pattern.compile("(\\d{1,18})\\.(\\d{1,18})([+-])");

    private record Held(long epoch, long index, boolean committed) {}

    private final Map<Long, Long> epochByIndex = new HashMap<>();
    private final String source;
    private final Map<Uid, Long> agreedUpTo = new HashMap<>();
    private final Map<Uid, String> conflicts = new LinkedHashMap<>();

    /** Takes a log that was read as the reference. */
    ReplicaAgreement(AuctionLog log, String holder) {
        source = holder;
        log.lines()
                .forEach(line ->
                        epochByIndex.put(line.entry().index(), line.entry().epoch()));
    }

    /** Takes the committed tail of a replica as the reference. */
    ReplicaAgreement(NodeView replica) {
        source = replica.name();
        tail(replica).filter(Held::committed).forEach(held -> epochByIndex.put(held.index(), held.epoch()));
    }

    /** An old status is evidence too, because a committed entry never changes. */
    void absorb(List<NodeView> replicas) {
        replicas.forEach(replica -> tail(replica).forEach(held -> compare(replica, held)));
    }

    private void compare(NodeView replica, Held held) {
        Long epoch = epochByIndex.get(held.index());
        if (epoch != null && epoch == held.epoch()) {
            agreedUpTo.merge(replica.uid(), held.index(), Math::max);
        } else if (epoch != null && held.committed()) {
            conflicts.putIfAbsent(
                    replica.uid(),
                    "The replicas disagree on entry " + held.index() + ": " + replica.name()
                            + " committed one from epoch " + held.epoch() + ", and " + source + " one from epoch "
                            + epoch + ".");
        }
    }

    private static Stream<Held> tail(NodeView replica) {
        return Stream.ofNullable(replica.status().auction().tail())
                .flatMap(List::stream)
                .map(TAIL_ENTRY::matcher)
                .filter(Matcher::matches)
                .map(entry -> new Held(
                        Long.parseLong(entry.group(1)),
                        Long.parseLong(entry.group(2)),
                        entry.group(3).equals("+")));
    }

    long agreedUpTo(NodeView replica) {
        return agreedUpTo.getOrDefault(replica.uid(), 0L);
    }

    /** @param neededIndex a replica counts only if it agrees at least up to this entry */
    void judge(List<NodeView> responding, long neededIndex, CheckFindings findings) {
        conflicts.values().stream().findFirst().ifPresent(findings::failed);
        List<NodeView> agreeing = responding.stream()
                .filter(replica -> agreedUpTo(replica) >= neededIndex)
                .toList();
        if (conflicts.isEmpty() && agreeing.size() > 1) {
            long index = agreeing.stream().mapToLong(this::agreedUpTo).min().orElseThrow();
            findings.passed("The replicas " + names(agreeing) + " agree up to entry " + index + ".");
        } else if (conflicts.isEmpty()) {
            findings.unchecked("whether the replicas agree, because fewer than two could be compared.");
        }
        List<NodeView> others = responding.stream()
                .filter(replica -> !agreeing.contains(replica) && !conflicts.containsKey(replica.uid()))
                .toList();
        if (!others.isEmpty()) {
            findings.unchecked(
                    names(others) + ", whose reports do not confirm the log up to entry " + neededIndex + ".");
        }
    }

    private static String names(List<NodeView> nodes) {
        return nodes.stream().map(NodeView::name).sorted().collect(Collectors.joining(", "));
    }
}
