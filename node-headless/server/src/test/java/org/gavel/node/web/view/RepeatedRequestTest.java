package org.gavel.node.web.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkLayer;
import org.junit.jupiter.api.Test;

/** Tests how a web node paces its polls. */
class RepeatedRequestTest {
    @Test
    void shouldPauseLongerOnlyWhileAnswersStaySlow() {
        SimulatedNetwork network = new SimulatedNetwork(1);
        SimulatedHost host = network.newHost("web");
        AuctionClient client =
                new AuctionClient(host, ClientSettings.defaults("gavel", new Uid(7), "web"), (self, listener) -> {
                    LinkLayer links = new LinkLayer(host, self, "gavel", listener);
                    host.start(links);
                    return links;
                });
        List<Integer> waitsMs = List.of(10, 900, 10, 100, 900, 900, 10, 60_000);
        List<Long> sentMs = new ArrayList<>();
        RepeatedRequest<Void> poll = new RepeatedRequest<>(
                client,
                new PollTimer(host),
                () -> 500,
                () -> 0,
                8,
                () -> {
                    CompletableFuture<Void> answer = new CompletableFuture<>();
                    host.schedule(waitsMs.get(sentMs.size()), () -> answer.complete(null));
                    sentMs.add(host.nowMs());
                    return answer;
                },
                answer -> {});

        host.execute(poll::start);
        network.run(30_000);

        assertThat(IntStream.range(1, sentMs.size())
                        .mapToLong(i -> sentMs.get(i) - sentMs.get(i - 1) - waitsMs.get(i - 1)))
                .containsExactly(500L, 500L, 500L, 500L, 2_000L, 4_000L, 500L);
    }
}
