package org.gavel.protocol.host.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a log which reuses its earlier file neither loses new records nor revives old ones. */
class FileReuseTest {
    private static final Fsync UNFORCED = (path, channel, withLength) -> {};
    private static final int SECTOR_BYTES = 512;
    private static final int OLD_WRITES = 20;

    @TempDir
    Path folder;

    private Path log() {
        return folder.resolve("group-7.log");
    }

    private Path spare() {
        return folder.resolve("group-7.log.spare");
    }

    private static List<JournalChange> entry(String text) {
        return List.of(JournalChange.entries(1, List.of(text.getBytes(ISO_8859_1))));
    }

    private static List<String> readAll(JournalReader reader) throws IOException {
        List<String> texts = new ArrayList<>();
        for (JournalChange change = reader.next(); change != null; change = reader.next()) {
            if (change.kind() == JournalChange.Kind.ENTRIES) {
                texts.add(change.text(0));
            }
        }
        return texts;
    }

    private JournalReader.End end() throws IOException {
        try (JournalReader reader = JournalReader.open(log())) {
            readAll(reader);
            return reader.end();
        }
    }

    /** Returns a log of one write, whose file has held many writes of the same length. */
    private Journal reused() throws IOException {
        Journal journal = Journal.create(log(), 1, UNFORCED);
        journal.rewrite(entry("old"));
        for (int i = 0; i < OLD_WRITES; i++) {
            journal.append(entry("old".repeat(1 + 100 * i)));
        }
        journal.rewriteIntoSpare(entry("mid"));
        journal.rewriteIntoSpare(entry("new"));
        return journal;
    }

    @Test
    void shouldWriteOverTheOldFileAndReadOnlyTheNewRecords() throws IOException {
        try (Journal journal = reused()) {
            long size = Files.size(log());
            journal.append(entry("old"));
            journal.verify();
            assertThat(Files.size(log())).isEqualTo(size).isGreaterThan(100 * journal.length());
        }
        try (JournalReader reader = JournalReader.open(log())) {
            assertThat(readAll(reader)).containsExactly("new", "old");
            assertThat(reader.end()).isEqualTo(JournalReader.End.WHOLE);
        }
    }

    /** The file has been reused before, so any fixed salt would revive the markers of that time. */
    @Test
    void shouldNotTakeTheMarkersOfAnEarlierReuseForDamage() throws IOException {
        try (Journal journal = reused()) {
            journal.append(entry("old".repeat(5_000)));
            journal.append(entry("old"));
            journal.rewriteIntoSpare(entry("mid"));
            journal.rewriteIntoSpare(entry("new"));
        }

        assertThat(end()).isEqualTo(JournalReader.End.WHOLE);
    }

    @Test
    void shouldDetectAnyCorruptionBeforeTheLastWriteAndCallTheLastOneTorn() throws IOException {
        long lastWrite;
        long length;
        try (Journal journal = reused()) {
            lastWrite = journal.length();
            journal.append(entry("last"));
            length = journal.length();
        }
        byte[] whole = Files.readAllBytes(log());
        for (int hit = 0; hit < length; hit++) {
            byte[] damaged = whole.clone();
            damaged[hit] ^= 4;
            Files.write(log(), damaged);
            assertThat(end())
                    .as("hit at %s", hit)
                    .isEqualTo(hit < lastWrite ? JournalReader.End.DAMAGED : JournalReader.End.TORN);
        }
    }

    @Test
    void shouldTellASlowReaderThatItsFileWasReused() throws IOException {
        reused().close();
        byte[] later = Files.readAllBytes(log());
        reused().close();
        try (JournalReader slow = JournalReader.open(log())) {
            Files.write(log(), later);

            assertThatThrownBy(() -> readAll(slow)).hasMessageContaining("rewrote the file");
        }
    }

