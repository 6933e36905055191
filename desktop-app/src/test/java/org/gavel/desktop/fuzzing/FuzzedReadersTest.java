package org.gavel.desktop.fuzzing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps the fuzzer's seeds valid, and repeats its findings. Each is a file whose name begins with its reader. */
class FuzzedReadersTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(FuzzedReader.class)
    void shouldAcceptTheSeeds(FuzzedReader reader) throws IOException {
        FuzzTarget target = reader.newTarget();

        assertThat(target.seeds(folder)).isNotEmpty().allSatisfy(seed -> assertThat(target.read(seed, folder))
                .as(new String(seed, StandardCharsets.UTF_8))
                .isTrue());
    }

    static List<Path> findings() throws IOException {
        return FuzzedReader.files("desktop-app/src/test/resources/fuzzing");
    }

    @ParameterizedTest
    @MethodSource("findings")
    void shouldReadOrRefuseAnEarlierFinding(Path finding) throws IOException {
        String name = finding.getFileName().toString().split("-")[0];
        FuzzTarget target = FuzzedReader.valueOf(name.toUpperCase(Locale.ROOT)).newTarget();
        target.seeds(folder);

        assertThatCode(() -> target.read(Files.readAllBytes(finding), folder)).doesNotThrowAnyException();
    }
}
