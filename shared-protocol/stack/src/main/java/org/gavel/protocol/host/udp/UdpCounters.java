package org.gavel.protocol.host.udp;

/**
 * What a {@link UdpHost} sent and received since its start.
 *
 * @param sent          datagrams handed to the kernel
 * @param sentBytes     their payload
 * @param received      datagrams delivered to the receiver
 * @param receivedBytes their payload
 * @param sendFailures  datagrams that the kernel refused (no buffer, no route, not permitted): lost
 * @param foreign       broadcasts dropped because they came from another network than the one bound to
 * @param crashHints    'port unreachable' reports
 * @param notWatched    peers that could not be watched: too many, or without a route
 * @param refused       datagrams that this cluster's seal kept out
 * @param shed          datagrams that were discarded because the host was too far behind
 */
public record UdpCounters(long sent, long sentBytes, long received, long receivedBytes, long sendFailures, long foreign,
                          long crashHints, long notWatched, long refused, long shed) { }
