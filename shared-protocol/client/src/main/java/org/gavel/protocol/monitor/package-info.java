/**
 * What a watcher sees, and what a node remembers for those who come later. Purpose: show a cluster's inside to people, without ever slowing it.
 * <p>Source: protocol.md section 11. Messages: Subscribe, Status, Traces; Recall, Recalled.
 * <p>Invariants: a status is always the newest; events are dropped, and counted, before anything else waits; no election is remembered by half.
 * <p>Limits: {@code Watchers.WATCHERS_MAX}, {@code EVENTS_MAX}, {@code LEASE_MS_MAX}; those of {@code EventHistory} and {@code HistoryFetcher}. Tested in {@code WatchersTest},
 * {@code EventHistoryTest} and {@code ClusterWatcherTest}, on whole clusters in {@code node}'s {@code EventHistoryRecallTest}.
 * <p>{@link org.gavel.protocol.trace.TraceEvent} alone is also known below, to {@code Host}: every protocol traces.
 */
package org.gavel.protocol.monitor;
