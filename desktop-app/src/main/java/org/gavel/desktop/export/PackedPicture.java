package org.gavel.desktop.export;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import javafx.scene.image.Image;
import javafx.scene.image.PixelFormat;

/**
 * A picture in the compressed form that a PNG file stores. ImageIO would need all its pixels in memory, and a long
 * diagram at print resolution has up to 60 million. It is also slower.
 *
 * @param rows the rows from the top, deflated (RFC 1950); each is a 0 for "no filter" followed by 8-bit red, green and
 *     blue for every pixel
 */
public record PackedPicture(int width, int height, byte[] rows) {
    public static PackedPicture of(Image picture) {
        Packer packer = new Packer((int) picture.getWidth());
        packer.add(picture);
        return packer.done();
    }

    /** Compresses a picture strip by strip, so that a picture at print resolution needs little memory. */
    public static final class Packer {
        private final int width;
        private final ByteArrayOutputStream packed = new ByteArrayOutputStream();
        private final Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION);
        private final DeflaterOutputStream out = new DeflaterOutputStream(packed, deflater);
        private int height;

        public Packer(int width) {
            this.width = width;
        }

        /**
         * Adds an opaque strip below the previous ones. It must have the same width.
         *
         * @throws IllegalStateException if a row was not drawn; JavaFX reports a failed snapshot in no other way
         */
        public void add(Image strip) {
            int[] argb = new int[width];
            byte[] row = new byte[1 + 3 * width];
            for (int y = 0; y < (int) strip.getHeight(); y++) {
                strip.getPixelReader().getPixels(0, y, width, 1, PixelFormat.getIntArgbInstance(), argb, 0, width);
                if (Arrays.stream(argb).allMatch(pixel -> pixel == 0)) {
                    throw new IllegalStateException("The picture could not be drawn, probably for lack of memory."
                            + " Restart the app, and try again.");
                }
                for (int x = 0; x < width; x++) {
                    row[1 + 3 * x] = (byte) (argb[x] >> 16);
                    row[2 + 3 * x] = (byte) (argb[x] >> 8);
                    row[3 + 3 * x] = (byte) argb[x];
                }
                try {
                    out.write(row);
                } catch (IOException e) {
                    throw new UncheckedIOException("writing to memory failed", e);
                }
            }
            height += (int) strip.getHeight();
        }

        public PackedPicture done() {
            try {
                out.close();
            } catch (IOException e) {
                throw new UncheckedIOException("writing to memory failed", e);
            } finally {
                deflater.end();
            }
            return new PackedPicture(width, height, packed.toByteArray());
        }
    }
}
