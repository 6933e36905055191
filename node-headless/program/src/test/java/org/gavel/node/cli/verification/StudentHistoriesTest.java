package org.gavel.node.cli.verification;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilderFactory;
import org.gavel.node.cli.Program;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;

/** Checks histories from students' own auction programs: each gets a verdict, or an error that says what to write. */
class StudentHistoriesTest {
    private static final String LATE =
            """
        {"type":"terms","startPrice":10,"increment":1}
        {"time":"14:03:05.100","client":"ana","type":"invoke","op":"bid","amount":15}
        {"time":"14:03:05.180","client":"ana","type":"ok","result":"accepted"}
        {"time":"14:03:07.100","client":"bo","type":"invoke","op":"bid","amount":12}
        {"time":"14:03:07.180","client":"bo","type":"ok","result":"accepted","price":12}
        """;
    private static final String VERDICT =
            "line 5: bo was told at 14:03:07 that 12.00 was accepted, but ana's 15.00 had been accepted before bo asked (line 3)";

    @TempDir
    Path folder;

    private final Program program = new Program();

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private String output() {
        return String.join("\n", program.out) + String.join("\n", program.err);
    }

    @Test
    void shouldNameTheFirstContradictionInWordsOfTheAuction() throws IOException {
        assertThat(program.run("check-history", file("mine.jsonl", LATE))).isEqualTo(4);
        assertThat(program.out)
                .contains(
                        "  " + VERDICT,
                        "    ana  |1=|           bid 15.00: accepted  lines 2 and 3",
                        "    bo         |!!|     bid 12.00: accepted  lines 4 and 5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "UTF-32BE"})
    void shouldReadOtherEncodingsAndLineEndings(String charset) throws IOException {
        Path file = Files.write(
                folder.resolve("mine.jsonl"), LATE.replace("\n", "\r\n").getBytes(Charset.forName(charset)));
        assertThat(program.run("check-history", file.toString())).isEqualTo(4);
        assertThat(program.out).contains("  " + VERDICT);
    }

    static List<String> histories() {
        return List.of(
                """
            {"type":"invoke","process":0,"amount":12.5}
            {"type":"ok","process":0,"accepted":true,"leader":0}
            """,
                """
            {"type":"invoke","client":"ada","amount":"12,50 EUR"}
            {"type":"ok","client":"ada","result":"accepted","price":12.5}
            """,
                """
            {"type":"invoke","client":"Zoë","op":"bid","value":{"amountCents":1250}}
            {"type":"ok","client":"Zoë","value":{"result":"accepted","leader":"Zoë"}}
            """,
                """
            {"type":"invoke","client":"a","amount":0.30000000000000004}
            {"type":"ok","client":"a","result":"accepted","priceCents":30,"extra":[1]}
            """,
                """
            {"type":"invoke","client":"a","amount":3}
            {"type":"info","client":"a"}
            {"type":"invoke","client":"a","amount":3}
            {"type":"ok","client":"a","result":"rejected","price":3}
            {"type":"ok","op":"result","client":"b","winner":"a","price":3}
            """,
                """
            {"type":"invoke","client":"a","amount":3}
            {"type":"fail","client":"a"}
            {"type":"ok","op":"result","client":"b","winner":null}
            """);
    }

    @ParameterizedTest
    @MethodSource("histories")
    void shouldAcceptUnambiguousVariants(String lines) throws IOException {
        assertThat(program.run("check-history", file("mine.jsonl", "{\"type\":\"terms\"}\n" + lines)))
                .as(output())
                .isZero();
        assertThat(program.err).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{\"client\":\"a\",\"amount\":1} | write \"type\":\"invoke\" for a request",
                "{\"type\":\"invoke\",\"amount\":1} | write \"client\":\"ana\"",
                "{\"type\":\"invoke\",\"client\":\"a\",\"op\":\"bid\"} | write \"amount\":12.50 or \"amountCents\":1250",
                "{\"type\":\"invoke\",\"client\":\"a\",\"amount\":12.345} | amount is 12.345, which is not an amount",
                "{\"type\":\"invoke\",\"client\":\"a\",\"op\":\"bid\",\"value\":15} | such as \"amount\":12.50 in a call",
                "{\"type\":\"ok\",\"client\":\"a\",\"result\":\"accepted\"} | write a line of type invoke before each answer",
                "[{\"type\":\"terms\"}] | one complete JSON object per line, without [ ]",
                "time;client;amount | one complete JSON object per line"
            })
    void shouldSayHowToWriteWhatIsMissing(String line, String sentence) throws IOException {
        assertThat(program.run("check-history", file("mine.jsonl", line + "\n{\"type\":\"terms\"}\n")))
                .isEqualTo(2);
        assertThat(program.err)
                .singleElement()
                .asString()
                .contains("mine.jsonl is not a valid history: line 1: ", sentence);
    }

    @Test
    void shouldSayWhichLineToAddForTheTerms() throws IOException {
        String bare = LATE.substring(LATE.indexOf('\n') + 1);
        assertThat(program.run("check-history", file("mine.jsonl", bare))).isEqualTo(4);
        String line = "{\"type\":\"terms\",\"startPrice\":10,\"increment\":0.50}";
        assertThat(program.out)
                .singleElement()
                .asString()
                .contains("the history does not name the terms of the auction", "add a line such as " + line);
        program.out.clear();
        assertThat(program.run("check-history", file("mine.jsonl", line + "\n" + bare)))
                .isEqualTo(4);
        assertThat(program.out).contains("  " + VERDICT);
    }

    @Test
    void shouldLeaveAnUnfinishedLastLineOutAndSayWhichFieldIsMisspelt() throws IOException {
        String torn = LATE.replace("startPrice", "startPrise").substring(0, LATE.length() - 20);
        assertThat(program.run("check-history", file("mine.jsonl", torn))).isZero();
        assertThat(program.err)
                .containsExactly(
                        "line 1: unknown field startPrise was ignored; did you mean startPrice?",
                        "line 5, the last one, is incomplete and was skipped");
    }

    @Test
    void shouldMergeOneFileAProcessByTime() throws IOException {
        List<String> lines = LATE.lines().toList();
        String ana = file("ana.jsonl", String.join("\n", lines.subList(0, 3)));
        String bo = file("bo.jsonl", String.join("\n", lines.subList(3, 5)));
        assertThat(program.run("check-history", bo, ana)).isEqualTo(4);
        assertThat(program.out.get(1))
                .startsWith("  line 2 of ")
                .contains("bo.jsonl: bo was told at 14:03:07 that 12.00 was accepted", "(line 3 of ", "ana.jsonl)");
        program.err.clear();
        String other = file("other.jsonl", lines.get(3).replace("\"14:03:07.100\"", "1766323987.5"));
        assertThat(program.run("check-history", ana, other)).isEqualTo(2);
        String timeless = file("timeless.jsonl", lines.get(3).replace("time", "when"));
        assertThat(program.run("check-history", ana, timeless)).isEqualTo(2);
        assertThat(program.run("check-history", ana, ana)).isEqualTo(2);
        assertThat(program.err)
                .hasSize(3)
                .anyMatch(s -> s.contains("its time cannot be compared with those of"))
                .anyMatch(s -> s.contains("its time is missing"))
                .anyMatch(s -> s.contains("named twice"));
    }

    @Test
    void shouldDrawTheContradictionWithTextAsText() throws Exception {
        Path drawing = folder.resolve("mine.svg");
        String hostile = "<b onload=\\\"x\\\">&\\u0007";
        assertThat(program.run(
                        "check-history",
                        file("mine.jsonl", LATE.replace("\"ana\"", "\"" + hostile + "\"")),
                        "--draw",
                        drawing.toString()))
                .isEqualTo(4);
        Document svg = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(drawing.toFile());
        assertThat(svg.getElementsByTagName("b").getLength()).isZero();
        assertThat(svg.getDocumentElement().getTextContent()).contains("<b onload=\"x\">&", "bid 12.00");
        assertThat(Files.readString(drawing)).contains("class=\"impossible\"").contains("class=\"against\"");
        Files.delete(drawing);
        assertThat(program.run(
                        "check-history",
                        file("right.jsonl", LATE.lines().limit(3).collect(Collectors.joining("\n"))),
                        "--draw",
                        drawing.toString()))
                .isZero();
        assertThat(program.err)
                .satisfiesExactly(
                        afterViolation -> assertThat(afterViolation).contains("somebody has bid without --history"),
                        afterNone -> assertThat(afterNone).contains("there is no contradiction to draw"));
        assertThat(drawing).doesNotExist();
    }
}
