package org.gavel.node.tools.bench;

import java.nio.file.Path;
import java.util.List;

/**
 * What is measured.
 *
 * @param warmupMs  at the greatest depth, not counted
 * @param measureMs each depth
 * @param repeats   consecutive measurements at each depth
 * @param depths    bids under way at the same time
 * @param kills     of the active under load
 * @param freeze    whether the auctioneer is frozen first, so that only its silence reveals the failure
 * @param hints     whether nodes verify at once when a peer's port is unreachable
 * @param jvmFlags  of the nodes
 * @param data      folder for the nodes' copies; null: they are in memory
 * @param sealed    whether the cluster is closed
 */
record BenchSettings(long warmupMs, long measureMs, int repeats, List<Integer> depths, int kills, boolean freeze, boolean hints, List<String> jvmFlags, Path data, boolean sealed) { }
