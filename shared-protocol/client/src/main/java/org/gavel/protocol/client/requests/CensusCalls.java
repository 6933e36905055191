package org.gavel.protocol.client.requests;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gavel.protocol.client.Census;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.CopyStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.messages.RequestKind;

/** Asks every node of an event about its own copy. A broadcast finds those that no ring lists. */
public final class CensusCalls {
    /** A ring that has not given its status by then may have no member left. */
    private static final long STATUS_WAIT_MS = 3_000;

    /** In a secured cluster, the first broadcast only begins the handshake with a node. */
    private static final int BROADCASTS = 4;

    private static final long BROADCAST_PAUSE_MS = 250;

    private final Host host;
    private final Links links;
    private final Uid bidder;
    private final Supplier<CompletableFuture<ClusterStatus>> status;
    private final Map<Long, Round> rounds = new LinkedHashMap<>();

    public CensusCalls(Host host, Links links, Uid bidder, Supplier<CompletableFuture<ClusterStatus>> status) {
        this.host = host;
        this.links = links;
        this.bidder = bidder;
        this.status = status;
    }

    /** Takes a census. It fails as the request for the status does, unless a node answers. */
    public CompletableFuture<Census> take() {
        CompletableFuture<Census> result = new CompletableFuture<>();
        CompletableFuture<ClusterStatus> asked = status.get();
        Host.Cancellable timeout =
                host.schedule(STATUS_WAIT_MS, () -> new Round(null).run().thenAccept(found -> {
                    if (!asked.isDone()
                            && !found.copies().isEmpty()
                            && found.copies().stream().allMatch(copy -> copy.state() == CopyStatus.State.NO_MEMBER)) {
                        result.complete(found);
                    }
                }));
        asked.whenComplete((cluster, failure) -> {
            timeout.cancel();
            if (!result.isDone()) {
                new Round(cluster).run().thenAccept(found -> {
                    if (failure != null && found.copies().isEmpty()) {
                        result.completeExceptionally(failure);
                    } else {
                        result.complete(found);
                    }
                });
            }
        });
        return result;
    }

    public void onReply(AuctionMessage.Reply reply) {
        Round round = rounds.get(reply.requestId());
        if (round != null && reply.code() == ReplyCode.OK) {
            round.add(ReplyJson.read(reply.body(), CopyStatus.class));
        }
    }

    /** Notes that a node has refused this client's protocol version. */
    public void onOtherVersion(Address node) {
        rounds.values().forEach(round -> round.otherVersions.add(node));
    }

    public void close() {
        List.copyOf(rounds.values()).forEach(Round::finish);
    }

    /** One request to all nodes. */
    private final class Round {
        private final AuctionMessage.Request request = RequestKind.CENSUS.request(host.random(), bidder, "");
        private final Optional<ClusterStatus> cluster;
        private final Map<Uid, CopyStatus> copies = new TreeMap<>();
        private final Set<Address> otherVersions = new LinkedHashSet<>();
        private final CompletableFuture<Census> result = new CompletableFuture<>();

        Round(ClusterStatus cluster) {
            this.cluster = Optional.ofNullable(cluster);
        }

        CompletableFuture<Census> run() {
            rounds.put(request.requestId(), this);
            members()
                    .filter(node -> !node.isMissing())
                    .forEach(node -> links.send(node.ref(), Links.NODE_GROUP, request));
            broadcast(BROADCASTS);
            return result;
        }

        private Stream<NodeInfo> members() {
            return cluster.stream().flatMap(known -> known.nodes().stream());
        }

        private void broadcast(int left) {
            if (left == 0) {
                finish();
            } else if (!result.isDone()) {
                links.broadcast(Links.NODE_GROUP, request);
                host.schedule(BROADCAST_PAUSE_MS, () -> broadcast(left - 1));
            }
        }

        /** Of two nodes with one ID, the later one is a clone that the event ignores. */
        void add(CopyStatus copy) {
            copy.otherVersions().stream().map(Address::parse).forEach(otherVersions::add);
            copies.merge(copy.nodeId(), copy, BinaryOperator.minBy(Comparator.comparingLong(one -> one.node()
                    .incarnation())));
            if (cluster.filter(known -> known.quorums().writable()).isPresent()
                    && members().allMatch(node -> copies.containsKey(Uid.parseHex(node.uid())))) {
                finish();
            }
        }

        void finish() {
            rounds.remove(request.requestId());
            result.complete(new Census(cluster, List.copyOf(copies.values()), List.copyOf(otherVersions)));
        }
    }
}
