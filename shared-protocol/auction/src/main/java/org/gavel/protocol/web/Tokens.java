package org.gavel.protocol.web;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;
import org.gavel.protocol.identity.Sha256;
import org.gavel.protocol.wire.MalformedException;

/** Encodes and hashes the tokens with which guests sign in. Only the hashes are sent to the cluster. */
public final class Tokens {
    /** The number of random bytes in a new token. */
    public static final int BYTES = 32;

    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9_-]{22,128}");
    private static final Pattern HASH = Pattern.compile("[A-Za-z0-9_-]{43}");

    private Tokens() {}

    /** Returns the token that consists of these random bytes. */
    public static String of(byte[] random) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(random);
    }

    /** Returns true if the text is base64url and long enough to hold 128 random bits. */
    public static boolean isWellFormed(String token) {
        return token != null && TOKEN.matcher(token).matches();
    }

    /** Returns the token's SHA-256 hash in base64url. */
    public static String hash(String token) {
        return of(Sha256.of(token.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the text if it has the form of a hash. */
    public static String checkHash(String text) throws MalformedException {
        if (!HASH.matcher(text).matches()) {
            throw new MalformedException("a token's hash must be 43 characters of base64url");
        }
        return text;
    }
}
