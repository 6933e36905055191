package org.gavel.node.cli.sale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.cli.Program;
import org.gavel.node.cli.SimulatedHouse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Makes a clerk's ordinary slips against a simulated cluster, and repairs them. */
class ClerkSlipsTest {
    @TempDir
    Path folder;

    private final Program program = new Program();

    @BeforeEach
    void startTheCluster() throws IOException {
        program.opener = new SimulatedHouse(5)::open;
        Files.writeString(folder.resolve("lots.csv"), "lot,title,start price,reserve\n1,Lamp,40,\n2,Sofa,100,150\n3,Jam,2,\n");
    }

    private void sellTheLampAndBidOnTheSofa() {
        assertThat(program.run("sell", folder.resolve("lots.csv").toString(), "--way", "live", "--as", "clara")).isZero();
        for (String command : new String[] {"47", "sold", "next", "48"}) {
            assertThat(clerk(command)).isZero();
        }
    }

    private int clerk(String command) {
        program.out.clear();
        program.err.clear();
        return program.run("clerk", "sale-1", command, "--as", "clara");
    }

    @Test
    void undoWithALotNeverChangesAnotherLot() {
        sellTheLampAndBidOnTheSofa();
        assertThat(clerk("undo 1")).isEqualTo(4);
        assertThat(String.join("\n", program.err)).contains("lot 1 is sold", "correct sale-1/1");
        clerk("once");
        assertThat(program.out).containsExactly("lot 2 Sofa, 100.00 by paddle 48: asking 110.00, going once");
    }
}
