package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gavel.node.cli.Program;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.client.prompts.Doubt;
import org.gavel.node.client.prompts.DoubtKind;
import org.gavel.node.files.AtomicFile;
import org.gavel.node.options.ExitCode;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.node.server.recovery.RestorableEvent;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.wire.ClusterListing;
import org.gavel.protocol.wire.JsonFields;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens a backup of format 1, whole and damaged, as far as that needs no running node. */
class BackupFileTest {
    static final Phrase WORDS = Phrase.parse("amber kite lemon otter wire");

    private static final String ORIGINAL = "fair-2345";
    private static final EventNetwork NETWORK = new EventNetwork("loopback", 4711, List.of());

    @TempDir
    Path home;

    @TempDir
    Path stick;

    /** Returns the backup of an event with a finished, a running and a prepared sale, and one photo. */
    static Path fixture() throws URISyntaxException {
        return Path.of(BackupFileTest.class.getResource("format-1.gavel").toURI());
    }

    private SavedEvents events() {
        return SavedEvents.ofUser(Map.of(), Computer.Platform.LINUX, home.toString());
    }

    private EventFolder store(Path file, Phrase passphrase) throws InterruptedException {
        try (BackupReader backup = BackupReader.open(file)) {
            return BackupRestorer.store(
                    events(), backup::readPicture, backup.readEvent(passphrase), passphrase, NETWORK);
        }
    }

    private EventFolder saveOriginal() {
        EventFolder folder = events().folder(ORIGINAL);
        folder.create(new SavedEvent(ORIGINAL, "Fair", "€", ComputerRole.MEMBER, new Uid(7), NETWORK, 5, 8083), WORDS);
        return folder;
    }

    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    private void assertRefused(Path file, String... words) throws IOException {
        assertThatThrownBy(() -> store(file, WORDS))
                .isInstanceOf(EventException.class)
                .hasMessageContainingAll(words);
        // Where the system has no machine ID, Gavel keeps one of its own in the home folder.
        assertThat(files(home)).map(left -> left.getFileName().toString()).isSubsetOf("machine-id", "machine-id.lock");
    }

    private Path copy(byte[] bytes) throws IOException {
        return Files.write(stick.resolve("fair.gavel"), bytes);
    }

    @Test
    void shouldRestoreBesideTheStoppedOriginalWithThePrintedPort() throws Exception {
        SavedEvent original = saveOriginal().read();

        EventFolder restored = store(fixture(), WORDS);

        assertThat(restored.read().name()).startsWith(ORIGINAL + ".restored-");
        assertThat(restored.read())
                .extracting(SavedEvent::title, SavedEvent::currency, SavedEvent::role, SavedEvent::webPort)
                .containsExactly("Fair", "€", ComputerRole.CREATING, 8083);
        assertThat(restored.passphrase()).isEqualTo(WORDS);
        assertThat(files(restored.nodeData().resolve("web-pictures"))).hasSize(2);
        assertThat(events().all(message -> {})).containsExactly(restored.read(), original);
    }

    @Test
    void shouldShowNoNameWithoutThePassphrase() throws Exception {
        assertThat(new String(Files.readAllBytes(fixture()), StandardCharsets.ISO_8859_1))
                .doesNotContain("Fair", ORIGINAL, "Clock", "example.org");
        assertThatThrownBy(() -> store(fixture(), Phrase.parse("kite amber lemon otter wire")))
                .isInstanceOfSatisfying(EventException.class, refusal -> assertThat(refusal.kind())
                        .isEqualTo(EventException.Kind.WRONG_PASSPHRASE));
        assertThat(files(home)).isEmpty();
    }

