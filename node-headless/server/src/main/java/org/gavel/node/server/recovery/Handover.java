package org.gavel.node.server.recovery;

import com.google.gson.Gson;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.client.Continuation;
import org.gavel.protocol.client.CopyStatus;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.requests.DirectCalls;
import org.gavel.protocol.client.requests.ReplyJson;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.wire.MalformedException;

/** Moves the copy of an event from each node to the one that continues it, piece by piece. */
public final class Handover {
    private static final int PIECE_BYTES = 96 << 10;

    /** The first piece takes longest, because the node reads all its logs for it. */
    private static final long PIECE_WAIT_MS = 10_000;

    private static final Gson GSON = new Gson();

    /**
     * Asks for a piece.
     *
     * @param suspends whether the node must stop voting first
     * @param epoch the highest epoch of any node that takes part
     */
    private record Question(long transfer, int offset, boolean suspends, long epoch) {}

    private record Piece(int totalBytes, String base64) {}

    private final NodeContext context;
    private final OwnCopy own;
    private final DirectCalls calls;

    /** The copies that are being read, by transfer. Each computer of an event may be asking. */
    private final Map<Long, byte[]> offered = BoundedCollections.map(EventProfile.COMPUTERS_MAX);

    /** The highest epoch that the continuation for which this node is suspended will replace. */
    private long replacedEpoch;

    public Handover(NodeContext context, OwnCopy own) {
        this.context = context;
        this.own = own;
        calls = new DirectCalls(context.host(), context.links(), context.self().uid());
    }

    /** Reads what all these nodes have. This node may be one of them. */
    CompletableFuture<EventCopy> gather(List<CopyStatus> copies, boolean suspends) {
        long epoch = copies.stream().mapToLong(CopyStatus::epoch).max().orElseThrow();
        EventCopy all = new EventCopy();
        return CompletableFuture.allOf(copies.stream()
                        .map(copy -> copy.node().ref())
                        .map(node -> fetch(
                                        node,
                                        new Question(context.randomId(), 0, suspends, epoch),
                                        new ByteArrayOutputStream())
                                .thenAccept(bytes -> add(all, node, bytes)))
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(nothing -> all);
    }

    private static void add(EventCopy all, NodeRef node, byte[] bytes) {
        try {
            all.addEncoded(bytes);
        } catch (MalformedException e) {
            throw new RefusedException("the copy of " + node + " cannot be read: " + e.getMessage());
        }
    }

    private CompletableFuture<byte[]> fetch(NodeRef node, Question first, ByteArrayOutputStream bytes) {
        Question next = new Question(first.transfer, bytes.size(), first.suspends, first.epoch);
        return calls.ask(node, RequestKind.HANDOVER, GSON.toJson(next), PIECE_WAIT_MS)
                .thenCompose(body -> {
                    Piece piece = ReplyJson.read(body, Piece.class);
                    bytes.writeBytes(Base64.getDecoder().decode(piece.base64));
                    return bytes.size() < piece.totalBytes
                            ? fetch(node, first, bytes)
                            : CompletableFuture.completedFuture(bytes.toByteArray());
                });
    }

    /** Returns true if this node has stopped voting for a continuation that will supersede that epoch too. */
    boolean replaces(long epoch) {
        return !context.restarts().isRunning() && !EpochGeneration.isHigher(epoch, replacedEpoch);
    }

    public void onReply(AuctionMessage.Reply reply) {
        calls.onReply(reply);
    }

    /** Answers a request, or refuses it with an {@link IllegalArgumentException}. */
    public String answer(AuctionMessage.Request request) {
        Question question = ReplyJson.read(request.argument(), Question.class);
        if (question.offset == 0) {
            if (!context.restarts().isRunning()) {
                throw new IllegalArgumentException("the event is already being continued");
            }
            if (question.suspends) {
                replacedEpoch = question.epoch;
                context.restarts().suspend(Continuation.REPLY_WAIT_MS);
            }
            offered.put(question.transfer, own.read().encode());
        }
        byte[] copy = offered.get(question.transfer);
        if (copy == null || question.offset < 0 || question.offset > copy.length) {
            throw new IllegalArgumentException("this node is not handing that copy over");
        }
        int end = Math.min(copy.length, question.offset + PIECE_BYTES);
        if (end == copy.length) {
            offered.remove(question.transfer);
        }
        return GSON.toJson(new Piece(
                copy.length, Base64.getEncoder().encodeToString(Arrays.copyOfRange(copy, question.offset, end))));
    }
}
