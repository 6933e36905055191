package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;
import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.gavel.node.cli.bidding.EventLines;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.cli.output.TerminalColumns;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NoClusterException;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.NoticeKind;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of docs/reference/commands.md: lines, JSON shapes, exit codes. */
class CommandsTest {
    private final Program program = new Program();

    @ParameterizedTest
    @ValueSource(strings = {"node", "status", "list", "start", "join", "bid", "leave", "client", "kill", "pause", "isolate", "forget", "release", "explain", "demo", "bench"})
    void shouldShowHelpWithExamples(String command) {
        assertThat(program.run(command, "--help")).isZero();
        assertThat(String.join("\n", program.out)).contains("Usage: gavel-node " + command).containsPattern("Examples?:\n  gavel-node " + command);
        assertThat(program.err).isEmpty();
    }

    @Test
    void shouldShowAVersion() {
        assertThat(program.run("--version")).isZero();
        assertThat(program.out).singleElement().asString().startsWith("gavel ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"version | gavel ", "-v | gavel ", "-version | gavel ", "VERSION | gavel ", "help | Usage: gavel-node ", "-? | Usage: gavel-node ", "/? | Usage: gavel-node ",
        "help start | Usage: gavel-node start ", "START --help | Usage: gavel-node start "})
    void shouldShowHelpAndVersionForTheWordsThatPeopleTry(String line, String answer) {
        assertThat(program.run(line.split(" "))).isZero();
        assertThat(program.out.get(0)).startsWith(answer);
        assertThat(program.err).isEmpty();
    }

    /** Such as "$DATA" where nobody has set it: the node would keep its memory in whatever folder one is in. */
    @ParameterizedTest
    @ValueSource(strings = {"node --data=", "node --items=", "status --passphrase-file=", "lots ", "sell ", "check-history ", "log verify "})
    void shouldRefuseAFileWithoutAName(String line) {
        assertThat(program.run(line.split(" ", -1))).isEqualTo(ExitCode.USAGE);
        assertThat(program.err).singleElement().asString().contains("the file or folder name is empty");
    }

    @Test
    void shouldKnowAnAuctionByItsItemOrInCapitals() {
        assertThat(program.run("bid", "LAMP-3", "125", "--json")).isZero();
        assertThat(program.house.asked).containsExactly("bid lamp-3 12500 null");
        program.house.asked.clear();
        program.house.unknownAuctions = true;
        assertThat(program.run("bid", "lamp", "125")).isZero();
        assertThat(program.run("leave", "Banker's lamp")).isZero();
        assertThat(program.house.asked).containsExactly("bid lamp 12500 null", "list", "bid lamp-3 12500 null", "leave banker's lamp", "list", "leave lamp-3");
        assertThat(program.out).last().asString().contains("has left lamp-3");
    }

    @Test
    void shouldSuggestTheNearestWhereItIsNotCertainWhichAuctionIsMeant() {
        program.house.unknownAuctions = true;
        assertThat(program.run("bid", "lmap-3", "125")).isEqualTo(4);
        assertThat(program.run("bid", "lammp", "125")).isEqualTo(4);
        assertThat(program.run("bid", "sextant-1", "125")).isEqualTo(4);
        assertThat(program.err).containsExactly("there is no auction 'lmap-3' (did you mean 'lamp-3'?)", "there is no auction 'lammp' (did you mean 'lamp'?)", "there is no auction 'sextant-1'");
        assertThat(program.house.asked).noneMatch(asked -> asked.startsWith("bid lamp-3"));
    }

    @Test
    void shouldExplainElectionsOfKnownAuctionsOnly() {
        assertThat(program.run("explain", "lmap-3")).isEqualTo(4);
        assertThat(program.run("explain", "rnig")).isEqualTo(4);
        assertThat(program.err).containsExactly("there is no auction 'lmap-3' (did you mean 'lamp-3'?)", "there is no auction 'rnig' (did you mean 'ring'?)");
    }

