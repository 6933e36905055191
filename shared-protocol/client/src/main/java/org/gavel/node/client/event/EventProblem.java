package org.gavel.node.client.event;

import org.gavel.protocol.web.Computer;

/** Something that is wrong with an event, apart from its {@link Protection}. */
public sealed interface EventProblem {
    /** Another ring runs the same event. */
    record Split() implements EventProblem {}

    /** The computer's nodes are up, but its page for phones does not answer. */
    record PageBlocked(Computer computer) implements EventProblem {}

    /** No computer has the address that is on the printed cards. */
    record PrintedAddressGone(String url) implements EventProblem {}
}
