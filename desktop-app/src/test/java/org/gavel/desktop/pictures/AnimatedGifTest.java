package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.ImageInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads an animation back. */
class AnimatedGifTest {
    private static final int PAGE = 0xFF0D1117;
    private static final int TOKEN = 0xFFCC79A7;

    @Test
    void shouldKeepExactColoursAndStoreOnlyChanges(@TempDir Path folder) throws IOException {
        AnimatedGif gif = new AnimatedGif(2, 1);
        gif.add(0, new int[] {PAGE, PAGE});
        gif.add(100, new int[] {PAGE, PAGE});
        gif.add(200, new int[] {PAGE, TOKEN});
        Path file = folder.resolve("a.gif");
        gif.write(file, 1_000);

        ImageReader reader = ImageIO.getImageReadersByFormatName("gif").next();
        try (ImageInputStream in = ImageIO.createImageInputStream(file.toFile())) {
            reader.setInput(in);
            assertThat(reader.getNumImages(true)).isEqualTo(2);
            assertThat(reader.read(0).getRGB(1, 0)).isEqualTo(PAGE);
            assertThat(reader.read(1).getRGB(1, 0)).isEqualTo(TOKEN);
            assertThat(reader.read(1).getRGB(0, 0) >>> 24).as("alpha").isZero();
            assertThat(delay(reader, 0)).isEqualTo("20");
            assertThat(delay(reader, 1)).isEqualTo("80");
        }
    }

    private static String delay(ImageReader reader, int frame) throws IOException {
        IIOMetadataNode tree =
                (IIOMetadataNode) reader.getImageMetadata(frame).getAsTree("javax_imageio_gif_image_1.0");
        return ((IIOMetadataNode)
                        tree.getElementsByTagName("GraphicControlExtension").item(0))
                .getAttribute("delayTime");
    }
}
