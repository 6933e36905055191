package org.gavel.node.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.gavel.node.cli.Program;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.Fsync;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the messages, JSON and exit codes of {@code log verify} and {@code log print}. */
class LogCommandTest {
    private static final long AUCTION = 0x2a;

    @TempDir
    Path data;

    private final Program program = new Program();

    @BeforeEach
    void storeTwoBids() throws IOException {
        Files.writeString(data.resolve("node.json"), "{\"uid\":\"2a\",\"incarnation\":5}");
        try (FileStore store = open()) {
            LogEntry first = bid(0, 1, 5_000, "ada");
            LogEntry second = bid(first.checksum(), 2, 6_000, null);
            store.storeFact("life", "17", () -> {});
            store.storePromise(AUCTION, 3, 0xbee, () -> {});
            store.storeEntries(AUCTION, 1, List.of(first.bytes(), second.bytes()), () -> {});
        }
        try (FileStore store = open()) { // a separate write, which proves that the previous one was completed
            store.storeCommitted(AUCTION, 2);
        }
    }

    private FileStore open() throws IOException {
        return FileStore.open(
                data.resolve("log"),
                null,
                Fsync.SYSTEM,
                Runnable::run,
                program.err::add,
                failure -> program.err.add(failure.getMessage()));
    }

    private static LogEntry bid(long before, long index, long cents, String name) {
        return LogEntry.create(
                before,
                3,
                index,
                61_000,
                LogEntry.Kind.COMMAND,
                new Uid(9),
                1,
                index,
                index,
                AuctionCommand.bid(cents, "", name));
    }

    private Path file() {
        return data.resolve("log").resolve("group-2a.log");
    }

    private void write(long offset, int value) throws IOException {
        try (FileChannel channel = FileChannel.open(file(), StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(new byte[] {(byte) value}), offset);
        }
    }

    @Test
    void shouldReportIntactFiles() {
        assertThat(program.run("log", "verify", data.toString())).isZero();
        assertThat(program.out).hasSize(3);
        assertThat(program.out.get(2)).as("node.json has no fingerprint").contains("cannot tell", data.toString());
        assertThat(program.out.subList(0, 2)).allMatch(line -> line.contains(" is intact: "));
        assertThat(program.out.get(0)).startsWith(file() + " (the auction with group number 42)");
        assertThat(program.out.get(1)).contains("(the node itself)");
    }

    @Test
    void shouldTellATornWriteFromDamage() throws IOException {
        program.run("log", "verify", file().toString(), "--json");
        assertThat(program.out.get(0)).contains("\"verdict\":\"whole\"");
        long end = Long.parseLong(program.out.get(0).replaceAll(".*\"bytes\":(\\d+).*", "$1"));
        write(end + 3, 7);
        assertThat(program.run("log", "verify", data.toString())).isZero();
        assertThat(program.out.get(1)).contains("harmless");

        write(60, ~Files.readAllBytes(file())[60]); // Any fixed value may be there already.
        program.out.clear();
        assertThat(program.run("log", "verify", data.toString())).isEqualTo(4);
        assertThat(program.out.get(0)).contains("is DAMAGED at byte ");
        assertThat(program.run("log", "print", data.toString())).isEqualTo(4);
        assertThat(program.err).containsExactly(file() + " is damaged and cannot be read any further");
    }

    @Test
    void shouldNoticeAReplicaWithoutItsNodeLog() throws IOException {
        Files.delete(file().resolveSibling("node.log"));
        assertThat(program.run("log", "verify", data.toString())).isEqualTo(4);
        assertThat(program.out.get(0)).contains("is LEFT BEHIND");
        assertThat(program.out.get(1)).contains("node.log (the node itself) is MISSING");

        program.out.clear();
        assertThat(program.run("log", "verify", data.toString(), "--json")).isEqualTo(4);
        assertThat(program.out).hasSize(2).allMatch(line -> line.contains("\"folder\":\"doubtful\""));
        assertThat(program.out.get(0)).contains("\"verdict\":\"left-behind\"");
        assertThat(program.out.get(1)).contains("\"verdict\":\"missing\"");
    }

    @Test
    void shouldPrintBidsForPeople() {
        assertThat(program.run("log", "print", data.toString())).isZero();
        assertThat(program.out)
                .containsExactly(
                        file() + ": the auction with group number 42",
                        "  promise    rejects leaders before epoch 3; replica bee",
                        "  3.1        1:01  bid 50.00 by ada",
                        "  3.2        1:01  bid 60.00 by ada",
                        "  committed  entries up to 2, as far as this node knew",
                        file().resolveSibling("node.log") + ": the node itself",
                        "  fact       life: 17");
    }

    @Test
    void shouldPrintBidsForPrograms() {
        assertThat(program.run("log", "print", file().toString(), "--json")).isZero();
        assertThat(program.out)
                .containsExactly(
                        "{\"file\":\"group-2a.log\",\"change\":\"promise\",\"epoch\":3,\"logId\":\"bee\"}",
                        "{\"file\":\"group-2a.log\",\"change\":\"entry\",\"epoch\":3,\"index\":1,\"timeMs\":61000,\"kind\":\"command\",\"client\":\"0000000000000009\","
                                + "\"body\":{\"type\":\"bid\",\"amountCents\":5000,\"name\":\"ada\"}}",
                        "{\"file\":\"group-2a.log\",\"change\":\"entry\",\"epoch\":3,\"index\":2,\"timeMs\":61000,\"kind\":\"command\",\"client\":\"0000000000000009\","
                                + "\"body\":{\"type\":\"bid\",\"amountCents\":6000}}",
                        "{\"file\":\"group-2a.log\",\"change\":\"committed\",\"index\":2}");
    }

    /** The node fails before it opens a socket. */
    @Test
    void shouldNotStartANodeOnLogsThatItCannotOpen() throws IOException {
        Path facts = file().resolveSibling("node.log");
        Files.delete(facts);
        Files.createDirectories(facts.resolve("in the way"));
        assertThat(program.run("node", "--data", data.toString())).isEqualTo(2);
        assertThat(program.err)
                .singleElement()
                .asString()
                .startsWith("this node's logs in " + data.resolve("log") + " cannot be read or written (");
    }

    @Test
    void shouldSayWhatIsWrong() throws IOException {
        assertThat(program.run("log")).isEqualTo(2);
        assertThat(program.run("log", "verify", data.resolve("none").toString()))
                .isEqualTo(2);
        Files.createDirectory(data.resolve("empty"));
        assertThat(program.run("log", "print", data.resolve("empty").toString()))
                .isEqualTo(2);
        assertThat(program.err.get(0)).startsWith("'log' needs a subcommand: print or verify");
        assertThat(program.err.get(1)).contains("cannot be read (no such file or folder)");
        assertThat(program.err.get(2)).contains("there is no node log in ");
    }
}
