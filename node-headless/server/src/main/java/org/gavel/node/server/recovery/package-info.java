/**
 * How an event continues when too few of its copies are left (protocol.md sections 7 and 8).
 *
 * <p>{@code OwnCopy} answers a census. {@code Continuations} gathers an {@code EventCopy} through {@code Handover}, and
 * {@code RestorableEvent} writes the result, as it does a backup. {@code Difference} says what a copy has that the
 * event lacks, and {@code StoredEvent} reads the files of a node that is not running.
 */
package org.gavel.node.server.recovery;
