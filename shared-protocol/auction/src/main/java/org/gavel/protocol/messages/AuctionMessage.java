package org.gavel.protocol.messages;

import java.util.List;
import java.util.Objects;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.OrNull;
import org.gavel.protocol.wire.WireTypes;

/** The messages that the auction house adds to those of the stack. Money is in cents. */
public sealed interface AuctionMessage extends Message.OfApplication {
    @Override
    default AuctionMessageType wireType() {
        return (AuctionMessageType) WireTypes.of(getClass());
    }

    /**
     * A client (or window) looks for the cluster, or for an auction's active; repeated until answered. {@code auctionId} null: just the cluster. {@code client}: who
     * asks, where a member that was asked as a seed passes it on to its INM; null in the question itself.
     */
    record Lookup(long requestId, @OrNull String auctionId, @OrNull NodeRef client) implements AuctionMessage {
        /** Is written out because a new client often repeats its first lookup, and the first use of a record's own takes 20 ms. */
        @Override
        public boolean equals(Object other) {
            return other instanceof Lookup that && requestId == that.requestId && Objects.equals(auctionId, that.auctionId) && Objects.equals(client, that.client);
        }

        @Override
        public int hashCode() {
            return 31 * (31 * Long.hashCode(requestId) + Objects.hashCode(auctionId)) + Objects.hashCode(client);
        }
    }

    /**
     * Answer of the INM, of a caretaker, or of the auction's active. {@code active} null: none known (yet).
     * {@code auctionState}: null where no auction was asked for. {@code servers}: a handful of
     * the living members; with the next request id the next handful.
     */
    record LookupReply(long requestId, ViewId view, NodeRef answerer, @OrNull NodeRef inm, List<NodeRef> servers, @OrNull String auctionId,
                       @OrNull LookupState auctionState, long group, @OrNull NodeRef active, @OrNull String notice) implements AuctionMessage { }

    /** INM to the four: this auction is yours. Group number in the frame; {@code ring} in ring order, the log ids of the acceptors drawn by the INM; {@code item} as JSON. */
    record Assign(ViewId view, long inmEpoch, String auctionId, List<NodeRef> ring, List<Acceptor> acceptors, String item, long durationMs,
                  Uid seller, String sellerName) implements AuctionMessage { }

    /** {@code accepted} false: busy, with {@code reason}. {@code logId} is the acceptor's fresh log. */
    record AssignReply(String auctionId, boolean accepted, String reason, long logId) implements AuctionMessage { }

    /**
     * An auctioneer reports its group to the manager once it serves, and after every change. In an event,
     * {@code voters} lists all acceptors unless they are changing.
     */
    record ActiveReport(String auctionId, long epoch, NodeRef active, List<Uid> members, long priceCents, Uid leader, String leaderName,
                        long bids, long endsInMs, AuctioneerState state, List<Uid> acceptors, String title, List<Uid> voters) implements AuctionMessage {
    }

    /** An active asks the INM for a node in place of the ones that it lost. */
    record NeedMember(String auctionId, long epoch, List<Uid> members, List<Uid> lost) implements AuctionMessage { }

    /** INM to the active: take this one, whose fresh log is {@code logId}. {@code node} null: none is idle. */
    record Replacement(String auctionId, @OrNull NodeRef node, long logId) implements AuctionMessage { }

    /** The manager asks a node to continue its auction alone. The node waits until the ring has recorded this epoch. */
    record Recover(long epoch) implements AuctionMessage { }

    /** The active, or, where there is none, whoever knows it, to the INM until the ring has it: the auction's result, as JSON. */
    record Finished(String auctionId, String result, String history) implements AuctionMessage {
    }

    /**
     * A node of an auction to whoever answers for the ring, at each heartbeat while no INM learns from an active how it stands. For people: nothing is decided by it.
     *
     * @param group      the JSON of its report of the group
     * @param priceCents as this node knows it to be committed, like the leader and the bids
     * @param result     JSON of its end, without a sale's lots; empty before
     */
    record CopyReport(String auctionId, String group, long priceCents, String leaderName, long bids, long leftMs, String result, Uid leader, LogTail tail) implements AuctionMessage {
    }

    /** {@code kind}: the wire name of a {@code RequestKind}. {@code argument}: JSON of the kind's own record in protocol.client. */
    record Request(long requestId, Uid client, String kind, String argument) implements AuctionMessage {
        @Override
        public boolean needsSignature() {
            return RequestKind.of(this).needsSignature();
        }

        @Override
        public Message refusal(String sentence) {
            return new Reply(requestId, ReplyCode.REFUSED, sentence);
        }
    }

    /** {@code body}: JSON on ok, else a sentence. */
    record Reply(long requestId, ReplyCode code, String body) implements AuctionMessage { }

    /** The compressed body of a successful {@code list} or {@code status}. Its sender is a manager with a quorum and many watchers, and wants the next one without a lookup. */
    record CrowdReply(long requestId, byte[] bytes) implements AuctionMessage, Carrier {
        @Override public CrowdReply withBytes(byte[] b) { return new CrowdReply(requestId, b); }
    }

    /** Opens (or reopens, after a crash) the stream of one participant from the first index it has not seen; 0: send a snapshot. A relay bids for phones. */
    record Attach(String auctionId, Uid client, String name, long fromIndex, boolean isRelay) implements AuctionMessage { }

    /**
     * The stream starts: entries from {@code nextIndex} on follow. {@code snapshot}: JSON of the auction's state at nextIndex - 1,
     * empty when the client's own state goes on without a gap.
     */
    record Attached(String auctionId, NodeRef active, long nextIndex, String snapshot) implements AuctionMessage { }

    /** The body is a sentence, or the result as JSON if the auction has finished. */
    record Detached(String auctionId, DetachReason code, String body) implements AuctionMessage { }
}
