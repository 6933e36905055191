package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.gavel.node.cli.Terminal;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.WrappedHouse;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.options.ExitCode;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Erases the names of a restored event whose original is on the same computer. */
class ErasingRestoredEventTest {
    private static final String ORIGINAL = "gala-2345";

    @Test
    void shouldFailUntilTheOriginalIsDeleted(@TempDir Path home) throws IOException {
        Terminal desk = new Terminal(3, home);
        desk.program.environment =
                Map.of("GAVEL_CONFIG", "none", "XDG_STATE_HOME", home.toString(), "LOCALAPPDATA", home.toString());
        CommandContext.Opener cluster = desk.program.opener;
        desk.program.opener = options -> asRestored(cluster.open(options));
        desk.run("guests 4 Deniz");
        EventFolder original = SavedEvents.ofUser(
                        desk.program.environment, Computer.Platform.current(), SystemText.home())
                .folder(ORIGINAL);
        EventNetwork network = new EventNetwork("loopback", 4711, List.of());
        original.create(
                new SavedEvent(ORIGINAL, "Gala", "€", ComputerRole.MEMBER, new Uid(7), network, 5, 8083),
                BackupFileTest.WORDS);
        Files.createDirectories(original.nodeData());

        assertThat(desk.run(ExitCode.INCOMPLETE, "erase-names --yes"))
                .contains("not erased everywhere", "event delete " + ORIGINAL);

        EventFolder.deleteTree(original.nodeData().getParent());
        assertThat(desk.run("erase-names --yes")).doesNotContain(ORIGINAL);
    }

    private static AuctionHouse asRestored(AuctionHouse house) {
        return new WrappedHouse(house).on(HouseCall.ReadStatus.class, call -> house.status()
                .thenApply(status -> ClusterStatus.of(
                        ORIGINAL + ".restored-6789",
                        status.viewId(),
                        status.inm(),
                        status.nodes(),
                        status.auctions(),
                        null)));
    }
}
