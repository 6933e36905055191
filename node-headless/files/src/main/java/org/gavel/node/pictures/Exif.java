package org.gavel.node.pictures;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import javax.imageio.stream.ImageInputStream;
import net.coobird.thumbnailator.util.exif.Orientation;

/** Reads the orientation from Exif data. Thumbnailator's reader finds it only where most cameras put it. */
final class Exif {
    /** A JPEG has these bytes, "Exif" and two zeros, before the data. Some programs write them into a PNG too. */
    private static final int PREFIX_BYTES = 6;

    private static final int DIRECTORY_OFFSET_AT = 4;
    private static final int ENTRY_BYTES = 12;
    private static final int ENTRY_VALUE_AT = 8;
    private static final short ORIENTATION_TAG = 0x112;
    private static final short TYPE_LONG = 4;

    private static final int PNG_SIGNATURE_BYTES = 8;
    private static final int PNG_CHECKSUM_BYTES = 4;
    private static final int PNG_EXIF_CHUNK = 0x65584966;
    /** Exif data comes from a JPEG segment, which is far smaller. The limit bounds the memory for a damaged length. */
    private static final int BYTES_MAX = 1 << 20;

    private Exif() {}

    /** Returns the orientation, or empty if the data has none or is damaged. */
    static Optional<Orientation> orientation(byte[] exif) {
        try {
            int start = exif[0] == 'E' ? PREFIX_BYTES : 0;
            ByteBuffer data = ByteBuffer.wrap(exif).slice(start, exif.length - start);
            data.order(data.get(0) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
            int directory = data.getInt(DIRECTORY_OFFSET_AT);
            for (int i = 0; i < Short.toUnsignedInt(data.getShort(directory)); i++) {
                int entry = directory + Short.BYTES + i * ENTRY_BYTES;
                if (data.getShort(entry) == ORIENTATION_TAG) {
                    boolean wide = data.getShort(entry + Short.BYTES) == TYPE_LONG;
                    int at = entry + ENTRY_VALUE_AT;
                    return Optional.ofNullable(Orientation.typeOf(wide ? data.getInt(at) : data.getShort(at)));
                }
            }
            return Optional.empty();
        } catch (IndexOutOfBoundsException e) {
            return Optional.empty(); // Damaged metadata does not spoil the picture.
        }
    }

    /** Returns the orientation of a PNG file, whose Exif chunk may follow the pixels, and rewinds the stream. */
    static Optional<Orientation> orientationOfPng(ImageInputStream in) throws IOException {
        try {
            in.seek(PNG_SIGNATURE_BYTES);
            while (true) {
                long length = in.readUnsignedInt();
                if (in.readInt() == PNG_EXIF_CHUNK) {
                    byte[] exif = new byte[(int) Math.min(length, BYTES_MAX)];
                    in.readFully(exif);
                    return orientation(exif);
                }
                in.seek(in.getStreamPosition() + length + PNG_CHECKSUM_BYTES);
            }
        } catch (EOFException e) {
            return Optional.empty();
        } finally {
            in.seek(0);
        }
    }
}
