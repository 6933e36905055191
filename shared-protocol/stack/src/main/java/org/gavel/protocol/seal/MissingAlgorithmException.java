package org.gavel.protocol.seal;

import java.security.NoSuchAlgorithmException;

/**
 * The Java runtime lacks an algorithm that a secured cluster needs. This is deliberately not a
 * {@link java.security.GeneralSecurityException}, which callers treat as a damaged key or a forged signature. It is an
 * {@link IllegalArgumentException} because both programs show the message of those to the user.
 */
public final class MissingAlgorithmException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    MissingAlgorithmException(String algorithm, String module, NoSuchAlgorithmException cause) {
        super(
                "this Java runtime lacks the algorithm " + algorithm + ", which a secured cluster needs; run Gavel"
                        + " with a complete Java 17 or newer, or add the module " + module + " to this runtime",
                cause);
    }
}
