package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.FutureTask;
import org.gavel.node.cli.options.ClusterOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads a passphrase from sources that can be read only once. */
class PassphraseSourcesTest {
    private static final String WORDS = "amber kite lemon otter wire";

    private static ClusterOptions options(String file) {
        Program program = new Program();
        program.run("list", "--passphrase-file", file);
        return program.opened.cluster;
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldSkipAByteOrderMarkOnStandardInput(String encoding) {
        byte[] input = ("\ufeff" + WORDS + "\r\n").getBytes(Charset.forName(encoding));

        assertThat(options("-").admission(new ByteArrayInputStream(input)).isSealed())
                .isTrue();
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no mkfifo")
    void shouldReadAPipeOnceAndHandItToTheNodesOfTheMachine(@TempDir Path folder) throws Exception {
        Path pipe = folder.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Program program = new Program();
        program.run("operator");
        String text = WORDS + "\n" + program.out.get(0) + "\n";
        FutureTask<Path> writer = new FutureTask<>(() -> Files.writeString(pipe, text));
        new Thread(writer).start();
        ClusterOptions supervisor = options(pipe.toString());

        assertThat(supervisor.admission(InputStream.nullInputStream()).isSealed())
                .isTrue();
        writer.get();

        String line = supervisor.handOver(InputStream.nullInputStream());
        ClusterOptions node = options(pipe.toString());
        node.takeOver(new ByteArrayInputStream(line.getBytes(StandardCharsets.US_ASCII)));
        assertThat(node.admission(InputStream.nullInputStream()).isSealed()).isTrue();
        assertThat(Base64.getDecoder().decode(node.handOver(InputStream.nullInputStream())))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(text.strip());
    }
}
