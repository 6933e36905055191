package org.gavel.protocol.explain;

import java.util.List;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceKind;

/** Corrects a nominee's list of candidates, which may be older than what the other members know of themselves. */
public final class Nominations {
    private Nominations() {}

    /**
     * Returns the nomination with those nodes as relays that forwarded the nominee's token although their own IDs are
     * higher. A candidate would have discarded it.
     *
     * @param nominated the nomination, or null
     * @param election the events of the nominee's group
     */
    public static TraceEvent corrected(TraceEvent nominated, List<TraceEvent> election) {
        if (nominated == null || nominated.facts().parties() == null) {
            return nominated;
        }
        TraceEvent.Facts facts = nominated.facts();
        List<Uid> relays = election.stream()
                .filter(e -> e.epoch() == facts.epoch() && e.subject().equals(nominated.node()))
                .filter(e -> e.is(TraceKind.TOKEN_PASSED) || e.is(TraceKind.NOMINATED))
                .flatMap(e -> Stream.of(e.node(), e.peer()))
                .filter(node -> node.compareTo(nominated.node()) > 0)
                .filter(facts.parties()::contains)
                .distinct()
                .toList();
        return nominated.with(new TraceEvent.Facts(
                facts.log(),
                facts.epoch(),
                facts.index(),
                facts.parties().stream().filter(node -> !relays.contains(node)).toList(),
                facts.relays() == null
                        ? null
                        : Stream.concat(facts.relays().stream(), relays.stream())
                                .toList(),
                facts.dead()));
    }
}
