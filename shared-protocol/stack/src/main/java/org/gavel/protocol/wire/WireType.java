package org.gavel.protocol.wire;

import java.util.List;

/** The type of a message, which is either one of the stack ({@link MessageType}) or one of the application. */
public interface WireType {
    /** Returns the byte on the wire, from 1 to 255. A code is never reused. */
    int code();

    Class<? extends Message> record();

    /** Lists the types of an application's own messages. It is found by {@link java.util.ServiceLoader}. */
    interface Provider {
        List<WireType> types();
    }
}
