/**
 * Internal: requests that are answered by the manager or by single nodes, such as the status, the ledger and faults.
 * They are repeated under the same ID until their deadline.
 *
 * <p>A client prefers the ring that it used last. It switches after 2 s in which that ring is silent, or has neither a
 * quorum nor the auction. A refusal from a ring that has not reached {@code --founders} counts only after no other ring
 * has answered for 2 s.
 */
package org.gavel.protocol.client.requests;
