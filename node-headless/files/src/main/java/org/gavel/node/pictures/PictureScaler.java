package org.gavel.node.pictures;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.plugins.jpeg.JPEGImageWriteParam;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import net.coobird.thumbnailator.Thumbnails;
import net.coobird.thumbnailator.util.exif.ExifFilterUtils;

/**
 * Turns a picture file into upright JPEGs of both sizes. They are encoded from the pixels alone, so they carry none of
 * the file's metadata, such as the place where a photo was taken. The same file gives the same bytes.
 */
public final class PictureScaler {
    /** The first quality at which the picture fits is used. Only noise needs the later ones. */
    private static final float[] QUALITIES = {0.8f, 0.5f, 0.2f};

    private PictureScaler() {}

    /** Scales a file down. A small picture keeps its size. */
    public static StoredPicture scale(Path file) throws PictureException {
        try {
            return scale(PictureDecoder.decode(file));
        } catch (OutOfMemoryError e) {
            // What failed is the allocation of one large image, and the desktop app has a small heap.
            throw new PictureException("there is not enough memory to scale it; export it at a smaller size", e);
        }
    }

    private static StoredPicture scale(PictureDecoder.Decoded decoded) {
        try {
            BufferedImage large = ExifFilterUtils.getFilterForOrientation(decoded.orientation())
                    .apply(fit(decoded.image(), PictureSize.LARGE));
            BufferedImage small = fit(large, PictureSize.SMALL);
            for (float quality : QUALITIES) {
                StoredPicture picture = StoredPicture.of(encode(small, quality), encode(large, quality));
                if (picture.bytes().length <= StoredPicture.BYTES_MAX) {
                    return picture;
                }
            }
            throw new IllegalStateException("every picture fits at the lowest quality");
        } catch (IOException e) {
            throw new UncheckedIOException("an image in memory cannot fail to be read or written", e);
        }
    }

    private static BufferedImage fit(BufferedImage image, PictureSize size) throws IOException {
        double factor = (double) size.sidePixels() / Math.max(image.getWidth(), image.getHeight());
        if (factor >= 1) {
            return image;
        }
        return Thumbnails.of(image)
                .forceSize(scaled(image.getWidth(), factor), scaled(image.getHeight(), factor))
                .imageType(BufferedImage.TYPE_INT_RGB)
                .asBufferedImage();
    }

    private static int scaled(int pixels, double factor) {
        return (int) Math.max(1, Math.round(pixels * factor));
    }

    private static byte[] encode(BufferedImage image, float quality) throws IOException {
        ImageWriter writer = ImageIO.getImageWritersByFormatName("jpeg").next();
        JPEGImageWriteParam param = new JPEGImageWriteParam(null);
        param.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
        param.setCompressionQuality(quality);
        param.setOptimizeHuffmanTables(true);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ImageOutputStream out = new MemoryCacheImageOutputStream(bytes)) {
            writer.setOutput(out);
            writer.write(null, new IIOImage(image, null, null), param);
        } finally {
            writer.dispose();
        }
        return bytes.toByteArray();
    }
}
