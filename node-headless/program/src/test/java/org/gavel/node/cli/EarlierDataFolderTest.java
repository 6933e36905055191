package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.server.recovery.Difference;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.Fsync;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens logs that released versions wrote. Beside them, each {@code .jsonl} file is what that version printed. */
class EarlierDataFolderTest {
    private static final Path FIXTURES = Path.of("src/test/resources/org/gavel/node/cli");
    /** These are the facts in {@code node.log}, without the node's former address. */
    private static final List<String> FACTS = List.of(
            "ring",
            "auction",
            "auction-1",
            "auction-2",
            "left",
            "time",
            "time-1",
            "time-2",
            "bound",
            "erasure",
            "life");

    @TempDir
    Path folder;

    private final Program program = new Program();
    private World world = new World(1, WorldSettings.DEFAULTS.withLasting(true));

    /**
     * One of five nodes wrote these logs. They hold a finished live sale, a finished single auction and the start of a
     * second sale. Zeroes replace the machine's ID, with checksums to match.
     */
    @Test
    void shouldShowTheResultsAndBillsOfAnEarlierVersionFromOneNode() throws IOException {
        world.restart(load("be0d8d2", "f5c4de0ea28aeea7"), true, true);
        program.opener = new SimulatedHouse(world, () -> true)::open;

        List<JsonObject> results = run(5, "results");
        assertThat(results).allMatch(result -> result.get("incomplete").getAsBoolean());
        results.forEach(result -> List.of("paddle", "currency", "incomplete").forEach(result::remove));
        assertThat(results).hasSize(3).containsExactlyInAnyOrderElementsOf(printed("be0d8d2/results.jsonl"));

        run(5, "checkout", "47");
        assertThat(program.out).singleElement().asString().contains("Anna Berger", "EUR", "\"owedCents\":10125");
    }

    /**
     * Four nodes were killed with one sale finished and one running. Both sales have guests with phones, maxima, an
     * {@code undo} after a maximum and an {@code accept}. The first has a picture, corrections, a charge and payments.
     */
    @Test
    void shouldResumeAnEventWithPhonesMaximaAndALedger() throws IOException {
        List<SimulatedNode> nodes = new ArrayList<>();
        for (String id : List.of("50", "40", "30", "20")) {
            nodes.add(load("09889d69/node-" + id, "00000000000000" + id));
        }
        nodes.forEach(node -> world.restart(node, true, true));
        program.opener = new SimulatedHouse(world)::open;

        assertPrintsAsBefore("09889d69", "sale late-2", "results", "checkout", "ledger", "guests", "pictures hall-1");

        // A guest's maximum of 40.00 on the vase was stored, and still answers a new bid.
        assertThat(run("bid", "late-2/3", "30", "--as", "mika").get(0).get("priceCents"))
                .extracting(JsonElement::getAsLong)
                .isEqualTo(3200L);
    }

    /**
     * A hosted event was stopped with a live sale finished and a silent one running. It has a title, a correction, two
     * charges and a payment.
     */
    @Test
    void shouldResumeAHostedEventAndMergeItsBills() throws IOException {
        resumeEvent("7e0383ae");

        assertPrintsAsBefore("7e0383ae", "sale late-2", "results", "checkout", "ledger", "guests");

        run("guests", "--merge", "5", "--into", "4");
        JsonObject bill = run("checkout", "4").get(0);
        assertThat(bill.get("owedCents").getAsLong()).isEqualTo(13_200 + 2_750 + 1_000 + 5_000);
        assertThat(bill.get("paidCents").getAsLong()).isEqualTo(13_200);
    }

    /**
     * Four nodes were killed with one sale finished and one running. Both have tickets. The first has an undone and a
     * corrected purchase, a merged bill with a charge, a part payment and a collection. The second has a voided ticket.
     */
    @Test
    void shouldResumeAnEventWithTicketsAndAMergedBill() throws IOException {
        List<SimulatedNode> nodes = new ArrayList<>();
        for (String id : List.of("50", "40", "30", "20")) {
            nodes.add(load("11fdb4b9/node-" + id, "00000000000000" + id));
        }
        nodes.forEach(node -> world.restart(node, true, true));
        program.opener = new SimulatedHouse(world)::open;

        assertPrintsAsBefore("11fdb4b9", "results", "checkout", "ledger", "guests");

        // A guest's maximum of 40.00 on the kettle was stored, and still answers a new bid.
        assertThat(run("bid", "late-2/1", "15", "--as", "noa").get(0).get("priceCents"))
                .extracting(JsonElement::getAsLong)
                .isEqualTo(1600L);
    }

