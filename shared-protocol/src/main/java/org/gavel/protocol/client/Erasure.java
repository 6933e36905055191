package org.gavel.protocol.client;

import java.util.List;

/**
 * The result of erasing names. A node that has left the ring is in neither list.
 *
 * @param confirmed the members that have reported that their logs are rewritten
 * @param unconfirmed the members that did not report it in time
 */
public record Erasure(List<NodeInfo> confirmed, List<NodeInfo> unconfirmed) {}
