package org.gavel.node.event;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.gavel.node.files.AtomicFile;
import org.gavel.node.runtime.identity.HostName;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The computer to which an event's folder belongs. Several computers may share one home folder, as in a school.
 *
 * @param machine the computer's machine ID, or an empty string if it is unknown
 * @param hostName its name for messages, or an empty string
 */
record CopyOwner(String machine, String hostName) {
    private static final int FORMAT = 1;
    private static final int TEXT_CHARS_MAX = 256;

    static CopyOwner thisComputer(String machine) {
        return new CopyOwner(machine, Objects.requireNonNullElse(HostName.read(), ""));
    }

    /** Returns nothing if the file is missing or damaged. */
    static Optional<CopyOwner> read(Path file) {
        try {
            JsonFields in = JsonFields.parse(Files.readAllBytes(file), "the owner");
            return Optional.of(new CopyOwner(in.text("machine", TEXT_CHARS_MAX), in.text("hostName", TEXT_CHARS_MAX)));
        } catch (IOException | MalformedException e) {
            return Optional.empty();
        }
    }

    void write(Path file) throws IOException {
        AtomicFile.write(file, Json.object("format", FORMAT, "machine", machine, "hostName", hostName) + "\n");
    }

    /**
     * Returns true if both machines are known, and differ.
     *
     * @param maySeeClones whether another host name counts too. A laptop's may change with the network, so it counts
     *     only on a drive that computers with one machine ID may share.
     */
    boolean isAnotherThan(CopyOwner other, BooleanSupplier maySeeClones) {
        return differ(machine, other.machine) || differ(hostName, other.hostName) && maySeeClones.getAsBoolean();
    }

    private static boolean differ(String one, String other) {
        return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
    }

    String description() {
        return hostName.isEmpty() ? "another computer" : "another computer (" + PlainText.line(hostName) + ")";
    }
}
