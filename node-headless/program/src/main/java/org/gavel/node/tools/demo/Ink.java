package org.gavel.node.tools.demo;

import java.util.List;
import java.util.Map;
import org.gavel.protocol.web.Computer;

/** Colours, where there is a terminal that shows them and nobody objects (no-color.org). Nothing is said by colour alone. */
public final class Ink {
    /** The plain console of Windows prints the codes themselves. Those that paint set one of these. */
    private static final List<String> WINDOWS_TERMINALS = List.of("WT_SESSION", "TERM", "ANSICON", "ConEmuANSI");

    private final boolean on;

    public Ink(boolean terminal, Map<String, String> environment, Computer.Platform platform) {
        on = terminal && environment.getOrDefault("NO_COLOR", "").isEmpty() && isObeyed(environment, platform);
    }

    /** Whether a terminal does what escape sequences say, and does not print them. */
    public static boolean isObeyed(Map<String, String> environment, Computer.Platform platform) {
        return !"dumb".equals(environment.get("TERM")) && (platform != Computer.Platform.WINDOWS || WINDOWS_TERMINALS.stream().anyMatch(environment::containsKey));
    }

    /** Returns true if colours may be used. */
    public boolean isOn() {
        return on;
    }

    String bold(String text) {
        return paint("1", text);
    }

    String faint(String text) {
        return paint("2", text);
    }

    String good(String text) {
        return paint("32", text);
    }

    public String bad(String text) {
        return paint("31", text);
    }

    String accent(String text) {
        return paint("36", text);
    }

    private String paint(String code, String text) {
        return on ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
    }
}
