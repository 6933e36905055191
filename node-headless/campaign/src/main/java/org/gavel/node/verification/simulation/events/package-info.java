/**
 * Simulates a hosted event, for {@code simulate --mode events}. Each computer runs the production code of
 * {@code org.gavel.node.client.event} beside its nodes.
 *
 * <p>{@link org.gavel.node.verification.simulation.events.EventScenario} lets the computers join, leave and fail.
 * {@code ProtectionCheck} tests what they say about the event, and {@code Organiser} removes computers.
 *
 * <p>{@code ProtectionCheck} and {@code MajorityCheck} test invariants 15 and 16, and after the {@code Settlement},
 * {@code LossCheck} tests invariant 17. {@code DiskFaults} only imitates {@code FolderCheck}, which table tests cover
 * on real folders. A continuation begins a new history of each group, with a reference model of its own in
 * {@code Histories}.
 */
package org.gavel.node.verification.simulation.events;
