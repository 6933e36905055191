package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunLengthTest {
    /** Users signal and trace a long run by its process ID, so it must never move to a second process. */
    @ParameterizedTest
    @CsvSource({
        "--version, INSTANT",
        "bid --help, INSTANT",
        "STATUS --json, ONE_REQUEST",
        "sell lots.csv, SHORT",
        "status --Watch, LONG",
        "explain -h --watch, LONG",
        "node --name -h, LONG",
        "join lamp-1, LONG",
        "client, SHELL",
        "event run hall, LONG"
    })
    void shouldTellHowLongACommandRuns(String line, RunLength length) {
        assertThat(RunLength.of(line.split(" "))).isEqualTo(length);
    }
}
