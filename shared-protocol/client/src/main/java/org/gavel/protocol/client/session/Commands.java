package org.gavel.protocol.client.session;

import java.nio.charset.StandardCharsets;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.wire.Json;

/** The bytes of an auction's commands: JSON that becomes the body of the log entry unchanged. */
public final class Commands {
    static final byte[] LEAVE = "{\"type\":\"leave\"}".getBytes(StandardCharsets.UTF_8);

    private Commands() { }

    /**
     * @param address where the client receives, so that a new active can tell it (protocol.md section 10)
     * @param paddle  the bidder's paddle in the event, or null in an auction of one item
     */
    public static byte[] join(String name, Address address, Integer paddle) {
        return Json.object("type", "join", "name", name, "address", address.toString(), "paddle", paddle).toString().getBytes(StandardCharsets.UTF_8);
    }
}
