package org.gavel.node.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.gavel.node.cli.Program;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the completion script in a real bash. */
class CompletionTest {
    @TempDir
    private Path folder;

    @Test
    void shouldCompleteCommandsAndOptionsInBash() throws IOException, InterruptedException {
        assumeThat(Stream.of(System.getenv("PATH").split(java.io.File.pathSeparator))
                        .anyMatch(path -> Files.isExecutable(Path.of(path, "bash"))))
                .as("there is a bash")
                .isTrue();
        Program program = new Program();
        assertThat(program.run("completion", "bash")).isZero();
        Path script = Files.write(folder.resolve("gavel-node.sh"), program.out);
        String completed = bash(
                "compopt() { :; }; source " + script
                        + "; try() { COMP_WORDS=(gavel-node \"$@\"); COMP_CWORD=$#; COMP_LINE=\"${COMP_WORDS[*]}\"; COMP_POINT=${#COMP_LINE};"
                        + " _complete_gavel-node; echo $(printf '%s\\n' \"${COMPREPLY[@]}\" | sort); }; try sta; try bid lamp-1 125 --j; try node --exit; complete -p gavel-node | grep -c gavel-node");
        assertThat(Arrays.asList(completed.split("\n"))).containsExactly("start status", "--json", "", "1");
    }

    private static String bash(String commands) throws IOException, InterruptedException {
        Process bash = new ProcessBuilder("bash", "--norc", "-c", commands)
                .redirectErrorStream(true)
                .start();
        String output = new String(bash.getInputStream().readAllBytes());
        assertThat(bash.waitFor()).as(output).isZero();
        return output.replace(" \n", "\n");
    }
}
