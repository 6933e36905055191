package org.gavel.protocol.host.udp;

import java.util.function.Consumer;

/**
 * Detects that the system lets nothing out to the network. Failures towards single machines do not prove that, because
 * some systems also refuse datagrams for a machine that is switched off. A broadcast must have failed too.
 */
final class SendFailures {
    /** Sends also fail for a moment while an address changes. */
    static final long LASTING_MS = 5_000;

    private final String osName;
    private final Consumer<String> onNotice;
    /** Is null unless a broadcast has failed and nothing has left since. */
    private String reason;

    private long sinceMs;
    private boolean lasting;

    SendFailures(String osName, Consumer<String> onNotice) {
        this.osName = osName;
        this.onNotice = onNotice;
    }

    /** Notes that the system has accepted a broadcast or a datagram for another machine. */
    void onSent() {
        if (lasting) {
            onNotice.accept("this machine can send to the network again");
        }
        reason = null;
        lasting = false;
    }

    void onBroadcastFailed(String systemMessage, long nowMs) {
        if (reason == null) {
            sinceMs = nowMs;
        }
        reason = String.valueOf(systemMessage);
        if (!lasting && nowMs - sinceMs >= LASTING_MS) {
            lasting = true;
            onNotice.accept("this machine " + causeAndRemedy());
        }
    }

    boolean isLasting() {
        return lasting;
    }

    /** Returns a sentence with a leading space for a user who has found nobody, or nothing if sending works. */
    String advice() {
        return reason == null ? "" : " This machine " + causeAndRemedy() + ".";
    }

    private String causeAndRemedy() {
        return "cannot send to the network (" + reason + "); "
                + (osName.startsWith("Mac")
                        ? "allow Gavel, or the terminal that started it, in System Settings > Privacy & Security > "
                                + "Local Network"
                        : "check its connection, and whether a firewall or a VPN blocks the local network");
    }
}
