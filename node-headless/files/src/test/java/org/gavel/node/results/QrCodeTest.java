package org.gavel.node.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.ReaderException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scans each form of a QR code with an independent reader. */
class QrCodeTest {
    private static final String LINK =
            "http://192.168.1.20:8080/#join=7K2M9QX4TB&token=q3J8vN0pLx5ZtY1aW7cE9rU2mK4sD6fG8hB0nV_-oPi";
    private static final int PIXELS_PER_MODULE = 4;

    private final QrCode code = QrCode.of(LINK);

    private String scan(BiPredicate<Integer, Integer> isDark) throws ReaderException {
        int side = code.size() * PIXELS_PER_MODULE;
        int[] pixels = new int[side * side];
        for (int i = 0; i < pixels.length; i++) {
            pixels[i] = isDark.test(i % side / PIXELS_PER_MODULE, i / side / PIXELS_PER_MODULE) ? 0 : 0xffffff;
        }
        return new QRCodeReader()
                .decode(new BinaryBitmap(new HybridBinarizer(new RGBLuminanceSource(side, side, pixels))))
                .getText();
    }

    @Test
    void shouldScanTheModulesInsideTheirMargin() throws ReaderException {
        assertThat(scan(code::isDark)).isEqualTo(LINK);
        assertThat(code.isDark(3, 3)).isFalse();
        assertThat(code.isDark(4, 4)).isTrue();
    }

    @Test
    void shouldScanTheSvg() throws ReaderException {
        BitMatrix drawn = new BitMatrix(code.size());
        Pattern.compile("M(\\d+) (\\d+)h(\\d+)v1h-\\3z")
                .matcher(code.svg())
                .results()
                .forEach(run -> drawn.setRegion(
                        Integer.parseInt(run.group(1)),
                        Integer.parseInt(run.group(2)),
                        Integer.parseInt(run.group(3)),
                        1));
        assertThat(scan(drawn::get)).isEqualTo(LINK);
    }

    /** With colour the characters are black on white, and without it they are light on a dark terminal. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldScanTheTerminalText(boolean withColour) throws ReaderException {
        List<String> lines = code.terminalText(withColour)
                .replaceAll("\u001b\\[[0-9;]*m", "")
                .lines()
                .toList();
        assertThat(scan((x, y) -> {
                    char block = lines.get(y / 2).charAt(x);
                    return (block == '\u2588' || block == (y % 2 == 0 ? '\u2580' : '\u2584')) == withColour;
                }))
                .isEqualTo(LINK);
    }

    @Test
    void shouldRefuseATextThatDoesNotFit() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> QrCode.of("x".repeat(3_000)))
                .withMessageContaining("too long");
    }
}
