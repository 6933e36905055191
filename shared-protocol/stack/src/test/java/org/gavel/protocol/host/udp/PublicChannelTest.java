package org.gavel.protocol.host.udp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.host.udp.RejectionBudget.BURST_NS;
import static org.gavel.protocol.host.udp.RejectionBudget.SHARE;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import org.gavel.protocol.host.udp.PublicChannel.ReadResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a real channel in virtual time, with simulated arrivals. */
class PublicChannelTest {
    private static final long DROP_NS = 2_000;
    private static final long SECOND_NS = 1_000_000_000L;

    private Selector selector;
    private DatagramChannel channel;
    private SelectionKey key;
    private long nowNs = -SECOND_NS;
    private long waiting;
    private long spentNs;

    @BeforeEach
    void open() throws IOException {
        selector = Selector.open();
        channel = SocketPolicy.ofThisMachine()
                .openChannel()
                .bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0));
        key = channel.register(selector, SelectionKey.OP_READ);
    }

    @AfterEach
    void close() throws IOException {
        channel.close();
        selector.close();
    }

    private PublicChannel channel(RejectionBudget budget) {
        return new PublicChannel(channel, key, SocketPolicy.ofThisMachine().bufferBytes(), budget, () -> nowNs);
    }

    private ReadResult drop(PublicChannel from) {
        if (waiting == 0) {
            return ReadResult.NOTHING;
        }
        waiting--;
        nowNs += DROP_NS;
        spentNs += DROP_NS;
        return ReadResult.REJECTED;
    }

    /** Simulates a steady arrival rate, and reads the channel whenever it is due. */
    private void flood(PublicChannel open, int perSecond, long forNs) {
        long untilNs = nowNs + forNs;
        for (long arrivedNs = nowNs; nowNs < untilNs; nowNs += 10_000) {
            long fresh = (nowNs - arrivedNs) * perSecond / SECOND_NS;
            arrivedNs += fresh * SECOND_NS / perSecond;
            waiting += fresh;
            if (open.isFlooded() ? open.pauseLeftNs() <= 0 : waiting > 0) {
                open.read(this::drop);
            }
        }
    }

    @Test
    void shouldSpendAtMostATwentiethOfItsTimeOnAFlood() {
        PublicChannel open = channel(new RejectionBudget());
        flood(open, 400_000, 10 * SECOND_NS);
        assertThat(open.isFlooded()).isTrue();
        assertThat(key.interestOps()).as("does not wake the selector").isZero();
        assertThat(spentNs).isBetween(10 * SECOND_NS / SHARE / 2, 10 * SECOND_NS / SHARE + BURST_NS);
    }

    @Test
    void shouldListenAgainOnceTheFloodIsOver() {
        PublicChannel open = channel(new RejectionBudget());
        flood(open, 400_000, SECOND_NS);
        waiting = 0;
        nowNs += open.pauseLeftNs();
        open.read(this::drop);
        assertThat(open.isFlooded()).isFalse();
        assertThat(key.interestOps()).isEqualTo(SelectionKey.OP_READ);
    }

    @Test
    void shouldNotThrottleHandshakeBurstsOrAcceptedTraffic() {
        PublicChannel open = channel(new RejectionBudget());
        flood(open, 1_000, 10 * SECOND_NS);
        waiting = 200; // A whole room of machines starts at once.
        open.read(this::drop);
        assertThat(open.isFlooded()).isFalse();
        for (int i = 0; i < 100_000; i++) {
            open.read(from -> {
                nowNs += DROP_NS;
                return ReadResult.ACCEPTED;
            });
        }
        assertThat(open.isFlooded()).isFalse();
    }

    @Test
    void shouldNotChargeTimeSpentWaitingForACore() {
        PublicChannel open = channel(new RejectionBudget());
        waiting = 1;
        open.read(from -> {
            nowNs += SECOND_NS;
            return drop(from);
        });
        assertThat(open.isFlooded()).isFalse();
    }

    @Test
    void shouldNotThrottleWithoutPerPeerChannels() {
        PublicChannel open = channel(null);
        flood(open, 400_000, SECOND_NS);
        assertThat(open.isFlooded()).isFalse();
        assertThat(key.interestOps()).isEqualTo(SelectionKey.OP_READ);
    }
}
