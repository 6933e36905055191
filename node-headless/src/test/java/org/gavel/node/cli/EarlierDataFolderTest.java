package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.GZIPInputStream;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens the logs that one of five nodes of commit be0d8d2 wrote. They hold a finished live sale, a finished single
 * auction and the start of a second sale. In the fixture, zeroes replace the machine's ID, with checksums to match, and
 * {@code results.jsonl} is what that version printed for {@code results --json}.
 */
class EarlierDataFolderTest {
    private static final Uid NODE = Uid.parseHex("f5c4de0ea28aeea7");
    private static final long RING = 1;

    @TempDir
    Path folder;

    @Test
    void shouldShowTheResultsAndBillsOfAnEarlierVersionFromOneNode() throws IOException {
        Program program = new Program();
        program.opener = new SimulatedHouse(startOnTheEarlierLogs(), () -> true)::open;

        assertThat(program.run("results", "--json")).as("%s", program.err).isZero();
        List<JsonObject> results = parse(program.out);
        results.forEach(result -> List.of("paddle", "currency").forEach(result::remove));
        try (InputStream earlier = fixture("results.jsonl")) {
            List<String> lines = new String(earlier.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            assertThat(results).hasSize(3).containsExactlyInAnyOrderElementsOf(parse(lines));
        }

        program.out.clear();
        assertThat(program.run("checkout", "47", "--json")).isZero();
        assertThat(program.out).singleElement().asString().contains("Anna Berger", "EUR", "\"owedCents\":10125");
    }

    /** Reads the files with the real store, and gives their contents to a simulated node. */
    private World startOnTheEarlierLogs() throws IOException {
        for (String file : List.of("node.log", "group-1.log")) {
            try (InputStream in = new GZIPInputStream(fixture(file + ".gz"))) {
                Files.copy(in, folder.resolve(file));
            }
        }
        World world = new World(1, WorldSettings.DEFAULTS.withLasting(true));
        SimulatedNode node = world.startNode(NODE);
        AtomicBoolean stored = new AtomicBoolean();
        try (FileStore files = FileStore.open(folder, Runnable::run, Assertions::fail, Assertions::fail)) {
            Store.Recovered ring = files.recover(RING).orElseThrow();
            Store disk = node.host().store();
            Runnable done = () -> {};
            disk.storeFact("ring", files.fact("ring").orElseThrow(), done);
            disk.storePromise(RING, ring.promisedEpoch(), ring.logId(), done);
            disk.storeSnapshot(RING, ring.snapshotIndex(), ring.snapshot(), done);
            disk.storeEntries(RING, ring.firstIndex(), ring.entries(), done);
            disk.storeCommitted(RING, ring.committedIndex());
            disk.storeFact("life", files.fact("life").orElseThrow(), () -> stored.set(true));
        }
        assertThat(world.runUntil(stored::get, 100)).isTrue();
        node.kill();
        world.restart(node, true, true);
        return world;
    }

    private static InputStream fixture(String name) {
        return EarlierDataFolderTest.class.getResourceAsStream("be0d8d2/" + name);
    }

    private static List<JsonObject> parse(List<String> lines) {
        return lines.stream()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .toList();
    }
}
