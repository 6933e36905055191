package org.gavel.node.results;

import io.nayuki.qrcodegen.DataTooLongException;

/** A QR code as a square of modules, which includes the light margin that scanners need. */
public final class QrCode {
    /** The width of the margin in modules, as the standard demands. */
    public static final int QUIET_ZONE = 4;

    /** Selects black on white from the 256-colour palette, which a terminal's theme does not change. */
    private static final String BLACK_ON_WHITE = "\u001b[38;5;16;48;5;231m";

    private static final String RESET = "\u001b[0m";
    /** A space, and the upper half, lower half and full blocks. */
    private static final String BLOCKS = " \u2580\u2584\u2588";

    private final io.nayuki.qrcodegen.QrCode code;

    private QrCode(io.nayuki.qrcodegen.QrCode code) {
        this.code = code;
    }

    /**
     * Encodes a text so that it stays readable with 15 % of the code damaged.
     *
     * @throws IllegalArgumentException if the text has more than about 2,300 bytes
     */
    public static QrCode of(String text) {
        try {
            return new QrCode(io.nayuki.qrcodegen.QrCode.encodeText(text, io.nayuki.qrcodegen.QrCode.Ecc.MEDIUM));
        } catch (DataTooLongException e) {
            throw new IllegalArgumentException(
                    "a text of " + text.length() + " characters is too long for a QR code", e);
        }
    }

    /** Returns the number of modules on each side, including the margin. */
    public int size() {
        return code.size + 2 * QUIET_ZONE;
    }

    /** Returns true for a dark module. Everything outside the square is light. */
    public boolean isDark(int x, int y) {
        return code.getModule(x - QUIET_ZONE, y - QUIET_ZONE);
    }

    /** Returns a black and white {@code svg} element without a size of its own, for an HTML page or a file. */
    public String svg() {
        StringBuilder path = new StringBuilder();
        for (int y = 0; y < size(); y++) {
            int run = 0;
            for (int x = 0; x < size(); x++) {
                if (isDark(x, y)) {
                    run++;
                } else if (run > 0) {
                    path.append("M" + (x - run) + " " + y + "h" + run + "v1h-" + run + "z");
                    run = 0;
                }
            }
        }
        return "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 " + size() + " " + size()
                + "\" shape-rendering=\"crispEdges\" role=\"img\" aria-label=\"QR code\">"
                + "<rect width=\"100%\" height=\"100%\" fill=\"#fff\"/><path fill=\"#000\" d=\"" + path + "\"/></svg>";
    }

    /**
     * Draws the code with Unicode block characters, two rows of modules to a line. Each line ends with a line break.
     *
     * @param withColour true to force black on white with escape sequences; otherwise the light modules are drawn,
     *     which suits a terminal with a dark background
     */
    public String terminalText(boolean withColour) {
        StringBuilder text = new StringBuilder();
        for (int y = 0; y < size(); y += 2) {
            text.append(withColour ? BLACK_ON_WHITE : "");
            for (int x = 0; x < size(); x++) {
                int upper = isDark(x, y) == withColour ? 1 : 0;
                int lower = isDark(x, y + 1) == withColour ? 2 : 0;
                text.append(BLOCKS.charAt(upper + lower));
            }
            text.append(withColour ? RESET : "").append('\n');
        }
        return text.toString();
    }
}
