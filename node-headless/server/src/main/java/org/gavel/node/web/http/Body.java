package org.gavel.node.web.http;

import com.google.gson.JsonElement;
import java.nio.charset.StandardCharsets;

/** Holds text that may be sent to many clients. It is compressed once, when the first client accepts that. */
public final class Body {
    private final byte[] plain;
    private byte[] gzipped;

    public Body(byte[] plain) {
        this.plain = plain;
    }

    public static Body json(JsonElement json) {
        return new Body(json.toString().getBytes(StandardCharsets.UTF_8));
    }

    byte[] plain() {
        return plain;
    }

    synchronized byte[] gzipped() {
        if (gzipped == null) {
            gzipped = Gzip.whole(plain);
        }
        return gzipped;
    }
}
