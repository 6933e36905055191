package org.gavel.node.web.http;

import java.nio.charset.StandardCharsets;

/** Holds one server-sent event. It is encoded and compressed once, however many streams carry it. */
public final class Event {
    private final byte[] plain;
    private byte[] compressed;

    /**
     * Encodes an event.
     *
     * @param id what a client sends back as {@code Last-Event-ID}, or null
     * @param data a single line
     */
    public Event(String name, String id, String data) {
        String text = "event: " + name + (id == null ? "" : "\nid: " + id) + "\ndata: " + data + "\n\n";
        plain = text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the event as a client receives it. */
    @Override
    public String toString() {
        return new String(plain, StandardCharsets.UTF_8);
    }

    byte[] plain() {
        return plain;
    }

    synchronized byte[] compressed() {
        if (compressed == null) {
            compressed = Gzip.piece(plain);
        }
        return compressed;
    }
}
