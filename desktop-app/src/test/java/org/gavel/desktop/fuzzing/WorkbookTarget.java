package org.gavel.desktop.fuzzing;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Reads a workbook. The first byte chooses the part that the rest replaces, unless the input is a whole archive. */
final class WorkbookTarget implements FuzzTarget {
    private static final String TYPE = "http://purl.oclc.org/ooxml/officeDocument/relationships";
    private static final Map<String, String> PARTS = new TreeMap<>(
            Map.of(
                    "_rels/.rels",
                    "<Relationships>" + link("officeDocument") + "</Relationships>",
                    "_rels/officeDocument.xml.rels",
                    "<Relationships>" + link("worksheet") + link("sharedStrings") + link("styles") + "</Relationships>",
                    "officeDocument.xml",
                    "<workbook xmlns:r='" + TYPE + "'><workbookPr date1904='0'/>"
                            + "<sheets><sheet name='Lots' state='visible' r:id='worksheet'/></sheets></workbook>",
                    "sharedStrings.xml",
                    "<sst><si><t>Lot</t></si><si><r><t>Title</t></r></si><si><t>Start_x0020_price</t></si></sst>",
                    "styles.xml",
                    """
            <styleSheet><numFmts><numFmt numFmtId='164' formatCode='#,##0.00 [$€-407];[Red]-0.0;"free"'/>
            <numFmt numFmtId='165' formatCode='d mmm yyyy h:mm AM/PM'/><numFmt numFmtId='166' formatCode='000'/>
            </numFmts><cellXfs><xf numFmtId='0'/><xf numFmtId='164'/><xf numFmtId='165'/><xf numFmtId='166'/>
            </cellXfs></styleSheet>""",
                    "worksheet.xml",
                    """
            <worksheet><cols><col min='5' max='6' hidden='1'/></cols><sheetData>
            <row r='1'><c r='A1' t='s'><v>0</v></c><c t='s'><v>1</v></c><c t='s'><v>2</v></c></row>
            <row r='2'><c s='3'><v>1</v></c><c s='2'><v>45000.5</v></c><c s='1'><f>1+1</f><v>4.55E1</v></c></row>
            <row r='3' hidden='0'><c><v>2</v></c><c t='inlineStr'><is><t>Lamp</t></is></c><c><v>12</v></c></row>
            </sheetData><mergeCells><mergeCell ref='D2:D3'/></mergeCells></worksheet>"""));

    @Override
    public List<byte[]> seeds(Path folder) throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        for (String part : PARTS.values()) {
            seeds.add(((char) seeds.size() + part).getBytes(StandardCharsets.UTF_8));
        }
        seeds.add(zip(seeds.get(0)));
        return seeds;
    }

    @Override
    public boolean read(byte[] input, Path folder) throws IOException {
        byte[] file = input.length == 0 || input[0] == 'P' ? input : zip(input);
        return new ListTarget(false).read(Files.write(folder.resolve("list.xlsx"), file));
    }

    private static String link(String type) {
        return "<Relationship Id='" + type + "' Type='" + TYPE + "/" + type + "' Target='/" + type + ".xml'/>";
    }

    private static byte[] zip(byte[] input) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            int number = 0;
            for (Map.Entry<String, String> part : PARTS.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(
                        number++ == Math.floorMod(input[0], PARTS.size())
                                ? Arrays.copyOfRange(input, 1, input.length)
                                : part.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }
}
