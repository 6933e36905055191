package org.gavel.node.cli.verification;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.cli.Program;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The contract of {@code check-history}: lines and exit codes. */
class CheckHistoryCommandTest {
    private static final List<String> RIGHT = List.of(
        "{\"type\":\"terms\",\"auction\":\"lamp-1\",\"value\":{\"startPriceCents\":4000,\"incrementCents\":500}}",
        "{\"time\":1,\"process\":\"a\",\"type\":\"invoke\",\"op\":\"bid\",\"client\":\"0a\",\"auction\":\"lamp-1\",\"value\":{\"amountCents\":4000}}",
        "{\"time\":2,\"process\":\"b\",\"type\":\"invoke\",\"op\":\"bid\",\"client\":\"0b\",\"auction\":\"lamp-1\",\"value\":{\"amountCents\":4200}}",
        "{\"time\":3,\"process\":\"a\",\"type\":\"ok\",\"op\":\"bid\",\"client\":\"0a\",\"auction\":\"lamp-1\",\"value\":{\"result\":\"accepted\",\"seq\":3,\"priceCents\":4000}}",
        "{\"time\":4,\"process\":\"b\",\"type\":\"ok\",\"op\":\"bid\",\"client\":\"0b\",\"auction\":\"lamp-1\",\"value\":{\"result\":\"rejected\",\"seq\":4,\"priceCents\":4000}}");

    @TempDir
    Path folder;
    private final Program program = new Program();

    private String file(List<String> lines) throws IOException {
        return Files.write(folder.resolve("history.jsonl"), lines).toString();
    }

    private List<String> wrong() {
        return RIGHT.stream().map(l -> l.replace("rejected\",\"seq\":4,\"priceCents\":4000", "accepted\",\"seq\":4,\"priceCents\":4200")).toList();
    }

    @Test
    void shouldEndWith0WhenOneOrderExplainsEverything() throws IOException {
        assertThat(program.run("check-history", file(RIGHT))).isZero();
        assertThat(program.out).containsExactly("lamp-1: ok, one order explains every answer (2 operations, 0 of them without an answer)");
        program.out.clear();
        assertThat(program.run("check-history", file(RIGHT), "--json")).isZero();
        assertThat(program.out).containsExactly("{\"auctionId\":\"lamp-1\",\"verdict\":\"ok\",\"operations\":2,\"unanswered\":0}");
    }

    @Test
    void shouldEndWith4AndTellTheShortestPrefixAndWhatHasNoPlace() throws IOException {
        assertThat(program.run("check-history", file(wrong()))).isEqualTo(4);
        assertThat(program.out).containsExactly("lamp-1: VIOLATION: no order of the operations explains the answers (2 operations, 0 of them without an answer)",
            "  line 5: 0b was told at time 4 that 42.00 was accepted, but so was 0a's 40.00 (line 4), and each bid must be 5.00 higher than the one before",
            "    0a  |==1==|        bid 40.00: accepted  lines 2 and 4",
            "    0b     |!!!!!|     bid 42.00: accepted  lines 3 and 5",
            "  the first 5 lines already fail; the longest valid order ends where the price is 40.00 by 0a after 1 bid, the minimum bid is 45.00, the last sequence number is 3;"
                + " these operations cannot come next:",
            "    lines 3 and 5: bid 42.00 by 0b (process b), answered {\"result\":\"accepted\",\"seq\":4,\"priceCents\":4200}",
            "  in the drawing, !!! is the impossible answer and === what contradicts it; any numbers give an order for the other answers alone");
        program.out.clear();
        assertThat(program.run("check-history", file(wrong()), "--json")).isEqualTo(4);
        assertThat(program.out).singleElement().asString().contains("\"verdict\":\"violation\"").contains("\"shortestPrefix\":5").contains("\"stuck\":[")
            .contains("\"contradiction\":\"line 5: 0b was told");
    }

    @Test
    void shouldTellUidsApartThatBeginAlike() throws IOException {
        List<String> alike = wrong().stream().map(l -> l.replace("\"0a\"", "\"b1dd00000000000a\"").replace("\"0b\"", "\"b1dd00000000000b\"")).toList();
        assertThat(program.run("check-history", file(alike))).isEqualTo(4);
        assertThat(program.out.get(1)).contains("b1dd..000b was told", "but so was b1dd..000a's 40.00");
    }

    @Test
    void shouldEndWith4WhenItIsNotKnown() throws IOException {
        assertThat(program.run("check-history", file(RIGHT.subList(1, 5)))).isEqualTo(4);
        assertThat(program.out).singleElement().asString().contains("unknown, which counts as a failure: the history does not name the terms of lamp-1");
    }

