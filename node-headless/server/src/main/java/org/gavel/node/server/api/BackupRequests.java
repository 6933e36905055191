package org.gavel.node.server.api;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.function.Consumer;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.Auctions;
import org.gavel.node.server.manager.StaffQueries;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.DirectoryState;
import org.gavel.protocol.client.requests.BackupCalls;
import org.gavel.protocol.client.requests.BackupStep;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.membership.Membership;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.replication.ReplicatedGroup;

/** Gives an event's staff the state of the groups that this node leads, for a backup (rules.md). */
final class BackupRequests {
    private static final int PIECE_BYTES = 96 << 10;
    private static final long COMMIT_CHECK_MS = 5;

    /** Two clients can save the largest event at once. */
    private static final int COPIES_MAX = 2 * (1 + DirectoryState.SHARED_AUCTIONS_MAX);

    /** A copy is dropped after its last piece, or after this time if its client has given up. */
    private static final long COPY_KEPT_MS = 120_000;

    private static final Gson GSON = new Gson();

    private record Key(PeerId client, long group) {}

    private record Copy(long id, byte[] state) {}

    private final NodeContext context;
    private final CurrentRing current;
    private final Auctions auctions;
    private final Map<Key, Copy> copies = BoundedCollections.map(COPIES_MAX);

    BackupRequests(NodeContext context, CurrentRing current, Auctions auctions) {
        this.context = context;
        this.current = current;
        this.auctions = auctions;
    }

    /** Answers a request, or refuses it with an {@link IllegalArgumentException}. */
    void onRequest(NodeRef client, AuctionMessage.Request request) {
        if (current.settings().eventTitle() == null) {
            throw new IllegalArgumentException("only a hosted event can be saved as a backup");
        }
        Exchange exchange = new Exchange(client, request.requestId(), parse(request.argument()));
        if (current.membership().phase() != Membership.Phase.MEMBER) {
            exchange.decline();
            return;
        }
        new StaffQueries(context, current.ring()).requireClerk(client, request, "save a backup");
        switch (exchange.step.action()) {
            case OUTLINE -> exchange.answer(GSON.toJson(outline(current.ring().state())));
            case FREEZE -> exchange.freeze();
            case PIECE -> exchange.sendPiece();
        }
    }

    private static BackupStep parse(String argument) {
        try {
            BackupStep step = GSON.fromJson(argument, BackupStep.class);
            if (step == null || step.action() == null) {
                throw new IllegalArgumentException("the request for a backup names no known action");
            }
            return step;
        } catch (JsonParseException e) {
            throw new IllegalArgumentException("the request for a backup cannot be read", e);
        }
    }

    private static BackupStep.Outline outline(RingState ring) {
        return new BackupStep.Outline(
                ring.event().ledger().size(),
                ring.directory().auctionsRunning().stream()
                        .map(auction -> auction.assignment().group())
                        .toList());
    }

    private void drop(Key key, long id) {
        copies.computeIfPresent(key, (same, copy) -> copy.id() == id ? null : copy);
    }

    /** One request and its reply. */
    private final class Exchange {
        private final NodeRef client;
        private final long id;
        private final BackupStep step;
        private final Key key;

        Exchange(NodeRef client, long id, BackupStep step) {
            this.client = client;
            this.id = id;
            this.step = step;
            key = new Key(client.peer(), step.group());
        }

        void freeze() {
            AuctionGroup auction = auctions.byNumber(step.group());
            if (step.group() == Links.RING_GROUP) {
                RingState ring = current.ring().state();
                whenCurrent(current.ring().group(), index -> keep(ring.snapshot(), index, 0, outline(ring)));
            } else if (auction != null) {
                whenCurrent(
                        auction.group(),
                        index -> keep(
                                auction.machine().snapshot(),
                                index,
                                auction.clock().nowMs(),
                                null));
            } else {
                decline();
            }
        }

        /**
         * Passes the commit index on once this node has committed a new entry. A leader that was deposed without
         * noticing lacks the bids that its successor has acknowledged, but it cannot commit either.
         */
        private void whenCurrent(ReplicatedGroup log, Consumer<Long> then) {
            long deadlineMs = context.host().nowMs() + BackupCalls.REPLY_WAIT_MS;
            awaitCommit(log, log.epoch(), log.appendNoOp(), deadlineMs, then);
        }

        private void awaitCommit(ReplicatedGroup log, long epoch, long index, long deadlineMs, Consumer<Long> then) {
            if (index < 0
                    || !log.isServing()
                    || log.epoch() != epoch
                    || context.host().nowMs() > deadlineMs) {
                decline();
            } else if (log.committedIndex() >= index) {
                then.accept(log.committedIndex());
            } else {
                context.host().schedule(COMMIT_CHECK_MS, () -> awaitCommit(log, epoch, index, deadlineMs, then));
            }
        }

        private void keep(byte[] state, long index, long timeMs, BackupStep.Outline outline) {
            copies.put(key, new Copy(id, state));
            context.host().schedule(COPY_KEPT_MS, () -> drop(key, id));
            answer(GSON.toJson(new BackupStep.Frozen(id, state.length, index, timeMs, outline)));
        }

        void sendPiece() {
            Copy copy = copies.get(key);
            if (copy == null || copy.id() != step.copy() || step.offset() < 0 || step.offset() >= copy.state().length) {
                decline();
                return;
            }
            int end = Math.min(copy.state().length, step.offset() + PIECE_BYTES);
            answer(Base64.getEncoder().encodeToString(Arrays.copyOfRange(copy.state(), step.offset(), end)));
            if (end == copy.state().length) {
                drop(key, copy.id());
            }
        }

        void answer(String body) {
            context.links().send(client, Links.NODE_GROUP, ReplyCode.OK.reply(id, body));
        }

        /** Makes the client begin again. */
        void decline() {
            context.links()
                    .send(
                            client,
                            Links.NODE_GROUP,
                            ReplyCode.NOT_MANAGER.reply(id, "the event is changing its leaders"));
        }
    }
}
