package org.gavel.protocol.seal;

import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.gavel.protocol.wire.DatagramCodec;

/**
 * Encrypts and authenticates the datagrams of one session. The key is derived from the session ID (the mark), which is
 * random for each process and never stored, and sequence numbers only increase. A nonce is therefore never reused with
 * a key, even after a restart, with a clock that was set back, or with a copied data folder.
 */
final class DatagramEncryptor {
    private final long cluster;
    private final byte[] mark;
    private final SecretKeySpec key;
    private final Cipher cipher = PeerSession.newCipher();
    private final byte[] nonce = new byte[PeerSession.NONCE_BYTES];
    private byte[] encrypted = new byte[DatagramCodec.LOCAL_DATAGRAM_BYTES_MAX + EncryptedFormat.BYTES];
    private final long startMs;
    private long number;

    DatagramEncryptor(long cluster, byte[] mark, SecretKeySpec key, long startMs) {
        this.cluster = cluster;
        this.mark = mark;
        this.key = key;
        this.startMs = startMs;
    }

    /** Returns the buffer with the last encrypted datagram. The next call of {@link #encrypt} overwrites it. */
    byte[] encrypted() {
        return encrypted;
    }

    /** Returns the sequence number of the last encrypted datagram. */
    long number() {
        return number;
    }

    /** Encrypts a datagram and returns the encrypted length. */
    int encrypt(byte flags, byte[] plain, int length, long nowMs) {
        number++;
        if (encrypted.length < length + EncryptedFormat.BYTES) {
            encrypted = new byte[length + EncryptedFormat.BYTES];
        }
        EncryptedFormat.putPrefix(encrypted, flags, cluster);
        System.arraycopy(mark, 0, encrypted, EncryptedFormat.MARK_AT, mark.length);
        EncryptedFormat.putLong(encrypted, EncryptedFormat.NUMBER_AT, number);
        EncryptedFormat.putInt(encrypted, EncryptedFormat.SENT_AT, (int) (nowMs - startMs));
        EncryptedFormat.putLong(nonce, 0, number);
        try {
            cipher.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(EncryptedFormat.TAG_BYTES * 8, nonce));
            cipher.updateAAD(encrypted, 0, EncryptedFormat.HEADER_BYTES);
            return EncryptedFormat.HEADER_BYTES
                    + cipher.doFinal(plain, 0, length, encrypted, EncryptedFormat.HEADER_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot encrypt a datagram", e);
        }
    }
}
