package org.gavel.protocol.host.udp;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The kinds of network of WSL 2, which is a virtual machine that other machines may be unable to reach. */
public enum Wsl {
    /** The default mode, in which Windows translates the addresses. */
    NAT("Gavel runs in WSL 2, whose virtual network other machines cannot reach;"
            + " run it outside WSL, with Java for Windows."),

    /** The mirrored mode works once its firewall is open. VirtioProxy looks the same from inside, and never works. */
    MIRRORED_OR_PROXY("Gavel runs in WSL 2, which other machines reach only in mirrored mode, and only if the Hyper-V"
            + " firewall has a rule for Gavel's ports; add one with New-NetFirewallHyperVRule, or run Gavel outside WSL,"
            + " with Java for Windows.");

    /** Only the default mode lacks this interface. Java omits it while it has no address. */
    private static final Path LOOPBACK_RELAY = Path.of("/sys/class/net/loopback0");

    private final String advice;

    Wsl(String advice) {
        this.advice = advice;
    }

    /** Returns nothing outside WSL 2. WSL 1 shares Windows' network, and names another kernel. */
    public static Optional<Wsl> current() {
        return System.getProperty("os.version", "").contains("microsoft-standard")
                ? Optional.of(Files.exists(LOOPBACK_RELAY) ? MIRRORED_OR_PROXY : NAT)
                : Optional.empty();
    }

    /** Returns true if other machines certainly cannot reach this one, so that a warning is due before any failure. */
    public static boolean isCutOff() {
        return current().equals(Optional.of(NAT));
    }

    /** Returns the likely cause and the remedy if no other machine answers. */
    public String advice() {
        return advice;
    }

    /** Returns a space and the advice, to follow the general advice when nobody answers, or nothing outside WSL 2. */
    public static String adviceSuffix() {
        return current().map(wsl -> " " + wsl.advice).orElse("");
    }
}