    @Test
    void shouldFindANodeByTheUidThatIsShown() {
        assertThat(program.run("status")).isZero();
        assertThat(program.out).anyMatch(line -> line.contains("amber  00a1"));
        ClusterStatus status = aStatus("gavel").viewId("1.1").nodes(List.of(FakeAuctionHouse.AMBER, FakeAuctionHouse.BIRCH)).build();
        assertThat(List.of("00a1", "0x00A1", "00000000000000a1", "AMBER")).allSatisfy(typed -> assertThat(status.resolve(typed)).isEqualTo(FakeAuctionHouse.AMBER));
    }

    @Test
    void shouldListItemsAndAuctions() {
        assertThat(program.run("list")).isZero();
        assertThat(program.out).anyMatch(line -> line.startsWith("lamp  Brass lamp  40.00  5.00"));
        assertThat(program.out).anyMatch(line -> line.startsWith("lamp-3") && line.contains("125.00") && line.contains("0:42"));
        assertThat(program.out).as("nodes by name").anyMatch(line -> line.startsWith("lamp-3") && line.contains("amber (00a1)") && line.contains("birch (b200)"));
        assertThat(program.out).contains("lamp-3: no tolerance: 1 + 1");
        assertThat(program.house.closed).isTrue();
    }

    /** A new manager lists an auction before its active has reported to it. */
    @Test
    void shouldNotCallAnUnheardPriceNone() {
        AuctionInfo unheard = anAuction("lamp-3").group(4).itemId("lamp").title("Banker's lamp").build();
        assertThat(Tables.auctions(List.of(unheard), List.of(), Map.of(), org.gavel.protocol.identity.Uid.NOBODY).get(1)).doesNotContain("0.00").doesNotContain("0:00").endsWith("-");
    }

    /** A Chinese letter takes two places, an accent of its own none. */
    @Test
    void shouldAlignColumnsInEveryWriting() {
        List<String> lines = TerminalColumns.aligned(List.of(List.of("TITLE", "FROM"), List.of("\u6f06\u5668", "1"), List.of("cafe\u0301", "2"), List.of("\u6f06".repeat(40), "3")));

        assertThat(lines.get(1)).isEqualTo("\u6f06\u5668" + " ".repeat(57) + "1");
        assertThat(lines.get(2)).isEqualTo("cafe\u0301" + " ".repeat(57) + "2");
        assertThat(lines.get(3)).startsWith("\u6f06".repeat(29) + "~").endsWith(" 3");
    }

    @Test
    void shouldListAsOneObject() {
        assertThat(program.run("list", "--json")).isZero();
        JsonObject json = onlyObject();
        assertThat(json.getAsJsonArray("items").get(0).getAsJsonObject().get("startPriceCents").getAsLong()).isEqualTo(4_000);
        assertThat(json.getAsJsonArray("auctions").get(0).getAsJsonObject().keySet())
                .contains("auctionId", "itemId", "state", "active", "followers", "priceCents", "leader", "bids", "endsInMs");
    }

    @Test
    void shouldShowStatusAsATableInRingOrder() {
        assertThat(program.run("status")).isZero();
        assertThat(program.out.get(0)).isEqualTo("cluster gavel, view 1.3, manager birch (b200)");
        assertThat(program.out).anyMatch(line -> line.startsWith("1     birch  b200  127.0.0.1:4712  inm"));
        assertThat(program.out).anyMatch(line -> line.startsWith("2     amber") && line.contains("lamp-3") && line.endsWith("0.1 s ago"));
    }

    @Test
    void shouldExplainTheWordsOfStatusToAPersonButNotToAScript() {
        assertThat(program.run("status")).isZero();
        assertThat(program.out).filteredOn(line -> line.contains("inm")).hasSize(1);
        program.interactive = true;
        assertThat(program.run("status")).isZero();
        assertThat(program.out).endsWith("inm is the manager, active an auctioneer, and LEADER the high bidder.");
    }

    @Test
    void shouldShowTheResultsOfAllWhereNoSaleIsNamed() {
        assertThat(program.run("results")).as("%s", program.err).isZero();
        assertThat(program.out).containsExactly("no auction has ended yet");
    }

