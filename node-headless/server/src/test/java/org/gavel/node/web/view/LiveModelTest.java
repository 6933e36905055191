package org.gavel.node.web.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gavel.node.client.GavelClient;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

/** Tests what the server's threads read from the model of a real client. */
class LiveModelTest {
    @Test
    void shouldKeepASalesClockRunningWhileTheClientsThreadWaits() throws Exception {
        ClientSettings settings = ClientSettings.defaults("no-cluster", new Uid(7), "web");
        CompletableFuture<Long> waitingSinceMs = new CompletableFuture<>();
        CompletableFuture<Void> release = new CompletableFuture<>();
        try (GavelClient client = GavelClient.open(BindAddress.resolve("loopback"), 45_998, List.of(), settings)) {
            LiveModel model = LiveModel.start(client);
            client.onClientThread(own -> {
                waitingSinceMs.complete(own.host().nowMs());
                release.join();
            });
            SaleView.Clock clock = new SaleView.Clock(0, true, waitingSinceMs.get(30, TimeUnit.SECONDS));
            SaleView sale = new SaleView(
                    "fair-1",
                    "Fair",
                    "silent",
                    "running",
                    1,
                    clock,
                    true,
                    0,
                    "",
                    2,
                    true,
                    null,
                    1,
                    LotVersions.of(List.of()));
            long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(2);
            while (System.nanoTime() < untilNs) {
                Thread.onSpinWait();
            }
            long timeMs = model.timeMs(sale);
            release.complete(null);

            assertThat(timeMs).isGreaterThanOrEqualTo(2);
        }
    }
}
