package org.gavel.node.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.gavel.node.cli.Program;
import org.gavel.node.runtime.storage.FolderCheck.Finding;
import org.gavel.node.runtime.storage.FolderCheck.Kind;
import org.gavel.node.runtime.storage.FolderHarm.Harm;
import org.gavel.node.runtime.storage.FolderHarm.Target;
import org.gavel.protocol.context.StoredDoubt;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.disk.Fsync;
import org.gavel.protocol.host.disk.StoreContents;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.Trust;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Harms each file of a real data folder, and checks what the check, {@code log verify} and a node make of it. */
class FolderCheckTest {
    private static final long AUCTION = 0x2a;
    private static final List<Long> GROUPS = List.of(Links.RING_GROUP, AUCTION);
    private static final Fsync UNFORCED = (path, channel, withLength) -> {};

    @TempDir
    Path scratch;

    private Path data;
    private Path earlier;
    private long nextUid = 100;
    private final List<String> notices = new ArrayList<>();
    private final Program program = new Program();

    /** The auction's log is rewritten after the copy, so its earlier generation is the longer one. */
    @BeforeEach
    void createFolder() throws IOException {
        data = scratch.resolve("data-" + nextUid);
        earlier = scratch.resolve("earlier-" + nextUid);
        run(false, store -> {
            for (long group : GROUPS) {
                store.storePromise(group, 1, group, () -> {});
                store.storeEntries(group, 1, List.of(new byte[2_000]), () -> {});
            }
        });
        FolderTools.copy(data, earlier);
        run(false, store -> {
            store.storeSnapshot(AUCTION, 1, new byte[300], () -> {});
            store.purge(Set.copyOf(GROUPS), () -> {});
        });
        run(false, store -> GROUPS.forEach(group -> store.storeEntries(group, 2, List.of(new byte[300]), () -> {})));
    }

    private NodeDataDirectory open(boolean moved, Fsync disk) {
        return NodeDataDirectory.open(
                data, new NodeDataDirectory.Start(null, new Uid(nextUid++), 1, "", moved, false), disk);
    }

    private void run(boolean moved, Consumer<Store> node) throws IOException {
        try (NodeDataDirectory directory = open(moved, UNFORCED)) {
            notices.addAll(directory.notices());
            node.accept(
                    directory.lasting(notices::add, Assertions::fail).source().open(Runnable::run));
        }
    }

    private static List<Long> inUse(Store store) {
        return GROUPS.stream().filter(group -> store.recover(group).isPresent()).toList();
    }

    private static Trust trust(Store store) {
        return new StoredDoubt(store).trust();
    }

