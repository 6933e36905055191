/**
 * The catalogue of items as the manager uses it: built into the ring's log, or kept in an external store.
 *
 * <p>If the founding manager has {@code --catalogue}, it commits {@code connect} instead of the items, and the ring's
 * log holds only the items in use. A manager without that option behaves as in an outage, which does not affect sales
 * of many lots. {@code erase-names} gives a waiting result the winner's pseudonym.
 *
 * <p>A claim in the database names the cluster instance, the auction and the start request. The database remembers
 * released claims, so a late claim cannot return, and a late release cannot free another auction's claim. It keeps one
 * result per item and ignores repeats. If an operator frees the claim of a cluster that is still selling, the first
 * result stays and the other cluster's {@code status} reports the conflict.
 */
package org.gavel.node.server.catalogue;
