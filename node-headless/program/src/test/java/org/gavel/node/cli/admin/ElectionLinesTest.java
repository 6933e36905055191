package org.gavel.node.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.gavel.node.cli.Program;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.explain.ElectionMessage;
import org.gavel.protocol.explain.ElectionMessages;
import org.gavel.protocol.explain.FailoverTime;
import org.gavel.protocol.explain.HigherIds;
import org.gavel.protocol.explain.NodeNameIndex;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.RecordingLines;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.Succession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the text that {@code explain} prints, and the JSON that docs/reference/commands.md describes. */
class ElectionLinesTest {
    private static final Uid AMBER = new Uid(5_000);
    private static final Uid FJORD = new Uid(4_000);
    private static final long LAMP = 77;
    private static final long AT_MS = 1_800_000_001_500L;
    private static final LocalDate DAY = LocalDate.of(2027, 1, 15);

    private final NodeNameIndex names = new NodeNameIndex();
    private final ElectionLines lines = new ElectionLines(names, ZoneOffset.UTC);
    private final ElectionAccount account = account(false);
    private final TraceEvent dead = TraceEvent.ofMessage(
            AT_MS - 1_500,
            FJORD,
            "heartbeat",
            "dead",
            Links.NODE_GROUP,
            AMBER,
            "amber(1388) is dead",
            Uid.NOBODY,
            0,
            "amber");

    ElectionLinesTest() {
        names.learn(dead);
        names.learn(FJORD, "fjord");
        names.learnAuction(LAMP, "lamp-1");
    }

    private static ElectionAccount account(boolean shutDown) {
        return new ElectionAccount(
                LAMP,
                LAMP,
                2,
                FJORD,
                AMBER,
                1,
                Cause.ENDED,
                AT_MS - 1_500,
                AT_MS,
                1_500,
                new Succession.Phases(1_431, 21, 48),
                new FailoverTime(120, 1_380, 51, 21, 48, false, false),
                List.of(FJORD, new Uid(3_000)),
                new ElectionMessages(
                        Map.of(),
                        Collections.nCopies(
                                6, ElectionMessage.missing(ElectionMessage.Kind.TOKEN, 2, FJORD, FJORD, AMBER)),
                        true),
                1,
                0,
                false,
                false,
                shutDown,
                null,
                null,
                HigherIds.NONE);
    }

    @Test
    void shouldPrintAnElectionInOneLineWithItsEventsBelow() {
        assertThat(lines.text(account, List.of(dead), DAY))
                .containsExactly(
                        "08:00:01  amber crashed. fjord (0fa0) took over lamp-1 in 120 ms (highest ID of 2 candidates, 6 messages). No bids lost.",
                        "  The phases: suspicion 51 ms, election 21 ms, promises and log 48 ms. amber was last heard 1.4 s before the first suspicion.",
                        "    +0.000 s  L0      fjord     amber(1388) is dead");
        assertThat(lines.text(account, List.of(), DAY.plusDays(1)))
                .as("of another day")
                .singleElement()
                .asString()
                .startsWith("2027-01-15 08:00:01  amber crashed");
    }

    @Test
    void shouldSpeakOfNoSuspicionAfterAShutdown() {
        assertThat(lines.text(account(true), List.of(dead), DAY))
                .contains("  The phases: notice 51 ms, election 21 ms, promises and log 48 ms.");
    }

    @Test
    void shouldExplainARecordingWithoutACluster(@TempDir Path folder) throws IOException {
        TraceEvent serving = TraceEvent.of(AT_MS, FJORD, "replication", "serving", Links.RING_GROUP, FJORD, "serves")
                .with(LAMP, 2, 8, null);
        Path file = Files.writeString(
                folder.resolve("trace.jsonl"),
                RecordingLines.head("hall") + "\n" + RecordingLines.of(AT_MS, dead) + "\n"
                        + RecordingLines.of(AT_MS, serving) + "\n");
        Program program = new Program();

        assertThat(program.run("explain", "ring", "--json", "--file", file.toString()))
                .isZero();
        assertThat(program.out)
                .singleElement()
                .asString()
                .contains("\"of\":\"ring\"")
                .contains("\"leader\":\"0000000000000fa0\"");
        assertThat(program.run("explain", "lamp-1", "--file", file.toString())).isZero();
        assertThat(program.run("explain", "--file", folder.resolve("none.jsonl").toString()))
                .isEqualTo(2);
        assertThat(program.run("explain", "--watch", "--file", file.toString())).isEqualTo(2);
        assertThat(program.err).hasSize(3).first().isEqualTo("the recording contains no election of lamp-1");
        assertThat(program.err.get(1)).contains("none.jsonl", "no such file");
        assertThat(program.opened).as("no cluster was asked").isNull();
    }

    @Test
    void shouldPrintTheSameFactsAsJson() {
        JsonObject json =
                JsonParser.parseString(lines.json(account, List.of(dead))).getAsJsonObject();

        assertThat(json.keySet())
                .containsExactly(
                        "atMs",
                        "sinceMs",
                        "of",
                        "group",
                        "epoch",
                        "leader",
                        "leaderName",
                        "former",
                        "formerName",
                        "cause",
                        "candidates",
                        "higher",
                        "messages",
                        "allMessages",
                        "rounds",
                        "lost",
                        "sentence",
                        "durationMs",
                        "failoverMs",
                        "failoverAtLeast",
                        "lastHeardMs",
                        "phases",
                        "events");
        assertThat(json.get("leader").getAsString()).isEqualTo("0000000000000fa0");
        assertThat(json.get("of").getAsString()).isEqualTo("lamp-1");
        assertThat(json.get("cause").getAsString()).isEqualTo("ended");
        assertThat(List.of("durationMs", "failoverMs", "lastHeardMs"))
                .map(field -> json.get(field).getAsLong())
                .containsExactly(1_500L, 120L, 1_380L);
        assertThat(json.getAsJsonArray("events")).singleElement().satisfies(e -> assertThat(
                        e.getAsJsonObject().get("node").getAsString())
                .isEqualTo("0000000000000fa0"));
    }
}
