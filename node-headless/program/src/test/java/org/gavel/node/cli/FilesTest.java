package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.gavel.node.credentials.IdentityException;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.node.runtime.storage.DataFolderException;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.node.verification.linearizability.HistoryFile;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the program keeps on disk. */
class FilesTest {
    private static final Uid DRAWN = new Uid(99);

    @TempDir
    Path directory;

    private static NodeDataDirectory.Start start(Uid wanted, Uid drawn, long nowMs) {
        return new NodeDataDirectory.Start(wanted, drawn, nowMs, "this machine", false, false);
    }

    @Test
    void shouldKeepUidAndRaiseTheIncarnation() throws IOException {
        try (NodeDataDirectory data = NodeDataDirectory.open(directory.resolve("new/amber"), start(null, DRAWN, 1_000))) {
            assertThat(data.uid()).isEqualTo(DRAWN);
            assertThat(data.incarnation()).isEqualTo(1_000);
        }
        try (NodeDataDirectory data = NodeDataDirectory.open(directory.resolve("new/amber"), start(null, new Uid(5), 500))) {
            assertThat(data.uid()).isEqualTo(DRAWN);
            assertThat(data.incarnation()).as("the clock went back").isEqualTo(1_001);
        }
        try (NodeDataDirectory data = NodeDataDirectory.open(directory.resolve("new/amber"), start(DRAWN, new Uid(5), 5_000))) {
            assertThat(data.incarnation()).isEqualTo(5_000);
            assertThat(data.home()).as("still the number of this directory").isEqualTo(DRAWN.value());
        }
    }

    @Test
    void shouldRefuseASecondNodeOnOneDirectory() throws IOException {
        try (NodeDataDirectory data = NodeDataDirectory.open(directory, start(null, DRAWN, 1_000))) {
            assertThat(data.uid()).isEqualTo(DRAWN);
            assertUsage(() -> NodeDataDirectory.open(directory, start(null, DRAWN, 1_000)), "another node is using");
        }
    }

    @Test
    void shouldRefuseAnotherUidThanTheStoredOne() throws IOException {
        NodeDataDirectory.open(directory, start(new Uid(7), DRAWN, 1_000)).close();
        assertUsage(() -> NodeDataDirectory.open(directory, start(new Uid(8), DRAWN, 1_000)), "belongs to node ID 0000000000000007");
    }

    @Test
    void shouldKeepALinkToAFile() throws IOException {
        Path kept = Files.writeString(directory.resolve("kept.json"), "{\"uid\":\"2a\",\"incarnation\":5}");
        Path link = directory.resolve("node.json");
        Throwable refusal = catchThrowable(() -> Files.createSymbolicLink(link, kept));
        assumeTrue(Files.isSymbolicLink(link), "Wine makes no symbolic links, and Windows only with a privilege: " + refusal);
        NodeDataDirectory.open(directory, start(null, DRAWN, 1_000)).close();
        assertThat(link).isSymbolicLink();
        assertThat(kept).content().contains("\"incarnation\":1000");
    }

    /** As editors and scripts save it. */
    @Test
    void shouldReadANodeFileThatWasSavedOtherwise() throws IOException {
        Files.write(directory.resolve("node.json"), "\ufeff{\"uid\":\"000000000000002a\",\"incarnation\":\"5000\",\"home\":7.0,}\r\n".getBytes(StandardCharsets.UTF_16LE));
        try (NodeDataDirectory opened = NodeDataDirectory.open(directory, start(null, DRAWN, 1_000))) {
            assertThat(opened.uid()).isEqualTo(new Uid(42));
            assertThat(opened.incarnation()).isEqualTo(5_001);
            assertThat(opened.home()).isEqualTo(7);
        }
    }

    @Test
    void shouldAppendToAHistoryWhoseLastLineIsOpen() throws IOException {
        Path history = Files.writeString(directory.resolve("history.jsonl"), "{\"type\":\"terms\"");
        HistoryFile.close(HistoryFile.append(history, "mika"));
        assertThat(history).hasContent("{\"type\":\"terms\"\n");
        Files.write(history, "\ufeff{}\n".getBytes(StandardCharsets.UTF_16LE));
        assertThatThrownBy(() -> HistoryFile.append(history, "mika"))
                .isInstanceOf(IOException.class).hasMessageContaining("it is not UTF-8 text");
        Files.write(history, "\ufeff{}\n".getBytes(StandardCharsets.UTF_16BE));
        assertThatThrownBy(() -> HistoryFile.append(history, "mika")).hasMessageContaining("it is not UTF-8 text");
    }

    @Test
    void shouldStartAsANewNodeAfterADamagedFile() throws IOException {
        for (String text : new String[] {"", "{", "{}", "{\"uid\":\"xyz\",\"incarnation\":1}", "{\"uid\":\"0\",\"incarnation\":1}", "[1]",
            "{\"uid\":42,\"incarnation\":1}", "{\"uid\":\"2a\",\"incarnation\":1,\"incarnation\":2}"}) {
            Files.writeString(directory.resolve("node.json"), text);
            try (NodeDataDirectory data = NodeDataDirectory.open(directory, start(null, DRAWN, 1_000))) {
                assertThat(data.uid()).isEqualTo(DRAWN);
                assertThat(data.notices()).anyMatch(notice -> notice.endsWith("node.json is empty or damaged"));
            }
        }
    }

