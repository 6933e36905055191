package org.gavel.node.lists.workbook;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLStreamException;
import org.gavel.node.lists.table.Row;
import org.gavel.node.lists.table.Row.Cell;
import org.gavel.node.lists.table.Row.Kind;

/** Turns stored cells into what the spreadsheet shows, with the workbook's shared strings and number formats. */
final class Cells {
    private final Contents contents;
    private final List<String> strings = new ArrayList<>();
    private final List<Integer> formatOfStyle = new ArrayList<>();
    private final Map<Integer, String> customFormats = new HashMap<>();

    private Cells(Contents contents) {
        this.contents = contents;
    }

    static Cells read(Archive archive, Contents contents) throws IOException, XMLStreamException, WorkbookException {
        Cells cells = new Cells(contents);
        if (contents.strings().isPresent()) {
            try (XmlPart xml = archive.open(contents.strings().get())) {
                cells.readStrings(xml, archive);
            }
        }
        if (contents.styles().isPresent()) {
            try (XmlPart xml = archive.open(contents.styles().get())) {
                cells.readStyles(xml, archive);
            }
        }
        return cells;
    }

    private void readStrings(XmlPart xml, Archive archive) throws XMLStreamException, WorkbookException {
        while (xml.next()) {
            if (xml.name().equals("si")) {
                strings.add(archive.define(xml.richText()).strip());
            }
        }
    }

    private void readStyles(XmlPart xml, Archive archive) throws XMLStreamException, WorkbookException {
        String section = "";
        while (xml.next()) {
            section = xml.depth() == 2 ? xml.name() : section;
            if (section.equals("numFmts") && xml.name().equals("numFmt")) {
                customFormats.put(xml.number("numFmtId", 0), archive.define(xml.attribute("formatCode")));
            } else if (section.equals("cellXfs") && xml.name().equals("xf")) {
                archive.count(Limit.DEFINITIONS, 1);
                formatOfStyle.add(xml.number("numFmtId", 0));
            }
        }
    }

    /** Consumes the current element, which is a cell. */
    Cell cell(XmlPart xml) throws XMLStreamException, WorkbookException {
        String type = xml.attribute("t");
        int style = xml.number("s", 0);
        boolean richValue = !xml.attribute("vm").isEmpty();
        String formula = null;
        String value = null;
        int depth = xml.depth();
        while (xml.nextWithin(depth)) {
            switch (xml.name()) {
                case "f" -> formula = xml.text();
                case "v" -> value = xml.text().strip();
                case "is" -> value = xml.richText().strip();
                default -> xml.text();
            }
        }
        if (richValue && "#VALUE!".equals(value)) {
            return new Cell(value, null, Kind.PICTURE, false);
        }
        if (formula != null && isMissingResult(type, value)) {
            return new Cell("=" + formula, null, Kind.NO_RESULT, false);
        }
        return value == null || value.isEmpty() ? Row.EMPTY : shown(type, value, style, formula != null);
    }

    /** A formula may yield an empty text. Programs that cannot calculate store no result, or a zero in its place. */
    private boolean isMissingResult(String type, String value) {
        return value == null || value.isEmpty() && !type.equals("str") || contents.uncalculated() && value.equals("0");
    }

    private Cell shown(String type, String value, int style, boolean calculated) throws XMLStreamException {
        return switch (type) {
            case "s" -> Cell.of(sharedString(Integer.parseInt(value)), null);
            case "str", "inlineStr" -> Cell.of(value, null);
            case "b" -> Cell.of(value.equals("0") || value.equals("false") ? "FALSE" : "TRUE", null);
            case "e" -> new Cell(value, null, Kind.ERROR, false);
            case "d" -> new Cell(value.replaceFirst("T00:00(:00)?(\\.0+)?Z?$", ""), null, Kind.DATE, false);
            default -> number(value, style, calculated);
        };
    }

    private String sharedString(int index) throws XMLStreamException {
        if (index < 0 || index >= strings.size()) {
            throw new XMLStreamException("a cell refers to a missing text");
        }
        return strings.get(index);
    }

    private Cell number(String value, int style, boolean calculated) {
        // A spreadsheet stores doubles, and parsing one keeps an absurd exponent from filling the memory.
        double number = Double.parseDouble(value);
        if (!Double.isFinite(number)) {
            return new Cell("#NUM!", null, Kind.ERROR, false);
        }
        int format = style >= 0 && style < formatOfStyle.size() ? formatOfStyle.get(style) : 0;
        String code = customFormats.getOrDefault(format, NumberFormats.builtIn(format));
        return NumberFormats.show(BigDecimal.valueOf(number), code, calculated, contents.dates1904());
    }
}
