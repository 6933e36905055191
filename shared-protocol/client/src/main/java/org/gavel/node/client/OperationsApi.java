package org.gavel.node.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.client.Census;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.Continuation;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.SurvivingReplica;

/**
 * Inspects and repairs a cluster, and injects faults. A node is given by its name, its address or a prefix of its ID.
 */
public interface OperationsApi extends Caller {
    /** Returns the ring's nodes in order, with their roles, and every auction. */
    default CompletableFuture<ClusterStatus> status() {
        return call(new HouseCall.ReadStatus());
    }

    /** Injects the fault {@code kill}, {@code pause} or {@code isolate}. A kill takes 0 for its duration. */
    default CompletableFuture<NodeInfo> fault(String node, String fault, long forMs) {
        return call(new HouseCall.InjectFault(node, fault, forMs));
    }

    /** Permanently removes a dead node, so that it no longer counts towards any quorum. */
    default CompletableFuture<NodeInfo> forget(String node) {
        return call(new HouseCall.Forget(node));
    }

    /** Makes an item available again. The caller vouches that no auction of it is alive. */
    default CompletableFuture<Void> release(String itemId) {
        return call(new HouseCall.Release(itemId));
    }

    /** Gives a name in a secured cluster to the user who was last refused it. */
    default CompletableFuture<Void> moveName(String name) {
        return call(new HouseCall.MoveName(name));
    }

    /** Returns the best reachable replica of each auction or sale that has no quorum. */
    default CompletableFuture<List<SurvivingReplica>> survivingReplicas() {
        return call(new HouseCall.FindSurvivors());
    }

    /** Continues an auction from this replica alone. Whatever only other replicas have is lost. */
    default CompletableFuture<Void> recover(SurvivingReplica replica) {
        return call(new HouseCall.Recover(replica));
    }

    /** Asks every node of a hosted event about its own copy. */
    default CompletableFuture<Census> census() {
        return call(new HouseCall.TakeCensus());
    }

    /** Asks what a hosted event would keep if it continued with these nodes alone, or has it do so. */
    default CompletableFuture<Continuation> continueEvent(Continuation.Request request) {
        return call(new HouseCall.ContinueEvent(request));
    }

    /** Reads the state of a hosted event that has its quorums. */
    default CompletableFuture<EventSnapshot> eventSnapshot() {
        return call(new HouseCall.ReadSnapshot());
    }
}
