package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.credentials.IdentityFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program with a HOME variable that differs from the home folder of the account. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "Windows has no HOME, and macOS no XDG folders below it")
@Timeout(120)
class HomeFolderTest {
    @TempDir
    Path folder;

    private Path home;
    private Path account;

    @BeforeEach
    void createHomes() throws IOException {
        home = Files.createDirectory(folder.resolve("home"));
        account = Files.createDirectory(folder.resolve("account"));
    }

    @Test
    void shouldReadTheSettingsUnderHome() throws IOException {
        writeSettings(home, "cluster = from-variable");
        writeSettings(account, "cluster = from-account");

        assertThat(run(home.toString(), "config")).contains("from-variable").doesNotContain(account.toString());
    }

    @Test
    void shouldFallBackToTheAccountWhenHomeIsEmpty() throws IOException {
        writeSettings(account, "cluster = from-account");

        assertThat(run("", "config")).contains("from-account").doesNotContain("HOME");
    }

    @Test
    void shouldNameTheSettingsThatAreLeftUnderTheAccount() throws IOException {
        Path settings = writeSettings(account, "cluster = from-account");

        assertThat(run(home.toString(), "config")).contains(settings + " are not used", "set HOME to " + account);
        assertThat(settings.resolve("config")).hasContent("cluster = from-account");
    }

    @Test
    void shouldRecognizeAKnownBidderWithoutWritingAnything() throws IOException {
        IdentityFile identities = new IdentityFile(home.resolve("identities.json"));
        var mika = identities.uidOf("mika");
        // A folder in the lock file's place blocks writing even for root, who ignores permissions.
        Files.delete(home.resolve("identities.lock"));
        Files.createDirectory(home.resolve("identities.lock"));

        assertThat(identities.uidOf("Mika")).isEqualTo(mika);
    }

    private static Path writeSettings(Path root, String line) throws IOException {
        Path settings = Files.createDirectories(root.resolve(".config/gavel"));
        Files.writeString(settings.resolve("config"), line);
        return settings;
    }

    private String run(String homeVariable, String... args) throws IOException {
        ProcessBuilder program = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Duser.home=" + account,
                "-cp",
                System.getProperty("java.class.path"),
                GavelNode.class.getName());
        program.command().addAll(List.of(args));
        program.environment().keySet().removeIf(name -> name.startsWith("XDG_") || name.startsWith("GAVEL_"));
        program.environment().put("HOME", homeVariable);
        Process process = program.redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
