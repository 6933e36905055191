package org.gavel.node.client.web;

import java.security.SecureRandom;
import java.util.function.Supplier;
import org.gavel.protocol.web.Tokens;

/** Generates the tokens with which guests sign in. Any thread may use it. */
public final class NewTokens implements Supplier<String> {
    private final SecureRandom random = new SecureRandom();

    @Override
    public String get() {
        byte[] bytes = new byte[Tokens.BYTES];
        random.nextBytes(bytes);
        return Tokens.of(bytes);
    }
}