    /**
     * A hosted event was stopped with a live sale finished and a silent one running, which used all its nodes. It has a
     * picture, a maximum, a charge and a part payment.
     */
    @Test
    void shouldResumeAHostedEventAndAddASaleToItsNodes() throws IOException {
        world = new World(1, WorldSettings.DEFAULTS.asEvent().withLasting(true));
        resumeEvent("11fdb4b9-event");

        assertPrintsAsBefore(
                "11fdb4b9-event", "sale late-2", "pictures late-2", "results", "checkout", "ledger", "guests");
        Path lots = Files.writeString(folder.resolve("lots.csv"), "Title,Start price\nCake,5\n");
        run("sell", lots.toString(), "--way", "silent", "--name", "cakes", "--each", "1h");
        assertThat(priceAfterBid("cakes-3/1", "5")).isEqualTo(500);
        assertThat(priceAfterBid("late-2/3", "45"))
                .as("the stored maximum of 60.00 answers")
                .isEqualTo(5_000);
    }

    /**
     * Four nodes were killed with a silent sale finished and a live one running. On paper, 50.01 had taken a lot from
     * 50.00, and a maximum had answered a bid. Another maximum of 400.00 had stayed below its reserve.
     */
    @Test
    void shouldKeepTheResultsOfEarlierPaperBids() throws IOException {
        resumeEvent("ca3e866a");

        assertPrintsAsBefore("ca3e866a", "sale late-2", "results", "checkout", "ledger");

        run("correct", "fair-1/2", "--runner-up", "--yes");
        assertThat(run("sale", "fair-1").stream().skip(1).map(lot -> lot.get("priceCents")
                        .getAsLong()))
                .as("that version has not kept the maximum of a passed lot")
                .containsExactly(50_01L, 200_00L, 35_00L);
    }

    /** A hosted event was stopped with a paid auction, and two silent sales that shared three of its four nodes. */
    @Test
    void shouldMoveTwoRunningSalesToTheComputersFirstNode() throws IOException {
        world = new World(1, WorldSettings.DEFAULTS.asEvent().withLasting(true));
        resumeEvent("1865f66d-event");
        assertThat(world.runUntil(() -> world.nodes().stream().anyMatch(EarlierDataFolderTest::isAlone), 60_000))
                .isTrue();
        world.nodes().stream().filter(node -> !isAlone(node)).toList().forEach(SimulatedNode::powerOff);

        assertPrintsAsBefore(
                "1865f66d-event", "sale late-3", "pictures late-3", "results", "checkout kim", "ledger", "guests");
        assertThat(priceAfterBid("hall-2/1", "210")).isEqualTo(21_000);
        assertThat(priceAfterBid("late-3/1", "200"))
                .as("the stored maximum of 300.00 answers")
                .isEqualTo(21_000);
    }

    /**
     * One of three computers missed a bid of 150.00 and a charge, gave the other two up, and then took a bid of 70.00
     * and another charge. The fixture also has one of the computers that were given up.
     */
    @Test
    void shouldResumeAContinuedEventBesideTheComputerThatItHasGivenUp() throws IOException, MalformedException {
        world = new World(1, WorldSettings.DEFAULTS.asEvent().withLasting(true));
        world.allowTwoHistories();
        SimulatedNode stopped = load("bb609894-event/8ed4fa3e7c0ca5a5", "8ed4fa3e7c0ca5a5");
        world.restart(load("bb609894-event/a50b1dd2ee1795e1", "a50b1dd2ee1795e1"), true, true);
        SimulatedNode givenUp = world.restart(stopped, true, true);
        program.opener = new SimulatedHouse(world)::open;

        assertThat(world.runUntil(givenUp::hasAskedForRestart, 60_000)).isTrue();

        assertPrintsAsBefore("bb609894-event", "ledger", "guests");
        SimulatedClient client = world.newClient("");
        CompletableFuture<EventSnapshot> event =
                new ConfinedClient(client.host()::execute, client.client(), "closed").eventSnapshot();
        assertThat(world.runUntil(event::isDone, 60_000)).isTrue();
        Difference missing = new Difference(givenUp.host().diskContents().readSetAside(), event.join());
        assertThat(missing.commands())
                .extracting(one -> one.line().amountCents())
                .containsExactly(15_000L);
        assertThat(missing.entries())
                .extracting(entry -> entry.entry().reason() + entry.entry().change())
                .singleElement()
                .asString()
                .contains("Raffle");
        assertThat(priceAfterBid("lamp-1", "80")).isEqualTo(8_000);
    }

