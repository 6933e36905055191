/**
 * The decisions that the computers of a hosted event make about each other. This code runs unchanged in the simulator,
 * so it never blocks and uses no thread, file or clock. It speaks in codes, and {@code org.gavel.node.event} makes the
 * sentences.
 *
 * <p>{@link org.gavel.node.client.event.Enrolment} lists a computer in the event and hands its replicas over when it
 * leaves. {@link org.gavel.node.client.event.ComputerRemoval} takes a computer out.
 * {@link org.gavel.node.client.event.EventHealth} says which failures the event survives, and what is wrong with it.
 */
package org.gavel.node.client.event;
