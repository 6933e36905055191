package org.gavel.protocol.seal;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.gavel.protocol.identity.Address;

/**
 * The receiver's state for one session of a peer. The session is unverified until the peer has answered a challenge,
 * which proves that its datagrams are live and not replayed.
 */
final class PeerSession {
    static final int NONCE_BYTES = 12;
    /** The number of datagrams that are buffered while a session is unverified. */
    static final int HELD_MAX = 4;
    /**
     * An older datagram counts as a replay. A newer one may have been delayed by the network or by a freeze of this
     * process.
     */
    static final long FRESH_MS = 5_000;
    /** An unverified peer that keeps sending is challenged again after this interval. */
    static final long CHALLENGE_INTERVAL_MS = 20;
    /** A slower response says too little about the peer's clock, because an attacker may have delayed it. */
    static final long RESPONSE_TIMEOUT_MS = 1_000;
    /** Two clocks may drift apart by one part in this many. */
    private static final long DRIFT = 1_000;

    /** A datagram that is buffered until the handshake completes. */
    record Held(Address from, long number, int sentMs, byte[] plain) {}

    /** A 128-bit session ID, in two halves. */
    record Mark(long high, long low) {
        static Mark at(byte[] from, int offset) {
            return new Mark(EncryptedFormat.longAt(from, offset), EncryptedFormat.longAt(from, offset + 8));
        }

        byte[] bytes() {
            return ByteBuffer.allocate(SessionKeys.MARK_BYTES)
                    .putLong(high)
                    .putLong(low)
                    .array();
        }
    }

    final Mark mark;
    private final SecretKeySpec key;
    private final Cipher cipher = newCipher();
    private final byte[] nonce = new byte[NONCE_BYTES];
    private final List<Held> held = new ArrayList<>();
    /** Null while the session is unverified. */
    private ReplayWindow window;
    /** The offset of the local clock from the peer's clock, including the shortest observed network delay. */
    private int aheadMs;

    private long adjustedMs;
    /**
     * The sequence numbers of the outstanding challenges range from this field to the next. It is 0 if there are none.
     */
    private long firstChallenge;

    private long lastChallenge;
    private long firstChallengeMs;
    private long lastChallengeMs;
    /** The sequence number of the peer's last handshake while the session was unverified. */
    private long greeted;

    long lastReceivedMs;
    /** The peer's verified public key, or an empty string if it has proved none. */
    String provenKey = "";

    PeerSession(Mark mark, SecretKeySpec key) {
        this.mark = mark;
        this.key = key;
    }

    static Cipher newCipher() {
        try {
            return Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks AES-GCM", e);
        }
    }

    boolean isUnverified() {
        return window == null;
    }

    /**
     * Returns false for a datagram that would be dropped whatever it contains: a duplicate, a replay, or one that is
     * already buffered or does not fit in the buffer. This check is cheap and precedes decryption.
     */
    boolean isWorthDecrypting(long number, int sentMs, boolean greeting, long nowMs) {
        if (window != null) {
            return window.isNew(number) && (greeting || isFresh(aheadMs(sentMs, nowMs)) || mayChallenge(nowMs));
        }
        if (greeting) {
            return number > greeted;
        }
        for (int i = 0; i < held.size(); i++) {
            if (held.get(i).number == number) {
                return false;
            }
        }
        return held.size() < HELD_MAX || mayChallenge(nowMs);
    }

    /**
     * Decrypts a datagram.
     *
     * @return the length of the plaintext, or -1 if authentication fails
     */
    int decrypt(byte[] bytes, int length, byte[] plain) {
        System.arraycopy(bytes, EncryptedFormat.NUMBER_AT, nonce, 0, Long.BYTES);
        try {
            cipher.init(Cipher.DECRYPT_MODE, key, new GCMParameterSpec(EncryptedFormat.TAG_BYTES * 8, nonce));
            cipher.updateAAD(bytes, 0, EncryptedFormat.HEADER_BYTES);
            return cipher.doFinal(bytes, EncryptedFormat.HEADER_BYTES, length - EncryptedFormat.HEADER_BYTES, plain, 0);
        } catch (GeneralSecurityException e) {
            return -1; // The tag does not match, so the datagram was forged or corrupted.
        }
    }

    /** Accepts a datagram with a new sequence number if the session is verified and the datagram is fresh. */
    boolean accept(long number, int sentMs, long nowMs) {
        int ahead = aheadMs(sentMs, nowMs);
        if (window == null || !isFresh(ahead)) {
            return false;
        }
        window.add(number);
        adjustOffset(ahead, nowMs);
        return true;
    }

    /**
     * Returns the clock offset in 32 bits, as in the datagram. It wraps after 49 days, but a datagram that old has a
     * stale sequence number.
     */
    private static int aheadMs(int sentMs, long nowMs) {
        return (int) nowMs - sentMs;
    }

    private boolean isFresh(int ahead) {
        return Math.abs((long) (ahead - aheadMs)) <= FRESH_MS;
    }

    /**
     * Adjusts the clock offset. A shorter delay is adopted at once, and a longer one only as far as clock drift can
     * explain it.
     */
    private void adjustOffset(int ahead, long nowMs) {
        long drift = (nowMs - adjustedMs) / DRIFT;
        if (ahead - aheadMs < 0 || drift > 0) {
            aheadMs += (int) Math.min(ahead - aheadMs, drift);
            adjustedMs = nowMs;
        }
    }

    // ---------------------------------------------------------------- handshake

    void hold(Address from, long number, int sentMs, byte[] plain) {
        if (window == null && held.size() < HELD_MAX) {
            held.add(new Held(from, number, sentMs, plain));
        }
    }

    boolean mayChallenge(long nowMs) {
        return firstChallenge == 0 || nowMs - lastChallengeMs >= CHALLENGE_INTERVAL_MS;
    }

    void onChallengeSent(long challenge, long nowMs) {
        if (firstChallenge == 0 || nowMs - firstChallengeMs > RESPONSE_TIMEOUT_MS) {
            firstChallenge = challenge;
            firstChallengeMs = nowMs;
        }
        lastChallenge = challenge;
        lastChallengeMs = nowMs;
    }

    /** Records a received handshake, so that each one is answered only once. */
    void greeted(long number) {
        if (window == null) {
            greeted = number;
        } else {
            window.add(number);
        }
    }

    /** Returns whether this number matches a recent challenge to the peer, which nobody could know in advance. */
    boolean isResponse(long challenge, long nowMs) {
        return firstChallenge != 0
                && nowMs - firstChallengeMs <= RESPONSE_TIMEOUT_MS
                && challenge >= firstChallenge
                && challenge <= lastChallenge;
    }

    /**
     * Marks the session as verified.
     *
     * @param number the sequence number of the response
     * @param sentMs the peer's clock reading in the response
     * @return the buffered datagrams that are still fresh
     */
    List<Held> markVerified(long number, int sentMs, long nowMs) {
        window = window == null ? new ReplayWindow() : window;
        window.add(number);
        aheadMs = aheadMs(sentMs, nowMs);
        adjustedMs = nowMs;
        firstChallenge = 0;
        List<Held> fresh = held.stream()
                .filter(h -> isFresh(aheadMs(h.sentMs, nowMs)) && window.isNew(h.number))
                .toList();
        fresh.forEach(h -> window.add(h.number));
        held.clear();
        return fresh;
    }
}
