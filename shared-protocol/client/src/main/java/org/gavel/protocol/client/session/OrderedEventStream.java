package org.gavel.protocol.client.session;

import org.gavel.protocol.multicast.OrderedReceiver;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;

/**
 * Follows the totally ordered events of one auction across changes of auctioneer. It tracks the client's position and
 * detects missing entries.
 */
final class OrderedEventStream implements OrderedReceiver.Sink {
    private final OrderedReceiver receiver = new OrderedReceiver(this);
    private final OrderedReceiver.Sink sink;
    /**
     * The checksum of the last entry received, or 0 if it is unknown. It verifies that a new auctioneer continues the
     * same log.
     */
    private long lastChecksum;
    /** The next expected index at the time when a heartbeat last announced a later one; 0 if nothing was missing. */
    private long behindAt;

    OrderedEventStream(OrderedReceiver.Sink sink) {
        this.sink = sink;
    }

    /** Returns the first index that has not been received, or 0 if the stream has not started. */
    long nextIndex() {
        return receiver.nextIndex();
    }

    /** Restarts the stream after a snapshot. */
    void startAt(long nextIndex) {
        lastChecksum = 0;
        behindAt = 0;
        receiver.start(nextIndex);
    }

    /** Continues from the current position with another auctioneer. */
    void resume() {
        behindAt = 0;
        if (lastChecksum != 0) {
            receiver.start(nextIndex(), lastChecksum);
        } else {
            receiver.start(nextIndex());
        }
    }

    void onDelivered(Message.Delivered delivered) throws MalformedException {
        try {
            receiver.onDelivered(delivered);
        } catch (MalformedException e) {
            lastChecksum = 0;
            throw e;
        }
    }

    @Override
    public void onEntry(LogEntry entry, byte[] outcome) {
        lastChecksum = entry.checksum();
        sink.onEntry(entry, outcome);
    }

    @Override
    public void needFrom(long index) {
        sink.needFrom(index);
    }

    /**
     * Returns true if two heartbeats announced undelivered entries and nothing arrived between them. Either the last
     * entries were lost, or the auctioneer has dropped this client.
     */
    boolean hasLostTail(long commitIndex) {
        boolean lost = commitIndex >= nextIndex() && behindAt == nextIndex();
        if (!lost) {
            behindAt = commitIndex < nextIndex() ? 0 : nextIndex();
        }
        return lost;
    }
}
