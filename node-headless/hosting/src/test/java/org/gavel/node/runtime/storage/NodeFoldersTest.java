package org.gavel.node.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks where a node stores its state, and that two nodes never resume from the same state. */
class NodeFoldersTest {
    private static final String HERE = "this machine";

    Path home;

    private NodeFolders folders;
    private long drawn = 100;
    private final List<String> notices = new ArrayList<>();

    @BeforeEach
    void ofThisPerson(@TempDir Path folder) throws IOException {
        home = onTestedFileSystem(folder);
        folders = new NodeFolders(home.resolve("gavel"));
    }

    Path onTestedFileSystem(Path folder) throws IOException {
        return folder;
    }

    private NodeDataDirectory.Start start(Uid wanted, String machine, boolean moved) {
        return new NodeDataDirectory.Start(wanted, new Uid(drawn++), 1_000, machine, moved, false);
    }

    private NodeDataDirectory.Start start() {
        return start(null, HERE, false);
    }

    private NodeDataDirectory open(String cluster, String name, NodeDataDirectory.Start start) {
        return folders.open(cluster, name, 1, number -> start, notices::add);
    }

    /** Copies a folder into new files, as a copying program does. */
    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (var files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    @Test
    void shouldKeepDataWhereEachSystemDoes() {
        assertThat(NodeFolders.ofPerson(Map.of(), Computer.Platform.LINUX, "/home/ada")
                        .folder())
                .isEqualTo(Path.of("/home/ada/.local/state/gavel"));
        assertThat(NodeFolders.ofPerson(Map.of("XDG_STATE_HOME", "/state"), Computer.Platform.LINUX, "/home/ada")
                        .folder())
                .isEqualTo(Path.of("/state/gavel"));
        assertThat(NodeFolders.ofPerson(Map.of(), Computer.Platform.MACOS, "/Users/ada")
                        .folder())
                .isEqualTo(Path.of("/Users/ada/Library/Application Support/gavel"));
        assertThat(NodeFolders.ofPerson(Map.of("LOCALAPPDATA", "/local"), Computer.Platform.WINDOWS, "/ada")
                        .folder())
                .isEqualTo(Path.of("/local/gavel"));
    }

    @Test
    void shouldLeaveTheFirstFolderToTheFirstNodeEvenWhileItIsDown() throws IOException {
        try (NodeDataDirectory second = folders.open("hall", null, 2, number -> start(), notices::add)) {
            assertThat(second.path()).hasFileName("node@hall.2");
            assertThat(notices).isEmpty();
        }
    }

    @Test
    void shouldPreferItsOwnFolderToAnotherMachinesEvenIfItWasMoved() throws IOException {
        open("hall", null, start(null, "other machine", false)).close();
        open("hall", null, start()).close();

        try (NodeDataDirectory restored = open("hall", null, start(null, HERE, true))) {
            assertThat(restored.path()).hasFileName("node@hall.2");
        }
    }

    @Test
    void shouldGiveEachNodeAFolderAndFindItAgain() throws IOException {
        Uid first;
        Uid second;
        try (NodeDataDirectory one = open("hall", null, start());
                NodeDataDirectory two = open("hall", null, start())) {
            first = one.uid();
            second = two.uid();
            assertThat(one.path()).hasFileName("node@hall");
            assertThat(two.path()).hasFileName("node@hall.2");
        }
        try (NodeDataDirectory again = open("hall", null, start());
                NodeDataDirectory too = open("hall", null, start());
                NodeDataDirectory named = open("hall", "K\u00e4te/.. 1", start());
                NodeDataDirectory elsewhere = open("club", null, start())) {
            assertThat(again.uid()).isEqualTo(first);
            assertThat(too.uid()).isEqualTo(second);
            assertThat(named.path().getParent()).isEqualTo(folders.folder());
            assertThat(elsewhere.uid()).isNotIn(first, second, named.uid());
        }
        try (NodeDataDirectory other = open("hall", null, start(new Uid(5), HERE, false))) {
            assertThat(other.path()).hasFileName("node@hall.3");
        }
    }

    /** Each of several machines that share a home folder uses its own data folder. */
    @Test
    void shouldLeaveAnotherMachinesFolderAlone() throws IOException {
        open("hall", null, start()).close();
        try (NodeDataDirectory other = open("hall", null, start(null, "another", false))) {
            assertThat(other.path()).hasFileName("node@hall.2");
        }
        assertThat(notices).singleElement().asString().contains("node@hall.2", "another machine", "--moved");
    }

    private Path useDefaultFolder() throws IOException {
        try (NodeDataDirectory opened = open("hall", null, start())) {
            return opened.path();
        }
    }

    /** Rewrites node.json as the released versions wrote it. */
    private static void toFormat(int format, Path data) throws IOException {
        Path file = data.resolve("node.json");
        String text = Files.readString(file).replace(",\"secured\":false", "");
        if (format == 1) {
            Files.writeString(file, text.replace("\"format\":4,", "").replaceFirst(",\"fingerprint\".*", "}"));
        } else if (format == 2) {
            String added = text.contains("INODES") ? "\"evidence\":\"INODES\"," : ",\"fingerprint\".*(?=})";
            Files.writeString(file, text.replace("\"format\":4", "\"format\":2").replaceFirst(added, ""));
        }
    }

    @Test
    void shouldUpgradeFormat2WithoutANotice() throws IOException {
        Path data = useDefaultFolder();
        toFormat(2, data);
        Files.createDirectory(data.resolveSibling("node@hall.2"));
        assertThat(useDefaultFolder()).isEqualTo(data);
        assertThat(notices).isEmpty();
    }

    @Test
    void shouldBeUnableToTellUntilAStartHasRecordedAFingerprint() throws IOException {
        FolderTools.assumeCreationTimes(home);
        Path data = useDefaultFolder();
        toFormat(1, data);
        assertThat(FolderCheck.of(data, "").cannotTell()).isTrue();
        useDefaultFolder();
        assertThat(FolderCheck.of(data, "").cannotTell()).isFalse();
    }

    @Test
    void shouldAcceptARenameThatChangesOnlyTheCase() throws IOException {
        NodeDataDirectory.open(home.resolve("amber"), start()).close();
        Path renamed = Files.move(Files.move(home.resolve("amber"), home.resolve("between")), home.resolve("Amber"));
        assertThat(FolderCheck.of(renamed, HERE).findings()).isEmpty();
    }

    @ParameterizedTest(name = "format {0}")
    @ValueSource(ints = {1, 2, 3})
    void shouldStayInItsFolderAfterAChangeOfOwnerModeAndLinks(int format) throws IOException {
        FolderTools.assumeCreationTimes(home);
        Path data = useDefaultFolder();
        toFormat(format, data);
        FolderTools.chown(data);
        FolderTools.chmod(data);
        FolderTools.link(data, home.resolve("backup"));
        assertThat(useDefaultFolder()).isEqualTo(data);
        assertThat(notices).isEmpty();
    }

    @ParameterizedTest(name = "format {0}")
    @ValueSource(ints = {1, 2, 3})
    void shouldRefuseARestoredFolderInsteadOfTakingTheNext(int format) throws IOException {
        FolderTools.assumeCreationTimes(home);
        Path data = useDefaultFolder();
        toFormat(format, data);
        if (format == 1) {
            // This format has no inodes, so only its age gives a copy away.
            FolderTools.awaitYoungerFiles(data.resolve(NodeDataDirectory.LOCK), home);
        }
        FolderTools.copy(data, home.resolve("backup"));
        FolderTools.delete(data);
        FolderTools.copy(home.resolve("backup"), data);
        assertThatThrownBy(this::useDefaultFolder)
                .isInstanceOf(NodeDataDirectory.RefusedException.class)
                .hasMessageContaining("--moved");
        assertThat(data.resolveSibling("node@hall.2")).doesNotExist();
    }

    @Test
    void shouldMentionTheFolderThatAnEarlierVersionMayHaveMovedOnTo() throws IOException {
        Path data = useDefaultFolder();
        toFormat(1, data);
        Files.createDirectory(data.resolveSibling("node@hall.2"));
        useDefaultFolder();
        useDefaultFolder();
        assertThat(notices).singleElement().asString().contains("node@hall.2", "--data");
    }

    @Test
    void shouldStayUnderTheAccountsHomeIfItsFolderIsOnlyThere() throws IOException {
        useDefaultFolder();
        NodeFolders underHomeVariable = new NodeFolders(home.resolve("elsewhere"));
        String entry = NodeFolders.firstName("hall", null);
        assertThat(underHomeVariable.orAccounts(folders, entry)).isEqualTo(folders);
        assertThat(underHomeVariable.orAccounts(folders, NodeFolders.firstName("club", null)))
                .isEqualTo(underHomeVariable);
        Files.createDirectories(underHomeVariable.folder().resolve(entry));
        assertThat(underHomeVariable.orAccounts(folders, entry)).isEqualTo(underHomeVariable);
    }

    @Test
    void shouldAcceptOnlyAnExplainedChangeWithoutCreationTimes() {
        Fingerprint.FileId id = new Fingerprint.FileId("2a", 0);
        Fingerprint before = new Fingerprint(Evidence.INODES, id, id, id, "0:0:420:1");
        assertThat(before.differenceTo(before, false)).isEmpty();
        assertThat(before.differenceTo(new Fingerprint(Evidence.INODES, id, id, id, "7:7:420:1"), true))
                .isEmpty();
        assertThat(before.differenceTo(before, true)).isPresent();
    }

    @Test
    void shouldRefuseACopyUntilAPersonSaysThatItWasMoved() throws IOException {
        Path original = home.resolve("amber");
        NodeDataDirectory.open(original, start()).close();
        Path copy = home.resolve("copy");
        copy(original, copy);

        assertThatThrownBy(() -> NodeDataDirectory.open(original, start(null, "another", false)))
                .hasMessageContaining("another machine")
                .hasMessageContaining("--moved");
        assertThatThrownBy(() -> NodeDataDirectory.open(copy, start()))
                .hasMessageContaining("last used in " + original.toRealPath())
                .hasMessageContaining("--moved");
        NodeDataDirectory.open(copy, start(null, HERE, true)).close();
        NodeDataDirectory.open(copy, start()).close();
    }

    /**
     * A rename keeps the files. A restored folder has new files, and may lack promises that the node has made since.
     */
    @Test
    void shouldTellARenamedFolderFromARestoredOne() throws IOException {
        Path data = home.resolve("amber");
        NodeDataDirectory.open(data, start()).close();
        assumeThat(FolderCheck.of(data, HERE).cannotTell()).isFalse();
        Path renamed = Files.move(data, home.resolve("birch"));
        NodeDataDirectory.open(renamed, start()).close();

        Path backup = home.resolve("backup");
        copy(renamed, backup);
        FolderTools.delete(renamed);
        Files.move(backup, renamed);
        assertThatThrownBy(() -> NodeDataDirectory.open(renamed, start()))
                .hasMessageContaining("were restored")
                .hasMessageContaining("--moved");
    }

    /** In a chroot, Java cannot determine the file system. A missing file has the same effect here. */
    @Test
    void shouldWorkWithoutAChangeTime() throws IOException {
        assertThat(FolderLocation.of(home, home.resolve("none"), HERE))
                .isEqualTo(new FolderLocation(HERE, home.toRealPath().toString(), 0));
    }

    /** A node that has lost its ID must not use the old replicas, which belong to the former ID. */
    @Test
    void shouldNotGiveTheLogsOfOneNodeToAnother() throws IOException {
        Path data = home.resolve("amber");
        NodeDataDirectory.open(data, start()).close();
        Files.createFile(Files.createDirectory(data.resolve("log")).resolve("group-1.log"));
        Files.delete(data.resolve("node.json"));
        NodeDataDirectory.open(data, start()).close();
        assertThat(data.resolve("log").toFile().list())
                .singleElement()
                .asString()
                .startsWith("group-1.log.damaged-");
    }
}