    /**
     * Four nodes were killed with a paid live sale and a running silent one. The reserve of lot 1 was raised, and three
     * {@code undo} commands then took all its bids. A {@code remove-bids} cleared lot 3, but skipped the withdrawn lot
     * 2. Today's rules would give other results for lots 1 and 2, but the stored entries keep theirs.
     */
    @Test
    void shouldKeepTheResultsOfEarlierUndosAndRemovals() throws IOException {
        resumeEvent("9cd0c604");

        assertPrintsAsBefore("9cd0c604", "sale late-2", "results", "checkout", "ledger", "guests");
        // A clerk printed the history, which has lines that only clerks see.
        run("clerk", "late-2", "desk");
        assertPrintsAsBefore("9cd0c604", "bids late-2/1");

        assertThat(priceAfterBid("late-2/2", "50"))
                .as("the stored maximum of 60.00 answers")
                .isEqualTo(5_500);
        assertThat(priceAfterBid("late-2/1", "30")).isEqualTo(3_000);
        run("clerk", "late-2", "undo", "2");
        run("clerk", "late-2", "undo", "1");
        assertThat(run("sale", "late-2"))
                .filteredOn(line -> line.has("lot"))
                .extracting(lot -> lot.get("priceCents").getAsLong())
                .containsExactly(1_000L, 4_500L, 2_000L, 2_000L, 2_500L);
    }

    private static boolean isAlone(SimulatedNode node) {
        return node.inside().ringState() != null
                && node.inside().ringState().event().profile().computers().stream()
                        .anyMatch(computer -> computer.nodes().equals(List.of(node.uid())));
    }

    private long priceAfterBid(String lot, String amount) {
        return run("bid", lot, amount, "--as", "pia").get(0).get("priceCents").getAsLong();
    }

    /** Starts the nodes of a fixture in which each node's folder is named after its UID. */
    private void resumeEvent(String fixture) throws IOException {
        List<SimulatedNode> nodes = new ArrayList<>();
        try (Stream<Path> files = Files.list(FIXTURES.resolve(fixture))) {
            for (Path node : files.filter(Files::isDirectory).sorted().toList()) {
                String uid = node.getFileName().toString();
                nodes.add(load(fixture + "/" + uid, uid));
            }
        }
        nodes.forEach(node -> world.restart(node, true, true));
        program.opener = new SimulatedHouse(world)::open;
    }

    /** Asserts that each command prints every field that the earlier version printed, with the same value. */
    private void assertPrintsAsBefore(String fixture, String... commands) throws IOException {
        for (String command : commands) {
            String[] words = command.split(" ");
            List<JsonObject> earlier = printed(fixture + "/" + words[0] + ".jsonl");
            List<JsonObject> today = run(words);
            assertThat(today).as(command).isNotEmpty().hasSameSizeAs(earlier);
            for (int i = 0; i < earlier.size(); i++) {
                // The running sale's log and clock have moved on, and another user asks.
                List.of("seq", "timeMs", "closesAtMs", "you").forEach(earlier.get(i)::remove);
                assertThat(today.get(i).asMap())
                        .as(command)
                        .containsAllEntriesOf(earlier.get(i).asMap());
            }
        }
    }

    /** Reads the files with the real store, and returns a stopped simulated node that has their contents. */
    private SimulatedNode load(String fixture, String uid) throws IOException {
        Path logs = Files.createDirectories(folder.resolve(fixture));
        try (Stream<Path> files = Files.list(FIXTURES.resolve(fixture))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".gz")).toList()) {
                try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
                    Files.copy(in, logs.resolve(file.getFileName().toString().replace(".gz", "")));
                }
            }
        }
        SimulatedNode node = world.startNode(Uid.parseHex(uid));
        Store disk = node.host().store();
        Runnable done = () -> {};
        AtomicBoolean stored = new AtomicBoolean();
        try (FileStore files =
                FileStore.open(logs, null, Fsync.SYSTEM, Runnable::run, Assertions::fail, Assertions::fail)) {
            for (Path file : FileStore.files(logs)) {
                long group = FileStore.groupOf(file);
                if (group != FileStore.FACTS) {
                    Store.Recovered log = files.recover(group).orElseThrow();
                    disk.storePromise(group, log.promisedEpoch(), log.logId(), done);
                    if (log.snapshot() != null) {
                        disk.storeSnapshot(group, log.snapshotIndex(), log.snapshot(), done);
                    }
                    disk.storeEntries(group, log.firstIndex(), log.entries(), done);
                    disk.storeCommitted(group, log.committedIndex());
                }
            }
            for (String key : FACTS) {
                files.fact(key).ifPresent(value -> disk.storeFact(key, value, () -> stored.set(key.equals("life"))));
            }
        }
        assertThat(world.runUntil(stored::get, 100)).isTrue();
        node.kill();
        return node;
    }

    private List<JsonObject> run(String... command) {
        return run(0, command);
    }

    private List<JsonObject> run(int exitCode, String... command) {
        program.out.clear();
        String[] arguments =
                Stream.concat(Stream.of(command), Stream.of("--json")).toArray(String[]::new);
        assertThat(program.run(arguments)).as("%s", program.err).isEqualTo(exitCode);
        return parse(program.out);
    }

    private static List<JsonObject> printed(String file) throws IOException {
        return parse(Files.readAllLines(FIXTURES.resolve(file), StandardCharsets.UTF_8));
    }

    private static List<JsonObject> parse(List<String> lines) {
        return lines.stream()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .toList();
    }
}
