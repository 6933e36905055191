package org.gavel.protocol.host.disk;

import java.io.IOException;

/** A store file was written by a newer version. The message is meant for the user. */
public final class NewerFormatException extends IOException {
    private static final long serialVersionUID = 1L;

    NewerFormatException(String message) {
        super(message);
    }
}
