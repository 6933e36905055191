package org.gavel.node.event;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.wire.MalformedException;

/**
 * Encrypts or decrypts the records of one backup, in their order. A record's number is its nonce, so none can be
 * dropped or moved unnoticed, and the random salt gives every file a key of its own.
 */
final class BackupCipher {
    static final int SALT_BYTES = 16;
    static final int CHECK_BYTES = 16;
    static final int TAG_BYTES = 16;

    /** Guessing a passphrase against a backup costs as much as against a datagram. */
    private static final int ITERATIONS = 100_000;

    private static final int KEY_BYTES = 16;
    private static final int NONCE_BYTES = 12;

    private final SecretKeySpec key;
    private final byte[] check;
    private long records;

    BackupCipher(Phrase passphrase, byte[] salt) {
        PBEKeySpec spec = new PBEKeySpec(
                passphrase.toString().toCharArray(), salt, ITERATIONS, Byte.SIZE * (KEY_BYTES + CHECK_BYTES));
        try {
            byte[] derived = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(spec)
                    .getEncoded();
            key = new SecretKeySpec(derived, 0, KEY_BYTES, "AES");
            check = Arrays.copyOfRange(derived, KEY_BYTES, derived.length);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks PBKDF2", e);
        } finally {
            spec.clearPassword();
        }
    }

    /** Returns the bytes that distinguish a wrong passphrase from a damaged file. */
    byte[] check() {
        return check.clone();
    }

    byte[] encrypt(byte[] record) {
        try {
            return next(Cipher.ENCRYPT_MODE).doFinal(record);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks AES-GCM", e);
        }
    }

    byte[] decrypt(byte[] record) throws MalformedException {
        try {
            return next(Cipher.DECRYPT_MODE).doFinal(record);
        } catch (AEADBadTagException e) {
            throw new MalformedException("a part of it has been altered", e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks AES-GCM", e);
        }
    }

    private Cipher next(int mode) throws GeneralSecurityException {
        byte[] nonce = ByteBuffer.allocate(NONCE_BYTES)
                .putLong(NONCE_BYTES - Long.BYTES, records++)
                .array();
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(Byte.SIZE * TAG_BYTES, nonce));
        return cipher;
    }
}
