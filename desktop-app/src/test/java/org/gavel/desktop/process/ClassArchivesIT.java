package org.gavel.desktop.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.testing.DamagedFiles;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Starts the demo several times with one cache folder. Linux tells which files a process has mapped. */
@Tag("release")
@EnabledOnOs(OS.LINUX)
class ClassArchivesIT {
    /** The window and seven nodes. */
    private static final int PROCESSES = 8;

    private static final String ADDRESS = "Bidding page: ";

    @TempDir
    Path home;

    @Test
    void shouldStartFromTheArchivesOfTheFirstRunUnlessOneIsTruncated() throws Exception {
        try (WindowProcess first = WindowProcess.start(home, true, "--demo")) {
            first.awaitOutput(ADDRESS);
            Eventually.SLOWLY.holds(
                    "both archives are written",
                    () -> finished("node.jsa").isPresent()
                            && finished("window.jsa").isPresent());
            first.awaitChildren(PROCESSES);
            end(first);
        }
        assertThat(processesThatUseAnArchive()).isEqualTo(PROCESSES);

        try (RandomAccessFile archive =
                new RandomAccessFile(finished("node.jsa").orElseThrow().toFile(), "rw")) {
            archive.setLength(archive.length() / 2);
        }
        assertThat(processesThatUseAnArchive()).isZero();
    }

    @Test
    void shouldStartWithoutTheCacheIfTheSecondProcessFailsBeforeItBegins() throws Exception {
        assertThat(mistake().lines())
                .filteredOn(line -> line.contains("nosuch0"))
                .hasSize(1);
        DamagedFiles.damageUnnoticed(finished("gavel.jar").orElseThrow());

        assertThat(mistake()).contains("main class", "nosuch0");
        assertThat(finished("gavel.jar")).isEmpty();
    }

    /** Returns the output of a short run, whose second process reports a mistake. */
    private String mistake() throws Exception {
        String picture = home.resolve("nothing.png").toString();
        try (WindowProcess window = WindowProcess.start(home, false, "--snapshot", picture, "--bind", "nosuch0")) {
            assertThat(window.awaitExit()).as(window.output()).isEqualTo(2);
            return window.output();
        }
    }

    private int processesThatUseAnArchive() throws Exception {
        try (WindowProcess demo = WindowProcess.start(home, true, "--demo")) {
            demo.awaitOutput(ADDRESS);
            int users = 0;
            for (ProcessHandle process : demo.awaitChildren(PROCESSES)) {
                List<String> mapped = Files.readAllLines(Path.of("/proc", String.valueOf(process.pid()), "maps"));
                if (mapped.stream().anyMatch(line -> line.contains(home.toString()) && line.endsWith(".jsa"))) {
                    users++;
                }
            }
            end(demo);
            return users;
        }
    }

    private static void end(WindowProcess demo) throws InterruptedException {
        demo.terminate();
        demo.awaitExit();
        demo.awaitChildrenGone();
        assertThat(demo.output().lines()).allMatch(line -> line.startsWith(ADDRESS) || line.startsWith("Picked up"));
    }

    /** Returns the archive once the index of its copy lists it. */
    private Optional<Path> finished(String name) {
        try (Stream<Path> copies = Files.list(WindowProcess.cache(home).resolve("gavel/app"))) {
            for (Path copy : copies.toList()) {
                Path index = copy.resolve("index");
                if (Files.exists(index) && Files.readString(index).contains(name)) {
                    return Optional.of(copy.resolve(name));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new AssertionError("the cache folder cannot be read", e);
        }
    }
}
