/**
 * Injects faults into the nodes of a running cluster, and ends them. See section 11 of docs/internals/protocol.md.
 *
 * <p>{@code FaultCommandsTest} tests it on a simulated cluster.
 */
package org.gavel.protocol.client.faults;
