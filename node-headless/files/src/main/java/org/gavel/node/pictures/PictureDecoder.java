package org.gavel.node.pictures;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import net.coobird.thumbnailator.util.exif.Orientation;
import org.gavel.node.files.FileTrouble;

/** Decodes a picture file in bounded memory, by skipping rows and columns of a large one. */
final class PictureDecoder {
    /** An ordinary phone photo is decoded whole, because skipping pixels distorts fine patterns. It takes 39 MB. */
    private static final int PHOTO_PIXELS_KEPT = 13_000_000;
    /** Other pictures take up to 12 bytes per pixel to convert. A quarter of this still fills the large size. */
    private static final int OTHER_PIXELS_KEPT = 6_600_000;

    /** The largest phone cameras have 200 megapixels. The limit bounds the time that one file can take. */
    private static final long PIXELS_MAX = 250_000_000;
    /** A progressive JPEG is held in full while it is decoded, at up to 8 bytes per pixel outside the heap. */
    private static final long PROGRESSIVE_PIXELS_MAX = 64_000_000;
    /** The limit of the JPEG format. It bounds the decoder's row buffers. */
    private static final int SIDE_PIXELS_MAX = 65_535;

    private static final long MEGAPIXEL = 1_000_000;
    /** The JPEG decoder fills what is missing with grey, and only warns. Its other warnings are harmless. */
    private static final Pattern LOST_DATA = Pattern.compile("(?i)premature end of data|bad Huffman|instead of RST");

    /** An opaque sRGB image, and how it must be turned. */
    record Decoded(BufferedImage image, Orientation orientation) {}

    private PictureDecoder() {}

    static Decoded decode(Path file) throws PictureException {
        PictureFormat format = formatOf(file);
        ImageReader reader = ImageIO.getImageReadersByFormatName(format.name()).next();
        List<String> warnings = new ArrayList<>();
        reader.addIIOReadWarningListener((source, warning) -> warnings.add(warning));
        try (ImageInputStream in = new PathImageInputStream(file)) {
            Decoded decoded = format == PictureFormat.JPEG ? decodeJpeg(reader, in) : decodeOther(reader, in, format);
            if (warnings.stream().anyMatch(LOST_DATA.asPredicate())) {
                throw PictureException.damaged(null);
            }
            return decoded;
        } catch (IOException | RuntimeException e) {
            throw PictureException.damaged(e); // ImageIO's readers throw all kinds of exceptions at damaged files.
        } finally {
            reader.dispose();
        }
    }

    private static PictureFormat formatOf(Path file) throws PictureException {
        byte[] start;
        try (InputStream in = Files.newInputStream(file)) {
            start = in.readNBytes(PictureFormat.SIGNATURE_BYTES);
        } catch (IOException e) {
            throw new PictureException(
                    "the file cannot be read (" + FileTrouble.reason(e) + "); check its name and permissions", e);
        }
        if (start.length == 0) {
            throw new PictureException("the file is empty; copy or download it again");
        }
        PictureFormat format = PictureFormat.ofContent(start)
                .orElseThrow(() -> new PictureException(
                        "the file is not a JPEG, PNG, GIF or BMP picture; export the picture as JPEG"));
        if (!format.isReadable()) {
            throw new PictureException(format.remedy());
        }
        return format;
    }

    private static Decoded decodeJpeg(ImageReader reader, ImageInputStream in) throws IOException, PictureException {
        JpegHeader header = JpegHeader.read(in);
        open(reader, in, header.isProgressive() ? PROGRESSIVE_PIXELS_MAX : PIXELS_MAX);
        BufferedImage image = header.isCmyk()
                ? Rgb.ofCmyk(reader.readRaster(0, subsampling(reader, OTHER_PIXELS_KEPT)), header)
                : Rgb.onWhite(reader.read(0, subsampling(reader, PHOTO_PIXELS_KEPT)));
        return new Decoded(image, header.orientation());
    }

    private static Decoded decodeOther(ImageReader reader, ImageInputStream in, PictureFormat format)
            throws IOException, PictureException {
        Optional<Orientation> orientation = format == PictureFormat.PNG ? Exif.orientationOfPng(in) : Optional.empty();
        open(reader, in, PIXELS_MAX);
        return new Decoded(
                Rgb.onWhite(reader.read(0, subsampling(reader, OTHER_PIXELS_KEPT))),
                orientation.orElse(Orientation.TOP_LEFT));
    }

    /** Reads the picture's dimensions, and refuses excessive ones. */
    private static void open(ImageReader reader, ImageInputStream in, long pixelsMax)
            throws IOException, PictureException {
        reader.setInput(in, true, true);
        int width = reader.getWidth(0);
        int height = reader.getHeight(0);
        if ((long) width * height > pixelsMax || Math.max(width, height) > SIDE_PIXELS_MAX) {
            throw new PictureException("the picture is too large (" + width + " x " + height
                    + " pixels); export it with at most " + pixelsMax / MEGAPIXEL + " megapixels");
        }
    }

    private static ImageReadParam subsampling(ImageReader reader, int pixelsKept) throws IOException {
        int step = (int) Math.ceil(Math.sqrt((double) reader.getWidth(0) * reader.getHeight(0) / pixelsKept));
        ImageReadParam param = reader.getDefaultReadParam();
        param.setSourceSubsampling(step, step, 0, 0);
        return param;
    }
}
