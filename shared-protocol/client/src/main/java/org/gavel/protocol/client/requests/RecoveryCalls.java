package org.gavel.protocol.client.requests;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SurvivingReplica;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.wire.Json;

/** Finds the auctions that have lost their quorum, and continues them from a replica (protocol.md section 9). */
public final class RecoveryCalls {
    /** Every reachable node must answer within this time, because any of them may have the best replica. */
    private static final long WAIT_MS = 10_000;

    private static final Gson GSON = new Gson();

    private record Answer(NodeInfo node, ReplicaSummary replica) {}

    private final ServerCalls calls;
    private final NodePolls polls;

    public RecoveryCalls(ServerCalls calls, NodePolls polls) {
        this.calls = calls;
        this.polls = polls;
    }

    /** Returns the best reachable replica of each auction that has no quorum, in the order of the auctions' IDs. */
    public CompletableFuture<List<SurvivingReplica>> find(ClusterStatus status) {
        return polls.ask(status, RequestKind.SURVIVOR, "{}", WAIT_MS)
                .thenApply(replies -> bestOfEachAuction(replies, status));
    }

    public CompletableFuture<Void> recover(SurvivingReplica replica) {
        String argument = Json.object(
                        "auctionId", replica.auctionId(),
                        "node", replica.node().uid(),
                        "incarnation", replica.node().incarnation(),
                        "epoch", replica.epoch())
                .toString();
        return calls.call(RequestKind.RECOVER, argument).thenApply(body -> null);
    }

    private static List<SurvivingReplica> bestOfEachAuction(NodePolls.Replies replies, ClusterStatus status) {
        if (!replies.silent().isEmpty()) {
            throw new NoAnswerException("part of the cluster has stopped responding, and may have the latest bids;"
                    + " try again in a moment");
        }
        Map<NodeInfo, SurvivorReport> reports = new LinkedHashMap<>();
        replies.bodies().forEach((node, body) -> parse(body).ifPresent(report -> reports.put(node, report)));
        Map<String, List<Answer>> byAuction = reports.entrySet().stream()
                .flatMap(report -> report.getValue().replicas().stream()
                        .filter(replica -> replica != null && replica.auctionId() != null)
                        .map(replica -> new Answer(report.getKey(), replica)))
                .collect(Collectors.groupingBy(
                        answer -> answer.replica().auctionId(), TreeMap::new, Collectors.toList()));
        return byAuction.values().stream()
                .filter(answers -> any(answers, ReplicaSummary.Quorum.LOST)
                        || isUnlisted(answers.get(0).replica(), status))
                .filter(answers -> !any(answers, ReplicaSummary.Quorum.PRESENT))
                .map(answers -> best(answers, reports.values()))
                .toList();
    }

    /**
     * A ring without a quorum cannot learn of a newer auction, whose other acceptors then wait in vain to read of it.
     */
    private static boolean isUnlisted(ReplicaSummary replica, ClusterStatus status) {
        return !status.quorums().writable()
                && status.auctions().stream()
                        .noneMatch(auction -> auction.auctionId().equals(replica.auctionId()));
    }

    private static boolean any(List<Answer> answers, ReplicaSummary.Quorum quorum) {
        return answers.stream().anyMatch(answer -> answer.replica().quorum() == quorum);
    }

    /** A new leader chooses its log by the same rule: the longest one may be that of a deposed leader. */
    private static SurvivingReplica best(List<Answer> answers, Collection<SurvivorReport> reports) {
        Answer best = answers.stream()
                .max(Comparator.comparing(
                        Answer::replica,
                        Comparator.comparingLong(ReplicaSummary::lastEpoch)
                                .thenComparingLong(ReplicaSummary::lastIndex)))
                .orElseThrow();
        ReplicaSummary replica = best.replica();
        // The chosen node may not have read of an earlier recovery yet, but the manager has.
        long recordedEpoch = reports.stream()
                .flatMap(report -> Stream.ofNullable(report.recordedEpochs().get(replica.auctionId())))
                .reduce(0L, Math::max);
        return new SurvivingReplica(
                replica.auctionId(),
                replica.title(),
                best.node(),
                EpochGeneration.isHigher(recordedEpoch, replica.lastEpoch()) ? recordedEpoch : replica.lastEpoch(),
                replica.bids(),
                Optional.ofNullable(replica.lastBid()).map(ReportedOutcome::of),
                replica.currency());
    }

    private static Optional<SurvivorReport> parse(String body) {
        try {
            return Optional.ofNullable(GSON.fromJson(body, SurvivorReport.class));
        } catch (JsonParseException e) {
            throw new NoAnswerException("a description of a replica cannot be read: " + e.getMessage());
        }
    }
}