    /** These are in the format, the salt, the first length, the ring, the photo, the last record and the trailer. */
    @ParameterizedTest
    @ValueSource(ints = {11, 12, 48, 2_000, -40, -9, -1})
    void shouldRefuseAChangedBitAndLeaveNothing(int offset) throws Exception {
        byte[] bytes = Files.readAllBytes(fixture());
        bytes[Math.floorMod(offset, bytes.length)] ^= 1;
        assertRefused(copy(bytes), "is damaged", "another backup");
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 48, 2_000, -8, -1})
    void shouldRefuseAPartOfABackupBeforeItNeedsThePassphrase(int end) throws Exception {
        byte[] bytes = Files.readAllBytes(fixture());
        Path part = copy(Arrays.copyOf(bytes, Math.floorMod(end, bytes.length)));
        assertThatThrownBy(() -> BackupRestorer.check(part)).hasMessageContaining("is damaged");
    }

    @Test
    void shouldRefuseTwoBackupsInOneFile() throws Exception {
        byte[] bytes = Files.readAllBytes(fixture());
        assertRefused(
                copy(ByteBuffer.allocate(2 * bytes.length).put(bytes).put(bytes).array()), "has been added");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows would reserve the whole size on the disk")
    void shouldRefuseAnOversizedFileWithoutReadingIt() throws Exception {
        Path file = copy(Files.readAllBytes(fixture()));
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(BackupFormat.FILE_BYTES_MAX + 1);
        }
        assertRefused(file, "larger than any backup");
    }

    @Test
    void shouldRefuseOtherFilesAndANewerFormat() throws Exception {
        assertRefused(copy(new byte[0]), "is not a backup");
        assertRefused(stick, "is not a backup");
        assertRefused(stick.resolve("missing.gavel"), "cannot be read", "no such file");

        ByteBuffer newer = ByteBuffer.wrap(Files.readAllBytes(fixture()))
                .putInt(BackupFormat.MAGIC.length(), BackupFormat.NUMBER + 1);
        newer.putInt(BackupFormat.HEADER_BYTES - Integer.BYTES, BackupFormat.checksum(newer.array()));
        assertRefused(copy(newer.array()), "newer version");
    }

    @Test
    void shouldNotListAKilledRestoreAndDeleteItWithTheNext() throws Exception {
        Path killed = Files.createDirectories(
                events().folder(ORIGINAL + ".restored-2345").nodeData());
        Files.createFile(killed.resolveSibling("restore.lock"));
        Files.createFile(killed.resolve("node.json"));
        assertThat(events().all(message -> {})).isEmpty();

        try (UnfinishedFolder running = UnfinishedFolder.create(events().folder(ORIGINAL + ".restored-6789"))) {
            store(fixture(), WORDS);

            assertThat(killed.getParent()).doesNotExist();
            assertThat(running.folder().path()).exists();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ORIGINAL, ORIGINAL + ".restored-2345", ORIGINAL + ".restored-6789"})
    void shouldRefuseWhileAnAncestorOrASiblingAnswers(String answering) {
        BackupReader.Contents restored = new BackupReader.Contents(ORIGINAL + ".restored-2345", "Fair", null);

        assertThatThrownBy(() -> BackupRestorer.requireNoneRunning(events(), listing(answering), restored))
                .hasMessageContainingAll("running on this network", "Join it");
        assertThatCode(() -> BackupRestorer.requireNoneRunning(events(), listing("fair-6789"), restored))
                .doesNotThrowAnyException();
    }

    private static List<ClusterListing> listing(String name) {
        return List.of(new ClusterListing(name, 4, 1, true, true, "Fair"));
    }

    @Test
    void shouldNotSaveOverAFileThatIsNoBackup() throws IOException {
        Path lots = Files.writeString(stick.resolve("lots.csv"), "Lot,Title");

        assertThatThrownBy(() -> BackupSaver.save(saveOriginal(), lots)).hasMessageContaining("is not a backup");
        assertThat(lots).hasContent("Lot,Title");
    }

    @Test
    void shouldNotSaveOverTheBackupOfAnotherEvent() throws Exception {
        EventFolder other = events().folder("ball-abcd");
        other.create(
                new SavedEvent("ball-abcd", "Ball", "€", ComputerRole.MEMBER, new Uid(7), NETWORK, 5, 0),
                Phrase.parse("wire otter lemon kite amber"));
        Path earlier = copy(Files.readAllBytes(fixture()));

        assertThatThrownBy(() -> BackupSaver.save(other, earlier)).hasMessageContaining("not a backup of this event");
        assertThat(earlier).hasSameBinaryContentAs(fixture());
    }

    @Test
    void shouldNotReplaceABackupWithOneThatLacksItsPhotos() throws Exception {
        Path earlier = copy(Files.readAllBytes(fixture()));
        HttpServer withoutPhotos = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        withoutPhotos.start();
        try (BackupReader backup = BackupReader.open(earlier)) {
            BackupSaver saver = new BackupSaver(
                    saveOriginal(), backup.readEvent(WORDS).event().snapshot());
            List<String> pages =
                    List.of("http://127.0.0.1:" + withoutPhotos.getAddress().getPort());

            assertThatThrownBy(() -> saver.write(earlier, pages)).hasMessageContaining("may have them");
        } finally {
            withoutPhotos.stop(0);
        }
        assertThat(earlier).hasSameBinaryContentAs(fixture());
    }

    @Test
    void shouldResumeBesideARestoredBackupOnlyToRejoinItsOwnComputers() {
        SavedEvent original = saveOriginal().read();
        ClusterListing restored = new ClusterListing(ORIGINAL + ".restored-abcd", 4, 1, true, true, "Fair");

        assertThatThrownBy(() -> Events.requireNoRival(original, List.of(restored)))
                .hasMessageContaining("a backup was opened");
        Events.requireNoRival(original, List.of(restored, new ClusterListing(ORIGINAL, 4, 1, true, true, "Fair")));
    }

    @Test
    void shouldRemoveWhatAKilledBackupLeftButNotWhatAnotherIsWriting() throws IOException {
        Files.writeString(stick.resolve(".gavel-" + new UUID(1, 2) + ".new"), BackupFormat.MAGIC);
        Path foreign = Files.writeString(stick.resolve(".gavel-notes.new"), "notes");
        Path first = stick.resolve("first.gavel");
        Path second = stick.resolve("second.gavel");

        AtomicFile.writeDocument(first, out -> AtomicFile.writeDocument(second, inner -> inner.write(1)));

        assertThat(files(stick)).containsExactlyInAnyOrder(foreign, first, second);
    }

    private static RestorableEvent read(Path file) {
        try (BackupReader backup = BackupReader.open(file)) {
            return backup.readEvent(WORDS).event();
        }
    }

    /** Returns the fixture's state without its photo, and with one more change. */
    private static EventSnapshot changed(Consumer<JsonObject> change) throws URISyntaxException {
        EventSnapshot saved = read(fixture()).snapshot();
        JsonObject ring = JsonParser.parseString(new String(saved.ring(), StandardCharsets.UTF_8))
                .getAsJsonObject();
        ring.getAsJsonObject("web").remove("pictures");
        change.accept(ring);
        return new EventSnapshot(JsonFields.bytes(ring), saved.auctions());
    }

    @Test
    void shouldKeepABackupWithAPaymentThatTheEventLacksAndReplaceAnOlderOne() throws Exception {
        Path file = copy(Files.readAllBytes(fixture()));
        Path kept = stick.resolve("fair-earlier-1.gavel");
        EventFolder folder = saveOriginal();

        SavedBackup poorer = new BackupSaver(folder, changed(ring -> ring.remove("ledger"))).write(file, List.of());
        SavedBackup richer = new BackupSaver(folder, changed(ring -> {})).write(file, List.of());

        assertThat(poorer.warnings()).singleElement().asString().contains("fair-earlier-1.gavel");
        assertThat(richer.warnings()).isEmpty();
        assertThat(files(stick)).containsExactlyInAnyOrder(file, kept);
        assertThat(kept).hasSameBinaryContentAs(fixture());
    }

    @Test
    void shouldSaveThisComputersCopyWithItsPhotoItsTimeAndTheWarning() throws Exception {
        Path file = stick.resolve("morning.gavel");
        List<String> gaps = List.of("The cluster is read-only.");

        assertThat(BackupSaver.saveOwnCopy(store(fixture(), WORDS), file, gaps))
                .isEqualTo(new SavedBackup(file, 1, 0, gaps, true));

        Assessment assessment = BackupRestorer.entry(file, WORDS).assess(AmountNotation.TERMINAL);
        assertThat(assessment.doubts()).map(Doubt::kind).containsExactly(DoubtKind.INCOMPLETE_BACKUP);
        assertThat(assessment.reasons()).contains("charges and payments may be missing", gaps.get(0));
        assertThat(BackupRestorer.entry(fixture(), WORDS).gaps()).isEmpty();

        Files.setLastModifiedTime(file, FileTime.from(Instant.EPOCH));
        try (BackupReader backup = BackupReader.open(file)) {
            assertThat(backup.readEvent(WORDS).event().openSales()).hasSize(1);
            assertThat(backup.savedAt()).isAfter(Instant.EPOCH);
        }
    }

    @Test
    void shouldSaveTheLogsThatARemovedComputerHasSetAside() throws Exception {
        EventFolder removed = store(fixture(), WORDS);
        removed.write(removed.read().withRole(ComputerRole.DESK));
        for (Path log : FileStore.files(removed.nodeData().resolve(NodeDataDirectory.LOGS))) {
            if (FileStore.groupOf(log) != FileStore.FACTS) {
                Files.move(log, log.resolveSibling(log.getFileName() + ".replaced-1-1"));
            }
        }
        List<Path> before = files(home);
        Path file = stick.resolve("old.gavel");
        Files.createFile(
                Files.createDirectory(removed.nodeData().resolve("old-copy")).resolve("group-2.log"));

        assertThat(BackupSaver.saveOldCopy(removed, file).warnings()).hasSize(1);

        assertThat(read(file).openSales()).isEqualTo(read(fixture()).openSales());
        assertThat(files(home)).hasSameElementsAs(before);
        assertThatThrownBy(() -> BackupSaver.saveOldCopy(saveOriginal(), file))
                .hasMessageContaining("no readable copy");
    }

    @Test
    void shouldSkipThePaddlesOfAnotherVersionOnThisComputer() throws Exception {
        int first = LocalCopy.lastPaddle(store(fixture(), WORDS));

        assertThat(LocalCopy.lastPaddle(store(fixture(), WORDS))).isEqualTo(first + 1_000);
    }

    @Test
    void shouldKeepTheEarlierBackupIfSavingFailsHalfway() throws Exception {
        Path earlier = copy(Files.readAllBytes(fixture()));

        assertThatThrownBy(() -> AtomicFile.writeDocument(earlier, out -> {
                    new BackupWriter(out, WORDS);
                    throw new IOException("No space left on device");
                }))
                .hasMessageContaining("No space");

        assertThat(files(stick)).containsExactly(earlier);
        assertThat(earlier).hasSameBinaryContentAs(fixture());
    }

    @Test
    void shouldNotLetAScriptRestoreAnIncompleteBackupUnasked() throws Exception {
        Path file = stick.resolve("paused.gavel");
        BackupSaver.saveOwnCopy(store(fixture(), WORDS), file, List.of());
        Path words = Files.writeString(stick.resolve("words.txt"), WORDS.toString());
        Program program = new Program();

        int exitCode = program.run(
                "event", "restore", file.toString(), "--passphrase-file", words.toString(), "--bind", "loopback");

        assertThat(exitCode).isEqualTo(ExitCode.USAGE);
        assertThat(program.err).singleElement().asString().contains("saved as incomplete", "may be missing", "--yes");
    }
}
