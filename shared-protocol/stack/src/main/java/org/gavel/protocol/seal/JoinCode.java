package org.gavel.protocol.seal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.gavel.protocol.text.Base32;

/**
 * The code that admits users without the key to a secured cluster. It is 50 bits of an HMAC under the cluster key, so
 * all members compute the same code, and the key cannot be computed from it. A restored event keeps the code of the
 * original, because it is printed for its users.
 */
public final class JoinCode {
    private static final int LENGTH = 10;

    private JoinCode() {}

    /** Returns the cluster's code, or an empty string if the key is null because the cluster is open. */
    public static String of(ClusterKey key) {
        if (key == null) {
            return "";
        }
        return Base32.digits(
                ByteBuffer.wrap(key.lastingMac("gavel join code 1")).getLong(), LENGTH);
    }

    /**
     * Compares what a user gave with the code, in constant time. Letter case, spaces and hyphens are ignored, and O, I
     * and L count as the digits that they resemble.
     *
     * @param code the cluster's code; an empty one accepts anything
     * @param typed what the user gave, or null
     */
    public static boolean accepts(String code, String typed) {
        if (code.isEmpty() || typed == null) {
            return code.isEmpty();
        }
        String digits = Base32.normalize(typed);
        return MessageDigest.isEqual(code.getBytes(StandardCharsets.UTF_8), digits.getBytes(StandardCharsets.UTF_8));
    }
}
