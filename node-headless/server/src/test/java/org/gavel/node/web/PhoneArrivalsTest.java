package org.gavel.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebDirectory;
import org.junit.jupiter.api.Test;

/** Tests when a web node tells its event that a phone has reached it. */
class PhoneArrivalsTest {
    private static final String URL = "http://192.168.1.1:8080";
    private static final EventProfile EVENT = EventProfile.NONE.with(
            new EventChange.PutComputer(new Uid(1), Computer.Platform.LINUX, List.of(), Departure.NONE));

    private final List<EventChange> sent = new ArrayList<>();
    private final PhoneArrivals arrivals =
            new PhoneArrivals(URL, change -> CompletableFuture.completedFuture(sent.add(change)));

    private void visit(String address, EventProfile profile) throws UnknownHostException {
        arrivals.onAdmitted(InetAddress.getByName(address));
        arrivals.check(WebDirectory.EMPTY.with(new DirectoryPage(
                new DirectoryPage.Position(1, 1, 1),
                false,
                List.of(),
                List.of(),
                List.of(new WebAddress(new Uid(1), 1, URL)),
                List.of(),
                profile)));
    }

    @Test
    void shouldIgnoreThisComputerAndOtherClusters() throws UnknownHostException {
        visit("192.168.1.1", EVENT);
        visit("127.0.0.1", EVENT);
        visit("192.168.1.77", EventProfile.NONE);

        assertThat(sent).isEmpty();
    }

    @Test
    void shouldReportTheFirstPhoneOnEachNetwork() throws UnknownHostException {
        EventProfile testedAtHome = EVENT.with(new EventChange.SetField(EventField.PHONE_URL, "http://10.0.0.5:8080"));
        visit("192.168.1.77", testedAtHome);
        visit("192.168.1.78", testedAtHome.with(sent.get(0)));

        assertThat(sent).containsExactly(new EventChange.SetField(EventField.PHONE_URL, URL));
    }
}
