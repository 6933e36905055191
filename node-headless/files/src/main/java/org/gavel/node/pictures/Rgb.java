package org.gavel.node.pictures;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.color.CMMException;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import java.awt.image.BufferedImage;
import java.awt.image.ColorConvertOp;
import java.awt.image.ComponentColorModel;
import java.awt.image.Raster;
import java.awt.image.WritableRaster;

/** Converts decoded pictures to opaque sRGB, which every browser shows alike. */
final class Rgb {
    private static final int FULL = 255;
    private static final int NEUTRAL = 128;
    private static final int INKS = 4;
    /** Java copies what it draws, so a picture is drawn in strips to save memory. */
    private static final int STRIP_ROWS = 48;

    private Rgb() {}

    /** Puts a picture on a white background, because JPEG has no transparency. */
    static BufferedImage onWhite(BufferedImage source) {
        if (source.getType() == BufferedImage.TYPE_3BYTE_BGR) {
            return source;
        }
        BufferedImage rgb = new BufferedImage(source.getWidth(), source.getHeight(), BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = rgb.createGraphics();
        try {
            for (int y = 0; y < source.getHeight(); y += STRIP_ROWS) {
                int rows = Math.min(STRIP_ROWS, source.getHeight() - y);
                BufferedImage strip = source.getSubimage(0, y, source.getWidth(), rows);
                graphics.drawImage(withGreyAsRgb(strip), 0, y, Color.WHITE, null);
            }
        } finally {
            graphics.dispose();
        }
        return rgb;
    }

    /** Java takes grey with transparency to be linear and would brighten it, so its samples are read as sRGB. */
    private static BufferedImage withGreyAsRgb(BufferedImage source) {
        WritableRaster raster = source.getRaster();
        if (source.getColorModel().getColorSpace().getType() != ColorSpace.TYPE_GRAY || raster.getNumBands() != 2) {
            return source;
        }
        var model = new ComponentColorModel(
                ColorSpace.getInstance(ColorSpace.CS_sRGB), true, false, Color.TRANSLUCENT, raster.getTransferType());
        int[] bands = {0, 0, 0, 1};
        WritableRaster rgba = model.createCompatibleWritableRaster(raster.getWidth(), raster.getHeight());
        int[] row = null;
        for (int y = 0; y < raster.getHeight(); y++) {
            for (int band = 0; band < bands.length; band++) {
                row = raster.getSamples(0, y, raster.getWidth(), 1, bands[band], row);
                rgba.setSamples(0, y, raster.getWidth(), 1, band, row);
            }
        }
        return new BufferedImage(model, rgba, false, null);
    }

    /** Converts the raw samples of a four-component JPEG, with its colour profile if it has a usable one. */
    static BufferedImage ofCmyk(Raster samples, JpegHeader header) {
        WritableRaster inks = inks(samples, header);
        BufferedImage rgb = new BufferedImage(inks.getWidth(), inks.getHeight(), BufferedImage.TYPE_3BYTE_BGR);
        try {
            ICC_Profile[] profiles = {
                ICC_Profile.getInstance(header.profile()), ICC_Profile.getInstance(ColorSpace.CS_sRGB)
            };
            new ColorConvertOp(profiles, null).filter(inks, rgb.getRaster());
        } catch (IllegalArgumentException | CMMException noProfile) {
            mixIdealInks(inks, rgb.getRaster());
        }
        return rgb;
    }

    /** Returns the amounts of cyan, magenta, yellow and black, where 0 means no ink. */
    private static WritableRaster inks(Raster samples, JpegHeader header) {
        WritableRaster inks = samples.createCompatibleWritableRaster();
        int[] row = new int[samples.getWidth() * INKS];
        for (int y = 0; y < samples.getHeight(); y++) {
            samples.getPixels(0, y, samples.getWidth(), 1, row);
            for (int at = 0; header.isYcck() && at < row.length; at += INKS) {
                fromYcck(row, at);
            }
            for (int at = 0; header.isInverted() && at < row.length; at++) {
                row[at] = FULL - row[at];
            }
            inks.setPixels(0, y, samples.getWidth(), 1, row);
        }
        return inks;
    }

    /** The factors are those of ITU-T T.871, section 7. */
    private static void fromYcck(int[] row, int at) {
        int luminance = row[at];
        int blue = row[at + 1] - NEUTRAL;
        int red = row[at + 2] - NEUTRAL;
        row[at] = FULL - clamp(luminance + 1.402 * red);
        row[at + 1] = FULL - clamp(luminance - 0.344136 * blue - 0.714136 * red);
        row[at + 2] = FULL - clamp(luminance + 1.772 * blue);
    }

    private static void mixIdealInks(Raster inks, WritableRaster rgb) {
        int[] ink = new int[INKS];
        for (int y = 0; y < inks.getHeight(); y++) {
            for (int x = 0; x < inks.getWidth(); x++) {
                inks.getPixel(x, y, ink);
                for (int band = 0; band < INKS - 1; band++) {
                    rgb.setSample(x, y, band, (FULL - ink[band]) * (FULL - ink[INKS - 1]) / FULL);
                }
            }
        }
    }

    private static int clamp(double sample) {
        return (int) Math.max(0, Math.min(FULL, Math.round(sample)));
    }
}
