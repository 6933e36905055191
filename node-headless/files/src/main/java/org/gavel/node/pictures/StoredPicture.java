package org.gavel.node.pictures;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import org.gavel.protocol.identity.Sha256;

/**
 * A picture in both sizes. It is uploaded and stored as the length of the small JPEG (four bytes, big-endian), the
 * small JPEG and the large JPEG. Its ID is the first 128 bits of the SHA-256 of those bytes, in hexadecimal.
 */
public final class StoredPicture {
    /** A photo needs about a fifth of this. The scaler lowers the quality of a picture that would not fit. */
    public static final int BYTES_MAX = 1 << 20;

    private static final int ID_BYTES = 16;

    private final byte[] bytes;
    private final String id;

    private StoredPicture(byte[] bytes) {
        this.bytes = bytes;
        id = HexFormat.of().formatHex(Sha256.of(bytes), 0, ID_BYTES);
    }

    /** Combines the two JPEG files. */
    public static StoredPicture of(byte[] small, byte[] large) {
        return new StoredPicture(ByteBuffer.allocate(Integer.BYTES + small.length + large.length)
                .putInt(small.length)
                .put(small)
                .put(large)
                .array());
    }

    /** Returns the picture in these bytes, or nothing if they are too many, malformed or have another ID. */
    public static Optional<StoredPicture> verify(String id, byte[] bytes) {
        if (bytes.length < Integer.BYTES || bytes.length > BYTES_MAX) {
            return Optional.empty();
        }
        int smallBytes = ByteBuffer.wrap(bytes).getInt();
        if (smallBytes <= 0 || smallBytes >= bytes.length - Integer.BYTES) {
            return Optional.empty();
        }
        return Optional.of(new StoredPicture(bytes.clone())).filter(picture -> picture.id.equals(id));
    }

    /** Returns whether the text has the form of an ID, which also makes it safe in a file name or a URL. */
    public static boolean isId(String text) {
        return text.length() == 2 * ID_BYTES
                && text.chars().allMatch(c -> c >= '0' && c <= '9' || c >= 'a' && c <= 'f');
    }

    public String id() {
        return id;
    }

    /** Returns the form in which the picture is uploaded and stored. */
    public byte[] bytes() {
        return bytes.clone();
    }

    public byte[] jpeg(PictureSize size) {
        int boundary = Integer.BYTES + ByteBuffer.wrap(bytes).getInt();
        return size == PictureSize.SMALL
                ? Arrays.copyOfRange(bytes, Integer.BYTES, boundary)
                : Arrays.copyOfRange(bytes, boundary, bytes.length);
    }
}
