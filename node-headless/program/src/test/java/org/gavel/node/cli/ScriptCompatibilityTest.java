package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs a script that uses every command, option, JSON field and exit code that the first release documented. */
class ScriptCompatibilityTest {
    /**
     * Lists each command, its exit code and the fields of its only line. {@code nodes.uid} is a field of each element.
     */
    private static final String SCRIPT =
            """
        status --json | 0 | cluster viewId inm nodes.uid nodes.name nodes.address nodes.role nodes.incarnation nodes.lastHeardMs auctions
        list --json --timeout 5s | 0 | items.id items.title items.startPriceCents items.incrementCents auctions
        start lamp --duration 60s --start-price 50 --reserve 55.50 --as selma --json | 0 | auctionId group active activeUid
        start lamp --as selma --json | 4 |
        start nosuchitem --json | 4 |
        start globe --duration soon | 2 |
        bid lamp-1 50 --note first --as mika --json | 0 | result seq priceCents
        bid lamp-1 50.5 --as tove --json | 4 | result seq priceCents reason minimumCents
        bid lamp-1 900 --as selma --json | 4 | result seq reason
        bid lamp-1 1e3 --as mika | 2 |
        bid nosuch-1 60 --as mika | 4 |
        bid lamp-1 60.00 --as mika --json | 0 | result seq priceCents
        status --json | 0 | auctions.auctionId auctions.group auctions.itemId auctions.title auctions.state auctions.active auctions.followers auctions.bids auctions.endsInMs
        leave lamp-1 --as tove --json | 0 | auctionId seq
        pause amber 10s --json | 0 | node uid fault forMs
        isolate birch 500ms --json | 0 | node uid fault forMs
        kill nosuchnode | 4 |
        kill cedar --json | 0 | node uid fault
        forget cedar | 2 |
        release lamp | 2 |
        """;

    private static final Map<String, String> EVENTS = Map.of(
            "snapshot", "state item priceCents leader leaderName minimumCents bids endsAtMs participants",
            "joined", "result by name",
            "closed", "winner winnerName sold priceCents bids leaderSession leaderSequence");

    private final Program program = new Program();

    private int run(String line) {
        program.out.clear();
        program.err.clear();
        return program.run(line.strip().split(" "));
    }

    private static void assertHasFields(JsonObject json, String fields) {
        for (String field : fields.split(" ")) {
            String[] path = field.split("\\.");
            assertThat(json.keySet()).as("%s", json).contains(path[0]);
            if (path.length > 1) {
                assertThat(json.getAsJsonArray(path[0])).as(field).isNotEmpty().allSatisfy(one -> assertThat(
                                one.getAsJsonObject().keySet())
                        .contains(path[1]));
            }
        }
    }

    private static JsonObject object(String line) {
        JsonElement json = JsonParser.parseString(line);
        return json.getAsJsonObject();
    }

    @Test
    void shouldRunUnchanged() {
        program.opener = new SimulatedHouse(7)::open;
        for (String line : SCRIPT.strip().split("\n")) {
            String[] parts = line.split("\\|", -1);
            assertThat(run(parts[0])).as("%s: %s", parts[0], program.err).isEqualTo(Integer.parseInt(parts[1].strip()));
            assertThat(program.err).as(parts[0]).hasSize(parts[1].strip().equals("0") ? 0 : 1);
            if (parts[2].isBlank()) {
                assertThat(program.out).as(parts[0]).isEmpty();
            } else {
                assertThat(program.out).as(parts[0]).hasSize(1);
                assertHasFields(object(program.out.get(0)), parts[2].strip());
            }
        }
        assertJoinPrintsAllEvents();
        program.input =
                "# by the house\nstart globe --duration 20s --house\nbid globe-2 150\nwait globe-2\nnonsense\nquit\n";
        assertThat(run("client --as mika"))
                .as("of the first failure: %s", program.err)
                .isEqualTo(2);
    }

    private void assertJoinPrintsAllEvents() {
        assertThat(run("join lamp-1 --as ada --json")).isZero();
        List<String> types = new ArrayList<>();
        long seq = 0;
        for (String line : program.out) {
            JsonObject event = object(line);
            assertHasFields(event, "seq type auctionId timeMs");
            types.add(event.get("type").getAsString());
            assertHasFields(event, EVENTS.get(event.get("type").getAsString()));
            assertThat(event.get("seq").getAsLong()).isGreaterThan(seq);
            seq = event.get("seq").getAsLong();
        }
        assertThat(types).containsExactly("snapshot", "joined", "closed");
        assertThat(object(program.out.get(2)).get("winnerName").getAsString()).isEqualTo("mika");
        assertThat(object(program.out.get(2)).get("priceCents").getAsLong()).isEqualTo(6_000);
    }

    @Test
    void shouldKnowEveryOptionOfANode() {
        assertThat(run(
                        "node --name amber --uid 0x1000000000000001 --data nowhere --heartbeat 2s --min-followers 2 --founders 3 --extend-window 10s --allow-faults --no-crash-hints --verbose"
                                + " --cluster gavel --port 45454 --peer 127.0.0.1:45455 --bind nocard"))
                .isEqualTo(2);
        assertThat(program.err).singleElement().asString().contains("nocard");
        assertThat(run("node --no-allow-faults --bind nocard")).isEqualTo(2);
        assertThat(program.err).singleElement().asString().contains("nocard");
    }
}
