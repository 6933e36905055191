package org.gavel.protocol.seal;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.function.LongSupplier;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/**
 * Derives each session's key from its ID (the mark). The ID consists of 96 random bits and 32 check bits that only a
 * holder of the cluster key can compute. One AES block is therefore enough to reject a sender that has neither the
 * passphrase nor captured traffic.
 */
final class SessionKeys {
    static final int MARK_BYTES = 16;
    private static final int RANDOM_BYTES = 12;
    private static final byte CHECK = 0;
    private static final byte KEY = 1;

    private final Cipher cipher;
    private final byte[] block = new byte[MARK_BYTES];
    private final byte[] derived = new byte[MARK_BYTES];

    SessionKeys(ClusterKey key) {
        try {
            cipher = Cipher.getInstance(
                    "AES/ECB/NoPadding"); // On single blocks, AES is a 128-bit pseudorandom function.
            cipher.init(Cipher.ENCRYPT_MODE, key.root());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks AES", e);
        }
    }

    /**
     * Generates a session ID.
     *
     * @param random supplies 64 unpredictable bits at a time, which must differ from those of any other session
     */
    byte[] newMark(LongSupplier random) {
        byte[] mark = new byte[MARK_BYTES];
        EncryptedFormat.putLong(mark, 0, random.getAsLong());
        EncryptedFormat.putLong(mark, 8, random.getAsLong());
        derive(mark, 0, CHECK);
        System.arraycopy(derived, 0, mark, RANDOM_BYTES, MARK_BYTES - RANDOM_BYTES);
        return mark;
    }

    /** Returns whether a holder of the passphrase generated this session ID, at any time. */
    boolean isOurs(byte[] from, int markAt) {
        derive(from, markAt, CHECK);
        return Arrays.equals(derived, 0, MARK_BYTES - RANDOM_BYTES, from, markAt + RANDOM_BYTES, markAt + MARK_BYTES);
    }

    SecretKeySpec keyOf(byte[] from, int markAt) {
        derive(from, markAt, KEY);
        return new SecretKeySpec(derived, "AES");
    }

    private void derive(byte[] from, int markAt, byte purpose) {
        System.arraycopy(from, markAt, block, 0, RANDOM_BYTES);
        block[MARK_BYTES - 1] = purpose;
        try {
            cipher.doFinal(block, 0, MARK_BYTES, derived, 0);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot encrypt an AES block", e);
        }
    }
}
