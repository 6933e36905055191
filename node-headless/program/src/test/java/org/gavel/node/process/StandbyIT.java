package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unplugs the catalogue's primary while auctions end, and promotes its standby. */
@Tag("release")
class StandbyIT {
    private static final int NODES = 9;
    private static final String RESULTS = "SELECT item_id, winner_name, price_cents FROM gavel_results ORDER BY 1";

    @TempDir
    Path folder;

    private VirtualLan lan;

    private String run(String command) throws Exception {
        ProcessCluster.Ended ended = lan.run(1, command);
        assertThat(ended.exitCode()).as("%s: %s", command, ended.err()).isZero();
        return ended.out();
    }

    /** A start is refused until an earlier auction's nodes are idle and the database answers. */
    private String startAndBid(int lot) throws Exception {
        String id = "lot" + lot + "-" + lot;
        lan.awaitAnswer(1, "start lot" + lot + " --duration 1h --as sam", out -> out.contains(id));
        run("bid " + id + " " + lot + "0 --as ada");
        return id;
    }

    private void end(String auctionId) throws Exception {
        run("end " + auctionId + " --as sam");
    }

    @Test
    void shouldHaveEachResultOnceAfterAPromotion() throws Exception {
        try (VirtualLan network = VirtualLan.orSkip(folder);
                StandbyPair database = new StandbyPair(network)) {
            lan = network;
            lan.machine(1, "10.77.0.1");
            database.start();
            String login = StandbyPair.URL + " --catalogue-password-file " + database.passwordFile();
            run("catalogue init " + login);
            database.rows(
                    StandbyPair.PRIMARY,
                    "INSERT INTO gavel_items (id, title, start_price_cents) SELECT 'lot' || n, 'Lot', 500 FROM generate_series(1, 4) n");
            lan.start(1, List.of(), "node --nodes " + NODES + " --catalogue " + login);
            lan.awaitRing(1, NODES, "");
            end(startAndBid(1));
            database.awaitRows(StandbyPair.PRIMARY, RESULTS, List.of("lot1|ada|1000"));
            String endsAtTheFailure = startAndBid(2);
            String endsDuringIt = startAndBid(3);

            end(endsAtTheFailure);
            // As behind a router, no failed ARP request tells the nodes that the primary is gone.
            lan.ip(1, "neigh change 10.77.0.2 dev eth0 nud permanent");
            lan.link(StandbyPair.PRIMARY, false);
            end(endsDuringIt);
            lan.awaitAnswer(1, "status", out -> out.contains("unavailable since"));
            database.promote();
            end(startAndBid(4));

            database.awaitRows(
                    StandbyPair.STANDBY,
                    RESULTS,
                    List.of("lot1|ada|1000", "lot2|ada|2000", "lot3|ada|3000", "lot4|ada|4000"));
            lan.awaitAnswer(
                    1, "status --json", out -> out.contains("\"waitingResults\":0") && !out.contains("conflict"));
        }
    }
}