    @Test
    void shouldShowStatusAsOneObject() {
        assertThat(program.run("status", "--json")).isZero();
        JsonObject json = onlyObject();
        assertThat(json.keySet()).contains("cluster", "viewId", "inm", "nodes", "auctions");
        assertThat(json.getAsJsonArray("nodes").get(1).getAsJsonObject().keySet())
                .containsExactlyInAnyOrder("uid", "name", "address", "role", "auctionId", "incarnation", "lastHeardMs");
    }

    @Test
    void shouldStartAnAuction() {
        assertThat(program.run("start", "lamp", "--duration", "2m", "--reserve", "80.50", "--as", "mika")).isZero();
        assertThat(program.house.asked).containsExactly(
                "start StartRequest[itemId=lamp, durationMs=120000, sellerName=mika, startPriceCents=null, reserveCents=8050, houseSells=false, currency=null]", "status");
        assertThat(program.out).singleElement().asString().contains("lamp-3").contains("2:00").contains("127.0.0.1:4711");
    }

    @Test
    void shouldTellTheStartedAuctionAsJson() {
        assertThat(program.run("start", "lamp", "--json")).isZero();
        assertThat(onlyObject().get("auctionId").getAsString()).isEqualTo("lamp-3");
        assertThat(onlyObject().get("active").getAsString()).isEqualTo("127.0.0.1:4711");
    }

    @Test
    void shouldBid() {
        assertThat(program.run("bid", "lamp-3", "125", "--json")).isZero();
        assertThat(program.house.asked).containsExactly("bid lamp-3 12500 null");
        assertThat(program.out).containsExactly("{\"result\":\"accepted\",\"seq\":7,\"priceCents\":12500}");
    }

    @Test
    void shouldEndWith4AndTheReasonWhenABidIsRejected() {
        program.house.bidOutcome = "{\"type\":\"bid\",\"result\":\"rejected\",\"priceCents\":12500,\"minimumCents\":13000,\"reason\":\"at least 130.00\"}";
        assertThat(program.run("bid", "lamp-3", "125", "--json")).isEqualTo(4);
        assertThat(program.out).containsExactly(
                "{\"result\":\"rejected\",\"seq\":7,\"priceCents\":12500,\"reason\":\"at least 130.00\",\"minimumCents\":13000}");
        assertThat(program.err).containsExactly("at least 130.00");
    }

    @Test
    void shouldPrintEveryEventUntilTheClose() {
        program.house.events = List.of(
                event(4, "{\"type\":\"bid\",\"result\":\"accepted\",\"name\":\"ada\",\"amountCents\":500,\"minimumCents\":600}"),
                event(6, "{\"type\":\"closed\",\"result\":\"accepted\",\"winner\":\"00000000000000aa\",\"winnerName\":\"ada\","
                        + "\"sold\":true,\"priceCents\":500}"));
        assertThat(program.run("join", "lamp-3")).isZero();
        assertThat(program.out).containsExactly("    4  ada bids 5.00 and is winning; next at least 6.00", "    6  closed: sold to ada for 5.00");
        assertThat(program.err).containsExactly("amber is silent");
    }

    /** The session goes on, for programs; a script must not wait for ever. */
    @Test
    void shouldEndAJoinWith5WhenTheWholeClusterIsSilent() {
        program.house.endsAtOnce = false;
        program.house.notice = NoticeKind.SILENT;
        assertThat(program.run("join", "lamp-3")).isEqualTo(5);
        assertThat(program.err).containsExactly("amber is silent");
    }

    @Test
    void shouldPrintEventsAsObjectsEndingWithTheClose() {
        program.house.events = List.of(event(6, "{\"type\":\"closed\",\"result\":\"accepted\",\"winner\":\"00000000000000aa\","
                + "\"sold\":true,\"priceCents\":500}"));
        assertThat(program.run("join", "lamp-3", "--json")).isZero();
        JsonObject json = onlyObject();
        assertThat(json.get("seq").getAsLong()).isEqualTo(6);
        assertThat(json.get("type").getAsString()).isEqualTo("closed");
        assertThat(json.get("winner").getAsString()).isEqualTo("00000000000000aa");
        assertThat(json.get("priceCents").getAsLong()).isEqualTo(500);
    }

