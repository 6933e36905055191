package org.gavel.protocol.host.disk;

import java.io.IOException;

/** Somebody deleted or replaced files of a store, so they lack writes that the node has acknowledged. */
public final class StoreReplacedException extends IOException {
    private static final long serialVersionUID = 1;

    StoreReplacedException(String message) {
        super(message);
    }
}
