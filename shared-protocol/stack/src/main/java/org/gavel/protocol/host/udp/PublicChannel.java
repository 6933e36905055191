package org.gavel.protocol.host.udp;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.util.function.LongSupplier;

/**
 * A channel that accepts datagrams from any sender. A {@link RejectionBudget} limits the time that a secured host
 * spends on rejected datagrams. When a flood exceeds the budget, the channel is throttled: it no longer wakes the loop,
 * it is read periodically within the budget, and the kernel drops whatever overflows the buffer.
 */
final class PublicChannel {
    /** The cost of one datagram is capped here. A longer time means that the thread was waiting for a core. */
    static final long DATAGRAM_NS_MAX = 100_000;
    /**
     * The longest time spent on a flood in one read. The pause that follows is 20 ms, too short for members to notice.
     */
    static final long READ_NS_MAX = 1_000_000;

    static final long PAUSE_NS_MIN = 5_000_000;
    /**
     * The buffer is kept small during a flood, because it holds handshakes of joining peers, which expire after a
     * second.
     */
    static final int FLOODED_BUFFER_BYTES = 256 << 10;

    /** The result of one read. */
    enum ReadResult {
        /** The channel is empty. */
        NOTHING,
        /** The datagram was accepted for the protocols. */
        ACCEPTED,
        /** It was discarded unseen, because the host is too far behind. That is no sign of a flood. */
        SHED,
        REJECTED
    }

    /** Reads one datagram from a channel. */
    interface Reader {
        ReadResult readFrom(PublicChannel open);
    }

    private final DatagramChannel channel;
    private final SelectionKey key;
    private final int bufferBytes;
    private final RejectionBudget budget;
    private final LongSupplier clockNs;
    private boolean flooded;
    private long pausedUntilNs;

    /**
     * Wraps a channel.
     *
     * @param key the channel's key, whose interest set this class changes
     * @param bufferBytes the size of the receive buffer outside a flood
     * @param budget is shared by a host's channels; null disables throttling
     */
    PublicChannel(
            DatagramChannel channel, SelectionKey key, int bufferBytes, RejectionBudget budget, LongSupplier clockNs) {
        this.channel = channel;
        this.key = key;
        this.bufferBytes = bufferBytes;
        this.budget = budget;
        this.clockNs = clockNs;
    }

    DatagramChannel channel() {
        return channel;
    }

    /**
     * Reads until the channel is empty or has used its share of this iteration.
     *
     * @return true if it has read the most datagrams that one iteration allows
     */
    boolean read(Reader reader) {
        long rejectedNs = 0;
        long nowNs = clockNs.getAsLong();
        int count = 0;
        for (; count < Sockets.DATAGRAMS_PER_CHANNEL_MAX && rejectedNs < READ_NS_MAX && channel.isOpen(); count++) {
            ReadResult result = reader.readFrom(this);
            if (result == ReadResult.NOTHING) {
                break;
            }
            long beforeNs = nowNs;
            nowNs = clockNs.getAsLong();
            if (result == ReadResult.REJECTED) {
                rejectedNs += Math.min(nowNs - beforeNs, DATAGRAM_NS_MAX);
            }
        }
        if (budget != null) {
            charge(rejectedNs, nowNs);
        }
        return count == Sockets.DATAGRAMS_PER_CHANNEL_MAX;
    }

    private void charge(long rejectedNs, long nowNs) {
        if (rejectedNs == 0) {
            setFlooded(false);
            return;
        }
        long earnedNs = budget.spend(rejectedNs, nowNs);
        if (flooded || earnedNs > nowNs) {
            setFlooded(true);
            pausedUntilNs = Math.max(earnedNs, nowNs + PAUSE_NS_MIN);
        }
    }

    private void setFlooded(boolean value) {
        if (value == flooded) {
            return;
        }
        flooded = value;
        key.interestOps(value ? 0 : SelectionKey.OP_READ);
        try {
            int bytes = value ? Math.min(FLOODED_BUFFER_BYTES, bufferBytes) : bufferBytes;
            channel.setOption(StandardSocketOptions.SO_RCVBUF, bytes);
        } catch (IOException e) {
            return; // The buffer keeps its size. The size is only a hint that the kernel may ignore.
        }
    }

    /**
     * Returns whether the channel is throttled. It is then read when its pause is over, not when a datagram arrives.
     */
    boolean isFlooded() {
        return flooded;
    }

    long pauseLeftNs() {
        return pausedUntilNs - clockNs.getAsLong();
    }
}
