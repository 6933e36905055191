package org.gavel.node.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.gavel.node.options.ExitCode;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.protocol.seal.IdentityKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program on a Java runtime whose security providers lack Ed25519, as one without jdk.crypto.ec does. */
@Timeout(180)
@DisabledOnOs(value = OS.MAC, disabledReason = "No variable moves the settings folder there.")
class MissingAlgorithmTest {
    @TempDir
    Path folder;

    @Test
    void shouldNotCallAGoodKeyDamaged() throws Exception {
        IdentityKeyFile.of(environment()).required();
        Path key = folder.resolve("gavel").resolve("person.key");
        String before = Files.readString(key);

        assertBlamesTheRuntime("operator");

        assertThat(key).hasContent(before);
    }

    @Test
    void shouldSayWhyNoKeyCanBeCreated() throws Exception {
        assertBlamesTheRuntime("operator");
    }

    @Tag("release")
    @Test
    void shouldNotCallAnOperatorsKeyDamaged() throws Exception {
        String text = "amber kite lemon otter wire\noperator anna "
                + IdentityKey.make().open() + "\n";
        Path passphrase = Files.writeString(folder.resolve("passphrase"), text);

        assertBlamesTheRuntime("status", "--passphrase-file", passphrase.toString());
    }

    private Map<String, String> environment() {
        return Map.of("XDG_CONFIG_HOME", folder.toString(), "APPDATA", folder.toString(), "GAVEL_CONFIG", "none");
    }

    private void assertBlamesTheRuntime(String... arguments) throws IOException, InterruptedException {
        Path providers = Files.writeString(
                folder.resolve("java.security"),
                "security.provider.1=SUN\nsecurity.provider.2=SunJCE\ncrypto.policy=unlimited\n");
        List<String> flags = List.of("-XX:TieredStopAtLevel=1", "-Djava.security.properties==" + providers);
        ProcessBuilder builder = JvmLauncher.current().process(flags, List.of(arguments));
        builder.environment().putAll(environment());
        Process process = builder.redirectErrorStream(true).start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(output).contains("Ed25519", "jdk.crypto.ec").doesNotContain("damaged", "remove", "unexpected");
            assertThat(process.waitFor()).isEqualTo(ExitCode.USAGE);
        } finally {
            process.destroyForcibly();
        }
    }
}
