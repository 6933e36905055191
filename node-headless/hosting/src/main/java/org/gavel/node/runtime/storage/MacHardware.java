package org.gavel.node.runtime.storage;

import com.sun.jna.Function;
import java.util.UUID;
import org.gavel.protocol.web.Computer;

/** Identifies a Mac by {@code gethostuuid}, because macOS has no file with a machine ID. */
final class MacHardware {
    private static final int UUID_BYTES = 16;
    private static final long WAIT_SECONDS = 5;

    private MacHardware() {}

    /** Returns a hash of the hardware's UUID, or an empty string on another system or if it cannot be read. */
    static String id() {
        if (Computer.Platform.current() != Computer.Platform.MACOS) {
            return "";
        }
        try {
            byte[] uuid = new byte[UUID_BYTES];
            long[] timespec = {WAIT_SECONDS, 0};
            int failed = Function.getFunction("c", "gethostuuid").invokeInt(new Object[] {uuid, timespec});
            return failed == 0 ? UUID.nameUUIDFromBytes(uuid).toString() : "";
        } catch (LinkageError e) {
            return ""; // A security policy may forbid the native library.
        }
    }
}
