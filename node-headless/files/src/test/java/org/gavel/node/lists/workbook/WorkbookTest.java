package org.gavel.node.lists.workbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.gavel.node.lists.workbook.WorkbookFile.row;
import static org.gavel.node.lists.workbook.WorkbookFile.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.gavel.node.lists.Lot;
import org.gavel.node.lists.LotList;
import org.gavel.node.lists.LotsFile;
import org.gavel.node.lists.table.Row.Cell;
import org.gavel.node.lists.table.Sheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads workbooks as a spreadsheet program shows them. */
class WorkbookTest {
    @TempDir
    Path folder;

    private Sheet sheet(WorkbookFile file) throws Exception {
        return Workbook.read(file.write(folder.resolve("list.xlsx")), null)
                .sheets()
                .get(0);
    }

    private List<String> firstRow(WorkbookFile file) throws Exception {
        return sheet(file).rows().get(0).cells().stream()
                .map(cell -> cell.kind() + " " + cell.text())
                .toList();
    }

    private static List<String> lines(Sheet sheet) {
        return sheet.rows().stream()
                .map(row ->
                        row.cells().stream().map(Cell::text).collect(Collectors.joining("|", row.number() + ":", "")))
                .toList();
    }

    @Test
    void shouldReadEveryKindOfCell() throws Exception {
        WorkbookFile file = new WorkbookFile()
                .settings("<workbookPr date1904='1'/>")
                .part(
                        WorkbookFile.STRINGS,
                        "<sst><si><r><t>Red </t></r><r><t>wine</t></r><rPh><t>x</t></rPh></si></sst>")
                .part(
                        WorkbookFile.STYLES,
                        "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='000'/></numFmts>"
                                + "<cellStyleXfs><xf numFmtId='9'/></cellStyleXfs>"
                                + "<cellXfs><xf/><xf numFmtId='164'/><xf numFmtId='14'/></cellXfs>"
                                + "<dxfs><dxf><numFmt numFmtId='164' formatCode='0%'/></dxf></dxfs></styleSheet>")
                .rows(row(
                        1,
                        "<c t='s'><v>0</v></c>" + text("A_x000A_<![CDATA[&]]>B") + "<c s='1'><v>7</v></c>"
                                + "<c s='2'><v>1</v></c><c t='d'><v>2026-05-12T00:00:00</v></c>"
                                + "<c t='e'><f>NA()</f><v>#N/A</v></c><c><f>A1*2</f><v/></c>"
                                + "<c t='str'><f>T(1)</f><v/></c><c t='b'><v>1</v></c><c><f>1-1</f><v>0</v></c>"));

        assertThat(firstRow(file))
                .containsExactly(
                        "TEXT Red wine",
                        "TEXT A\n&B",
                        "NUMBER 007",
                        "DATE 1904-01-02",
                        "DATE 2026-05-12",
                        "ERROR #N/A",
                        "NO_RESULT =A1*2",
                        "TEXT ",
                        "TEXT TRUE",
                        "NUMBER 0");
    }

    @Test
    void shouldNotTakeThePlaceholderOfAnUncalculatedFormulaForItsResult() throws Exception {
        WorkbookFile file = new WorkbookFile()
                .settings("<calcPr fullCalcOnLoad='1'/>")
                .rows(row(1, "<c><f>B1*2</f><v>0</v></c><c><f>2+2</f><v>4</v></c><c><v>0</v></c>"));

        assertThat(firstRow(file)).containsExactly("NO_RESULT =B1*2", "NUMBER 4", "NUMBER 0");
    }

