package org.gavel.protocol.host.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gavel.protocol.host.Store;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a store starts over atomically, and keeps every log that it sets aside. */
class StartOverTest {
    private static final Fsync UNFORCED = (path, channel, withLength) -> {};

    @TempDir
    Path folder;

    private static FileStore open(Path data, Fsync disk) throws IOException {
        Checkpoint checkpoint = Checkpoint.open(data, List.of(), disk);
        return FileStore.open(data.resolve("log"), checkpoint, disk, Runnable::run, Assertions::fail, failure -> {});
    }

    private static void write(Store store, String text, long... groups) {
        store.storeFact(text, "yes", () -> {});
        for (long group : groups) {
            store.storeEntries(group, 1, List.of((text + group).getBytes(UTF_8)), () -> {});
        }
    }

    private static String text(Store.Recovered log) {
        return new String(log.entries().get(0), UTF_8);
    }

    private static List<String> setAside(Path data) throws IOException {
        return StoreContents.readSetAside(data.resolve("log")).stream()
                .map(kept -> text(kept.log()))
                .toList();
    }

    private static void assertHolds(Store store, boolean isNew) {
        assertThat(store.fact("new").isPresent()).isEqualTo(isNew);
        assertThat(store.fact("old").isPresent()).isEqualTo(!isNew);
        assertThat(store.recover(1).map(StartOverTest::text)).contains(isNew ? "new1" : "old1");
        assertThat(store.recover(2).isPresent()).isEqualTo(!isNew);
        assertThat(store.recover(3).isPresent()).isEqualTo(isNew);
    }

    @Test
    void shouldHaveTheOldOrTheNewContentAfterACrashAtAnyStep() throws IOException {
        crashAtEveryStep(true);
    }

    @Test
    void shouldDoTheSameWhereDirectoriesCannotBeFsynced() throws IOException {
        crashAtEveryStep(false);
    }

    private void crashAtEveryStep(boolean forcesDirectories) throws IOException {
        int steps = 0;
        for (boolean crashed = true; crashed; steps++) {
            Path data = Files.createDirectory(folder.resolve("crash-" + steps));
            try (FileStore store = open(data, UNFORCED)) {
                write(store, "old", 1, 2);
            }
            Crash disk = new Crash(steps, forcesDirectories);
            AtomicBoolean acknowledged = new AtomicBoolean();
            try {
                try (FileStore store = open(data, disk)) {
                    store.startOver(next -> write(next, "new", 1, 3), () -> acknowledged.set(true));
                    store.drop(2, () -> {});
                }
                if (!disk.happened) {
                    open(data, disk).close();
                }
            } catch (IOException e) {
                assertThat(e).hasMessage("crash");
            }
            crashed = disk.happened;
            assertOldOrNew(data, acknowledged.get());
        }
        assertThat(steps).isGreaterThan(25);
    }

    private static void assertOldOrNew(Path data, boolean acknowledged) throws IOException {
        Path logs = data.resolve("log");
        StoreCheck check = StoreCheck.of(logs);
        assertThat(check.logs()).hasSize(3).allMatch(log -> log.verdict().isIntact());
        assertThat(check.checkpoint()).isEqualTo(Checkpoint.Relation.ADMITS);
        boolean isNew = acknowledged || check.facts().fact("new").isPresent();
        List<String> former = isNew ? List.of("old1", "old2") : List.of();
        assertHolds(StoreContents.read(logs).store(), isNew);
        assertThat(setAside(data)).containsExactlyInAnyOrderElementsOf(former);

        try (FileStore store = open(data, UNFORCED)) {
            assertHolds(store, isNew);
            assertThat(store.readSetAside().stream().map(kept -> text(kept.log())))
                    .containsExactlyInAnyOrderElementsOf(former);
            store.deleteSetAside();
        }
        assertThat(logs.toFile().list())
                .containsExactlyInAnyOrder("node.log", "group-1.log", isNew ? "group-3.log" : "group-2.log");
    }

    @Test
    void shouldKeepTwoDamagedLogsOfTheSameTimeAndSkipAnUnreadableOne() throws IOException {
        Path log = folder.resolve("log/group-1.log");
        for (String text : List.of("first", "second")) {
            try (FileStore store = open(folder, UNFORCED)) {
                write(store, text, 1);
            }
            Files.setLastModifiedTime(log, FileTime.fromMillis(5_000));
            LeftoverFiles.setAsideDamaged(log, UNFORCED);
        }
        Files.writeString(folder.resolve("log/group-2.log.damaged-1"), "Nothing here is readable.");

        assertThat(setAside(folder)).containsExactly("first1", "second1");
    }

    @Test
    void shouldKeepTwoReplacedLogsWhoseUncommittedEntriesDiffer() throws IOException {
        try (FileStore store = open(folder, UNFORCED)) {
            for (String text : List.of("first", "second")) {
                write(store, text, 1);
                store.setAside(1, 0xa, () -> {});
            }
        }
        assertThat(setAside(folder)).containsExactlyInAnyOrder("first1", "second1");
    }

    /** Fails every fsync and rename from a given one on. */
    private static final class Crash implements Fsync {
        private final boolean forcesDirectories;
        private int stepsLeft;
        private boolean happened;

        Crash(int steps, boolean forcesDirectories) {
            stepsLeft = steps;
            this.forcesDirectories = forcesDirectories;
        }

        private void step() throws IOException {
            happened |= stepsLeft-- == 0;
            if (happened) {
                throw new IOException("crash");
            }
        }

        @Override
        public void force(Path path, FileChannel channel, boolean withLength) throws IOException {
            step();
        }

        @Override
        public void move(Path from, Path to) throws IOException {
            step();
            Fsync.super.move(from, to);
        }

        @Override
        public boolean canForce(Path directory) {
            return forcesDirectories && Fsync.super.canForce(directory);
        }
    }
}
