package org.gavel.node.verification.simulation.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.client.ReportedOutcome;
import org.junit.jupiter.api.Test;

/** Checks how a client's event is compared with the committed outcome. */
class CommittedTest {
    private static String closedBecause(Reason reason) {
        JsonObject json = new JsonObject();
        json.addProperty("type", "closed");
        return reason.addTo(json).toString();
    }

    @Test
    void shouldExpectAnEventThatDoesNotNameTheMissedReserve() {
        String logged = closedBecause(ReasonCode.RESERVE_NOT_REACHED.with(5_000L));
        Committed committed = new Committed(null, logged.getBytes(UTF_8));

        assertThat(committed.hasEvent(ReportedOutcome.of(closedBecause(ReasonCode.RESERVE_NOT_REACHED.with()))))
                .isTrue();
        assertThat(committed.hasEvent(ReportedOutcome.of(logged))).isFalse();
    }
}
