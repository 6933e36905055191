package org.gavel.node.cli.ledger;

import com.google.zxing.ReaderException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.decoder.Decoder;
import com.google.zxing.qrcode.detector.Detector;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the QR codes in Gavel's output with ZXing, which has to find each one within its margin first. */
final class QrScanner {
    private static final int PIXELS_PER_MODULE = 4;
    private static final Pattern SVG = Pattern.compile("<svg[^>]*viewBox=\"0 0 (\\d+) \\d+\".*?</svg>");
    private static final Pattern DARK_RUN = Pattern.compile("M(\\d+) (\\d+)h(\\d+)");
    private static final Pattern ESCAPE = Pattern.compile("\u001b\\[[\\d;]*m");
    private static final String BLOCKS = " \u2580\u2584\u2588";

    private QrScanner() {}

    /** Returns the texts of a page's codes, in order. */
    static List<String> inPage(String html) {
        return SVG.matcher(html)
                .results()
                .map(svg -> {
                    BitMatrix image = new BitMatrix(Integer.parseInt(svg.group(1)) * PIXELS_PER_MODULE);
                    DARK_RUN.matcher(svg.group())
                            .results()
                            .forEach(run -> darken(
                                    image,
                                    Integer.parseInt(run.group(1)),
                                    Integer.parseInt(run.group(2)),
                                    Integer.parseInt(run.group(3))));
                    return decode(image);
                })
                .toList();
    }

    /** Returns the text of the code in a terminal's output, as it appears with dark or with light characters. */
    static String inTerminal(String output, boolean darkCharacters) {
        List<String> lines = ESCAPE.matcher(output)
                .replaceAll("")
                .lines()
                .filter(line -> line.matches("[" + BLOCKS + "]+"))
                .toList();
        BitMatrix image = new BitMatrix(2 * lines.size() * PIXELS_PER_MODULE);
        for (int y = 0; y < 2 * lines.size(); y++) {
            String line = lines.get(y / 2);
            for (int x = 0; x < line.length(); x++) {
                if ((BLOCKS.indexOf(line.charAt(x)) >> y % 2 & 1) == 1 == darkCharacters) {
                    darken(image, x, y, 1);
                }
            }
        }
        return decode(image);
    }

    private static void darken(BitMatrix image, int x, int y, int modules) {
        image.setRegion(x * PIXELS_PER_MODULE, y * PIXELS_PER_MODULE, modules * PIXELS_PER_MODULE, PIXELS_PER_MODULE);
    }

    /** Tries four angles, as a camera would. From one angle, ZXing mistakes some data for a finder pattern. */
    private static String decode(BitMatrix image) {
        ReaderException failure = null;
        for (int turns = 0; turns < 4; turns++) {
            try {
                return new Decoder()
                        .decode(new Detector(image).detect().getBits())
                        .getText();
            } catch (ReaderException e) {
                failure = e;
                image.rotate90();
            }
        }
        throw new AssertionError("the code cannot be read:\n" + image, failure);
    }
}
