package org.gavel.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.Phone.API;
import static org.gavel.node.web.WebCluster.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a web node that starts while a sale has no quorum, as the first computer does after a power cut. */
@Tag("ci")
class UnansweringSaleTest {
    @Test
    void shouldNameTheSaleThatItCannotShow() throws Exception {
        try (WebCluster cluster = new WebCluster(WebCluster.NODES_FOR_ONE_SALE, 0)) {
            String saleId = cluster.startSale(List.of(SaleLot.atFixedPrice("T", LotTexts.of("Ticket", ""), 20_00, 3)));
            List<String> replicas = await(cluster.clerk().status()).nodes().stream()
                    .filter(node -> saleId.equals(node.auctionId()))
                    .map(NodeInfo::name)
                    .toList();
            for (int i = 0; i < WebCluster.NODES_FOR_ONE_SALE; i++) {
                if (replicas.contains(cluster.node(i).name())) {
                    cluster.node(i).stop();
                }
            }

            Phone phone = new Phone(cluster.add(true).url());
            Eventually.USUALLY.holds(
                    "the node has reached its cluster",
                    () -> phone.get(API + "/sales").status() == 200);
            try (EventStream events = phone.events(API + "/events")) {
                JsonObject beat =
                        events.await("beat", each -> each.get("connected").getAsBoolean());

                assertThat(beat.getAsJsonArray("sales")).isEmpty();
                assertThat(beat.getAsJsonArray("awaited"))
                        .extracting(JsonElement::getAsString)
                        .containsExactly(saleId);
                assertThat(phone.get(API + "/sales").ok().get("awaited")).isEqualTo(beat.get("awaited"));
            }
        }
    }
}
