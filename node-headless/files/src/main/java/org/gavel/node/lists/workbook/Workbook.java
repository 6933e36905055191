package org.gavel.node.lists.workbook;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLStreamException;
import org.gavel.node.lists.table.Sheet;
import org.gavel.node.lists.workbook.Contents.SheetEntry;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.text.PlainText;

/**
 * An xlsx workbook as a spreadsheet program shows it.
 *
 * @param sheets the visible sheets, or the one that was asked for
 * @param names the names of the sheets to choose from: the visible ones and the one that was asked for
 * @param notes sentences about the hidden sheets that were left out
 */
public record Workbook(List<Sheet> sheets, List<String> names, List<String> notes) {
    private static final String ZIP_SIGNATURE = "504b0304";
    /** Excel uses this container for its old format and for workbooks that need a password. */
    private static final String COMPOUND_FILE_SIGNATURE = "d0cf11e0";

    /** Returns whether the file is a workbook of any format, as opposed to text. */
    public static boolean isWorkbook(Path file) throws IOException {
        // A pipe can be read only once, so its first bytes must be left to the reader of text.
        return Files.isRegularFile(file)
                && List.of(ZIP_SIGNATURE, COMPOUND_FILE_SIGNATURE).contains(signature(file));
    }

    private static String signature(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return HexFormat.of().formatHex(in.readNBytes(ZIP_SIGNATURE.length() / 2));
        }
    }

    /** Reads the named sheet, even if it is hidden, or all visible sheets if {@code sheetName} is null. */
    public static Workbook read(Path file, String sheetName) throws IOException, WorkbookException {
        if (signature(file).equals(COMPOUND_FILE_SIGNATURE)) {
            throw new WorkbookException("is in the old Excel format (.xls) or needs a password; "
                    + "save it as .xlsx or CSV, without a password");
        }
        // Every byte is valid in this encoding, so the name of a picture cannot make the archive unreadable.
        try (ZipFile zip = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1)) {
            return read(new Archive(zip), sheetName);
        } catch (ZipException | XMLStreamException | IllegalArgumentException e) {
            throw new WorkbookException(
                    "is damaged or incomplete; open it in a spreadsheet program and save it as .xlsx or CSV", e);
        }
    }

    private static Workbook read(Archive archive, String sheetName)
            throws IOException, XMLStreamException, WorkbookException {
        Contents contents = Contents.read(archive);
        List<SheetEntry> chosen = contents.sheets().stream()
                .filter(sheet -> sheetName == null ? !sheet.hidden() : Names.isSame(sheet.name(), sheetName))
                .toList();
        if (chosen.isEmpty()) {
            throw new WorkbookException((sheetName == null
                            ? "has no visible sheet"
                            : "has no sheet '" + sheetName + "'")
                    + "; its sheets are "
                    + String.join(
                            ", ",
                            contents.sheets().stream().map(SheetEntry::name).toList()));
        }
        Cells cells = Cells.read(archive, contents);
        List<Sheet> sheets = new ArrayList<>();
        List<String> names = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (SheetEntry sheet : contents.sheets()) {
            if (chosen.contains(sheet)) {
                sheets.add(SheetReader.read(archive, sheet, cells));
            }
            if (chosen.contains(sheet) || !sheet.hidden()) {
                names.add(sheet.name());
            } else {
                notes.add("the hidden sheet '" + PlainText.line(sheet.name()) + "' was left out");
            }
        }
        return new Workbook(List.copyOf(sheets), List.copyOf(names), List.copyOf(notes));
    }
}
