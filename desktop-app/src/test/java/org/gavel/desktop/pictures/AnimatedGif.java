package org.gavel.desktop.pictures;

import java.awt.image.BufferedImage;
import java.awt.image.DataBufferByte;
import java.awt.image.IndexColorModel;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.metadata.IIOMetadata;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** Collects frames and writes them as a looping GIF. Each frame stores only the pixels that changed. */
final class AnimatedGif {
    private static final String FORMAT = "javax_imageio_gif_image_1.0";
    private static final int MS_PER_TICK = 10;

    private final int width;
    private final int height;
    private final List<Frame> frames = new ArrayList<>();
    private int[] latest;

    private record Frame(long atMs, int[] positions, int[] colours) {}

    AnimatedGif(int width, int height) {
        this.width = width;
        this.height = height;
    }

    /** Adds a frame, given row by row as ARGB. A frame that changes nothing prolongs the previous one. */
    void add(long atMs, int[] pixels) {
        int[] before = latest;
        int[] positions = IntStream.range(0, pixels.length)
                .filter(i -> before == null || before[i] != pixels[i])
                .toArray();
        if (positions.length > 0) {
            frames.add(new Frame(
                    atMs, positions, IntStream.of(positions).map(i -> pixels[i]).toArray()));
        }
        latest = pixels;
    }

    /** Writes the animation, which starts again at this time. */
    void write(Path file, long endMs) throws IOException {
        Map<Integer, Integer> counts = new HashMap<>();
        frames.forEach(frame -> IntStream.of(frame.colours()).forEach(rgb -> counts.merge(rgb, 1, Integer::sum)));
        Palette palette = new Palette(counts);
        IndexColorModel model = palette.model();
        ImageWriter writer = ImageIO.getImageWritersByFormatName("gif").next();
        ImageWriteParam notInterlaced = writer.getDefaultWriteParam();
        notInterlaced.setProgressiveMode(ImageWriteParam.MODE_DISABLED);
        byte[] shown = new byte[width * height];
        try (OutputStream bytes = Files.newOutputStream(file);
                ImageOutputStream out = new MemoryCacheImageOutputStream(bytes)) {
            writer.setOutput(out);
            writer.prepareWriteSequence(null);
            for (int i = 0; i < frames.size(); i++) {
                Frame frame = frames.get(i);
                long untilMs = i + 1 < frames.size() ? frames.get(i + 1).atMs() : endMs;
                BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_BYTE_INDEXED, model);
                draw(frame, palette, shown, ((DataBufferByte) image.getRaster().getDataBuffer()).getData());
                IIOMetadata metadata = writer.getDefaultImageMetadata(new ImageTypeSpecifier(image), notInterlaced);
                metadata.mergeTree(FORMAT, timing(untilMs / MS_PER_TICK - frame.atMs() / MS_PER_TICK, i == 0));
                writer.writeToSequence(new IIOImage(image, null, metadata), notInterlaced);
            }
            writer.endWriteSequence();
        } finally {
            writer.dispose();
        }
    }

    private static void draw(Frame frame, Palette palette, byte[] shown, byte[] target) {
        for (int i = 0; i < frame.positions().length; i++) {
            int position = frame.positions()[i];
            byte index = palette.indexOf(frame.colours()[i]);
            if (shown[position] != index) {
                shown[position] = index;
                target[position] = index;
            }
        }
    }

    private static IIOMetadataNode timing(long ticks, boolean first) {
        IIOMetadataNode root = new IIOMetadataNode(FORMAT);
        IIOMetadataNode control = new IIOMetadataNode("GraphicControlExtension");
        control.setAttribute("disposalMethod", "doNotDispose");
        control.setAttribute("userInputFlag", "FALSE");
        control.setAttribute("transparentColorFlag", "TRUE");
        control.setAttribute("transparentColorIndex", Integer.toString(Palette.TRANSPARENT));
        control.setAttribute("delayTime", Long.toString(ticks));
        root.appendChild(control);
        if (first) {
            IIOMetadataNode loopForever = new IIOMetadataNode("ApplicationExtension");
            loopForever.setAttribute("applicationID", "NETSCAPE");
            loopForever.setAttribute("authenticationCode", "2.0");
            loopForever.setUserObject(new byte[] {1, 0, 0});
            root.appendChild(new IIOMetadataNode("ApplicationExtensions")).appendChild(loopForever);
        }
        return root;
    }
}