    @Test
    void shouldLeave() {
        assertThat(program.run("leave", "lamp-3", "--as", "mika")).isZero();
        assertThat(program.out).containsExactly("mika has left lamp-3");
    }

    @Test
    void shouldInflictFaults() {
        assertThat(program.run("kill", "amber")).isZero();
        assertThat(program.run("pause", "amber", "10s")).isZero();
        assertThat(program.run("isolate", "00a1", "500ms")).isZero();
        assertThat(program.house.asked).containsExactly("kill amber 0", "pause amber 10000", "isolate 00a1 500");
    }

    @Test
    void shouldAskBeforeForgettingAndObeyTheAnswer() {
        program.interactive = true;
        program.input = "no\n";
        assertThat(program.run("forget", "amber")).isEqualTo(4);
        assertThat(program.house.asked).containsOnly("status");
        assertThat(program.err.get(0)).contains("may be lost");
        program.input = "yes\n";
        assertThat(program.run("forget", "amber")).isZero();
        assertThat(program.house.asked).last().isEqualTo("forget amber");
    }

    @Test
    void shouldRefuseToForgetOrReleaseWhenNobodyCanBeAsked() {
        assertThat(program.run("forget", "amber")).isEqualTo(2);
        assertThat(program.run("release", "lamp")).isEqualTo(2);
        assertThat(program.err).allSatisfy(line -> assertThat(line).contains("--yes")).last().asString().contains("The bids of the old auction will be void.");
        assertThat(program.run("forget", "amber", "--yes")).isZero();
        assertThat(program.run("release", "lamp", "--yes")).isZero();
        assertThat(program.house.asked).containsExactly("forget amber", "release lamp");
    }

