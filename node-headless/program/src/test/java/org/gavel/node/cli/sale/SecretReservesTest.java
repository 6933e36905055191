package org.gavel.node.cli.sale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.node.cli.Program;
import org.gavel.node.cli.SimulatedHouse;
import org.gavel.node.verification.simulation.World;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reserves of a sale's lots appear in no output of a bidder. */
class SecretReservesTest {
    /** Matches the reserve as a whole number only, because the digits of a time may contain it. */
    private static final String RESERVE = "(?<![0-9])735\\.?19(?![0-9])";

    private static final String RESERVE_FIELD = "\"reserveCents\":73519";

    @TempDir
    Path folder;

    private final World world = new World(1).startNodes(5);
    private final Program program = new Program();

    @BeforeEach
    void startASale() throws IOException {
        program.opener = new SimulatedHouse(world)::open;
        Path lots = Files.writeString(folder.resolve("lots.csv"), "lot,title,start price,reserve\n1,Sofa,100,735.19\n");
        run("sell --way silent --each 60s --name evening --as clara", lots.toString());
        run("bid evening-1/1 120 --as mika");
    }

    @Test
    void shouldHideReservesFromABidderWhoJoinsARunningSale() {
        assertThat(run("join evening-1 --json --as mika"))
                .contains("\"snapshot\"", "Sofa", "\"closed\"")
                .doesNotContain("reserveCents")
                .doesNotContainPattern(RESERVE);
    }

    @Test
    void shouldHideReservesInTheStoredResult() {
        world.run(180_000);

        assertThat(run("join evening-1 --json --as mika"))
                .contains("\"record\"", "Sofa")
                .doesNotContain("reserveCents")
                .doesNotContainPattern(RESERVE);
        assertThat(run("sale evening-1 --json --as mika")).contains("\"reserveMet\":false");
    }

    @Test
    void shouldHideReservesInEveryOtherRead() {
        for (long waitMs : new long[] {0, 180_000}) {
            world.run(waitMs);
            for (String read : new String[] {"list", "status", "sale evening-1", "results", "results evening-1"}) {
                assertThat(run(read + " --as mika") + run(read + " --json --as mika"))
                        .as(read)
                        .doesNotContainPattern(RESERVE);
            }
        }
    }

    @Test
    void shouldShowReservesToTheOrganiserAndToOtherClerks() {
        run("clerk evening-1 desk --as otto");

        assertThat(run("join evening-1 --json --as otto")).contains(RESERVE_FIELD);
        world.run(180_000);
        assertThat(run("join evening-1 --json --as clara")).contains(RESERVE_FIELD);
    }

    @Test
    void shouldTellARivalOnlyWhetherTheReserveOfASingleItemIsMet() {
        world.startNodes(3).runUntil(world::isSettled, 60_000);
        run("start lamp --reserve 735.19 --duration 30s --as clara");
        run("bid lamp-2 50 --as mika");

        assertThat(run("join lamp-2 --json --as mika"))
                .contains("\"reserveMet\":false", "the reserve was not reached")
                .doesNotContainPattern(RESERVE);
        for (long waitMs : new long[] {0, 180_000}) {
            world.run(waitMs);
            for (String read : List.of("list", "status", "results", "join lamp-2", "bids lamp-2")) {
                assertThat(run(read + " --as mika") + run(read + " --json --as mika"))
                        .as(read)
                        .doesNotContainPattern(RESERVE);
            }
        }
        assertThat(run("results --as mika")).contains("the reserve was not reached");
    }

    @Test
    void shouldShowTheReserveOfASingleItemToItsSeller() {
        world.startNodes(3).runUntil(world::isSettled, 60_000);
        run("start lamp --reserve 735.19 --duration 30s --as sela");

        assertThat(run("join lamp-2 --json --as sela")).contains(RESERVE_FIELD);
    }

    @Test
    void shouldListAReserveOnlyForWhoeverAddedTheItemAndForTheClerks() {
        run("item add Harp --start-price 100 --reserve 735.19 --as sela");
        run("clerk evening-1 --as clara", "desk close");

        assertThat(run("list --json --as sela")).contains(RESERVE_FIELD);
        assertThat(run("list --json --as clara")).contains(RESERVE_FIELD);
        assertThat(run("list --json --as mika") + run("list --as mika"))
                .contains("\"hasReserve\":true")
                .doesNotContain("reserveCents")
                .doesNotContainPattern(RESERVE);
    }

    @Test
    void shouldNotNameTheReserveInARefusal() {
        run("item add Harp --start-price 100 --reserve 735.19 --as sela");

        assertThat(program.run("item edit harp --buy-now 200 --as mika".split(" ")))
                .isNotZero();
        assertThat(program.err.toString()).contains("below the reserve").doesNotContainPattern(RESERVE);
    }

    /** Returns all that the command printed. */
    private String run(String command, String... more) {
        program.out.clear();
        program.err.clear();
        int code = program.run(
                Stream.concat(Stream.of(command.split(" ")), Stream.of(more)).toArray(String[]::new));
        assertThat(code).as("%s: %s", command, program.err).isZero();
        return String.join("\n", program.out) + String.join("\n", program.err);
    }
}
