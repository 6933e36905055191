package org.gavel.protocol.host.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.host.disk.LogReport.Verdict;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the verdicts that depend on the facts in {@code node.log}. */
@Timeout(120)
class StoreCheckTest {
    private static final long GROUP = 7;
    private static final Fsync UNFORCED = (path, channel, withLength) -> {};

    @TempDir
    Path folder;

    private Path logs() {
        return folder.resolve("log");
    }

    private Path log() {
        return logs().resolve("group-7.log");
    }

    private FileStore open() throws IOException {
        Checkpoint checkpoint = Checkpoint.open(folder, List.of(), UNFORCED);
        return FileStore.open(logs(), checkpoint, UNFORCED, Runnable::run, damage -> {}, Assertions::fail);
    }

    private void storeEntry() throws IOException {
        try (FileStore store = open()) {
            store.storeEntries(GROUP, 1, List.of(new byte[1_000]), () -> {});
        }
    }

    private void appendFact(String key, String value) throws IOException {
        Path file = logs().resolve(FileStore.FACTS_FILE);
        try (Journal journal = Journal.open(file, LogReplay.of(file).reader(), UNFORCED)) {
            journal.append(List.of(JournalChange.fact(key, value)));
        }
    }

    private Verdict verdict(long group) throws IOException {
        return StoreCheck.of(logs()).report(group).orElseThrow().verdict();
    }

    @Test
    void shouldNoticeAnEarlierGenerationThatIsLonger() throws IOException {
        storeEntry();
        byte[] earlier = Files.readAllBytes(log());
        try (FileStore store = open()) {
            store.storeSnapshot(GROUP, 2, new byte[1], () -> {});
            store.purge(Set.of(GROUP), () -> {});
        }
        Files.write(log(), earlier);

        assertThat(verdict(GROUP)).isEqualTo(Verdict.OUTDATED);
        assertThat(StoreCheck.ofFile(log()).verdict()).isEqualTo(Verdict.OUTDATED);
        try (FileStore store = open()) {
            assertThat(store.recover(GROUP)).isEmpty();
            assertThat(store.readSetAside()).hasSize(1);
        }
    }

    @Test
    void shouldReadALengthOfFormat15WhichHasNoChecksum() throws IOException {
        storeEntry();
        long length = StoreCheck.ofFile(log()).bytes();
        appendFact("length-7", Long.toString(length));
        assertThat(verdict(GROUP)).isEqualTo(Verdict.WHOLE);
        appendFact("length-7", Long.toString(length + 1));
        assertThat(verdict(GROUP)).isEqualTo(Verdict.CUT_SHORT);
    }

    @ParameterizedTest
    @CsvSource({
        "length-7,x",
        "length-7,-1",
        "length-7,5 x",
        "length-x,5",
        "checkpoint,x",
        "checkpoint,-3",
        "checkpoint,"
    })
    void shouldCallASenselessFactDamage(String key, String value) throws IOException {
        storeEntry();
        appendFact(key, value);

        assertThat(verdict(FileStore.FACTS)).isEqualTo(Verdict.DAMAGED);
        assertThat(verdict(GROUP)).isEqualTo(Verdict.LEFT_BEHIND);
        try (FileStore store = open()) {
            assertThat(store.recover(GROUP)).isEmpty();
        }
    }

    /** Each opening and closing takes a checkpoint, so the lengths are recorded and withdrawn all the time. */
    @Test
    void shouldRaiseNoFalseAlarmWhileAStoreRewritesAndDeletesItsLogs() throws IOException {
        storeEntry();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            for (int round = 1; round <= 150; round++) {
                try (FileStore store = open()) {
                    store.storeSnapshot(GROUP, round, new byte[1 + 500 * (round % 3)], () -> {});
                    store.purge(Set.of(GROUP), () -> {});
                    store.storePromise(GROUP + round, 1, 1, () -> {});
                } catch (IOException e) {
                    Assertions.fail(e);
                }
            }
        });
        try {
            while (!writer.isDone()) {
                StoreCheck check = StoreCheck.of(logs());
                assertThat(check.logs()).allMatch(log -> log.verdict().isIntact());
                assertThat(check.checkpoint()).isEqualTo(Checkpoint.Relation.ADMITS);
            }
        } finally {
            writer.join();
        }
    }
}