    @Test
    void shouldGiveEachFailureItsExitCodeAndOneSentence() {
        program.house.failure = new NoClusterException("no node heard");
        assertThat(program.run("status")).isEqualTo(3);
        program.house.failure = new RefusedException("no such item");
        assertThat(program.run("start", "lmap")).isEqualTo(4);
        assertThat(program.run("join", "lmap-1")).isEqualTo(4);
        program.house.failure = new NoAnswerException("too late");
        assertThat(program.run("bid", "lamp-3", "5")).isEqualTo(5);
        assertThat(program.err).containsExactly("no node heard", "no such item", "no such item", "too late");
        assertThat(program.out).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "frobnicate", "bid", "bid lamp-3", "bid lamp-3 abc", "bid lamp-3 -5", "bid lamp-3 1.234", "bid lamp-3 9000000000000000",
        "bid lamp-3 1e9", "start lamp --duration soon", "start lamp --duration 0s", "start lamp --duration 5", "start lamp --duration 99999h", "start",
        "list --port 0", "list --port 70000", "list --port x", "list --peer nonsense", "list --peer 10.0.0.1:0", "list --timeout 0s", "pause amber",
        "pause amber long", "pause amber 99h", "isolate amber 61m", "kill", "node --heartbeat 1ms", "node --heartbeat 2h", "node --founders 0", "node --min-followers 1", "node --min-followers 4",
        "node --uid 0", "node --uid 0x0", "node --uid xyz", "node --uid 0x10000000000000000", "node --extend-window 2h", "list --frob", "node --items",
        "node --bind no-such-card", "node --items /no/such/file.json", "bench --port 4", "bench fast", "bench --kills -1", "bench --seconds 0", "demo --nodes 2", "explain --last 0", "explain --last all"})
    void shouldRefuseWrongUsageWithOneSentence(String line) {
        assertThat(program.run(line.isEmpty() ? new String[0] : line.split(" "))).isEqualTo(2);
        assertThat(program.err).singleElement().asString().doesNotContain("Exception").doesNotContain("\tat ").hasSizeGreaterThan(20);
        assertThat(program.house.asked).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "start lamp --duration 2 min                 | lamp 120000 null null",
        "start --duration 2 min lamp                 | lamp 120000 null null",
        "start lamp --duration 1h 30m --house        | lamp 5400000 null null",
        "start lamp --duration=1 hour 30 minutes     | lamp 5400000 null null",
        "start --start-price 20 125                  | 125 60000 2000 null",
        "start --duration 1h 30                      | 30 3600000 null null",
        "start lamp --start-price 1 250 --reserve EUR 2 500,50 | lamp 60000 125000 250050 EUR",
        "start --reserve 80 kr. lamp                 | lamp 60000 null 8000 kr.",
        "start lamp --duration '2 min' --reserve '80' | lamp 120000 null 8000",
    })
    void shouldReadValuesThatTheShellTookApart(String line, String request) {
        assertThat(program.run(line.split(" +"))).as("%s", program.err).isZero();
        String[] parts = request.split(" ");
        assertThat(program.house.asked).containsExactly("start StartRequest[itemId=" + parts[0] + ", durationMs=" + parts[1] + ", sellerName=" + IdentityFile.defaultName()
                + ", startPriceCents=" + parts[2] + ", reserveCents=" + parts[3] + ", houseSells=" + line.contains("--house") + ", currency=" + (parts.length > 4 ? parts[4] : null) + "]", "status");
    }

    @Test
    void shouldReadTheTimeOfDayAtWhichAnAuctionEnds() {
        assertThat(program.run("start", "lamp", "--duration", "until", "20:30")).as("%s", program.err).isZero();
        assertThat(program.house.asked.get(0).replaceFirst(".*durationMs=(\\d+),.*", "$1")).satisfies(ms -> assertThat(Long.parseLong(ms)).isBetween(1L, 86_400_000L));
        assertThat(program.run("list", "--timeout", "until 20:30")).isEqualTo(2);
    }

    @Test
    void shouldReadAnAmountThatTheShellTookApart() {
        assertThat(program.run("bid", "lamp-3", "1", "250,50", "\u20ac", "--note", "2 of 3")).as("%s", program.err).isZero();
        assertThat(program.run("bid", "lamp-3", "CHF", "1'250.-")).as("%s", program.err).isZero();
        assertThat(program.house.asked).containsExactly("bid lamp-3 125050 2 of 3 in \u20ac", "bid lamp-3 125000 null in CHF");
        assertThat(program.run("bid", "lamp-3", "125", "lamps")).isZero();
        assertThat(program.house.asked).as("the node judges the word").endsWith("bid lamp-3 12500 null in lamps");
        assertThat(program.run("bid", "lamp-3", "1.250")).isEqualTo(2);
        assertThat(program.err).satisfiesExactly(line -> assertThat(line).contains("type 1250 or 1.25"));
    }

    @Test
    void shouldNameTheUnknownOptionAndNotItsValue() {
        assertThat(program.run("bench", "--port", "4")).isEqualTo(2);
        assertThat(program.err).singleElement().asString().contains("--port");
    }

    @Test
    void shouldSayWhichWordIsNoCommandAndWhichIsTooMany() {
        assertThat(program.run("lsit")).isEqualTo(2);
        assertThat(program.run("list", "lamp")).isEqualTo(2);
        assertThat(program.run()).isEqualTo(2);
        assertThat(program.err).satisfiesExactly(
                line -> assertThat(line).startsWith("there is no command 'lsit'"),
                line -> assertThat(line).startsWith("'lamp' is an unexpected argument"),
                line -> assertThat(line).startsWith("a command is missing"));
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '"', delimiter = '|', value = {
        "statsu                       | there is no command 'statsu' (did you mean 'status'?);",
        "status -\u2013clutser hall       | there is no option '-\u2013clutser' (did you mean '--cluster'?);",
        "status \u2014cluster hall        | there is no option '\u2014cluster' (did you mean '--cluster'?);",
        "start --hlep                 | there is no option '--hlep' (did you mean '--help'?);",
        "--helpp                      | there is no option '--helpp' (did you mean '--help'?);",
        "help statsu                  | there is no command 'statsu' (did you mean 'status'?);",
        "LAMP-1                       | there is no command 'LAMP-1'; for an auction of that name: 'join LAMP-1' or 'bid LAMP-1 AMOUNT';",
        "lamp                         | there is no command 'lamp'; for an item of that name: 'start lamp' or 'bid lamp AMOUNT';",
        "bidd lamp 200 --as anna      | there is no command 'bidd' (did you mean 'bid'?);",
        "--port 5000 status           | '--port' must come after a command, as in 'node --port';",
        "completion fish              | there is no completion for 'fish'; choose bash or zsh",
        "status --clutser hall        | there is no option '--clutser' (did you mean '--cluster'?);",
        "status --port many           | --port: 'many' is not a whole number",
        "start lamp --duration soon   | --duration: 'soon' is not a duration",
        "bid lamp-3                   | AMOUNT is missing;",
        "bid                          | AUCTION is missing;",
        "pause amber 99h              | '99h' is too long; a fault can last at most 1h",
        "node --items                 | --items must be followed by FILE;",
        "check-history no/such.jsonl  | the history no/such.jsonl cannot be read (no such file or folder)",
    })
    void shouldNameTheMistakeInWordsThatNeedNoJava(String line, String sentence) {
        assertThat(program.run(line.split(" +"))).isEqualTo(2);
        assertThat(program.err).singleElement().asString().startsWith(sentence.replace("no/such", "no" + File.separator + "such"));
    }

    @Test
    void shouldRefuseNamesThatNobodyCouldRead() {
        assertThat(program.run("list", "--as", " ")).isEqualTo(2);
        assertThat(program.run("list", "--as", "x".repeat(41))).isEqualTo(2);
        assertThat(program.run("list", "--as", "a\u001b[2J")).isEqualTo(2);
        assertThat(program.run("list", "--cluster", "")).isEqualTo(2);
        assertThat(program.run("node", "--name", "")).isEqualTo(2);
    }

    @Test
    void shouldHandTheCommonOptionsOn() {
        assertThat(program.run("list", "--cluster", "hall", "--port", "5000", "--bind", "lan", "--peer", "10.0.0.1:45454", "--peer", "10.0.0.2:45454",
                "--as", "ada", "--timeout", "2s")).isZero();
        assertThat(program.opened.cluster.cluster()).isEqualTo("hall");
        assertThat(program.opened.cluster.port()).isEqualTo(5_000);
        assertThat(program.opened.cluster.bind).isEqualTo("lan");
        assertThat(program.opened.cluster.peers()).hasSize(2);
        assertThat(program.opened.as()).isEqualTo("ada");
        assertThat(program.opened.timeoutMs).isEqualTo(2_000);
    }

    @Test
    void shouldNotLetAForeignNameMoveTheCursor() {
        assertThat(EventLines.text(event(4, "{\"type\":\"join\",\"name\":\"a\\u001b[2J\"}"))).doesNotContain("\u001b");
        NodeInfo evil = new NodeInfo("b200000000000000", "a\u001b[2J\u202e", "127.0.0.1:4712", Duty.INM, null, 8, 0, null);
        assertThat(String.join("", Tables.status(aStatus("gavel").viewId("1.3").inm(evil.uid()).nodes(List.of(evil)).notice("\u009b2J").build(), List.of(), Uid.NOBODY))).contains("a?[2J").doesNotContain("\u001b")
            .doesNotContain("\u202e").doesNotContain("\u009b");
    }

    private JsonObject onlyObject() {
        assertThat(program.out).hasSize(1);
        return JsonParser.parseString(program.out.get(0)).getAsJsonObject();
    }

    private static AuctionEvent event(long seq, String outcome) {
        return AuctionEvent.of("lamp-3", seq, 0, ReportedOutcome.of(outcome), false);
    }

    @Test
    void shouldTreatUnusableIdentitiesAsWrongInput(@TempDir Path folder) throws IOException {
        Path damaged = Files.writeString(folder.resolve("identities.json"), "[]");
        program.opener = options -> {
            new IdentityFile(damaged).uidOf(options.as());
            return program.house;
        };
        assertThat(program.run("bid", "lamp-3", "125")).isEqualTo(2);
        assertThat(program.err).singleElement().asString().startsWith(damaged + " is damaged");
    }
}
