package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.NextStep;
import org.gavel.node.pictures.StoredPicture;
import org.gavel.node.runtime.storage.FolderCheck;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.node.server.recovery.StoredEvent;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.web.pictures.PictureStore;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.context.StoredDoubt;
import org.gavel.protocol.host.disk.Checkpoint;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.Fsync;
import org.gavel.protocol.host.disk.StoreContents;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.ReplayedLog;
import org.gavel.protocol.replication.SnapshotImage;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.ClusterListing;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Trust;
import org.gavel.testing.Attendance;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Damages the files of a lone computer, whose event has a finished, a running and a prepared sale, and one photo. */
class DamagedEventTest {
    private static final EventNetwork NETWORK = new EventNetwork("loopback", 4711, List.of());

    private static BackupReader.Contents saved;
    private static StoredPicture photo;

    @TempDir
    Path home;

    private EventFolder folder;

    private enum Harm {
        DELETED,
        CUT_SHORT,
        CHANGED,
        EMPTIED
    }

    @BeforeAll
    static void readBackup() throws Exception {
        try (BackupReader backup = BackupReader.open(BackupFileTest.fixture())) {
            saved = backup.readEvent(BackupFileTest.WORDS);
            photo = backup.readPicture().orElseThrow();
        }
    }

    @BeforeEach
    void store() throws Exception {
        SavedEvents events = SavedEvents.ofUser(Map.of(), Computer.Platform.LINUX, home.toString());
        Iterator<Optional<StoredPicture>> pictures =
                List.of(Optional.of(photo), Optional.<StoredPicture>empty()).iterator();
        folder = BackupRestorer.store(events, pictures::next, saved, BackupFileTest.WORDS, NETWORK);
        folder.write(folder.read().withRole(ComputerRole.MEMBER));
    }

    @Test
    void shouldRememberADeclaredRestoreWhenTheStartFails() throws IOException {
        harm(saleLog(), Harm.CHANGED);
        Events events = new Events(null, Map.of(), Computer.Platform.LINUX, home.toString(), line -> {});

        assertThatThrownBy(() -> events.resume(folder, NETWORK, true)).isInstanceOf(EventException.class);

        assertThat(FolderCheck.of(folder.nodeData(), "").findings())
                .anyMatch(found -> found.kind() == FolderCheck.Kind.INTERRUPTED);
    }

    private Path logs() {
        return folder.nodeData().resolve(NodeDataDirectory.LOGS);
    }

    private Path ringLog() {
        return logs().resolve("group-" + Long.toHexString(Links.RING_GROUP) + ".log");
    }

    /** Returns the log of the running sale, which was started before the prepared one. */
    private Path saleLog() throws IOException {
        return FileStore.files(logs()).stream()
                .filter(file -> !file.equals(ringLog()))
                .findFirst()
                .orElseThrow();
    }

