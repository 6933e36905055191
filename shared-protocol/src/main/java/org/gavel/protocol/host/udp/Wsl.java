package org.gavel.protocol.host.udp;

import java.nio.file.Files;
import java.nio.file.Path;

/** Recognises the Windows Subsystem for Linux, whose second version is a virtual machine with a network of its own. */
public final class Wsl {
    /** Gives the cause and the remedy if {@link #isCutOff} is true. */
    public static final String ADVICE = "Gavel runs in WSL 2, whose virtual network other machines cannot reach;"
            + " run it outside WSL, with Java for Windows.";

    /** The default mode lacks this interface, and the mirrored one has it. Java omits it, because it has no address. */
    private static final Path MIRRORED = Path.of("/sys/class/net/loopback0");

    private Wsl() {}

    /** Returns whether this is WSL 2 in its default mode. WSL 1 shares Windows' network, and names another kernel. */
    public static boolean isCutOff() {
        return System.getProperty("os.version", "").contains("microsoft-standard") && !Files.exists(MIRRORED);
    }
}