    private List<Kind> kinds() throws IOException {
        return FolderCheck.of(data, "").findings().stream().map(Finding::kind).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"life", "ring", "bound", "left", "auction"})
    void shouldTakeASenselessFactBehindAValidChecksumForDamage(String key) throws IOException {
        run(false, store -> store.storeFact(key, "nonsense", () -> {}));

        assertThat(kinds()).containsExactly(Kind.LEFT_BEHIND, Kind.LEFT_BEHIND, Kind.UNREADABLE);
        assertThat(program.run("log", "verify", data.toString())).isEqualTo(4);
        run(false, store -> {
            assertThat(store.fact(key)).isEmpty();
            assertThat(inUse(store)).isEmpty();
            assertThat(store.readSetAside()).hasSize(GROUPS.size());
        });
        assertThat(kinds()).isEmpty();
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(
            textBlock =
                    """
            # file,      harm,     finding,    exit code, logs in use afterwards
            NODE_JSON,   MISSING,  MISSING,    0, 0
            NODE_JSON,   EMPTY,    UNREADABLE, 0, 0
            NODE_JSON,   CUT,      UNREADABLE, 0, 0
            NODE_JSON,   GARBLED,  UNREADABLE, 0, 0
            NODE_JSON,   OUTDATED, ,           0, 2
            NODE_LOCK,   MISSING,  ,           0, 2
            NODE_LOCK,   EMPTY,    ,           0, 2
            NODE_LOCK,   CUT,      ,           0, 2
            NODE_LOCK,   GARBLED,  ,           0, 2
            NODE_LOCK,   OUTDATED, ,           0, 2
            CHECKPOINT,  MISSING,  MISSING,    0, 2
            CHECKPOINT,  EMPTY,    ,           0, 2
            CHECKPOINT,  CUT,      ,           0, 2
            CHECKPOINT,  GARBLED,  ,           0, 2
            CHECKPOINT,  OUTDATED, ,           0, 2
            NODE_LOG,    MISSING,  MISSING,    4, 0
            NODE_LOG,    EMPTY,    UNREADABLE, 4, 0
            NODE_LOG,    CUT,      CUT_SHORT,  4, 2
            NODE_LOG,    GARBLED,  UNREADABLE, 4, 0
            NODE_LOG,    OUTDATED, CUT_SHORT,  4, 2
            RING_LOG,    MISSING,  MISSING,    4, 1
            RING_LOG,    EMPTY,    UNREADABLE, 4, 1
            RING_LOG,    CUT,      CUT_SHORT,  4, 1
            RING_LOG,    GARBLED,  UNREADABLE, 4, 1
            RING_LOG,    OUTDATED, CUT_SHORT,  4, 1
            AUCTION_LOG, MISSING,  MISSING,    4, 1
            AUCTION_LOG, EMPTY,    UNREADABLE, 4, 1
            AUCTION_LOG, CUT,      CUT_SHORT,  4, 1
            AUCTION_LOG, GARBLED,  UNREADABLE, 4, 1
            AUCTION_LOG, OUTDATED, OUTDATED,   4, 1
            """)
    void shouldTrustNoHarmedFolderAndLoseNoReadableLog(Target target, Harm harm, Kind kind, int exitCode, int inUse)
            throws IOException {
        if (target == Target.NODE_LOCK) {
            FolderTools.assumeCreationTimes(scratch);
        }
        String unharmed = FolderCheck.of(data, "").cannotTell() ? "cannot tell" : "is trusted";
        FolderHarm.apply(target, harm, data, earlier);
        Set<Long> readable = StoreContents.read(data.resolve("log")).groups();

        assertThat(kinds().stream().filter(found -> found != Kind.LEFT_BEHIND))
                .isEqualTo(kind == null ? List.of() : List.of(kind));
        assertThat(program.run("log", "verify", data.toString())).isEqualTo(exitCode);
        assertThat(program.out).last().asString().contains(kind == null ? unharmed : "is doubtful");

        for (int start = 0; start < 2; start++) {
            run(false, store -> {
                assertThat(inUse(store)).hasSize(inUse);
                assertThat(trust(store)).isEqualTo(kind == null || inUse == 0 ? Trust.TRUSTED : Trust.DOUBTFUL);
                List<Long> found = new ArrayList<>(inUse(store));
                store.readSetAside().forEach(kept -> found.add(kept.group()));
                assertThat(found).containsExactlyInAnyOrderElementsOf(readable);
            });
        }
        assertThat(notices.isEmpty()).isEqualTo(kind == null);
    }

    @Tag("release")
    @ParameterizedTest(name = "{0} {1}, moved: {2}")
    @CsvSource({
        "NODE_JSON,EMPTY,false",
        "CHECKPOINT,MISSING,false",
        "NODE_LOG,CUT,false",
        "NODE_LOG,GARBLED,false",
        "RING_LOG,MISSING,false",
        "AUCTION_LOG,OUTDATED,false",
        "AUCTION_LOG,OUTDATED,true",
        "NODE_LOG,OUTDATED,true"
    })
    void shouldStayDoubtfulAfterACrashAtAnyStepOfTheStart(Target target, Harm harm, boolean moved) throws IOException {
        for (int steps = 0; ; steps++) {
            FolderHarm.apply(target, harm, data, earlier);
            Crash disk = new Crash(steps);
            try {
                open(moved, disk).close();
            } catch (DataFolderException e) {
                assertThat(e).hasRootCauseMessage("crash");
            }
            run(false, store -> {
                if (moved) {
                    assertThat(inUse(store)).isEqualTo(GROUPS);
                }
                if (!inUse(store).isEmpty()) {
                    assertThat(trust(store)).isEqualTo(moved ? Trust.CONFIRMED : Trust.DOUBTFUL);
                }
            });
            if (!disk.happened) {
                return;
            }
            createFolder();
        }
    }

    @Test
    void shouldTrustANewFolder() throws IOException {
        assertThat(FolderCheck.of(scratch.resolve("none"), "").isTrusted()).isTrue();
        assertThat(FolderCheck.of(scratch, "").isTrusted()).isTrue();
    }

    @Test
    void shouldCallACopyDoubtfulAndUseItOnlyWithConfirmation() throws IOException {
        data = earlier;
        assertThat(FolderCheck.of(data, "").needsConfirmation()).isTrue();
        assertThat(program.run("log", "verify", data.toString())).isZero();
        assertThat(program.out).last().asString().contains("is doubtful", "--moved");
        assertThatThrownBy(() -> open(false, UNFORCED)).hasMessageContaining("--moved");

        run(true, store -> assertThat(trust(store)).isEqualTo(Trust.CONFIRMED));
        assertThat(kinds()).containsExactly(Kind.STORED_DOUBT);
    }

    @Test
    void shouldNotRaiseAStoredDoubtAgain() throws IOException {
        run(true, store -> new StoredDoubt(store).onRefilled(AUCTION));
        run(false, store -> {
            StoredDoubt doubt = new StoredDoubt(store);
            assertThat(doubt.of(AUCTION)).isEqualTo(Trust.TRUSTED);
            assertThat(doubt.of(Links.RING_GROUP)).isEqualTo(Trust.CONFIRMED);
            doubt.lift();
        });
        assertThat(kinds()).isEmpty();
    }

    @Test
    void shouldSayThatALogWhichIsCutShortStaysInUseWithMoved() throws IOException {
        FolderHarm.apply(Target.RING_LOG, Harm.CUT, data, earlier);
        run(true, store -> assertThat(inUse(store)).isEqualTo(GROUPS));
        assertThat(notices).anyMatch(notice -> notice.contains("group-1.log") && notice.contains("stays in use"));
    }

    @Test
    void shouldTrustAFolderThatHasStartedOver() throws IOException {
        run(true, store -> store.startOver(next -> next.storePromise(AUCTION, 9, 9, () -> {}), () -> {}));
        assertThat(kinds()).isEmpty();
        assertThat(program.run("log", "verify", data.toString())).isZero();
        run(false, store -> {
            assertThat(inUse(store)).containsExactly(AUCTION);
            assertThat(trust(store)).isEqualTo(Trust.TRUSTED);
            assertThat(store.readSetAside()).hasSize(2);
        });
    }

    @Test
    void shouldEraseTheLogsThatAnEarlierVersionSetAsideAsAFolder() throws IOException {
        FolderTools.copy(earlier.resolve("log"), data.resolve("log.former-1"));
        FolderTools.copy(earlier.resolve("log"), data.resolve("log.former-2"));
        run(false, store -> {
            assertThat(store.readSetAside()).hasSize(4);
            store.deleteSetAside();
        });
        assertThat(FolderTools.tree(data)).noneMatch(file -> file.toString().matches(".*(former|replaced)-.*"));
    }

    @Test
    void shouldRefuseNewerLogsBeforeItRewritesNodeJson() throws IOException {
        Path log = Target.RING_LOG.in(data);
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(log)).putInt(8, Integer.MAX_VALUE);
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.array(), 0, 20);
        Files.write(log, bytes.putInt(20, (int) checksum.getValue()).array());
        String identity = Files.readString(Target.NODE_JSON.in(data));

        assertThatThrownBy(() -> open(true, UNFORCED)).hasMessageContaining("newer version");
        assertThat(Target.NODE_JSON.in(data)).hasContent(identity);
    }

    /** Fails every fsync and rename from a given one on. */
    private static final class Crash implements Fsync {
        private int stepsLeft;
        private boolean happened;

        Crash(int steps) {
            stepsLeft = steps;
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
    }
}