    @Test
    void shouldRefuseADirectoryThatCannotBeWritten() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "x");
        assertUsage(() -> NodeDataDirectory.open(file, start(null, DRAWN, 1_000)), "cannot be used");
    }

    @Test
    void shouldKeepOneUidPerName() {
        IdentityFile identities = new IdentityFile(directory.resolve("gavel/identities.json"));
        Uid mika = identities.uidOf("mika");
        assertThat(identities.uidOf("ada")).isNotEqualTo(mika);
        assertThat(identities.uidOf("mika")).isEqualTo(mika);
        assertThat(mika.isNobody()).isFalse();
    }

    @Test
    void shouldKnowOnePersonHoweverTheNameIsTyped() {
        IdentityFile identities = new IdentityFile(directory.resolve("identities.json"));
        Uid jose = identities.uidOf("Jos\u00e9 ");
        assertThat(identities.uidOf("jose\u0301")).isEqualTo(jose);
        assertThat(identities.uidOf("JOS\u00c9")).isEqualTo(jose);
        assertThat(identities.uidOf("Jose")).isNotEqualTo(jose);
        assertThat(directory.resolve("identities.json")).content(StandardCharsets.UTF_8).contains("\"Jos\u00e9\"");
    }

    /** A former version took each spelling for a person. */
    @Test
    void shouldReachEveryBidderThatWasKept() throws IOException {
        Files.writeString(directory.resolve("identities.json"), "{\"ANNA\":\"03\",\"Anna\":\"01\",\"anna\":\"02\",\"Jose\u0301\":\"04\",\"Jos\u00e9\":\"05\",\"anna \":\"06\"}");
        IdentityFile identities = new IdentityFile(directory.resolve("identities.json"));
        assertThat(Stream.of("Anna", "anna", "ANNA", "Jose\u0301", "Jos\u00e9", "anna ", " Anna").map(identities::uidOf))
            .containsExactly(new Uid(1), new Uid(2), new Uid(3), new Uid(4), new Uid(5), new Uid(6), new Uid(1));
    }

    @Test
    void shouldStayThePersonUnderANewName() {
        IdentityFile identities = new IdentityFile(directory.resolve("identities.json"));
        Uid anna = identities.uidOf("Anna");
        Uid ada = identities.uidOf("ada");
        assertThat(identities.rename("anna", "Anna B.")).isEqualTo(anna);
        assertThat(identities.uidOf("anna b.")).isEqualTo(anna);
        assertThat(identities.uidOf("Anna")).isEqualTo(anna);
        assertThat(identities.rename("Anna", "Ada")).as("another bidder of this machine").isEqualTo(ada);
        assertThat(identities.rename("nobody yet", "Tove")).isEqualTo(identities.uidOf("tove"));
    }

    @Test
    void shouldSayWhatIsWrongWithTheIdentities() throws IOException {
        Path file = directory.resolve("identities.json");
        IdentityFile identities = new IdentityFile(file);
        for (String text : new String[] {"[]", "{", "{\"mika\":\"nothex\"}", "{\"mika\":\"0\"}"}) {
            Files.writeString(file, text);
            assertUsage(() -> identities.uidOf("mika"), "is damaged");
        }
        Path blocked = Files.writeString(directory.resolve("blocked"), "x");
        assertUsage(() -> new IdentityFile(blocked.resolve("identities.json")).uidOf("mika"), "cannot be read or written");
        assertUsage(() -> new IdentityFile(IdentityFile.directory(Map.of(), Computer.Platform.LINUX, "").resolve("identities.json")).uidOf("mika"), "this user has no home folder");
        assertThat(Path.of(".config")).doesNotExist();
    }

    @Test
    void shouldFindThePersonsDirectoryOnEachSystem() {
        assertThat(IdentityFile.directory(Map.of(), Computer.Platform.LINUX, "/home/m")).isEqualTo(Path.of("/home/m/.config/gavel"));
        assertThat(IdentityFile.directory(Map.of("XDG_CONFIG_HOME", "/x"), Computer.Platform.LINUX, "/home/m")).isEqualTo(Path.of("/x/gavel"));
        assertThat(IdentityFile.directory(Map.of("XDG_CONFIG_HOME", "relative"), Computer.Platform.LINUX, "/home/m")).isEqualTo(Path.of("/home/m/.config/gavel"));
        assertThat(IdentityFile.directory(Map.of(), Computer.Platform.MACOS, "/Users/m")).isEqualTo(Path.of("/Users/m/Library/Application Support/gavel"));
        assertThat(IdentityFile.directory(Map.of("APPDATA", "/appdata"), Computer.Platform.WINDOWS, "/c")).isEqualTo(Path.of("/appdata/gavel"));
    }

    @Test
    void shouldNameNodesByTheirUid() {
        assertThat(NodeNames.of(new Uid(42))).isEqualTo(NodeNames.of(new Uid(42))).matches("[a-z]{3,9}");
        assertThat(NodeNames.of(new Uid(42))).isNotEqualTo(NodeNames.of(new Uid(43)));
    }

    private static void assertUsage(ThrowingCallable call, String part) {
        assertThatThrownBy(call).isInstanceOfAny(DataFolderException.class, IdentityException.class).hasMessageContaining(part);
    }
}
