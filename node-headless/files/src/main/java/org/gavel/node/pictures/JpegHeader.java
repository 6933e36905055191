package org.gavel.node.pictures;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import javax.imageio.stream.ImageInputStream;
import net.coobird.thumbnailator.util.exif.Orientation;

/**
 * Reads what a JPEG file says about its orientation and colours. ImageIO's own metadata reader refuses files that
 * cameras and editors commonly write, such as those with the Exif segment before the JFIF segment.
 */
final class JpegHeader {
    private static final int MARKER = 0xFF;
    private static final int BASELINE_FRAME = 0xC0;
    private static final int EXTENDED_FRAME = 0xC1;
    private static final int PROGRESSIVE_FRAME = 0xC2;
    private static final int START_OF_SCAN = 0xDA;
    private static final int EXIF = 0xE1;
    private static final int PROFILE = 0xE2;
    private static final int ADOBE = 0xEE;
    private static final int FRAME_COMPONENTS_AT = 5;
    private static final int PROFILE_DATA_AT = 14;
    private static final int ADOBE_TRANSFORM_AT = 11;
    private static final int TRANSFORM_YCCK = 2;
    /** A profile has at most 255 segments of 64 kB. */
    private static final int PROFILE_BYTES_MAX = 16 << 20;

    private final ByteArrayOutputStream profile = new ByteArrayOutputStream();
    private Orientation orientation;
    private int components;
    private boolean progressive;
    private boolean adobe;
    private boolean ycck;

    private JpegHeader() {}

    /** Reads the segments before the first scan, and rewinds the stream. */
    static JpegHeader read(ImageInputStream in) throws IOException {
        JpegHeader header = new JpegHeader();
        in.seek(Short.BYTES);
        for (int marker = nextMarker(in); marker != START_OF_SCAN; marker = nextMarker(in)) {
            byte[] segment = new byte[Math.max(0, in.readUnsignedShort() - Short.BYTES)];
            in.readFully(segment);
            header.add(marker, segment);
        }
        in.seek(0);
        return header;
    }

    /** Skips padding and stray bytes, as decoders do. */
    private static int nextMarker(ImageInputStream in) throws IOException {
        int previous = 0;
        int next = in.readUnsignedByte();
        while (previous != MARKER || next == MARKER || next == 0) {
            previous = next;
            next = in.readUnsignedByte();
        }
        return next;
    }

    private void add(int marker, byte[] segment) {
        if (marker == BASELINE_FRAME || marker == EXTENDED_FRAME || marker == PROGRESSIVE_FRAME) {
            components = segment[FRAME_COMPONENTS_AT];
            progressive = marker == PROGRESSIVE_FRAME;
        } else if (marker == EXIF && orientation == null && startsWith(segment, "Exif\0")) {
            orientation = Exif.orientation(segment).orElse(null);
        } else if (marker == PROFILE && startsWith(segment, "ICC_PROFILE\0") && profile.size() < PROFILE_BYTES_MAX) {
            profile.write(segment, PROFILE_DATA_AT, segment.length - PROFILE_DATA_AT);
        } else if (marker == ADOBE && startsWith(segment, "Adobe") && segment.length > ADOBE_TRANSFORM_AT) {
            adobe = true;
            ycck = segment[ADOBE_TRANSFORM_AT] == TRANSFORM_YCCK;
        }
    }

    private static boolean startsWith(byte[] segment, String name) {
        byte[] start = name.getBytes(StandardCharsets.US_ASCII);
        return segment.length >= start.length && Arrays.equals(segment, 0, start.length, start, 0, start.length);
    }

    Orientation orientation() {
        return orientation == null ? Orientation.TOP_LEFT : orientation;
    }

    boolean isProgressive() {
        return progressive;
    }

    boolean isCmyk() {
        return components == 4;
    }

    /** Returns whether CMYK samples follow Adobe's convention, in which 255 means no ink. */
    boolean isInverted() {
        return adobe;
    }

    /** Returns whether cyan, magenta and yellow are stored as luminance and chrominance. */
    boolean isYcck() {
        return ycck;
    }

    /** Returns the ICC profile, which is empty if the file has none. */
    byte[] profile() {
        return profile.toByteArray();
    }
}
