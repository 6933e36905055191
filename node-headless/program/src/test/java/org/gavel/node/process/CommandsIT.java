package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands of the jar as a person types them, against a running cluster: exit codes and sentences of docs/reference/commands.md. */
class CommandsIT {
    private static ProcessCluster cluster;

    @TempDir
    static Path home;

    @BeforeAll
    static void startCluster() throws Exception {
        cluster = new ProcessCluster();
        cluster.start(5);
    }

    @AfterAll
    static void endCluster() {
        cluster.close();
    }

    /** The cluster has nodes for one auction at a time, so the one that does not end comes last. */
    @Tag("release")
    @Test
    void shouldSellToTheHighestBidderAndRefuseWhatComesLater() throws Exception {
        closeByTheClock();
        cluster.awaitAllIdle();
        closeByCommand();
        cluster.awaitAllIdle();
        refuseBadBids();
    }

    private static String succeed(String... arguments) throws Exception {
        ProcessCluster.Ended ended = cluster.run(home, arguments);
        assertThat(ended.exitCode()).as("%s: %s", String.join(" ", arguments), ended.err()).isZero();
        return ended.out();
    }

    private static String startLamp(String duration) throws Exception {
        return succeed("start", "lamp", "--duration", duration, "--as", "selma", "--json").replaceAll("(?s).*\"auctionId\":\"([^\"]+)\".*", "$1");
    }

    private static void closeByTheClock() throws Exception {
        String auction = startLamp("1s");

        assertThat(succeed("join", auction, "--as", "tove", "--json").strip().lines()).last().asString().contains("\"type\":\"closed\"", "\"sold\":false");
        assertThat(cluster.run(home, "bid", auction, "900", "--as", "tove").exitCode()).as("a bid after the close").isEqualTo(4);
    }

    private static void closeByCommand() throws Exception {
        Path list = Files.writeString(home.resolve("lots.csv"), "Lot,Title,Starting bid\n1,Vase,10\n");
        String sale = succeed("sell", list.toString(), "--way", "silent", "--each", "1h", "--as", "clara", "--json")
            .replaceAll("(?s).*\"saleId\":\"([^\"]+)\".*", "$1");
        succeed("bid", sale + "/1", "55", "--as", "mika");

        succeed("clerk", sale, "close", "all", "--as", "clara");

        assertThat(succeed("join", sale, "--as", "tove", "--json").strip().lines()).last().asString().contains("\"type\":\"closed\"", "\"priceCents\":5500");
        cluster.awaitAllIdle();
        assertThat(succeed("results", "--json")).contains("\"winnerName\":\"mika (501)\"", "\"priceCents\":5500");
    }

    private static void refuseBadBids() throws Exception {
        String auction = startLamp("1h");

        succeed("bid", auction, "55", "--as", "mika");
        ProcessCluster.Ended low = cluster.run(home, "bid", auction, "55", "--as", "tove", "--json");
        assertThat(low.exitCode()).isEqualTo(4);
        assertThat(low.out()).contains("\"result\":\"rejected\"").contains("\"minimumCents\":6000");
        assertThat(cluster.run(home, "bid", auction, "500", "--as", "selma").exitCode()).as("the seller's own bid").isEqualTo(4);
    }

    @Test
    void shouldTellHowTheManagerCameAbout() throws Exception {
        ProcessCluster.Ended explained = cluster.run(home, "explain", "ring", "--events");

        assertThat(explained.exitCode()).as(explained.err()).isZero();
        // On a slow start, the first node finds no other, and sends no token.
        assertThat(explained.out()).contains("is the first manager").containsAnyOf("own token returned", "only candidate");
        assertThat(explained.err()).as("all nodes told").isEmpty();
    }

    @Tag("release")
    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldNotCallAFullDiskASuccess() throws Exception {
        for (String line : List.of("status", "status --help", "node")) {
            Process process = cluster.command(home, line.split(" ")).redirectOutput(new File("/dev/full")).start();
            try (BufferedReader errors = process.errorReader()) {
                assertThat(errors.lines()).as("%s", line).singleElement().asString().startsWith("the output cannot be written");
                assertThat(ProcessCluster.exitCode(process)).isEqualTo(1);
            }
        }
    }

    @Tag("release")
    @Test
    void shouldShowTheHouseToWhoeverHasNoHome() throws Exception {
        Path file = Files.writeString(home.resolve("no-folder"), "");

        assertThat(ProcessCluster.exitCode(cluster.command(file, "status").start())).isZero();
        Process bid = cluster.command(file, "bid", "lamp-1", "50").start();
        try (BufferedReader errors = bid.errorReader()) {
            assertThat(errors.lines()).singleElement().asString().contains("identities").contains("no-folder");
        }
        assertThat(ProcessCluster.exitCode(bid)).isEqualTo(2);
    }

