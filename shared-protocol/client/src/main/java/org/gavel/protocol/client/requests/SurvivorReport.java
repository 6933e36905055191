package org.gavel.protocol.client.requests;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One node's answer to a {@code survivor} request.
 *
 * @param replicas the node's own replicas of auctions
 * @param recordedEpochs the epoch of each auction by its ID, as far as the node has applied the ring's log
 */
public record SurvivorReport(List<ReplicaSummary> replicas, Map<String, Long> recordedEpochs) {
    /** Treats a field that is missing from the JSON as empty. */
    public SurvivorReport {
        replicas = Objects.requireNonNullElse(replicas, List.of());
        recordedEpochs = Objects.requireNonNullElse(recordedEpochs, Map.of());
    }
}
