package org.gavel.protocol.host.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store detects files that somebody has replaced, and never mistakes a crash for that. */
@Timeout(120)
class StoreIntegrityTest {
    private static final long GROUP = 7;
    private static final Fsync UNFORCED = (path, channel, withLength) -> {};

    @TempDir
    Path folder;

    private CompletableFuture<IOException> failure;

    private FileStore open(Path data, Fsync disk) throws IOException {
        failure = new CompletableFuture<>();
        Checkpoint checkpoint = Checkpoint.open(data, List.of(), disk);
        return FileStore.open(data.resolve("log"), checkpoint, disk, Runnable::run, damage -> {}, failure::complete);
    }

    /** Stores an entry, and returns whether it was acknowledged. */
    private boolean bid(FileStore store, long index) {
        CompletableFuture<Boolean> stored = new CompletableFuture<>();
        store.storeEntries(GROUP, index, List.of(new byte[] {1, (byte) index}), () -> stored.complete(true));
        CompletableFuture.anyOf(stored, failure).join();
        return stored.isDone();
    }

    @Test
    void shouldRetryARenameAndForceTheFileAfterwards() throws IOException {
        WindowsDisk disk = new WindowsDisk(3);
        try (FileStore store = open(folder, disk)) {
            assertThat(bid(store, 1)).isTrue();
        }
        assertThat(failure).isNotDone();
        disk.events().clear();
        Journal.create(folder.resolve("group-8.log"), 1, disk).close();
        assertThat(disk.events()).endsWith("move group-8.log", "force group-8.log");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStopAcknowledgingOnceAnOpenLogIsOverwritten(boolean busy) throws IOException {
        Path log = folder.resolve("log/group-7.log");
        byte[] backup;
        try (FileStore store = open(folder, UNFORCED)) {
            bid(store, 1);
            backup = Files.readAllBytes(log);
            bid(store, 2);
        }
        AtomicBoolean acknowledged = new AtomicBoolean();
        try (FileStore store = open(folder, UNFORCED)) {
            Files.write(log, backup);
            for (long index = 3; busy && bid(store, index); ) {
                index++;
            }
            assertThat(failure.join())
                    .isInstanceOf(StoreReplacedException.class)
                    .hasMessageContaining("group-7.log");
            store.storeFact("late", "1", () -> acknowledged.set(true));
        }
        assertThat(acknowledged).isFalse();
    }

    /** The store is still open, as after a kill, and its files are copied in the state that a kill would leave. */
    @Test
    void shouldRefuseLogsFromEarlierInTheSameRun() throws IOException {
        Path restored = Files.createDirectories(folder.resolve("restored/log")).getParent();
        try (FileStore store = open(folder, UNFORCED)) {
            Files.copy(folder.resolve("log/node.log"), restored.resolve("log/node.log"));
            Path before = checkpointFile();
            bid(store, 1);
            awaitGone(before);
            Files.createFile(restored.resolve(checkpointFile().getFileName()));
        }
        assertThatThrownBy(() -> open(restored, UNFORCED)).isInstanceOf(StoreReplacedException.class);
    }

    @Test
    void shouldSetAsideALogThatHasLostItsEnd() throws IOException {
        Path logs = folder.resolve("log");
        byte[] beginning;
        try (FileStore store = open(folder, UNFORCED)) {
            bid(store, 1);
            beginning = Files.readAllBytes(logs.resolve("group-7.log"));
            bid(store, 2);
        }
        assertThat(StoreContents.read(logs).isWhole(GROUP)).isTrue();
        Files.write(logs.resolve("group-7.log"), beginning);
        assertThat(StoreContents.read(logs).isWhole(GROUP)).isFalse();

        try (FileStore store = open(folder, UNFORCED)) {
            assertThat(store.recover(GROUP)).isEmpty();
        }

        StoreContents afterwards = StoreContents.read(logs);
        assertThat(afterwards.isWhole(GROUP)).isFalse();
        assertThat(afterwards.store().recover(GROUP).orElseThrow().entries()).hasSize(1);
    }

    @Test
    void shouldNotTakeARewrittenLogForOneThatHasLostItsEnd() throws IOException {
        boolean cut = true;
        for (int steps = 0; cut; steps++) {
            Path data = Files.createDirectory(folder.resolve("cut-" + steps));
            try (FileStore store = open(data, UNFORCED)) {
                for (int index = 1; index <= 5; index++) {
                    bid(store, index);
                }
            }
            PowerCut disk = new PowerCut(steps);
            try (FileStore store = open(data, disk)) {
                store.purge(Set.of(GROUP), () -> {});
            } catch (IOException e) {
                assertThat(e).hasMessage("power cut");
            }
            cut = disk.happened;
            if (cut && disk.forcedFacts != null) {
                Files.write(data.resolve("log/node.log"), disk.forcedFacts);
            }
            try (FileStore store = open(data, UNFORCED)) {
                assertThat(store.recover(GROUP).orElseThrow().entries()).hasSize(5);
            }
        }
    }

    @Test
    void shouldRefuseTheLogsOfAnotherStore() throws IOException {
        Path other = Files.createDirectory(folder.resolve("other"));
        open(folder, UNFORCED).close();
        open(other, UNFORCED).close();
        open(other, UNFORCED).close();
        Files.write(folder.resolve("log/node.log"), Files.readAllBytes(other.resolve("log/node.log")));
        assertThatThrownBy(() -> open(folder, UNFORCED)).isInstanceOf(StoreReplacedException.class);
    }

    @Test
    void shouldKeepItsCountWhenTheFactsAreRewritten() throws IOException {
        String large = "x".repeat(1 << 20);
        CompletableFuture<Void> rewritten = new CompletableFuture<>();
        Fsync crashAfterRewrite = new Fsync() {
            private int factFiles;

            @Override
            public void force(Path path, FileChannel channel, boolean withLength) throws IOException {
                if (factFiles == 2) {
                    rewritten.complete(null);
                    throw new IOException("crash");
                }
            }

            @Override
            public void move(Path from, Path to) throws IOException {
                Fsync.super.move(from, to);
                factFiles += to.endsWith(FileStore.FACTS_FILE) ? 1 : 0;
            }
        };
        try (FileStore store = open(folder, crashAfterRewrite)) {
            for (long bytes = 0; bytes <= FileStore.REWRITE_BYTES; bytes += large.length()) {
                store.storeFact("large", large, () -> {});
            }
            rewritten.join();
        }
        try (FileStore again = open(folder, UNFORCED)) {
            assertThat(again.fact("large")).contains(large);
        }
    }

    /** Cuts the power at each fsync and rename in turn, in a first run, a second run and a run without node.log. */
    @Test
    void shouldOpenAfterAPowerCutAtAnyStep() throws IOException {
        boolean cut = true;
        int steps = 0;
        for (; cut; steps++) {
            Path data = Files.createDirectory(folder.resolve("cut-" + steps));
            PowerCut disk = new PowerCut(steps);
            for (int run = 0; run < 3 && !disk.happened; run++) {
                if (run == 2) {
                    Files.delete(data.resolve("log/node.log"));
                }
                try (FileStore store = open(data, disk)) {
                    bid(store, run + 1);
                } catch (IOException e) {
                    assertThat(e).hasMessage("power cut");
                }
            }
            cut = disk.happened;
            Path facts = data.resolve("log/node.log");
            if (cut && disk.forcedFacts != null && Files.exists(facts)) {
                Files.write(facts, disk.forcedFacts);
            }
            open(data, UNFORCED).close();
            assertThat(failure).isNotDone();
        }
        assertThat(steps).isGreaterThan(30);
    }

    /** Fails from a given step on. Every rename survives, but node.log keeps only its fsynced bytes. */
    private static final class PowerCut implements Fsync {
        private int stepsLeft;
        private boolean happened;
        private byte[] forcedFacts;

        PowerCut(int steps) {
            stepsLeft = steps;
        }

        private void step() throws IOException {
            happened |= stepsLeft-- == 0;
            if (happened) {
                throw new IOException("power cut");
            }
        }

        @Override
        public void force(Path path, FileChannel channel, boolean withLength) throws IOException {
            step();
            if (path.endsWith("node.log") || path.endsWith("node.log.new")) {
                forcedFacts = Files.readAllBytes(path);
            }
        }

        @Override
        public void move(Path from, Path to) throws IOException {
            step();
            Fsync.super.move(from, to);
        }
    }

    private Path checkpointFile() throws IOException {
        return Checkpoint.open(folder, List.of(), UNFORCED).file();
    }

    private static void awaitGone(Path file) {
        Eventually.USUALLY.holds(file + " is deleted", () -> !Files.exists(file));
    }
}
