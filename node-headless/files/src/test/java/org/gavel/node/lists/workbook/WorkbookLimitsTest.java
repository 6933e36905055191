package org.gavel.node.lists.workbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.lists.workbook.WorkbookFile.SHEET;
import static org.gavel.node.lists.workbook.WorkbookFile.STRINGS;
import static org.gavel.node.lists.workbook.WorkbookFile.STYLES;
import static org.gavel.node.lists.workbook.WorkbookFile.row;
import static org.gavel.node.lists.workbook.WorkbookFile.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.gavel.node.lists.LotsFile;
import org.gavel.node.lists.LotsFileException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads workbooks at and beyond each documented limit, in a JVM with a heap of 128 MB. */
@Tag("release")
class WorkbookLimitsTest {
    private static final String HEADER = row(1, text("title") + text("start price"));
    private static final String LIST = HEADER + row(2, text("Lamp") + "<c><v>40</v></c>");
    private static final String READ = "read 1 lot";
    private static final String NUMBER = "<c><v>1234.5</v></c>";

    @TempDir
    Path folder;

    private final List<String> files = new ArrayList<>();
    private final List<String> expected = new ArrayList<>();

    /** Prints one line for each list that it is given. */
    static final class SmallHeap {
        public static void main(String[] files) {
            for (String file : files) {
                try {
                    int lots = LotsFile.read(Path.of(file), LotsFile.Hints.NONE)
                            .lots()
                            .size();
                    System.out.println("read " + lots + " lot");
                } catch (LotsFileException e) {
                    System.out.println(e.getMessage().replace('\n', ' '));
                }
            }
        }
    }

    @Test
    void shouldReadUpToEachLimitAndRefuseBeyondIt() throws Exception {
        String kilobyte = " ".repeat(1_024);
        expect(READ, listFollowedBy(63 << 10, i -> kilobyte));
        expect("unpacks to more than 64 MB", listFollowedBy(64 << 10, i -> kilobyte));
        expect(READ, sheets(100));
        expect("more than 100 sheets", sheets(101));
        expect(READ, secondSheet(10_000, NUMBER));
        expect("more than 10,000 filled rows", secondSheet(10_001, NUMBER));
        expect(READ, secondSheet(9_999, NUMBER.repeat(20)));
        expect("more than 200,000 cells", secondSheet(10_000, NUMBER.repeat(20)));
        expect(READ, secondSheet(999, text("x".repeat(4_000))));
        expect("more than 4,000,000 characters", secondSheet(1_000, text("x".repeat(4_000))));
        expect(READ, list().part(STRINGS, "<sst>", 299_900, i -> "<si><t>" + i + "</t></si>", "</sst>"));
        expect("more than 300,000 texts", list().part(STRINGS, "<sst>", 300_001, i -> "<si/>", "</sst>"));
        String wide = "\u20ac".repeat(13);
        expect(
                READ,
                secondSheet(9_999, (NUMBER + text(wide + wide)).repeat(10))
                        .part(STRINGS, "<sst>", 299_900, i -> "<si><t>" + wide + "</t></si>", "</sst>"));
        expect(READ, list().part("xl/media/picture.bmp", "", 100 << 10, i -> kilobyte, ""));

        assertOutcomes();
    }

    @Test
    void shouldReadOrRefuseWorkbooksThatUnpackToAGreatDeal() throws Exception {
        String letters = "x".repeat(1_000);
        expect(READ, listFollowedBy(20_000, i -> row(i + 2, "<c r='XFD" + (i + 2) + "' s='1'/>")));
        expect(READ, listFollowedBy(1, i -> row(1_048_576, "<c r='XFD1048576'><v>1e999999999</v></c>")));
        expect("characters", list().part(STRINGS, "<sst><si><t>", 100_000, i -> letters, "</t></si></sst>"));
        expect("characters", list().part(STRINGS, "<sst>", 50_000, i -> "<si><t>" + letters + "</t></si>", "</sst>"));
        expect(
                "characters",
                secondSheet(9_000, "<c t='s'><v>0</v></c>")
                        .part(STRINGS, "<sst><si><t>" + letters.repeat(30) + "</t></si></sst>"));
        expect("styles", list().part(STYLES, "<s><cellXfs>", 2_000_000, i -> "<xf/>", "</cellXfs></s>"));
        expect("damaged", list().part(STYLES, "<s a='", 60_000, i -> letters, "'/>"));
        expect("damaged", list().part(STYLES, "<s><!--", 60_000, i -> letters, "--></s>"));
        expect("damaged", list().part(STYLES, "", 1_000_000, i -> "<s>", ""));
        expect("damaged", list().part(STYLES, "<s>", 1_000_000, i -> "<n" + i + "/>", "</s>"));
        expect(
                "damaged",
                list().part(
                                STRINGS,
                                "<!DOCTYPE sst [<!ENTITY e0 'lot'>",
                                9,
                                i -> "<!ENTITY e" + i + " '" + ("&e" + (i - 1) + ";").repeat(10) + "'>",
                                "]><sst><si><t>&e9;</t></si></sst>"));

        assertOutcomes();
    }

    private static WorkbookFile list() {
        return new WorkbookFile().rows(LIST);
    }

    private static WorkbookFile listFollowedBy(int count, IntFunction<String> piece) {
        return list().part(SHEET, "<worksheet><sheetData>" + LIST, count, piece, "</sheetData></worksheet>");
    }

    private static WorkbookFile secondSheet(int rows, String cells) {
        return list().rows("")
                .part("xl/sheet2.xml", "<worksheet><sheetData>", rows, i -> row(i, cells), "</sheetData></worksheet>");
    }

    private static WorkbookFile sheets(int count) {
        WorkbookFile file = list();
        for (int i = 1; i < count; i++) {
            file.rows("");
        }
        return file;
    }

    private void expect(String outcome, WorkbookFile file) throws IOException {
        files.add(file.write(folder.resolve(files.size() + ".xlsx")).toString());
        expected.add(outcome);
    }

    private void assertOutcomes() throws IOException, InterruptedException {
        Path output = folder.resolve("output.txt");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-cp",
                System.getProperty("java.class.path"),
                SmallHeap.class.getName()));
        command.addAll(files);
        Process reader = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(reader.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            reader.destroyForcibly();
        }
        assertThat(Files.readAllLines(output))
                .zipSatisfy(expected, (line, outcome) -> assertThat(line).contains(outcome));
    }
}
