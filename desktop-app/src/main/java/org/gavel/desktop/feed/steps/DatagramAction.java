package org.gavel.desktop.feed.steps;

/** What a user can do to a datagram in flight. */
public enum DatagramAction {
    DELIVER,
    DROP,
    HOLD,
    RELEASE,
    DUPLICATE
}
