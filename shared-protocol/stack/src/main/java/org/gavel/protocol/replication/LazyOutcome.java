package org.gavel.protocol.replication;

import java.util.function.Supplier;

/** The outcome of an applied entry. Its encoding can wait until it is read, because followers send no answers. */
public final class LazyOutcome {
    /** No outcome whose encoding is deferred may be longer than this. */
    public static final int DEFERRED_BYTES_MAX = 8 << 10;

    private Supplier<byte[]> encoder;
    private byte[] json;

    private LazyOutcome(Supplier<byte[]> encoder, byte[] json) {
        this.encoder = encoder;
        this.json = json;
    }

    public static LazyOutcome of(byte[] json) {
        return new LazyOutcome(null, json);
    }

    /** The encoder must give the same bytes whenever it is called, and at most {@link #DEFERRED_BYTES_MAX}. */
    public static LazyOutcome deferred(Supplier<byte[]> encoder) {
        return new LazyOutcome(encoder, null);
    }

    public byte[] json() {
        if (json == null) {
            json = encoder.get();
            encoder = null;
        }
        return json;
    }

    /** Returns an upper bound of the length, without encoding anything. */
    int lengthBound() {
        return json == null ? DEFERRED_BYTES_MAX : json.length;
    }
}
