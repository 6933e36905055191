package org.gavel.node.event;

import org.gavel.protocol.web.Computer;

/** Says what to click so that a computer's firewall lets Gavel through. */
final class Firewalls {
    private Firewalls() {}

    /** Returns a sentence for the user of a computer that lets nothing out to the network. */
    static String sendingAdvice(Computer.Platform platform) {
        return platform == Computer.Platform.MACOS
                ? "Allow Gavel in System Settings > Privacy & Security > Local Network."
                : "Check its connection, and switch off any VPN or firewall that blocks the local network.";
    }

    /** Returns a clause in the imperative, without a capital or a full stop. */
    static String advice(Computer.Platform platform, String computer) {
        return switch (platform) {
            case WINDOWS ->
                "open Windows Security > Firewall & network protection > Allow an app through firewall on " + computer
                        + ", and tick Private and Public for Gavel and for its Java (Zulu or OpenJDK Platform)";
            case MACOS ->
                "open System Settings > Network > Firewall > Options on " + computer
                        + ", and allow incoming connections for Gavel and for java";
            case LINUX ->
                "allow UDP ports 45454 to 45554 and TCP ports " + WebPorts.FIRST + " to " + WebPorts.LAST
                        + " in the firewall of " + computer;
        };
    }
}