    private static void harm(Path file, Harm harm) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int offset = 60;
        switch (harm) {
            case DELETED -> Files.delete(file);
            case CUT_SHORT -> Files.write(file, Arrays.copyOf(bytes, offset));
            case EMPTIED -> Files.write(file, new byte[0]);
            case CHANGED -> {
                bytes[offset] ^= 1;
                Files.write(file, bytes);
            }
        }
    }

    private Map<Path, Integer> fingerprints() throws IOException {
        Map<Path, Integer> all = new HashMap<>();
        try (Stream<Path> files = Files.walk(folder.nodeData())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return all;
    }

    private void assertRefused(EventException.Kind kind, String words) {
        assertThatThrownBy(() -> DamagedEvent.requireResumable(folder, List.of(), false))
                .hasMessageContaining(words)
                .isInstanceOfSatisfying(EventException.class, refusal -> assertThat(refusal.kind())
                        .isEqualTo(kind));
    }

    private void assertResumable(ClusterListing... answering) {
        assertThatCode(() -> DamagedEvent.requireResumable(folder, List.of(answering), false))
                .doesNotThrowAnyException();
    }

    /** Checks the report and that it changes no file, continues the event, and returns its ring. */
    private RingState salvage(String reported) throws Exception {
        Map<Path, Integer> before = fingerprints();
        assertRefused(EventException.Kind.DAMAGED, reported);
        assertThat(fingerprints()).isEqualTo(before);

        try (EventOnFolders event = new EventOnFolders(home)) {
            event.resume(folder).salvage();
        }

        assertThat(DamagedEvent.find(folder)).isEmpty();
        assertThat(StoreContents.readSetAside(logs())).as("the former logs").isNotEmpty();
        assertThat(folder.read().currency()).isEqualTo("€");
        assertThat(PictureStore.inDataFolder(folder.nodeData()).completeIds()).hasSize(1);
        StoreContents contents = StoreContents.read(logs());
        assertThat(new StoredEvent(contents).isWhole()).isTrue();
        RingState ring = new RingState();
        ReplayedLog.replay(contents.store(), Links.RING_GROUP, ring);
        return ring;
    }

    /** Opens the logs as a node does, which sets damaged ones aside. */
    private static FileStore open(Path logs) throws IOException {
        return FileStore.open(logs, null, Fsync.SYSTEM, Runnable::run, damage -> {}, failure -> {});
    }

    /** Appends an entry to a log that has only its snapshot so far. */
    private static void append(Path file, LogEntry.Kind kind, Uid client, Function<SnapshotImage, byte[]> body)
            throws Exception {
        long group = FileStore.groupOf(file);
        try (FileStore store = open(file.getParent())) {
            SnapshotImage last =
                    SnapshotImage.decode(store.recover(group).orElseThrow().snapshot());
            LogEntry entry = LogEntry.create(
                    last.checksum(),
                    last.epoch(),
                    last.index() + 1,
                    last.timeMs(),
                    kind,
                    client,
                    1,
                    1,
                    1,
                    body.apply(last));
            store.storeEntries(group, entry.index(), List.of(entry.bytes()), () -> {});
        }
    }

    private static void addAcceptor(Path file) throws Exception {
        append(file, LogEntry.Kind.CONFIG, Uid.NOBODY, last -> {
            Acceptor own = last.configuration().acceptors().get(0);
            NodeRef other = new NodeRef(new Uid(2), 1, own.node().address(), "other", ProcessIdentity.UNKNOWN);
            return new Configuration(
                            0,
                            0,
                            List.of(own, new Acceptor(other, 2)),
                            last.configuration().payload())
                    .body();
        });
    }

    @Test
    void shouldFindNoDamageInAWholeEvent() {
        assertThat(DamagedEvent.find(folder)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void shouldLoseNothingWithTheNodesOwnLog(Harm harm) throws Exception {
        harm(logs().resolve(FileStore.FACTS_FILE), harm);
        assertThat(salvage("No damage was found in the sales").directory().auctionsRunning())
                .hasSize(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETED", "EMPTIED"})
    void shouldLoseNothingWithTheNodesIdentity(Harm harm) throws Exception {
        harm(folder.nodeData().resolve("node.json"), harm);
        assertThat(salvage("No damage was found in the sales").directory().auctionsRunning())
                .hasSize(2);
    }

    @ParameterizedTest
    @EnumSource
    void shouldCancelASaleOfWhichNothingIsLeft(Harm harm) throws Exception {
        harm(saleLog(), harm);
        assertThat(salvage("is lost, with its lots and bids").directory().auctions())
                .extracting(entry -> entry.auctionId() + " " + entry.stage())
                .contains("silent-2 CANCELLED", "evening-3 RUNNING");
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepTheUnfinishedSalesAndTheirPaddlesWithoutTheRing(Harm harm) throws Exception {
        Uid guest = new Uid(99);
        append(saleLog(), LogEntry.Kind.COMMAND, guest, last -> Attendance.join("Noa", 510));
        harm(ringLog(), harm);

        RingState ring = salvage("2 sales and 0 entries");

        assertThat(ring.directory().auctionsRunning())
                .extracting(DirectoryEntry::auctionId)
                .containsExactly("silent-2", "evening-3");
        assertThat(ring.directory().auctionsRunning())
                .as("the manager parses request IDs")
                .allMatch(entry -> entry.assignment().requestId().matches("[0-9a-f]{1,16}"));
        assertThat(ring.event().paddles().of(guest)).hasValue(510);
        assertThat(new String(ring.snapshot(), StandardCharsets.UTF_8))
                .as("the unknown numbers below it are skipped, and do not become paddles of the room")
                .doesNotContain("reservedPaddles");
    }

    @Test
    void shouldContinueDespiteAPhotoThatCannotBeRead() throws Exception {
        try (Stream<Path> files = Files.walk(folder.nodeData())) {
            List<Path> photos = files.filter(
                            file -> Files.isRegularFile(file) && file.toString().contains(photo.id()))
                    .toList();
            assertThat(photos).isNotEmpty();
            for (Path file : photos) {
                harm(file, Harm.CUT_SHORT);
            }
        }
        harm(logs().resolve(FileStore.FACTS_FILE), Harm.DELETED);

        try (EventOnFolders event = new EventOnFolders(home)) {
            event.resume(folder).salvage();

            assertThat(event.answer(event.client("").status()).auctions())
                    .extracting(AuctionInfo::auctionId)
                    .contains("silent-2", "evening-3");
        }
        assertThat(LocalCopy.picture(folder, photo.id())).isEmpty();
    }

    @Test
    void shouldKeepASaleUpToItsDamage() throws Exception {
        append(saleLog(), LogEntry.Kind.COMMAND, new Uid(99), last -> Attendance.join("Latecomer", 510));
        try (FileStore store = open(logs())) {
            store.storeCommitted(FileStore.groupOf(saleLog()), 1);
        }
        String bytes = Files.readString(saleLog(), StandardCharsets.ISO_8859_1);
        Files.writeString(saleLog(), bytes.replace("Latecomer", "Lxtecomer"), StandardCharsets.ISO_8859_1);

        assertThat(salvage("can be read with 1 bid; later bids").directory().auctionsRunning())
                .hasSize(2);
    }

    @Test
    void shouldReadTheLogsThatANodeHasAlreadySetAside() throws Exception {
        harm(logs().resolve(FileStore.FACTS_FILE), Harm.CHANGED);
        try (EventOnFolders event = new EventOnFolders(home)) {
            event.resume(folder);
        }
        assertThat(salvage("can be read with 1 bid;").directory().auctionsRunning())
                .hasSize(2);
    }

    @Test
    void shouldSayThatNothingIsLeftUnlessTheEventAnswers() {
        folder.deleteCopies();
        assertRefused(EventException.Kind.LOST, "resume it there first");
        assertResumable(new ClusterListing(folder.name(), 2, 1, true, true, "Fair"));
    }

    @Test
    void shouldExamineARestoredEventThatHasNeverStarted() throws IOException {
        folder.write(folder.read().withRole(ComputerRole.CREATING));
        harm(ringLog(), Harm.DELETED);
        assertRefused(EventException.Kind.DAMAGED, "2 sales");
    }

    @Test
    void shouldStartIfTheRingHasOtherNodes() throws Exception {
        addAcceptor(ringLog());
        harm(saleLog(), Harm.DELETED);
        assertResumable();
    }

    @Test
    void shouldStartWithoutTheRingIfASaleHasOtherNodes() throws Exception {
        addAcceptor(saleLog());
        harm(ringLog(), Harm.DELETED);
        assertResumable();
    }

    @Test
    void shouldStartIfAnotherNodeOfAnOlderEventHasTheRing() throws Exception {
        addAcceptor(ringLog());
        Path second = Files.move(folder.nodeData(), home.resolve("second"));
        Files.move(second, Files.createDirectory(folder.nodeData()).resolve("node-2"));
        assertResumable();
    }

    /** Runs the store as a node does, with its checkpoint. */
    private void write(Consumer<FileStore> changes) throws IOException {
        Checkpoint checkpoint = Checkpoint.open(folder.nodeData(), List.of(), Fsync.SYSTEM);
        try (FileStore store =
                FileStore.open(logs(), checkpoint, Fsync.SYSTEM, Runnable::run, damage -> {}, failure -> {})) {
            changes.accept(store);
        }
    }

    private void loseTheLatestFact() throws IOException {
        Path facts = logs().resolve(FileStore.FACTS_FILE);
        byte[] earlier = Files.readAllBytes(facts);
        write(store -> store.storeFact("latest", "fact", () -> {}));
        assertResumable();
        Files.write(facts, earlier);
    }

    @Test
    void shouldSalvageAnEventWhoseNodeLogHasLostOnlyItsEnd() throws Exception {
        loseTheLatestFact();
        assertThat(salvage("the latest changes may be lost").directory().auctionsRunning())
                .hasSize(2);
    }

    @Test
    void shouldResumeOlderLogsThatWereRestoredOnPurpose() throws IOException {
        loseTheLatestFact();
        assertThatCode(() -> DamagedEvent.requireResumable(folder, List.of(), true))
                .doesNotThrowAnyException();
    }

    @Test
    void shouldLeaveABackupThatWasCopiedOverTheFolderToTheNode() throws IOException {
        Path earlier =
                Checkpoint.open(folder.nodeData(), List.of(), Fsync.SYSTEM).file();
        loseTheLatestFact();
        Files.createFile(earlier);
        assertResumable();
    }

    /** A node that the ring has let go begins an empty replica, and asks to be admitted again. */
    private void leaveTheRing() throws IOException {
        write(store -> {
            store.setAside(Links.RING_GROUP, 1, () -> {});
            store.storePromise(Links.RING_GROUP, 0, 7, () -> {});
        });
    }

    @Test
    void shouldResumeALeavingComputerSoThatItPassesItsPhotosOn() throws IOException {
        leaveTheRing();
        assertResumable();
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETED", "EMPTIED"})
    void shouldReportALostRingDespiteALogThatWasReplacedEarlier(Harm harm) throws IOException {
        leaveTheRing();
        harm(ringLog(), harm);
        assertRefused(EventException.Kind.DAMAGED, "2 sales");
    }

    @Test
    void shouldExamineAnEventThatVersion04RestoredAndNeverStarted() throws IOException {
        folder.write(folder.read().withRole(ComputerRole.JOINING));
        assertResumable();
        harm(saleLog(), Harm.DELETED);
        assertRefused(EventException.Kind.DAMAGED, "is lost, with its lots and bids");
    }

    @Test
    void shouldLetAComputerJoinARestoredEvent() {
        folder.write(folder.read().withRole(ComputerRole.JOINING));
        folder.deleteCopies();
        assertResumable();
    }

    @Test
    void shouldPauseANodeThatIsRestartedOnDamagedFilesAndOfferToContinue() throws IOException {
        try (EventOnFolders event = new EventOnFolders(home)) {
            folder.write(folder.read().withRole(ComputerRole.CREATING));
            EventOnFolders.Desk desk = event.resume(folder);
            event.await("the event lists the computer", () -> folder.read().role() == ComputerRole.MEMBER);
            desk.stop();
            harm(saleLog(), Harm.CHANGED);

            desk.start();
            event.await("a step is offered", () -> desk.health().nextStep() == NextStep.CONTINUE);

            assertThat(desk.health().protection().isBiddingPaused()).isTrue();
        }
        assertRefused(EventException.Kind.DAMAGED, "is lost, with its lots and bids");
    }

    @Test
    void shouldNotLetARestartedNodeBootstrapOnceTheEventExists() throws IOException {
        folder.write(folder.read().withRole(ComputerRole.CREATING));
        NodeStarter starter = new NodeStarter(folder, folder.read(), "loopback", true);
        assertThat(starter.prepare(1, false).command()).contains("--moved").doesNotContain("--no-bootstrap");

        folder.write(folder.read().withRole(ComputerRole.MEMBER));

        assertThat(starter.prepare(1, true).command())
                .contains("--no-bootstrap")
                .doesNotContain("--moved");
    }

    @Test
    void shouldLetTheOthersRefillANodeLogThatHasLostItsEnd() throws Exception {
        addAcceptor(ringLog());
        loseTheLatestFact();

        assertResumable();
        assertThat(DamagedEvent.isRefilled(folder)).isTrue();
        try (EventOnFolders event = new EventOnFolders(home)) {
            event.resume(folder);
        }

        assertThat(new StoredDoubt(StoreContents.read(logs()).store()).trust())
                .as("the trust in logs that may lack promises")
                .isEqualTo(Trust.DOUBTFUL);
    }

    @ParameterizedTest
    @EnumSource
    void shouldKnowThatTheOthersRefillALog(Harm harm) throws Exception {
        addAcceptor(ringLog());
        assertThat(DamagedEvent.isRefilled(folder)).isFalse();

        harm(saleLog(), harm);

        assertThat(DamagedEvent.isRefilled(folder)).isTrue();
    }
}