    @Test
    void shouldLeaveNoOldContentAfterARewriteOrADeletion() throws IOException {
        try (Journal journal = reused()) {
            journal.rewrite(entry("clean"));
            assertThat(spare()).doesNotExist();
            assertThat(Files.readString(log(), ISO_8859_1)).doesNotContain("old", "mid", "new");

            journal.rewriteIntoSpare(entry("again"));
            journal.delete();
        }
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void shouldKeepASpareFileForABusyGroupUntilAPurge() throws Exception {
        try (FileStore store =
                FileStore.open(folder, null, UNFORCED, Runnable::run, Assertions::fail, Assertions::fail)) {
            CompletableFuture<Void> stored = new CompletableFuture<>();
            store.storeEntries(7, 1, List.of(new byte[(int) FileStore.REWRITE_BYTES]), () -> {});
            store.storeSnapshot(7, 1, new byte[1], () -> stored.complete(null));
            stored.get();
            assertThat(spare()).exists();

            store.purge(Set.of(7L), () -> {});
        }
        assertThat(spare()).doesNotExist();
    }

    @Test
    void shouldCompleteAPurgeOnlyWhenNoSpareFileIsLeft() throws Exception {
        try (FileStore store =
                FileStore.open(folder, null, UNFORCED, Runnable::run, Assertions::fail, Assertions::fail)) {
            Files.writeString(spare(), "Another program held this file when its log was deleted.");
            CompletableFuture<Boolean> left = new CompletableFuture<>();

            store.purge(Set.of(), () -> left.complete(Files.exists(spare())));

            assertThat(left.get()).isFalse();
        }
    }

    @Test
    void shouldDeleteWhatAnInterruptedProcessHasLeft() throws IOException {
        Files.writeString(spare(), "Its log was set aside.");
        Files.writeString(folder.resolve("group-7.log.new"), "This was a spare file.");

        FileStore.open(folder, null, Fsync.SYSTEM, Runnable::run, Assertions::fail, Assertions::fail)
                .close();

        assertThat(folder.toFile().list()).containsExactly(FileStore.FACTS_FILE);
    }

    @Test
    void shouldReuseAFileWhereRenamesFailAtFirstAndNeedItClosed() throws IOException {
        WindowsDisk disk = new WindowsDisk(2);
        try (Journal journal = Journal.create(log(), 1, disk)) {
            journal.rewriteIntoSpare(entry("one"));
            journal.rewriteIntoSpare(entry("two"));
        }
        assertThat(disk.events())
                .endsWith("move group-7.log.new", "force group-7.log.new", "move group-7.log", "force group-7.log");
        try (JournalReader reader = JournalReader.open(log())) {
            assertThat(readAll(reader)).containsExactly("two");
        }
    }

    @Test
    void shouldUseANewFileWhileADirectoryHasTheNameOfTheSpareFile() throws IOException {
        try (Journal journal = reused()) {
            Files.delete(spare());
            Files.createDirectories(spare().resolve("in the way"));
            journal.rewriteIntoSpare(entry("one"));
            journal.rewrite(entry("two"));
            journal.rewriteIntoSpare(entry("three"));
        }
        try (JournalReader reader = JournalReader.open(log())) {
            assertThat(readAll(reader)).containsExactly("three");
        }
        try (FileStore store =
                FileStore.open(folder, null, Fsync.SYSTEM, Runnable::run, damage -> {}, Assertions::fail)) {
            assertThat(store.fact("any")).isEmpty();
        }
    }

    @Test
    void shouldUseANewFileIfTheSpareFileCannotBeRenamed() throws IOException {
        Fsync disk = new Fsync() {
            @Override
            public void force(Path path, FileChannel channel, boolean withLength) {}

            @Override
            public void move(Path from, Path to) throws IOException {
                if (from.equals(spare())) {
                    throw new AccessDeniedException(from.toString());
                }
                Fsync.super.move(from, to);
            }
        };
        try (Journal journal = Journal.create(log(), 1, disk)) {
            journal.rewriteIntoSpare(entry("one"));
            journal.rewriteIntoSpare(entry("two"));
        }
        try (JournalReader reader = JournalReader.open(log())) {
            assertThat(readAll(reader)).containsExactly("two");
        }
    }

    @Test
    void shouldUseANewFileIfTheSpareFileCannotBeOpened() throws IOException {
        try (Journal journal = reused()) {
            assertThat(spare().toFile().setReadOnly()).isTrue();
            journal.rewriteIntoSpare(entry("one"));
        }
        try (JournalReader reader = JournalReader.open(log())) {
            assertThat(readAll(reader)).containsExactly("one");
        }
    }

    /** Each process appends and rewrites until the power fails during one of its fsyncs or before a rename. */
    @Test
    void shouldKeepAcknowledgedWritesThroughPowerCuts() throws IOException {
        for (long seed = 1; seed <= 20; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Journal.create(log(), 1, UNFORCED).close();
            List<String> acknowledged = List.of();
            List<String> attempted = List.of();
            for (int process = 0; process < 6; process++) {
                JournalReader reader = JournalReader.open(log());
                try (reader) {
                    List<String> found = readAll(reader);
                    assertThat(reader.end()).as("seed %s", seed).isNotEqualTo(JournalReader.End.DAMAGED);
                    assertThat(found).as("seed %s", seed).isIn(acknowledged, attempted);
                    acknowledged = found;
                }
                LeftoverFiles.deleteTemporary(folder, UNFORCED);
                FailingDisk disk = new FailingDisk(random);
                try (Journal journal = Journal.open(log(), reader, disk)) {
                    for (int write = 0; ; write++) {
                        String text = process + "/" + write + "x".repeat(random.nextInt(3_000));
                        boolean rewrites = random.nextInt(4) == 0;
                        attempted = new ArrayList<>(rewrites ? List.of() : acknowledged);
                        attempted.add(text);
                        disk.remember(rewrites ? spare() : log());
                        if (rewrites) {
                            journal.rewriteIntoSpare(entry(text));
                        } else {
                            journal.append(entry(text));
                        }
                        acknowledged = attempted;
                    }
                } catch (PowerCut cut) {
                    assertThat(log()).exists();
                }
            }
        }
    }

    private static final class PowerCut extends IOException {
        private static final long serialVersionUID = 1;
    }

    /** Loses power after a random number of steps. The write in progress then keeps only some of its sectors. */
    private static final class FailingDisk implements Fsync {
        private final SplittableRandom random;
        private int stepsLeft;
        private byte[] before;

        FailingDisk(SplittableRandom random) {
            this.random = random;
            stepsLeft = 1 + random.nextInt(40);
        }

        /** Records the content of the file that is written next. */
        void remember(Path file) throws IOException {
            before = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
        }

        @Override
        public void force(Path path, FileChannel channel, boolean withLength) throws IOException {
            if (stepsLeft-- == 0) {
                if (before != null) {
                    tear(path);
                }
                throw new PowerCut();
            }
            before = null;
        }

        private void tear(Path file) throws IOException {
            byte[] bytes = Files.readAllBytes(file);
            boolean lost = false;
            for (int i = 0; i < bytes.length; i++) {
                lost = i % SECTOR_BYTES == 0 ? random.nextBoolean() : lost;
                if (lost) {
                    bytes[i] = i < before.length ? before[i] : 0;
                }
            }
            Files.write(file, bytes);
        }

        @Override
        public void move(Path from, Path to) throws IOException {
            if (stepsLeft-- == 0) {
                throw new PowerCut();
            }
            Fsync.super.move(from, to);
        }
    }
}
