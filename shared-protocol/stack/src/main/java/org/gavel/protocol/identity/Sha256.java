package org.gavel.protocol.identity;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Computes the hashes that identify pictures, tokens and idempotency keys. */
public final class Sha256 {
    private Sha256() {}

    /** Returns the 32 bytes of the hash. */
    public static byte[] of(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }
}
