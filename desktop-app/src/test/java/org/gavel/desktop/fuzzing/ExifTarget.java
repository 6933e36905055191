package org.gavel.desktop.fuzzing;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.gavel.node.pictures.PictureException;
import org.gavel.node.pictures.PictureScaler;

/** Reads a small picture with the input as its metadata: segments of a JPEG, or else the Exif chunk of a PNG. */
final class ExifTarget implements FuzzTarget {
    private static final int JPEG_START_BYTES = 2;
    private static final int PNG_START_BYTES = 33;

    @Override
    public List<byte[]> seeds(Path folder) throws IOException {
        String exif = "4d4d002a00000008000101120003000000010006000000000000";
        return Stream.of(exif, "ffe10022457869660000" + exif, "ffee000e41646f626500640000000001")
                .map(HexFormat.of()::parseHex)
                .toList();
    }

    @Override
    public boolean read(byte[] input, Path folder) throws IOException {
        boolean isJpeg = input.length > 0 && input[0] == (byte) 0xff;
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(8, 4, BufferedImage.TYPE_3BYTE_BGR), isJpeg ? "jpeg" : "png", plain);
        int at = isJpeg ? JPEG_START_BYTES : PNG_START_BYTES;
        byte[] metadata = isJpeg
                ? input
                : ByteBuffer.allocate(input.length + 3 * Integer.BYTES)
                        .putInt(input.length)
                        .put("eXIf".getBytes(StandardCharsets.US_ASCII))
                        .put(input)
                        .array();
        byte[] file = ByteBuffer.allocate(plain.size() + metadata.length)
                .put(plain.toByteArray(), 0, at)
                .put(metadata)
                .put(plain.toByteArray(), at, plain.size() - at)
                .array();
        try {
            PictureScaler.scale(Files.write(folder.resolve("photo"), file));
            return true;
        } catch (PictureException e) {
            return false;
        }
    }
}
