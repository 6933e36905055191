package org.gavel.node.results;

/**
 * What a phone's camera needs to join a Wi-Fi network. The password is only printed, and never stored in the event.
 *
 * @param password the WPA password, or an empty string for an open network
 */
public record WifiCode(String network, String password) {
    private static final int PASSWORD_CHARS_MIN = 8;
    private static final int PASSWORD_CHARS_MAX = 64;

    /** Throws an {@link IllegalArgumentException} with a message for the user if no phone could join. */
    public WifiCode {
        if (network.isEmpty()) {
            throw new IllegalArgumentException("the code needs the Wi-Fi's name; set it with 'event set --wifi NAME'");
        }
        if (!password.isEmpty() && (password.length() < PASSWORD_CHARS_MIN || password.length() > PASSWORD_CHARS_MAX)) {
            throw new IllegalArgumentException("a Wi-Fi password has 8 to 64 characters, not " + password.length()
                    + "; check it against the router");
        }
    }

    /** Returns the content of the QR code. */
    String content() {
        return password.isEmpty()
                ? "WIFI:T:nopass;S:" + escaped(network) + ";;"
                : "WIFI:T:WPA;S:" + escaped(network) + ";P:" + escaped(password) + ";;";
    }

    private static String escaped(String text) {
        return text.replaceAll("[\\\\;,:\"]", "\\\\$0");
    }
}
