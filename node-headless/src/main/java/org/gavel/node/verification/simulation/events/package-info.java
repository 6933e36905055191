/**
 * Simulates a hosted event, for {@code simulate --mode events}. Each computer runs the production code of
 * {@code org.gavel.node.client.event} beside its nodes.
 *
 * <p>{@link org.gavel.node.verification.simulation.events.EventScenario} lets the computers join, leave and fail.
 * {@code ProtectionCheck} tests what they say about the event, and {@code Organiser} removes computers.
 */
package org.gavel.node.verification.simulation.events;