    @Tag("release")
    @Test
    void shouldExitIfItsItemsAreNotForSaleInTheRingThatItJoins() throws Exception {
        Path file = Files.writeString(home.resolve("cakes.json"), "[{\"id\":\"cake\",\"title\":\"Cake\",\"startPriceCents\":500,\"incrementCents\":100}]");
        LocalNode node = cluster.startOne(List.of("--items", file.toString()));

        assertThat(node.awaitEnd(ProcessCluster.PATIENCE_MS)).as(node.errorTail()).isTrue();
        assertThat(cluster.watched().await(c -> node.errorTail().contains("--items only fills a new cluster"), ProcessCluster.PATIENCE_MS)).as(node.errorTail()).isTrue();
    }

    @Tag("release")
    @ParameterizedTest(name = "{0} ends with {1} and says {2}")
    @CsvSource(delimiter = '|', textBlock = """
        start nosuchitem      | 4 | nosuchitem
        bid nosuch-1 50       | 4 | nosuch-1
        bid lamp-1 ten        | 2 | not a number
        bid lamp-1 -5         | 2 | -5
        bid lamp-1 1.234      | 2 | can mean
        bid lamp-1 90000000000000.01 | 2 | too large
        kill nosuchnode       | 4 | nosuchnode
        """)
    void shouldAnswerBadInputWithASentence(String line, int exitCode, String word) throws Exception {
        ProcessCluster.Ended ended = cluster.run(home, line.strip().split(" "));

        assertThat(ended.exitCode()).as(ended.err()).isEqualTo(exitCode);
        assertThat(ended.err()).contains(word);
        assertThat(ended.err().strip().lines()).as("one sentence, no stack trace").hasSize(1);
    }

    @Tag("ci")
    @ParameterizedTest(name = "items {0}")
    @CsvSource(delimiter = '|', textBlock = """
        no JSON        | {this is no JSON
        a doubled id   | [{"id":"a","title":"A","startPriceCents":1,"incrementCents":1},{"id":"a","title":"B","startPriceCents":1,"incrementCents":1}]
        negative price | [{"id":"a","title":"A","startPriceCents":-1,"incrementCents":1}]
        """)
    void shouldNotStartANodeOnBadItems(String what, String json) throws Exception {
        Path file = Files.writeString(home.resolve("items.json"), json);

        ProcessCluster.Ended ended = cluster.run(home, "node", "--items", file.toString());

        assertThat(ended.exitCode()).as(what).isEqualTo(2);
        assertThat(ended.err()).contains("items.json");
        assertThat(ended.out()).as("never ready").isEmpty();
    }

    @Test
    void shouldNotStartANodeOnAMissingItemsFile() throws Exception {
        assertThat(cluster.run(home, "node", "--items", home.resolve("nowhere.json").toString()).exitCode()).isEqualTo(2);
    }

    @Test
    void shouldSayThatNobodyIsThere() throws Exception {
        ProcessCluster.Ended ended = ProcessCluster.runPlain(home, "status", "--cluster", "nobody", "--port", String.valueOf(NodeProcesses.freePort()),
            "--timeout", "1s");

        assertThat(ended.exitCode()).isEqualTo(3);
    }

    @Test
    void shouldSayThatAPortIsTakenByAnotherProgram() throws Exception {
        try (DatagramSocket other = ofItsOwn()) {
            ProcessCluster.Ended ended = ProcessCluster.runPlain(home, "node", "--cluster", "x", "--port", String.valueOf(other.getLocalPort()));

            assertThat(ended.exitCode()).isEqualTo(2);
            assertThat(ended.err()).contains(String.valueOf(other.getLocalPort()));
        }
    }

    @Test
    void shouldRefuseAnUnknownCardAndNameWhatThereIs() throws Exception {
        ProcessCluster.Ended ended = cluster.run(home, "node", "--bind", "nocard7");

        assertThat(ended.exitCode()).isEqualTo(2);
        assertThat(ended.err()).contains("nocard7").contains("this machine has");
    }

    /** A socket that shares its port with nobody, and so is no node's. */
    private static DatagramSocket ofItsOwn() throws IOException {
        DatagramChannel channel = DatagramChannel.open();
        channel.setOption(StandardSocketOptions.SO_REUSEADDR, false);
        channel.bind(new InetSocketAddress(InetAddress.getByName("0.0.0.0"), 0));
        return channel.socket();
    }
}
