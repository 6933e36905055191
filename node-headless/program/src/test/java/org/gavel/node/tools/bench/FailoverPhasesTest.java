package org.gavel.node.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.junit.jupiter.api.Test;

class FailoverPhasesTest {
    private static final long AUCTION = 7;
    private final List<TraceEvent> events = List.of(
            event(900, 2, AUCTION, TraceKind.STARTED),
            event(1_005, 1, AUCTION, TraceKind.STARTED),
            event(1_010, 2, AUCTION, TraceKind.STARTED),
            event(1_015, 2, AUCTION, TraceKind.CANDIDATE),
            event(1_020, 2, AUCTION, TraceKind.STARTED),
            event(1_030, 2, AUCTION, TraceKind.CANDIDATE),
            event(1_060, 2, AUCTION, TraceKind.SERVING),
            event(1_070, 3, Links.RING_GROUP, TraceKind.SERVING));

    @Test
    void shouldFollowTheWinnerAndCountFailedAttemptsAsElection() {
        assertThat(FailoverPhases.of(events, 1_000, 1_100)).contains(new FailoverPhases(5, 25, 30, 40));
    }

    @Test
    void shouldNotGuessWhenEventsAreMissing() {
        assertThat(FailoverPhases.of(events, 1_000, 1_050)).isEmpty();
        assertThat(FailoverPhases.of(events, 1_025, 1_100)).isEmpty();
        assertThat(FailoverPhases.of(events, 1_040, 1_100)).isEmpty();
    }

    private static TraceEvent event(long atMs, long node, long group, TraceKind kind) {
        return TraceEvent.of(atMs, new Uid(node), "election", kind.word(), group, Uid.NOBODY, "");
    }
}