    @Test
    void shouldFindNothingWrongWhereAllWasRefusedBeforeItWasSent() throws IOException {
        String refused = RIGHT.get(1).replace("invoke", "fail").replace("\"amountCents\":4000", "\"reason\":\"there is no auction 'lamp-1'\"");
        assertThat(program.run("check-history", file(List.of(RIGHT.get(1), refused)))).isZero();
        assertThat(program.out).containsExactly("lamp-1: ok, no request was carried out or answered");
    }

    private String sale(String op, int paddle) throws IOException {
        String lines = """
            {"type":"terms","auction":"fair-1","way":"silent","rules":11}
            {"client":"clara","type":"invoke","op":"lots","auction":"fair-1","lots":[{"lot":"7","fixedPrice":5}]}
            {"client":"clara","type":"ok","result":"accepted"}
            {"client":"clara","type":"invoke","op":"OP","auction":"fair-1/7","paddle":PADDLE}
            """;
        return file(List.of(lines.replace("OP", op).replace("PADDLE", String.valueOf(paddle))));
    }

    @ParameterizedTest
    @CsvSource({"amend, 0, fair-1/7 was not checked", "undo, 501, fair-1/7 was only partly checked"})
    void shouldSayWhatItDidNotCheck(String op, int paddle, String notice) throws IOException {
        assertThat(program.run("check-history", sale(op, paddle))).isZero();
        assertThat(program.out).hasSize(2);
        assertThat(program.out.get(0)).startsWith("fair-1: ok, one order explains every answer that was checked");
        assertThat(program.out.get(1)).contains(notice, "line 4");
        program.out.clear();
        assertThat(program.run("check-history", sale(op, paddle), "--json")).isZero();
        assertThat(program.out).singleElement().asString().contains("\"verdict\":\"ok\"", "\"unchecked\":[\"" + notice);
    }

    @Test
    void shouldFullyCheckAnUndoForAPaddleInTheRoom() throws IOException {
        assertThat(program.run("check-history", sale("undo", 500))).isZero();
        assertThat(program.out).singleElement().asString().doesNotContain("checked");
    }

    private static String at(String time, String line) {
        return line.replaceFirst("\"time\":\\d", "\"time\":" + time);
    }

    @ParameterizedTest
    @CsvSource({"1.0, 4.5, time 4.5", "1.0, 4.0, time 4", "5000.0, 5000.5, time 5000.5", "1.5, 4, 4.000 s", "1, 4000, 0.004 s", "250.0, 4000.0, 0.004 s"})
    void shouldInferTheUnitOfRelativeTimes(String first, String last, String shown) throws IOException {
        List<String> lines = wrong().stream().map(line -> at(line.contains("invoke") ? first : last, line)).toList();
        assertThat(program.run("check-history", file(lines))).isEqualTo(4);
        assertThat(program.out.get(1)).contains("was told at " + shown + " ");
    }

    @ParameterizedTest
    @CsvSource({"1.0, 1.5, 2.5, 0", "1.0, 1.0, 2, 0", "1.0, 1.5, 0.5, 4", "1, 1, 2.5, 2", "250.0, 4000.0, 0.5, 2", "0, 0, 0.5, 0", "1, 10000000000000, 2, 0",
        "0.30000000000000004, 0.4, 0.3, 0", "1, 1e999, 2, 2"})
    void shouldMergeRelativeTimesUnlessTheirUnitsDiffer(String called, String accepted, String rejected, int exitCode) throws IOException {
        assertThat(checkMerged(called, accepted, rejected)).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource({"2", "2.5"})
    void shouldSayWhenItAssumesThatTwoFilesHaveOneUnit(String rejected) throws IOException {
        assertThat(checkMerged("1.0", "1.5", rejected)).isZero();
        assertThat(program.err).singleElement().asString().contains("other.jsonl", "assumed to have the same unit");
    }

    private int checkMerged(String called, String accepted, String rejected) throws IOException {
        String one = file(List.of(RIGHT.get(0), at(called, RIGHT.get(1)), at(accepted, RIGHT.get(3))));
        Path other = Files.write(folder.resolve("other.jsonl"), List.of(at(rejected, RIGHT.get(2)), at(rejected, RIGHT.get(4))));
        return program.run("check-history", one, other.toString());
    }

    @Test
    void shouldEndWith2WhenItIsNoHistory() throws IOException {
        assertThat(program.run("check-history", file(List.of("{}")))).isEqualTo(2);
        assertThat(program.err).singleElement().asString().contains("is not a valid history: line 1: the line: type is missing");
        program.err.clear();
        assertThat(program.run("check-history", folder.resolve("none.jsonl").toString())).isEqualTo(2);
        assertThat(program.run("check-history", file(List.of()))).isEqualTo(2);
        assertThat(program.err).hasSize(2).allMatch(s -> s.contains("cannot be read") || s.contains("nothing to check"));
    }
}
