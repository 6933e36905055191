package org.gavel.node.web.http;

import java.nio.charset.StandardCharsets;

/** Holds one server-sent event. It is encoded and compressed once, however many streams carry it. */
public final class Event {
    /** A shorter event has too few repetitions to shrink. */
    private static final int DENSE_BYTES_MIN = 200;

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

    /** Encodes an event that is sent so often that it is worth compressing even if it fits into one packet. */
    public static Event dense(String name, String id, String data) {
        Event event = new Event(name, id, data);
        if (event.plain.length >= DENSE_BYTES_MIN) {
            event.compressed = Gzip.deflated(event.plain);
        }
        return event;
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
