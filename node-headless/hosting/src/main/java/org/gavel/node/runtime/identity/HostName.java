package org.gavel.node.runtime.identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads this machine's name. {@code InetAddress.getLocalHost} would ask the DNS, which can take many seconds. */
public final class HostName {
    private static final Path OF_LINUX = Path.of("/proc/sys/kernel/hostname");

    private HostName() {}

    /** Returns the name on Linux and Windows, and elsewhere that in {@code HOSTNAME}, or null. */
    public static String read() {
        try {
            return Files.readString(OF_LINUX).strip();
        } catch (IOException e) {
            return System.getenv().getOrDefault("COMPUTERNAME", System.getenv("HOSTNAME"));
        }
    }
}
