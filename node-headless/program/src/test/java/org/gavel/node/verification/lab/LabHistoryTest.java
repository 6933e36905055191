package org.gavel.node.verification.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.StartResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class LabHistoryTest {
    private final List<String> notes = new ArrayList<>();
    private final List<String> complaints = new ArrayList<>();

    @Test
    void shouldPassWhatTwoClientsRecordAndFailItWithoutOneOfThem(@TempDir Path folder)
            throws IOException, InterruptedException {
        World world = new World(1).startNodes(5);
        assertThat(world.runUntil(world::isSettled, 60_000)).isTrue();
        SimulatedClient seller = world.newClient("seller");
        CompletableFuture<AuctionList> offered = seller.client().list();
        assertThat(world.runUntil(offered::isDone, 60_000)).isTrue();
        ItemInfo lamp = offered.join().items().stream()
                .filter(item -> item.id().equals("lamp"))
                .findFirst()
                .orElseThrow();
        CompletableFuture<StartResult> started = seller.start("lamp", 60_000);
        assertThat(world.runUntil(started::isDone, 60_000)).isTrue();
        String auctionId = started.join().auctionId();
        Path file = LabHistory.file(folder.resolve("lab").toString(), auctionId);
        SimulatedClient ana = world.newClient("ana");
        SimulatedClient bo = world.newClient("bo");
        try (LabHistory first = new LabHistory(file, ana.uid());
                LabHistory second = new LabHistory(file, bo.uid())) {
            List<LabBidder> bidders = List.of(join(ana, first, auctionId), join(bo, second, auctionId));
            world.run(1_000);
            for (int i = 0; i < 10; i++) {
                bidders.get(i % 2).onPace();
                world.run(100);
            }
        }
        Files.write(
                file,
                Files.readAllLines(file).stream()
                        .filter(line -> !line.contains("\"terms\""))
                        .toList());
        LabHistory.ensureTerms(file, auctionId, lamp);

        LabHistory.check(JvmLauncher.current(), file, notes::add, complaints::add);
        assertThat(complaints).isEmpty();
        assertThat(notes).singleElement().asString().contains("ok", "12 operations");

        Files.write(
                file,
                Files.readAllLines(file).stream()
                        .filter(line -> !line.contains(ana.uid() + "-"))
                        .toList());
        LabHistory.check(JvmLauncher.current(), file, notes::add, complaints::add);
        assertThat(complaints).singleElement().asString().contains("VIOLATION");
    }

    private static LabBidder join(SimulatedClient client, LabHistory history, String auctionId) {
        LabBidder bidder = new LabBidder(
                history.record((auction, cents) -> client.client().bid(auction, cents, null)),
                auctionId,
                9_000,
                line -> {});
        history.join(client.client(), auctionId, bidder);
        return bidder;
    }
}
