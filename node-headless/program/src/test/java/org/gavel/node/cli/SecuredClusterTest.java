package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.client.AdmissionRefusal;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.Phrase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how the terminal creates, reads and asks for the passphrase of a secured cluster. */
class SecuredClusterTest {
    private final Program program = new Program();

    /** Runs a command against a cluster that refuses clients without a passphrase. */
    private int runAgainstSecuredCluster(String input, boolean byHand, String... args) {
        CommandContext context = new CommandContext(
                program,
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                true,
                Map.of("GAVEL_CONFIG", "none"),
                options -> {
                    Admission admission = options.cluster.admission(new ByteArrayInputStream(new byte[0]));
                    program.house.failure = admission.isSealed()
                            ? null
                            : new RefusedException(AdmissionRefusal.message(options.cluster.cluster(), false));
                    if (!admission.isSealed()) {
                        admission.whenClosed().run();
                    }
                    return program.house;
                },
                null,
                () -> byHand);
        return GavelNode.run(context, args);
    }

    @Test
    void shouldPrintAnotherPhraseOfFiveWordsEachTime() {
        assertThat(program.run("phrase")).isZero();
        assertThat(program.run("phrase")).isZero();
        assertThat(program.out).hasSize(2).doesNotHaveDuplicates().allSatisfy(Phrase::parse);
    }

    @Test
    void shouldNameTheMisspeltWordAndTheOneThatWasMeant(@TempDir Path folder) throws IOException {
        Path passphrase = Files.writeString(folder.resolve("words"), "amber kite lemn otter wire\n");
        assertThat(runAgainstSecuredCluster("", true, "status", "--passphrase-file", passphrase.toString()))
                .isEqualTo(2);
        assertThat(program.err)
                .singleElement()
                .asString()
                .contains("'lemn' is not in the passphrase word list", "did you mean 'lemon'?");
        assertThat(runAgainstSecuredCluster(
                        "",
                        true,
                        "status",
                        "--passphrase-file",
                        folder.resolve("none").toString()))
                .isEqualTo(2);
        assertThat(program.err.get(1)).contains("no such file");
    }

    @Test
    void shouldAskAPersonForThePassphraseAndContinue() {
        assertThat(runAgainstSecuredCluster(
                        "amber kite lemn otter wire\namber kite lemon otter wire\n", true, "list", "--cluster", "hall"))
                .isZero();
        assertThat(program.err).hasSize(2);
        assertThat(program.err.get(0)).isEqualTo("Cluster 'hall' is secured. Enter its passphrase (five words):");
        assertThat(program.err.get(1)).contains("lemn", "Try again");
        assertThat(program.out).isNotEmpty();
    }

    @Test
    void shouldRefuseAScriptAndAnEmptyAnswer() {
        assertThat(runAgainstSecuredCluster("", false, "list")).isEqualTo(4);
        assertThat(program.err).singleElement().asString().contains("is secured", "--passphrase-file");
        program.err.clear();
        assertThat(runAgainstSecuredCluster("\n", true, "list")).isEqualTo(4);
        assertThat(program.err).hasSize(2);
    }
}
