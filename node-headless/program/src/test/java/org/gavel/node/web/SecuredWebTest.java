package org.gavel.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.Phone.API;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.JoinCode;
import org.gavel.protocol.seal.Phrase;
import org.junit.jupiter.api.Test;

/** Bids from a phone in a real cluster that has a passphrase. */
class SecuredWebTest {
    @Test
    void shouldListTheWebNodesAndTakeBidsOnlyFromGuestsWithTheJoinCode() throws Exception {
        ClusterKey key = ClusterKey.of(new Phrase(Phrase.list().subList(0, Phrase.WORDS)), "hall");
        try (WebCluster cluster = new WebCluster("hall", key, WebCluster.NODES_FOR_ONE_SALE, 2)) {
            String sale = cluster.startSale(
                    List.of(aLot("1", "Lamp").start(10_00).increment(1_00).build()));
            Phone stranger = cluster.phone(0);
            Phone guest = stranger.with("Gavel-Join-Code", JoinCode.of(key)).checkIn("Anna");

            assertThat(stranger.post(API + "/bidders", "{\"name\":\"Eve\"}").problem())
                    .isEqualTo("401 join-code-required");
            assertThat(guest.at(cluster.node(1).url())
                            .bid(sale, "1", "amountCents", 10_00)
                            .text())
                    .contains("\"result\":\"accepted\"");
        }
    }
}
