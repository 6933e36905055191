package org.gavel.desktop.export;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.node.text.AtomicFile;

/**
 * Writes pictures as the A4 pages of a PDF (ISO 32000-1), using the same compressed bytes as a PNG. A PDF library would
 * be larger than the app itself.
 */
public final class PdfFile {
    /** The size of an A4 sheet, in points. */
    private static final double SHEET_WIDTH = 595.28;

    private static final double SHEET_HEIGHT = 841.89;
    private static final double TOP_MARGIN = 31.5;
    /** The catalogue, the list of pages and the properties come first. Each page then has three objects. */
    private static final int FIRST_PAGE = 4;

    private static final int ENTRY_BYTES = 10;
    /** A comment of four bytes above 127 tells programs that transfer files that this one is binary (section 7.5.2). */
    private static final byte[] BINARY_COMMENT = {'%', (byte) 0xE2, (byte) 0xE3, (byte) 0xCF, (byte) 0xD3, '\n'};

    private PdfFile() {}

    /**
     * Writes the file.
     *
     * @param pages each fills the width of its sheet, and begins below the top margin
     * @param title the title in the document's properties
     * @throws IOException if the file cannot be written
     */
    public static void write(List<PackedPicture> pages, String title, Path file) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        List<Integer> offsets = new ArrayList<>();
        out.writeBytes(ascii("%PDF-1.4\n"));
        out.writeBytes(BINARY_COMMENT);
        String kids = IntStream.range(0, pages.size())
                .mapToObj(page -> FIRST_PAGE + 3 * page + " 0 R")
                .collect(Collectors.joining(" "));
        object(out, offsets, "<< /Type /Catalog /Pages 2 0 R >>", null);
        object(out, offsets, "<< /Type /Pages /Kids [" + kids + "] /Count " + pages.size() + " >>", null);
        object(out, offsets, "<< /Title <" + hex(title) + "> /Producer (Gavel) >>", null);
        pages.forEach(picture -> page(out, offsets, picture));
        int table = out.size();
        StringBuilder end = new StringBuilder("xref\n0 " + (offsets.size() + 1) + "\n0000000000 65535 f \n");
        offsets.forEach(offset -> end.append(String.format(Locale.ROOT, "%0" + ENTRY_BYTES + "d 00000 n \n", offset)));
        end.append("trailer\n<< /Size ")
                .append(offsets.size() + 1)
                .append(" /Root 1 0 R /Info 3 0 R >>\nstartxref\n")
                .append(table)
                .append("\n%%EOF\n");
        out.writeBytes(ascii(end.toString()));
        AtomicFile.writePublicDocument(file, out::writeTo);
    }

    private static void page(ByteArrayOutputStream out, List<Integer> offsets, PackedPicture picture) {
        int own = offsets.size() + 1;
        double height = SHEET_WIDTH * picture.height() / picture.width();
        byte[] drawing = ascii("q " + number(SHEET_WIDTH) + " 0 0 " + number(height) + " 0 "
                + number(SHEET_HEIGHT - TOP_MARGIN - height) + " cm /Picture Do Q");
        object(
                out,
                offsets,
                "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 " + number(SHEET_WIDTH) + " " + number(SHEET_HEIGHT)
                        + "] /Contents " + (own + 1) + " 0 R /Resources << /XObject << /Picture " + (own + 2)
                        + " 0 R >> >> >>",
                null);
        object(out, offsets, "<< /Length " + drawing.length + " >>", drawing);
        object(
                out,
                offsets,
                "<< /Type /XObject /Subtype /Image /Width " + picture.width() + " /Height " + picture.height()
                        + " /ColorSpace /DeviceRGB /BitsPerComponent 8 /Interpolate true /Filter /FlateDecode"
                        + " /DecodeParms << /Predictor 15 /Colors 3 /BitsPerComponent 8 /Columns " + picture.width()
                        + " >> /Length " + picture.rows().length + " >>",
                picture.rows());
    }

    private static void object(ByteArrayOutputStream out, List<Integer> offsets, String dictionary, byte[] stream) {
        offsets.add(out.size());
        out.writeBytes(ascii(offsets.size() + " 0 obj\n" + dictionary + "\n"));
        if (stream != null) {
            out.writeBytes(ascii("stream\n"));
            out.writeBytes(stream);
            out.writeBytes(ascii("\nendstream\n"));
        }
        out.writeBytes(ascii("endobj\n"));
    }

    /** Encodes the text as UTF-16 with a byte order mark, which can represent any character. */
    private static String hex(String text) {
        StringBuilder hex = new StringBuilder("FEFF");
        text.chars().forEach(unit -> hex.append(String.format(Locale.ROOT, "%04X", unit)));
        return hex.toString();
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
