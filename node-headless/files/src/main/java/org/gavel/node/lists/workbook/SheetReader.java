package org.gavel.node.lists.workbook;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import org.gavel.node.lists.table.Sheet;
import org.gavel.node.lists.workbook.Contents.SheetEntry;

/** Reads the cells, the hidden rows and columns, and the merged ranges of one sheet into a {@link Grid}. */
final class SheetReader {
    private static final Pattern RANGE = Pattern.compile("([A-Z]{1,3})(\\d{1,7}):([A-Z]{1,3})(\\d{1,7})");
    private static final Pattern ZERO = Pattern.compile("0(\\.0*)?");

    private SheetReader() {}

    static Sheet read(Archive archive, SheetEntry sheet, Cells cells)
            throws IOException, XMLStreamException, WorkbookException {
        Grid grid = new Grid(archive);
        int row = 0;
        try (XmlPart xml = archive.open(sheet.part())) {
            while (xml.next()) {
                if (xml.name().equals("row") && xml.depth() == 3) {
                    row = xml.number("r", row + 1);
                    readRow(xml, row, cells, grid);
                } else if (xml.name().equals("col") && isHidden(xml, "width")) {
                    grid.hideColumns(xml.number("min", 1) - 1, xml.number("max", 0) - 1);
                } else if (xml.name().equals("mergeCell")) {
                    archive.count(Limit.DEFINITIONS, 1);
                    merge(RANGE.matcher(xml.attribute("ref")), grid);
                }
            }
        }
        return grid.toSheet(sheet.name());
    }

    private static void readRow(XmlPart xml, int row, Cells cells, Grid grid)
            throws XMLStreamException, WorkbookException {
        boolean hidden = isHidden(xml, "ht");
        int column = -1;
        int depth = xml.depth();
        while (xml.nextWithin(depth)) {
            if (xml.name().equals("c")) {
                String reference = xml.attribute("r");
                column = reference.isEmpty() ? column + 1 : column(reference);
                grid.put(row, column, cells.cell(xml));
            }
        }
        if (hidden) {
            grid.hideRow(row);
        }
    }

    private static boolean isHidden(XmlPart xml, String size) {
        return xml.isSet("hidden") || ZERO.matcher(xml.attribute(size)).matches();
    }

    private static void merge(Matcher range, Grid grid) throws XMLStreamException, WorkbookException {
        if (range.matches()) {
            grid.merge(
                    Integer.parseInt(range.group(2)),
                    Integer.parseInt(range.group(4)),
                    column(range.group(1)),
                    column(range.group(3)));
        }
    }

    /** Returns the column of a reference such as B7, counted from 0. */
    private static int column(String reference) throws XMLStreamException {
        int column = 0;
        for (int i = 0; i < Math.min(3, reference.length()) && Character.isLetter(reference.charAt(i)); i++) {
            column = column * 26 + Character.toUpperCase(reference.charAt(i)) - 'A' + 1;
        }
        if (column == 0) {
            throw new XMLStreamException("a cell has no column");
        }
        return column - 1;
    }
}
