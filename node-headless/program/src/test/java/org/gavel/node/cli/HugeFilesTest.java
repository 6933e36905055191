package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.options.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the limits that keep a wrong file from filling the memory. */
class HugeFilesTest {
    @TempDir
    Path folder;

    private String refusal(String command, String name, String text) throws IOException {
        Program program = new Program();
        Path file = Files.writeString(folder.resolve(name), text);
        assertThat(program.run(command, file.toString())).isEqualTo(ExitCode.USAGE);
        return String.join("\n", program.err);
    }

    @Test
    void shouldRefuseAHistoryWithAnEndlessLine() throws IOException {
        assertThat(refusal("check-history", "history.jsonl", "x".repeat(2_000_001)))
                .contains("a line of more than 2,000,000 characters");
    }

    @Test
    void shouldRefuseAListWithAnEndlessLineOrTooManyCells() throws IOException {
        assertThat(refusal("lots", "line.csv", "Title\n" + "x".repeat(1_000_001)))
                .contains("a line of more than 1,000,000 characters");
        assertThat(refusal("lots", "cells.csv", ("a,".repeat(100) + "\n").repeat(2_001)))
                .contains("more than 200,000 cells");
    }
}
