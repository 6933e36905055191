package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.monitor.DeliveryReport;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.junit.jupiter.api.Test;

class GuestTraceTest {
    @Test
    void shouldTraceAPhonesBidUnderItsGuestsName() {
        SimulatedCluster cluster = new SimulatedCluster(1);
        cluster.start(5).settle();
        WebEvening evening = new WebEvening(cluster);
        evening.beginSale(1);
        List<TraceEvent> events = new ArrayList<>();
        cluster.net.traces(events::add);
        cluster.net.traceMessages();
        WebModel web = evening.webNode();
        evening.webNode(); // No phone bids through this one, so it is in no event and has no row.
        for (String name : List.of("Ada", "Ben")) {
            cluster.run(1_000);
            evening.bid(web, evening.checkIn(web, name), "1", 20_00, name);
        }

        assertThat(events)
                .filteredOn(event -> event.is(TraceKind.SUBMIT_RECEIVED) || event.is(TraceKind.DELIVERED_SENT))
                .extracting(TraceEvent::peerName)
                .containsExactly("Ada", "clara", "Ada", "Ben", "clara", "Ben");
        assertThat(events).extracting(TraceEvent::sentence).noneMatch(sentence -> sentence.contains("web-"));
        assertThat(cluster.alive().stream()
                        .flatMap(node -> node.node.auctions().all().stream())
                        .flatMap(auction -> auction.auctioneerRole().deliveries().clients().stream()))
                .filteredOn(client -> client.part() == DeliveryReport.Part.WEB_NODE)
                .extracting(DeliveryReport.Client::phones)
                .containsExactly(2);
    }
}
