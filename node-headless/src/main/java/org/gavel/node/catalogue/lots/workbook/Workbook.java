package org.gavel.node.catalogue.lots.workbook;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ExcelReaderException;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.gavel.node.catalogue.lots.table.Row;
import org.gavel.node.catalogue.lots.table.Sheet;

/** Reads the sheets of an xlsx workbook. */
public record Workbook(List<Sheet> sheets, List<String> names, List<String> notes) {
    /** Returns whether the file is a workbook of any format, as opposed to text. */
    public static boolean isWorkbook(Path file) throws IOException {
        try (var in = java.nio.file.Files.newInputStream(file)) {
            byte[] head = in.readNBytes(4);
            return head.length == 4 && (head[0] == 'P' && head[1] == 'K' || head[0] == (byte) 0xd0 && head[1] == (byte) 0xcf);
        }
    }

    /** Reads the named sheet, or all sheets if {@code sheetName} is null. */
    public static Workbook read(Path file, String sheetName) throws IOException, WorkbookException {
        List<Sheet> sheets = new ArrayList<>();
        List<String> names = new ArrayList<>();
        try (var in = java.nio.file.Files.newInputStream(file)) {
            if (in.read() != 'P') {
                throw new WorkbookException("is in the old Excel format (.xls); save it as .xlsx or CSV");
            }
        }
        try (ReadableWorkbook workbook = new ReadableWorkbook(file.toFile())) {
            for (var sheet : workbook.getSheets().toList()) {
                names.add(sheet.getName());
                if (sheetName == null || sheetName.equalsIgnoreCase(sheet.getName())) {
                    sheets.add(new Sheet(sheet.getName(), rows(sheet), List.of()));
                }
            }
        } catch (ExcelReaderException e) {
            throw new IOException("it is not a readable workbook: " + e.getMessage(), e);
        }
        if (sheets.isEmpty()) {
            throw new WorkbookException("has no sheet '" + sheetName + "'; its sheets are " + String.join(", ", names));
        }
        return new Workbook(sheets, names, List.of());
    }

    private static List<Row> rows(org.dhatim.fastexcel.reader.Sheet sheet) throws IOException {
        List<Row> rows = new ArrayList<>();
        try (Stream<org.dhatim.fastexcel.reader.Row> all = sheet.openStream()) {
            for (org.dhatim.fastexcel.reader.Row row : (Iterable<org.dhatim.fastexcel.reader.Row>) all::iterator) {
                List<Row.Cell> cells = new ArrayList<>();
                for (int column = 0; column < row.getCellCount(); column++) {
                    cells.add(row.getOptionalCell(column).map(Workbook::cell).orElse(Row.EMPTY));
                }
                rows.add(new Row(row.getRowNum(), cells));
                if (rows.size() > 10_000) {
                    return rows;
                }
            }
        }
        return rows;
    }

    private static Row.Cell cell(Cell cell) {
        return switch (cell.getType()) {
            case NUMBER -> number(cell.asNumber());
            case FORMULA -> result(cell.getRawValue());
            case STRING, BOOLEAN -> new Row.Cell(cell.getText().strip(), null);
            default -> Row.EMPTY;
        };
    }

    private static Row.Cell result(String raw) {
        try {
            return raw == null ? Row.EMPTY : number(new BigDecimal(raw));
        } catch (NumberFormatException e) {
            return new Row.Cell(raw.strip(), null);
        }
    }

    private static Row.Cell number(BigDecimal value) {
        return value == null
                ? Row.EMPTY
                : new Row.Cell(value.stripTrailingZeros().toPlainString(), value);
    }
}
