package org.gavel.node.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.cli.Program;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests under which ID a command reaches the cluster. */
class SurroundingsTest {
    @TempDir
    Path folder;

    private Uid bidderOf(String command) {
        Program program = new Program();
        program.run((command + " --as ada").split(" "));
        return Surroundings.bidder(program.opened, new IdentityFile(folder.resolve("identities.json")));
    }

    @Test
    void shouldReadAsAKnownBidderButStoreNoNewOne() {
        bidderOf("list");
        assertThat(folder).isEmptyDirectory();

        Uid ada = bidderOf("bid lamp-3 125");

        assertThat(bidderOf("list")).isEqualTo(ada);
        assertThat(bidderOf("sale evening-1")).isEqualTo(ada);
        assertThat(bidderOf("status")).isNotEqualTo(ada);
    }

    @Test
    void shouldStillReadIfTheIdentitiesAreDamaged() throws IOException {
        Files.writeString(folder.resolve("identities.json"), "{");

        assertThat(bidderOf("list").isNobody()).isFalse();
    }
}
