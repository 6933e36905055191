package org.gavel.node.cli.sale;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.gavel.node.cli.Program;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.WrappedHouse;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NoClusterException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what the clerk sees when the sale does not answer. */
class ClerkTimeoutTest {
    private final Program program = new Program();

    @BeforeEach
    void silenceTheSale() {
        program.opener = options -> new WrappedHouse(program.house)
                .on(
                        HouseCall.ReadSale.class,
                        call -> CompletableFuture.failedFuture(new NoAnswerException("no answer")));
    }

    @Test
    void shouldGiveTheSalesNoticeAndAWayToCheck() {
        String notice = program.house.status().join().auctions().get(0).notice();

        assertThat(program.run("clerk", "lamp-3", "next")).isEqualTo(5);
        assertThat(program.err).singleElement().asString().contains("no answer", notice, "'sale lamp-3'");
    }

    @Test
    void shouldKeepTheFirstFailureIfTheStatusFailsToo() {
        program.house.failure = new NoClusterException("no cluster");

        assertThat(program.run("clerk", "lamp-3", "next")).isEqualTo(5);
        assertThat(program.err).singleElement().asString().contains("no answer", "'status'", "'sale lamp-3'");
    }
}
