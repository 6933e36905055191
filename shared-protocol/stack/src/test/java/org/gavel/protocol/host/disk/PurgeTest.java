package org.gavel.protocol.host.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a purge leaves no superseded bytes in the store's real files. */
class PurgeTest {
    private final List<Object> problems = new CopyOnWriteArrayList<>();

    @TempDir
    Path folder;

    private FileStore open() throws IOException {
        return FileStore.open(folder, null, Fsync.SYSTEM, Runnable::run, problems::add, problems::add);
    }

    private String everything() throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                text.append(Files.readString(file, ISO_8859_1));
            }
        }
        return text.toString();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    private static void setAside(FileStore store, long lineage, long committedIndex, String... entries) {
        store.storeEntries(1, 1, Stream.of(entries).map(PurgeTest::bytes).toList(), () -> {});
        store.storeCommitted(1, committedIndex);
        store.setAside(1, lineage, () -> {});
    }

    @Test
    void shouldKeepEveryReplacedLogThatNoLaterOneContains() throws Exception {
        try (FileStore store = open()) {
            setAside(store, 0xA, 1, "Berger");
            setAside(store, 0xB, 1, "Okafor");
            setAside(store, 0xA, 2, "Berger", "Novak", "Moreau");
            setAside(store, 0xA, 2, "Berger", "Novak");
            store.storeEntries(1, 1, List.of(bytes("new log")), () -> {});
            store.purge(Set.of(1L), () -> {});
        }

        assertThat(LeftoverFiles.setAside(folder))
                .extracting(file -> file.getFileName().toString())
                .containsExactly("group-1.log.replaced-a-2", "group-1.log.replaced-a-3", "group-1.log.replaced-b-1");
        assertThat(everything()).contains("Berger", "Okafor", "Novak", "Moreau");
        try (FileStore store = open()) {
            assertThat(store.recover(1).orElseThrow().entries()).containsExactly(bytes("new log"));
        }
        assertThat(problems).isEmpty();
    }

    @Test
    void shouldKeepOnlyTheCurrentStateOfTheGivenGroups() throws Exception {
        String[] names = {"Berger", "Okafor", "Novak", "Lindqvist", "Tanaka"};
        try (FileStore store = open()) {
            store.storePromise(1, 3, 7, () -> {});
            store.storeEntries(1, 1, List.of(bytes("Berger"), bytes("later entry")), () -> {});
            store.storeSnapshot(1, 1, bytes("Guest A"), () -> {});
            store.storeEntries(2, 1, List.of(bytes("Okafor")), () -> {});
            store.storeEntries(3, 1, List.of(bytes("Tanaka")), () -> {});
            store.setAside(3, 9, () -> {});
            store.storeFact("auction", "Novak", () -> {});
            store.storeFact("auction", null, () -> {});
            store.storeFact("ring", "kept", () -> {});
        }
        Files.writeString(folder.resolve("group-1.log.damaged-17"), "Lindqvist");

        Files.writeString(folder.resolve("notes.txt"), "not a file of the store");
        assertThat(everything()).contains(names);

        try (FileStore store = open()) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            store.deleteSetAside();
            store.purge(Set.of(1L), () -> done.complete(null));
            done.get(30, TimeUnit.SECONDS);
            assertThat(everything()).doesNotContain(names).contains("not a file of the store");
        }
        try (FileStore store = open()) {
            assertThat(store.recover(1).orElseThrow().promisedEpoch()).isEqualTo(3);
            assertThat(store.recover(1).orElseThrow().snapshot()).isEqualTo(bytes("Guest A"));
            assertThat(store.recover(1).orElseThrow().entries()).containsExactly(bytes("later entry"));
            assertThat(store.recover(2)).isEmpty();
            assertThat(store.fact("ring")).contains("kept");
        }
        assertThat(problems).isEmpty();
    }

    /** Opening deletes the file of a group that is gone, and the purge overwrites that of a group that it keeps. */
    @Test
    void shouldLeaveNoNameInAnInterruptedRewrite() throws Exception {
        Files.writeString(folder.resolve("group-5.log.new"), "Moreau");
        try (FileStore store = open()) {
            CompletableFuture<Void> stored = new CompletableFuture<>();
            store.storeEntries(1, 1, List.of(bytes("Guest A")), () -> stored.complete(null));
            stored.get(30, TimeUnit.SECONDS);
            Files.writeString(folder.resolve("group-1.log.new"), " ".repeat(100_000) + "Okafor");
            store.purge(Set.of(1L), () -> {});
        }

        assertThat(everything()).contains("Guest A").doesNotContain("Moreau", "Okafor");
        assertThat(problems).isEmpty();
    }

    @Test
    void shouldKeepACopyOfEntriesThatAreReplacedRightAfterwards() throws Exception {
        try (FileStore store = open()) {
            store.storeEntries(1, 1, List.of(bytes("first"), bytes("Berger")), () -> {});
            store.copyAside(1);
            store.storeEntries(1, 2, List.of(bytes("Novak")), () -> {});
        }

        try (FileStore store = open()) {
            assertThat(store.recover(1).orElseThrow().entries()).containsExactly(bytes("first"), bytes("Novak"));
            assertThat(store.readSetAside()).singleElement().satisfies(kept -> assertThat(
                            kept.log().entries())
                    .containsExactly(bytes("first"), bytes("Berger")));
        }
    }
}