    @Test
    void shouldLeaveOutWhatIsHiddenAndSaySo() throws Exception {
        Path file = new WorkbookFile()
                .sheet("Last year", "hidden", "<sheetData>" + row(1, text("Old")) + "</sheetData>")
                .sheet(
                        "Lots",
                        "visible",
                        "<cols><col min='2' max='2' hidden='1'/></cols><sheetData>"
                                + row(1, text("Title") + text("Cost") + text("Start"))
                                + "<row r='2' hidden='1'>" + text("Sofa") + "</row><row r='3' hidden='1'/>"
                                + row(4, text("Lamp") + text("9") + text("40")) + "</sheetData>")
                .write(folder.resolve("list.xlsx"));

        Workbook workbook = Workbook.read(file, null);

        assertThat(workbook.names()).containsExactly("Lots");
        assertThat(workbook.notes()).containsExactly("the hidden sheet 'Last year' was left out");
        assertThat(lines(workbook.sheets().get(0))).containsExactly("1:Title||Start", "4:Lamp||40");
        assertThat(workbook.sheets().get(0).notes())
                .containsExactly("the hidden row 2 was left out", "the hidden column B (Cost) was left out");
        assertThat(lines(Workbook.read(file, "last year").sheets().get(0))).containsExactly("1:Old");
    }

    @Test
    void shouldRepeatAMergedCellDownwardsAndDropWhatItCovers() throws Exception {
        Sheet sheet = sheet(new WorkbookFile()
                .sheet(
                        "Lots",
                        "visible",
                        "<sheetData>" + row(1, text("Auction") + text("covered"))
                                + row(2, text("Lamp") + text("Anna")) + row(3, text("Sofa")) + "</sheetData>"
                                + "<mergeCells><mergeCell ref='A1:B1'/><mergeCell ref='B2:B9'/></mergeCells>"));

        assertThat(lines(sheet)).containsExactly("1:Auction|", "2:Lamp|Anna", "3:Sofa|Anna");
        assertThat(sheet.rows()).extracting(row -> row.cell(1).merged()).containsExactly(false, false, true);
    }

    @Test
    void shouldSayHowToSaveAFileThatItCannotRead() throws IOException {
        byte[] whole = Files.readAllBytes(new WorkbookFile().rows("").write(folder.resolve("whole")));

        assertRefused(new WorkbookFile().part("content.xml", "<a/>").zip(folder.resolve("a")), "OpenDocument");
        assertRefused(new WorkbookFile().part("Index/Document.iwa", "").zip(folder.resolve("b")), "Numbers");
        assertRefused(new WorkbookFile().part("photo.jpg", "").zip(folder.resolve("c")), "not an xlsx workbook");
        assertRefused(Files.write(folder.resolve("d"), HexFormat.of().parseHex("d0cf11e0a1b11ae1")), "password");
        assertRefused(Files.write(folder.resolve("e"), Arrays.copyOf(whole, whole.length / 2)), "damaged");
        assertRefused(new WorkbookFile().rows(row(1, "<c t='s'><v>5</v></c>")).write(folder.resolve("f")), "damaged");
    }

    private static void assertRefused(Path file, String cause) {
        assertThatThrownBy(() -> Workbook.read(file, null))
                .isInstanceOf(WorkbookException.class)
                .hasMessageContainingAll(cause, "save it as .xlsx or CSV");
    }

    @Test
    void shouldTakeTextThatBeginsWithPkForText() throws IOException {
        assertThat(Workbook.isWorkbook(Files.writeString(folder.resolve("list.csv"), "PK,title\n")))
                .isFalse();
    }

    @Test
    void shouldLeaveOutAPhotoThatIsPlacedInACellButNeverAnAmount() throws Exception {
        LotList list = readWithPictureUnder("Photo");

        assertThat(list.lots()).extracting(Lot::photo).containsExactly((String) null);
        assertThat(list.notes()).anyMatch(note -> note.contains("pictures inside the workbook"));
        assertThatThrownBy(() -> readWithPictureUnder("Reserve")).hasMessageContaining("row 2, Reserve");
    }

    private LotList readWithPictureUnder(String header) throws Exception {
        WorkbookFile file = new WorkbookFile()
                .rows(row(1, text("Title") + text(header))
                        + row(2, text("Kite") + "<c t='e' vm='1'><v>#VALUE!</v></c>"));
        return LotsFile.read(file.write(folder.resolve("list.xlsx")), LotsFile.Hints.NONE);
    }
}
