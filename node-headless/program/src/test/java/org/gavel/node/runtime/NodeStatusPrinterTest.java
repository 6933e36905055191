package org.gavel.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gavel.node.server.context.NodeSummary;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.ElectionCause;
import org.gavel.protocol.wire.ElectionRecord;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Finding;
import org.gavel.protocol.wire.Succession;
import org.junit.jupiter.api.Test;

/** Checks the status lines that a user sees after starting nodes in four terminals. */
class NodeStatusPrinterTest {
    private static final List<String> FOUR = List.of("amber", "birch", "cedar", "dune");

    private final NodeStatusPrinter news = new NodeStatusPrinter();
    private final List<String> lines = new ArrayList<>();

    /** Presents the same state in two consecutive polls. */
    private void stands(
            List<String> members,
            List<String> missing,
            int foundersMissing,
            String manager,
            Duty duty,
            String auction) {
        for (int look = 0; look < 2; look++) {
            news.line(new NodeSummary(members, missing, foundersMissing, manager, duty, auction, ""))
                    .ifPresent(lines::add);
        }
    }

    @Test
    void shouldSayEachChangeInOneLineAndNothingTwice() {
        stands(List.of(), List.of(), 0, "", Duty.IDLE, "");
        stands(FOUR.subList(0, 1), List.of(), 2, "amber", Duty.INM, "");
        stands(FOUR, List.of(), 0, "dune", Duty.IDLE, "");
        stands(FOUR, List.of(), 0, "dune", Duty.IDLE, "");
        stands(FOUR, List.of(), 0, "dune", Duty.FOLLOWER, "lamp-1");
        stands(FOUR, List.of(), 0, "dune", Duty.ACTIVE, "lamp-1");
        stands(FOUR, List.of("cedar", "dune"), 0, "", Duty.ACTIVE, "lamp-1");

        assertThat(lines)
                .containsExactly(
                        "looking for other nodes",
                        "1 member; 2 more needed to form the cluster; this node is the manager",
                        "4 members; this node is idle; the manager is dune",
                        "this node is a follower of lamp-1",
                        "this node is the auctioneer of lamp-1",
                        "2 of 4 members reachable; waiting for cedar, dune");
    }

    /** Every node reports an election in the same words, as far as it saw the election. */
    @Test
    void shouldReportAnElectionWithoutRepeatingItsResult() {
        Uid amber = new Uid(3_000);
        Uid dune = new Uid(2_000);
        news.names().learn(dune, "dune");
        stands(FOUR, List.of(), 0, "amber", Duty.IDLE, "");
        lines.clear();
        news.onTraceEvent(
                TraceEvent.of(500, dune, "replication", "led", Links.RING_GROUP, amber, "knows that amber serves")
                        .with(9, 1, 0, null));

        news.onTraceEvent(TraceEvent.ofMessage(
                1_000,
                dune,
                "heartbeat",
                "dead",
                Links.NODE_GROUP,
                amber,
                "amber is dead" + TraceEvent.KNOWN_ENDED,
                Uid.NOBODY,
                0,
                "amber"));
        Finding crash = new Finding(FailureCause.PORT_UNREACHABLE, true, true);
        Succession record = new Succession(
                2,
                dune,
                amber,
                1,
                7,
                new ElectionRecord(
                        new ElectionCause(ElectionCause.Kind.FAILED, amber, 1, dune, crash, 10, 510),
                        Map.of(dune, ElectionRecord.Part.CANDIDATE)),
                new Succession.Effort(1, 1, false, false),
                new Succession.Phases(70, 20, 10),
                40,
                Succession.Occasion.NONE,
                null);
        news.onTraceEvent(TraceEvent.of(1_100, dune, "replication", "serving", Links.RING_GROUP, dune, "serves")
                .with(9, 2, 8, null)
                .with(record, 0));
        assertThat(news.elections(1_200)).as("tokens may still go round").isEmpty();
        lines.addAll(news.elections(2_000));
        stands(FOUR, List.of(), 0, "dune", Duty.IDLE, "");

        assertThat(lines).containsExactly("amber crashed. dune (07d0) took over as manager in 40 ms (only candidate).");
    }

    @Test
    void shouldReportTheDatabaseAndAMismatchOnce() {
        Uid self = new Uid(2_000);
        news.onTraceEvent(TraceEvent.of(1, self, "ring", "catalogue-down", Links.RING_GROUP, Uid.NOBODY, "fails: x"));
        news.onTraceEvent(TraceEvent.of(2, self, "ring", "catalogue-up", Links.RING_GROUP, Uid.NOBODY, "is back"));

        assertThat(news.catalogue("")).containsExactly("this node fails: x", "this node is back");
        assertThat(news.catalogue("no --catalogue")).containsExactly("no --catalogue");
        assertThat(news.catalogue("no --catalogue")).isEmpty();
    }

    @Test
    void shouldNotReportTransientStates() {
        for (int look = 0; look < 10; look++) {
            news.line(new NodeSummary(FOUR, List.of(), 0, FOUR.get(look % 4), Duty.IDLE, "", ""))
                    .ifPresent(lines::add);
        }

        assertThat(lines).isEmpty();
    }
}
