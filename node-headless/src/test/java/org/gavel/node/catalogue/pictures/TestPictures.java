package org.gavel.node.catalogue.pictures;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.imageio.ImageIO;

/** Makes pictures for tests. */
public final class TestPictures {
    private TestPictures() {}

    /** Returns an image whose quarters are red, green (top right), blue (bottom left) and black. */
    static BufferedImage quarters(int width, int height) {
        BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_3BYTE_BGR);
        Graphics2D graphics = image.createGraphics();
        Color[] colours = {Color.RED, Color.GREEN, Color.BLUE};
        for (int quarter = 0; quarter < colours.length; quarter++) {
            graphics.setColor(colours[quarter]);
            graphics.fillRect(quarter % 2 * width / 2, quarter / 2 * height / 2, width / 2, height / 2);
        }
        graphics.dispose();
        return image;
    }

    static byte[] encode(BufferedImage image, String format) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ImageIO.write(image, format, bytes);
        return bytes.toByteArray();
    }

    public static BufferedImage decode(byte[] jpeg) throws IOException {
        return ImageIO.read(new ByteArrayInputStream(jpeg));
    }

    /** Writes a small JPEG. Different widths give different pictures. */
    public static Path photo(Path file, int width) throws IOException {
        return Files.write(file, encode(quarters(width, 30), "jpeg"));
    }

    /** Returns a picture for code that never decodes it. */
    public static StoredPicture opaque(String content) {
        return StoredPicture.of(
                ("small " + content).getBytes(StandardCharsets.UTF_8),
                ("large " + content).getBytes(StandardCharsets.UTF_8));
    }
}
