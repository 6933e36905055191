package org.gavel.desktop.screens.learn.lesson;

/** Observes a lesson's cluster and draws one aspect of it. */
interface DiagramSource {
    /** Observes a datagram as it leaves its sender. */
    default void onDatagram(Wiretap.Datagram datagram) {}

    /** Returns the current frame. It is called after every step of the simulation. */
    Diagram draw();
}
