package org.gavel.protocol.host.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.zip.CRC32C;
import org.gavel.protocol.host.Store.Recovered;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that acknowledged writes survive crashes, and that corruption is detected. */
class FileStoreTest {
    private static final long GROUP = 7;

    @TempDir
    private Path directory;

    private final BlockingQueue<Runnable> completions = new LinkedBlockingQueue<>();
    private final List<String> damages = new ArrayList<>();

    private FileStore open() throws IOException {
        return FileStore.open(
                directory,
                null,
                Fsync.SYSTEM,
                completions::add,
                damages::add,
                failure -> completions.add(() -> {
                    throw new IllegalStateException(failure);
                }));
    }

    /** Runs completion callbacks until the given write is done. */
    private void await(boolean[] done) throws InterruptedException {
        while (!done[0]) {
            completions.take().run();
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static List<String> texts(Recovered found) {
        return found.entries().stream()
                .map(entry -> new String(entry, StandardCharsets.UTF_8))
                .toList();
    }

    private Path groupFile() {
        return directory.resolve("group-" + GROUP + ".log");
    }

    /** Reads a file to its end and returns the closed reader. */
    private static JournalReader read(Path file) throws IOException {
        try (JournalReader reader = JournalReader.open(file)) {
            while (reader.next() != null) {
                assertThat(reader.end()).isEqualTo(JournalReader.End.WHOLE);
            }
            return reader;
        }
    }

    private void writeTwoBids(FileStore store) throws InterruptedException {
        boolean[] done = new boolean[2];
        store.storeSnapshot(GROUP, 0, bytes("begin"), () -> {});
        store.storePromise(GROUP, 3, 99, () -> {});
        store.storeEntries(GROUP, 1, List.of(bytes("one"), bytes("lost")), () -> done[0] = true);
        await(done);
        store.storeEntries(GROUP, 2, List.of(bytes("two"), bytes("three")), () -> done[1] = true);
        store.storeCommitted(GROUP, 2);
        while (!done[1]) {
            completions.take().run();
        }
    }

    @Test
    void shouldFindWhatWasStored() throws Exception {
        try (FileStore store = open()) {
            store.storeFact("life", "5", () -> {});
            store.storeFact("ring", "x", () -> {});
            store.storeFact("ring", null, () -> {});
            writeTwoBids(store);
        }
        try (FileStore again = open()) {
            Recovered found = again.recover(GROUP).orElseThrow();
            assertThat(texts(found)).containsExactly("one", "two", "three");
            assertThat(found.promisedEpoch()).isEqualTo(3);
            assertThat(found.logId()).isEqualTo(99);
            assertThat(found.committedIndex()).isEqualTo(2);
            assertThat(found.snapshot()).isEqualTo(bytes("begin"));
            assertThat(again.fact("life")).contains("5");
            assertThat(again.fact("ring")).isEmpty();
        }
    }

    @Test
    void shouldDeleteADroppedGroup() throws Exception {
        try (FileStore store = open()) {
            writeTwoBids(store);
            boolean[] done = new boolean[1];
            store.drop(GROUP, () -> done[0] = true);
            await(done);
            assertThat(FileStore.files(directory))
                    .extracting(file -> file.getFileName().toString())
                    .containsExactly("node.log");
        }
        try (FileStore again = open()) {
            assertThat(again.recover(GROUP)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {30 << 10, 100 << 10})
    void shouldGrowAFileInSmallStepsWithOneFsyncForEachWrite(int entryBytes) throws Exception {
        List<Boolean> withLengths = new ArrayList<>();
        JournalChange entry = JournalChange.entries(1, List.of(new byte[entryBytes]));
        try (Journal journal = Journal.create(groupFile(), 1, (path, channel, length) -> withLengths.add(length))) {
            for (int i = 0; i < 30; i++) {
                long before = Files.size(groupFile());
                withLengths.clear();
                journal.append(List.of(entry));
                long growth = Files.size(groupFile()) - before;
                assertThat(growth).isLessThan(2L * Journal.PREALLOCATED_BYTES);
                assertThat(withLengths).containsExactly(growth > 0);
                journal.preallocate(DiskMeter.NONE);
                assertThat(Files.size(groupFile()) - journal.length()).isLessThan(2L * Journal.PREALLOCATED_BYTES);
            }
        }
        assertThat(read(groupFile()).end()).isEqualTo(JournalReader.End.WHOLE);
    }

    @Test
    void shouldPreallocateOnlyBehindASmallWrite() throws Exception {
        byte[] large = new byte[2 * Journal.PREALLOCATED_BYTES];
        try (Journal journal = Journal.create(groupFile(), 1, Fsync.SYSTEM)) {
            journal.append(List.of(JournalChange.entries(1, List.of(large))));
            journal.preallocate(DiskMeter.NONE);
            assertThat(groupFile()).hasSize(journal.length());
            assertThat(read(groupFile()).end()).isEqualTo(JournalReader.End.WHOLE);

            journal.append(List.of(JournalChange.entries(2, List.of(bytes("small")))));
            journal.preallocate(DiskMeter.NONE);
            journal.preallocate(DiskMeter.NONE);
            assertThat(groupFile()).hasSize(journal.length() + Journal.PREALLOCATED_BYTES);
            assertThat(read(groupFile()).offset()).isEqualTo(journal.length());
        }
    }

    @Test
    void shouldAcknowledgeAWriteBeforeItPreallocates() throws Exception {
        List<Long> sizes = new ArrayList<>();
        try (FileStore store =
                FileStore.open(directory, null, Fsync.SYSTEM, Runnable::run, damages::add, Assertions::fail)) {
            store.storeEntries(
                    GROUP,
                    1,
                    List.of(bytes("one")),
                    () -> sizes.add(groupFile().toFile().length()));
        }
        assertThat(sizes).containsExactly(read(groupFile()).offset());
        assertThat(groupFile()).hasSize(sizes.get(0) + Journal.PREALLOCATED_BYTES);
    }

    /** The readiness check learns of a hanging disk from the meter. */
    @Test
    void shouldReportAPreallocationToTheMeter() throws Exception {
        long[] meteredGrowth = {0};
        try (FileStore store =
                FileStore.open(directory, null, Fsync.SYSTEM, Runnable::run, damages::add, Assertions::fail)) {
            store.measure(new DiskMeter() {
                @Override
                public void onWriteStarted() {
                    meteredGrowth[0] -= groupFile().toFile().length();
                }

                @Override
                public void onFsynced() {
                    meteredGrowth[0] += groupFile().toFile().length();
                }
            });
            store.storeEntries(GROUP, 1, List.of(bytes("one")), () -> {});
        }
        assertThat(meteredGrowth[0]).isGreaterThan(Journal.PREALLOCATED_BYTES);
    }

    @Test
    void shouldCompleteLazyEntriesInOrderAndWithoutAnotherWrite() throws Exception {
        List<String> stored = new ArrayList<>();
        boolean[] done = new boolean[1];
        try (FileStore store = open()) {
            store.storeEntriesLazily(GROUP, 1, List.of(bytes("one")), () -> stored.add("one"));
            store.storePromise(GROUP, 3, 99, () -> stored.add("promise"));
            while (stored.size() < 2) {
                completions.take().run();
            }
            store.storeEntriesLazily(GROUP, 2, List.of(bytes("two")), () -> done[0] = true);
            await(done);
        }
        assertThat(stored).containsExactly("one", "promise");
        try (FileStore again = open()) {
            assertThat(texts(again.recover(GROUP).orElseThrow())).containsExactly("one", "two");
        }
    }

    @Test
    void shouldBoundTheFileSize() throws Exception {
        byte[] large = new byte[1 << 20];
        try (FileStore store = open()) {
            for (int i = 1; i <= 40; i++) {
                boolean[] done = new boolean[1];
                store.storeEntries(GROUP, i, List.of(large), () -> done[0] = true);
                await(done);
                if (i % 4 == 0) {
                    store.storeSnapshot(GROUP, i, bytes("up to " + i), () -> {});
                }
            }
        }
        assertThat(Files.size(groupFile())).isLessThan(2 * FileStore.REWRITE_BYTES);
        try (FileStore again = open()) {
            assertThat(again.recover(GROUP).orElseThrow().snapshot()).isEqualTo(bytes("up to 40"));
        }
    }

    /** A crash or a power cut can leave any part of a write. That is not corruption, and no earlier write is lost. */
    @Test
    void shouldRecogniseATornWriteAtAnyOffset() throws Exception {
        try (FileStore store = open()) {
            writeTwoBids(store);
        }
        Path file = groupFile();
        int end = (int) read(file).offset();
        byte[] whole = Arrays.copyOf(Files.readAllBytes(file), end + 100);
        int lastWrite = lastForced(whole, end);
        for (int cut = lastWrite; cut < end; cut++) {
            byte[] torn = whole.clone();
            Arrays.fill(torn, cut, torn.length, (byte) 0);
            Files.write(file, torn);
            assertThat(read(file).end()).as("cut at %s of %s", cut, end).isNotEqualTo(JournalReader.End.DAMAGED);
        }
        try (FileStore again = open()) {
            assertThat(texts(again.recover(GROUP).orElseThrow())).startsWith("one");
            boolean[] done = new boolean[1];
            again.storeEntries(GROUP, 2, List.of(bytes("anew")), () -> done[0] = true);
            await(done);
        }
        try (FileStore third = open()) {
            assertThat(damages).isEmpty();
            assertThat(texts(third.recover(GROUP).orElseThrow())).containsExactly("one", "anew");
        }
    }

    private static int lastForced(byte[] bytes, int end) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        for (int at = end - Long.BYTES; at > 0; at--) {
            if (in.getLong(at) == JournalChange.DEFAULT_SALT) {
                return at - Long.BYTES - 1 - JournalReader.PREFIX_BYTES;
            }
        }
        throw new AssertionError("each write begins with an fsync marker");
    }

    /** Acknowledged data that is unreadable is not a torn write. Continuing without it would break a promise. */
    @Test
    void shouldSetACorruptedFileAside() throws Exception {
        try (FileStore store = open()) {
            writeTwoBids(store);
        }
        Path file = groupFile();
        byte[] bytes = Files.readAllBytes(file);
        bytes[JournalReader.PREFIX_BYTES + 60] ^= 4;
        Files.write(file, bytes);

        try (FileStore again = open()) {
            assertThat(again.recover(GROUP)).isEmpty();
            assertThat(damages).singleElement().asString().contains(file.toString(), "the file is kept as");
            try (var kept = Files.list(directory)) {
                assertThat(kept.map(f -> f.getFileName().toString()))
                        .anyMatch(name -> name.startsWith("group-7.log.damaged-"));
            }
        }
    }

    /** Corrupts each byte before the last write in turn. */
    @Test
    void shouldDetectAnyCorruptionBeforeTheLastWrite() throws Exception {
        try (FileStore store = open()) {
            writeTwoBids(store);
        }
        Path file = groupFile();
        int end = (int) read(file).offset();
        byte[] whole = Arrays.copyOf(Files.readAllBytes(file), end + 100);
        int lastWrite = lastForced(whole, end);
        for (int hit = 0; hit < lastWrite; hit++) {
            byte[] damaged = whole.clone();
            damaged[hit] ^= 4;
            Files.write(file, damaged);
            assertThat(read(file).end()).as("hit at %s", hit).isEqualTo(JournalReader.End.DAMAGED);
        }
    }

    /** Users inspect a log while its node runs, so a partly visible write must not be reported as corruption. */
    @Test
    void shouldNotReportAWriteInProgressAsCorruption() throws Exception {
        try (FileStore store = open()) {
            writeTwoBids(store);
            for (int i = 4; i < 100; i++) {
                boolean[] done = new boolean[1];
                store.storeEntries(GROUP, i, List.of(bytes("bid " + i), new byte[i * 40]), () -> done[0] = true);
                for (boolean more = true; more; more = !done[0]) {
                    assertThat(read(groupFile()).end()).isNotEqualTo(JournalReader.End.DAMAGED);
                    for (Runnable completion = completions.poll();
                            completion != null;
                            completion = completions.poll()) {
                        completion.run();
                    }
                }
            }
        }
    }

    /**
     * The facts determine which replicas are valid. Without them, a replica could vote as if it had forgotten nothing.
     */
    @ParameterizedTest(name = "node.log {0}")
    @ValueSource(strings = {"lost", "damaged"})
    void shouldTrustNoReplicaOnceTheFactsAreLost(String how) throws Exception {
        try (FileStore store = open()) {
            store.storeFact("life", "5", () -> {});
            writeTwoBids(store);
        }
        Path facts = directory.resolve("node.log");
        if (how.equals("lost")) {
            Files.delete(facts);
        } else {
            Files.write(facts, new byte[100]);
        }
        for (int start = 0; start < 2; start++) {
            try (FileStore again = open()) {
                assertThat(again.fact("life")).isEmpty();
                assertThat(again.recover(GROUP)).isEmpty();
            }
        }
        assertThat(damages)
                .hasSize(how.equals("lost") ? 1 : 2)
                .last()
                .asString()
                .contains("group-7.log", "node.log", "is kept as");
    }

    @Test
    void shouldLeaveTheFilesOfALaterVersionAlone() throws Exception {
        try (FileStore store = open()) {
            writeTwoBids(store);
        }
        byte[] bytes = inFormat(JournalHeader.FORMAT + 1, groupFile());

        assertThatThrownBy(this::open)
                .isInstanceOf(NewerFormatException.class)
                .hasMessageContaining("written by a newer version");
        assertThat(groupFile()).hasBinaryContent(bytes);
    }

    /**
     * The files are also rewritten in the current format, because the earlier version could not read the new records.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 14, 15})
    void shouldMigrateTheFilesOfAnEarlierVersion(int format) throws Exception {
        try (FileStore store = open()) {
            store.storeFact("life", "17", () -> {});
            writeTwoBids(store);
        }
        List<Path> files = FileStore.files(directory);
        for (Path file : files) {
            inFormat(format, file);
        }

        for (int start = 0; start < 2; start++) {
            try (FileStore again = open()) {
                assertThat(again.fact("life")).contains("17");
                assertThat(texts(again.recover(GROUP).orElseThrow())).containsExactly("one", "two", "three");
            }
            assertThat(files).hasSize(2).allSatisfy(file -> {
                assertThat(ByteBuffer.wrap(Files.readAllBytes(file)).getInt(8)).isEqualTo(JournalHeader.FORMAT);
                assertThat(read(file).end()).isEqualTo(JournalReader.End.WHOLE);
            });
        }
        assertThat(damages).isEmpty();
    }

    @Test
    void shouldMigrateFilesWhereAnOpenFileCannotBeReplaced() throws Exception {
        try (FileStore store = open()) {
            writeTwoBids(store);
        }
        for (Path file : FileStore.files(directory)) {
            inFormat(JournalHeader.FORMAT - 1, file);
        }
        WindowsDisk disk = new WindowsDisk(0);

        try (FileStore again = FileStore.open(directory, null, disk, completions::add, damages::add, failure -> {})) {
            assertThat(texts(again.recover(GROUP).orElseThrow())).containsExactly("one", "two", "three");
        }
        assertThat(disk.events()).contains("move node.log", "move group-7.log");
    }

    /** Rewrites a file's header with another format number, and recomputes the chained checksums. */
    private static byte[] inFormat(int format, Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        ByteBuffer all = ByteBuffer.wrap(bytes).putInt(8, format);
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, JournalHeader.BYTES - 4);
        int checksum = (int) crc.getValue();
        all.putInt(JournalHeader.BYTES - 4, checksum);
        for (int at = JournalHeader.BYTES;
                at + JournalReader.PREFIX_BYTES < bytes.length && all.getInt(at) > 0;
                at += JournalReader.PREFIX_BYTES + all.getInt(at)) {
            int from = at + JournalReader.PREFIX_BYTES;
            checksum = JournalReader.checksum(checksum, all, from, from + all.getInt(at));
            all.putInt(at + 4, checksum);
        }
        Files.write(file, bytes);
        return bytes;
    }
}
