package org.gavel.node.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.gavel.node.cli.IdentityKeyFile;
import org.gavel.node.cli.Program;
import org.gavel.node.credentials.Passphrases;
import org.gavel.protocol.seal.Operators;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorCommandTest {
    private final Program program = new Program();

    @Test
    void shouldAddTheOperatorToThePassphraseFileOnceAndKeepThePrivateKeyApart(@TempDir Path folder) throws IOException {
        program.environment =
                Map.of("GAVEL_CONFIG", "none", "XDG_CONFIG_HOME", folder.toString(), "APPDATA", folder.toString());
        Path passphrase = Files.writeString(folder.resolve("words"), "amber kite lemon otter wire");
        assertThat(program.run("operator", "--as", "Anna B", "--passphrase-file", passphrase.toString()))
                .isZero();
        assertThat(program.run("operator", "--as", "Anna B", "--passphrase-file", passphrase.toString()))
                .isZero();
        assertThat(program.out.get(0)).startsWith("Anna-B is an operator");
        assertThat(program.out.get(0)).contains("every machine", "restart every node");
        assertThat(program.out.get(1)).contains("as before", "restart every node");
        assertThat(Passphrases.read(passphrase).phrase()).hasToString("amber kite lemon otter wire");
        List<Operators.Operator> known = Passphrases.read(passphrase).operators();
        assertThat(known).singleElement().extracting(Operators.Operator::name).isEqualTo("Anna-B");
        byte[] text = {1, 2, 3};
        Operators atHome =
                new Operators(known, IdentityKeyFile.of(program.environment).key());
        assertThat(atHome.signer(text, atHome.sign(text))).isEqualTo("Anna-B");
        assertThat(atHome.signer(new byte[3], atHome.sign(text))).isNull();
    }

    /** Windows PowerShell saves redirected output as UTF-16. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void shouldKeepTheEncodingOfThePassphraseFile(String encoding, @TempDir Path folder) throws IOException {
        program.environment =
                Map.of("GAVEL_CONFIG", "none", "XDG_CONFIG_HOME", folder.toString(), "APPDATA", folder.toString());
        Path passphrase = Files.writeString(
                folder.resolve("words"), "\uFEFFamber kite lemon otter wire\r\n", Charset.forName(encoding));

        assertThat(program.run("operator", "--as", "Zoë", "--passphrase-file", passphrase.toString()))
                .isZero();

        assertThat(Passphrases.read(passphrase).phrase()).hasToString("amber kite lemon otter wire");
        assertThat(Passphrases.read(passphrase).operators())
                .extracting(Operators.Operator::name)
                .containsExactly("Zoë");
    }
}
