package org.gavel.node.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.cli.GavelNode;
import org.gavel.node.cli.Program;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SystemTextTest {
    @TempDir
    Path directory;

    @Test
    void shouldRestoreOnlyDamagedArguments() {
        String[] args = {"bid", "lamp-1", "5 \ufffd\ufffd\ufffd", "--as", "Jos\ufffd\ufffd"};
        assertThat(SystemText.restoreArguments(
                        args, List.of("java", "-jar", "gavel.jar", "bid", "lamp-1", "5 \u20ac", "--as", "Jos\u00e9")))
                .containsExactly("bid", "lamp-1", "5 \u20ac", "--as", "Jos\u00e9");
        assertThat(SystemText.restoreArguments(args, List.of())).containsExactly(args);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux takes a file name as plain bytes")
    void shouldFindAFileByTheBytesOfItsName() throws IOException {
        Path file = Files.writeString(
                Files.createDirectories(directory.resolve("K\u00e4se & 100 %")).resolve("L\u00f6s.json"), "x");
        assertThat(SystemText.ofBytes(file.toString(), "/")).isEqualTo(file);
        assertThat(SystemText.ofBytes("L\u00f6s.json", "/lists/spring"))
                .isEqualTo(Path.of("/lists/spring/L\u00f6s.json"));
        assertThat(SystemText.ofBytes("items.json", "/lists/K\ufffd\ufffdse"))
                .isEqualTo(Path.of("/proc/self/cwd/items.json"));
        assertThat(SystemText.ofBytes("items.json", "/lists")).isEqualTo(Path.of("items.json"));
    }

    /** This happens in a container that runs under an arbitrary user ID. */
    @Test
    void shouldFindTheHomeOfAUserWithoutAnAccountEntry() {
        String home = System.setProperty("user.home", "?");
        try {
            assertThat(SystemText.home()).isEqualTo(System.getenv().getOrDefault("HOME", ""));
        } finally {
            System.setProperty("user.home", home);
        }
    }

    /** Services, containers and cron jobs often run without a locale. */
    @Test
    void shouldPreserveNonAsciiCharactersInTheCLocale() throws IOException {
        assumeTrue(Files.exists(Path.of("/proc/self/cmdline")), "only Linux keeps the bytes");
        Path folder = Files.createDirectories(directory.resolve("K\u00e4se"));
        Files.writeString(folder.resolve("M\u00e4rz.jsonl"), "nothing that could be judged");
        assertThat(run(folder, "check-history", "M\u00e4rz.jsonl"))
                .startsWith("M\u00e4rz.jsonl is not a valid history: line 1");
        assertThat(run(folder, "list", "Jos\u00e9")).contains("'Jos\u00e9' is an unexpected argument");
    }

    @Test
    void shouldRefuseAnArgumentThatLostCharactersAndNameAWayOut() throws IOException {
        Program program = new Program();
        assertThat(program.run("list", "--search", "K\ufffdse")).isEqualTo(2);
        assertThat(program.err)
                .singleElement()
                .asString()
                .contains("lost characters", "'gavel-node client'", "--config");
        assertThat(program.opened).isNull();

        Path settings = Files.writeString(directory.resolve("settings"), "as = Łukasz Иван");
        program.input = "list\n";
        assertThat(program.run("client", "--config", settings.toString())).isZero();
        assertThat(program.opened.as()).isEqualTo("Łukasz Иван");
    }

    private static String run(Path folder, String... args) throws IOException {
        ProcessBuilder program = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                "-XX:TieredStopAtLevel=1",
                GavelNode.class.getName());
        program.command().addAll(List.of(args));
        program.environment().put("LC_ALL", "C");
        Process process =
                program.directory(folder.toFile()).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
