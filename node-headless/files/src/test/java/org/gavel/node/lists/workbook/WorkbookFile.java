package org.gavel.node.lists.workbook;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes a workbook from pieces of XML, including ones that no library would write. */
final class WorkbookFile {
    static final String SHEET = "xl/sheet1.xml";
    static final String STRINGS = "xl/strings.xml";
    static final String STYLES = "xl/styles.xml";

    private record Part(String head, int count, IntFunction<String> piece, String tail) {}

    private final Map<String, Part> parts = new LinkedHashMap<>();
    private final StringBuilder sheets = new StringBuilder();
    private final StringBuilder links = new StringBuilder();
    private String settings = "";
    private int sheetCount;

    static String row(int number, String cells) {
        return "<row r='" + number + "'>" + cells + "</row>";
    }

    static String text(String text) {
        return "<c t='inlineStr'><is><t>" + text + "</t></is></c>";
    }

    /** Adds a visible sheet with these rows. */
    WorkbookFile rows(String rows) {
        return sheet("Sheet" + (sheetCount + 1), "visible", "<sheetData>" + rows + "</sheetData>");
    }

    WorkbookFile sheet(String name, String state, String content) {
        String id = "sheet" + ++sheetCount;
        sheets.append("<sheet name='" + name + "' state='" + state + "' r:id='" + id + "'/>");
        links.append(link(id, "worksheet", id + ".xml"));
        return part("xl/" + id + ".xml", "<worksheet>" + content + "</worksheet>");
    }

    WorkbookFile settings(String xml) {
        settings = xml;
        return this;
    }

    WorkbookFile part(String name, String content) {
        return part(name, content, 0, i -> "", "");
    }

    /** Adds or replaces a part that consists of a head, pieces numbered from 1, and a tail. */
    WorkbookFile part(String name, String head, int count, IntFunction<String> piece, String tail) {
        parts.put(name, new Part(head, count, piece, tail));
        return this;
    }

    /** Writes the workbook with the namespaces of the strict format. */
    Path write(Path file) throws IOException {
        part("_rels/.rels", "<Relationships>" + link("main", "officeDocument", "/xl/book.xml") + "</Relationships>");
        part(
                "xl/_rels/book.xml.rels",
                "<Relationships>" + links + link("strings", "sharedStrings", "strings.xml")
                        + link("styles", "styles", "../xl/styles.xml") + "</Relationships>");
        part(
                "xl/book.xml",
                "<workbook xmlns='http://purl.oclc.org/ooxml/spreadsheetml/main'"
                        + " xmlns:r='http://purl.oclc.org/ooxml/officeDocument/relationships'>"
                        + settings + "<sheets>" + sheets + "</sheets></workbook>");
        return zip(file);
    }

    /** Writes only the parts that were added. */
    Path zip(Path file) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.setLevel(Deflater.BEST_SPEED);
            Writer out = new BufferedWriter(new OutputStreamWriter(zip, StandardCharsets.UTF_8));
            for (Map.Entry<String, Part> entry : parts.entrySet()) {
                Part part = entry.getValue();
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(part.head());
                for (int i = 1; i <= part.count(); i++) {
                    out.write(part.piece().apply(i));
                }
                out.write(part.tail());
                out.flush();
            }
        }
        return file;
    }

    private static String link(String id, String type, String target) {
        return "<Relationship Id='" + id + "' Type='http://purl.oclc.org/ooxml/officeDocument/relationships/" + type
                + "' Target='" + target + "'/>";
    }
}
