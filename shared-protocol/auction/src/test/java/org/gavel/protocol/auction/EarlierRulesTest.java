package org.gavel.protocol.auction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Replays a sale that release 09889d69 recorded. The file has a line with the time, sender and body of each entry, a
 * line with its outcome, and finally the snapshot. It covers every rule that has changed since.
 */
class EarlierRulesTest {
    private static final Uid CLERK = new Uid(0xc1);
    private static final long LATER_MS = 3_000;

    private final AuctionState state = new AuctionState();
    private List<String> lines;
    private long sequence;

    @BeforeEach
    void read() throws IOException {
        try (InputStream in = getClass().getResourceAsStream("sale-09889d69.txt")) {
            lines = new String(in.readAllBytes(), UTF_8).lines().toList();
        }
    }

    private Outcome apply(long timeMs, Uid sender, byte[] body) {
        return state.apply(timeMs, sender.isNobody() ? CommandId.NONE : new CommandId(sender, 1, ++sequence), body);
    }

    private String storedSnapshot() {
        return lines.get(lines.size() - 1);
    }

    @Test
    void shouldReplayAStoredLogToTheSameOutcomesAndState() {
        for (int i = 0; i + 1 < lines.size(); i += 2) {
            String[] entry = lines.get(i).split(" ", 3);
            Outcome outcome =
                    apply(Long.parseLong(entry[0]), new Uid(Long.parseLong(entry[1])), entry[2].getBytes(UTF_8));
            assertThat(new String(outcome.toJson(), UTF_8)).as(lines.get(i)).isEqualTo(lines.get(i + 1));
        }
        assertThat(state.snapshot().toJson()).isEqualTo(storedSnapshot());
    }

    @Test
    void shouldContinueAStoredSaleUnderTheNewRulesOnceANewAuctioneerServes() throws MalformedException {
        state.restore(AuctionSnapshot.fromBytes(storedSnapshot().getBytes(UTF_8)));
        assertThat(state.snapshot().sale().rules()).isEqualTo(RuleSet.FORMAT_7);

        apply(LATER_MS, Uid.NOBODY, AuctionCommand.goOn());
        apply(LATER_MS, CLERK, SaleWord.closeLots("").toBytes());
        apply(LATER_MS, Uid.NOBODY, AuctionCommand.goOn());

        assertThat(apply(LATER_MS, CLERK, SaleWord.bid("4", 50_00, 22).toBytes())
                        .why()
                        .code())
                .isEqualTo("lot-time-over");
    }
}
