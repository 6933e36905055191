package org.gavel.node.runtime.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.gavel.node.runtime.cache.ClassArchives.Kind;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CachedCopyTest {
    private static final String LIBRARY = "libglass.so";

    @TempDir
    Path home;

    private Path jar;
    private Path cache;

    @BeforeEach
    void writeAJar() throws IOException {
        jar = home.resolve("gavel.jar");
        cache = home.toRealPath().resolve(".cache/gavel");
        writeJar("first");
    }

    private void writeJar(String library) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.putNextEntry(new ZipEntry(LIBRARY));
            zip.write(library.getBytes());
        }
        Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
    }

    private CachedCopy open() {
        return CachedCopy.open(jar, cache, CachedCopyTest::unpack).orElseThrow();
    }

    private static void unpack(Path jar, LockedFolder folder) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(jar)) {
            Files.copy(zip.getPath(LIBRARY), folder.path().resolve(LIBRARY));
        }
    }

    /** Leaves a copy with the window's archive, as a run long ago would have, and returns its folder. */
    private Path earlierRun() throws IOException {
        try (CachedCopy copy = open()) {
            copy.keep();
            copy.add(Files.writeString(home.resolve(Kind.WINDOW.archive()), "classes"), Kind.WINDOW.archive());
            return Files.setLastModifiedTime(copy.jar().getParent(), FileTime.fromMillis(0));
        }
    }

    @Test
    void shouldUseTheCopyAndTheArchiveOfAnEarlierRun() throws IOException {
        Path earlier = earlierRun();

        try (CachedCopy copy = open();
                ClassArchives archives = new ClassArchives(copy, List.of("-Xmx1g"), Kind.values())) {
            copy.keep();
            assertThat(copy.jar()).hasParentRaw(earlier).hasSameBinaryContentAs(jar);
            assertThat(archives.flags(Kind.WINDOW)).contains("-XX:SharedArchiveFile=" + earlier.resolve("window.jsa"));
            assertThat(archives.flags(Kind.NODE)).anyMatch(flag -> flag.startsWith("-XX:DumpLoadedClassList="));
        }
        assertThat(cache.toFile().listFiles()).containsExactly(earlier.toFile());
    }

    @Test
    void shouldReplaceTheCopyWhenTheJarChangesButKeepsItsSizeAndTime() throws IOException {
        Path earlier = earlierRun();
        writeJar("other");

        try (CachedCopy copy = open()) {
            copy.keep();
            assertThat(copy.file("libglass.so")).hasContent("other");
            assertThat(copy.has(Kind.WINDOW.archive())).isFalse();
        }
        assertThat(earlier).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"window.jsa", "gavel.jar", "libglass.so", "index"})
    void shouldReplaceACopyWithATruncatedFile(String name) throws IOException {
        Path earlier = earlierRun();
        Files.write(earlier.resolve(name), new byte[1]);

        try (CachedCopy copy = open()) {
            assertThat(copy.jar()).hasSameBinaryContentAs(jar);
            assertThat(copy.has(Kind.WINDOW.archive())).isFalse();
        }
        assertThat(earlier).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"window.jsa", "gavel.jar", "libglass.so"})
    void shouldReplaceACopyWithADamagedFileOfTheSameSizeAndTime(String name) throws IOException {
        Path file = earlierRun().resolve(name);
        FileTime time = Files.getLastModifiedTime(file);
        Files.setLastModifiedTime(Files.write(file, new byte[(int) Files.size(file)]), time);
        try (CachedCopy copy = open()) {
            assertThat(copy.has(Kind.WINDOW.archive())).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, false, true", "134, false, true", "1, true, false", "0, false, false", "130, false, false"})
    void shouldTakeTheWorkBackOnlyFromAProcessThatFailedBeforeItBegan(int exitCode, boolean began, boolean takenBack)
            throws IOException {
        earlierRun();
        try (CachedCopy copy = open();
                Receipt receipt = new Receipt(copy)) {
            if (began) {
                String[] property = receipt.flag().substring("-D".length()).split("=", 2);
                System.setProperty(property[0], property[1]);
                Receipt.accept();
            }
            assertThat(receipt.takeBack(exitCode)).isEqualTo(takenBack);
        }
        try (CachedCopy copy = open()) {
            assertThat(copy.has(Kind.WINDOW.archive())).isEqualTo(!takenBack);
        }
    }

    @Test
    void shouldLeaveTheCacheToHotSpot() throws IOException {
        earlierRun();
        String machine = System.setProperty("java.vm.name", "Eclipse OpenJ9 VM");
        try {
            assertThat(CachedCopy.find(jar, cache)).isEmpty();
            assertThat(CachedCopy.open(jar, cache)).isEmpty();
        } finally {
            System.setProperty("java.vm.name", machine);
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX permissions")
    void shouldCloseFoldersThatTheGroupCouldWriteBeforeItUsesThem() throws IOException {
        earlierRun();
        for (Path folder : List.of(cache, cache.getParent())) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxr-x"));
            assertThat(CachedCopy.find(jar, cache)).isEmpty();
            open().close();
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
                    .isEqualTo("rwx------");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "only administrators can create links")
    void shouldFollowNoLinkInItsOwnFolders(int levelsAboveTheCopy) throws IOException {
        Path link = earlierRun();
        for (int level = 0; level < levelsAboveTheCopy; level++) {
            link = link.getParent();
        }
        Files.createSymbolicLink(link, Files.move(link, home.resolve("elsewhere")));
        assertThat(CachedCopy.find(jar, cache)).isEmpty();
        try (CachedCopy copy = CachedCopy.open(jar, cache).orElse(null)) {
            assertThat(copy == null || !copy.has(Kind.WINDOW.archive())).isTrue();
        }
        try (Stream<Path> files = Files.walk(home.resolve("elsewhere"))) {
            assertThat(files).as("nothing is removed behind the link").anyMatch(file -> file.endsWith("lock"));
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "only administrators can create links")
    void shouldLetTheUserLinkTheFolderOfAllCaches() throws IOException {
        Path disk = Files.createDirectory(home.resolve("disk")).toRealPath();
        Path link = Files.createSymbolicLink(home.resolve("link"), disk);
        try (CachedCopy copy = CachedCopy.open(jar, link.resolve("gavel/app")).orElseThrow()) {
            assertThat(copy.jar()).startsWithRaw(disk);
        }
    }

    @Test
    void shouldNotUseACopyThatWasNeverFinished() {
        Path unfinished;
        try (CachedCopy copy = open()) {
            unfinished = copy.jar();
        }
        try (CachedCopy copy = open()) {
            assertThat(copy.jar()).isNotEqualTo(unfinished);
        }
    }

    @Test
    void shouldKeepAnOldCopyWhileItIsInUse() throws IOException {
        earlierRun();
        try (CachedCopy running = open()) {
            writeJar("other");
            try (CachedCopy next = open()) {
                next.keep();
                assertThat(running.file("libglass.so")).hasContent("first");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xshare:off", "-XX:SharedArchiveFile=own.jsa", "-XX:-UseCompressedOops", "-XX:+UseZGC"})
    void shouldLeaveClassSharingToAUserWhoseOptionsAffectIt(String flag) throws IOException {
        earlierRun();
        try (CachedCopy copy = open();
                ClassArchives archives = new ClassArchives(copy, List.of(flag), Kind.values())) {
            assertThat(archives.flags(Kind.WINDOW)).isEmpty();
            assertThat(archives.flags(Kind.NODE)).isEmpty();
        }
    }

    @Test
    void shouldDoWithoutACacheThatCannotBeCreatedOrNamedToJava() {
        for (Path unusable : List.of(jar.resolve("gavel"), home.resolve("new!/gavel"), Path.of(".cache/gavel"))) {
            assertThat(CachedCopy.open(jar, unusable)).isEmpty();
            assertThat(Files.exists(unusable)).isFalse();
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX permissions")
    void shouldKeepNothingInAFolderThatEverybodyCanWrite() throws IOException {
        Path shared = Files.createDirectory(home.resolve("shared"));
        Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rwxrwxrwx"));

        assertThat(CachedCopy.open(jar, shared.resolve(".cache/gavel"))).isEmpty();
        assertThat(shared).isEmptyDirectory();
    }

    /** Only root could give the copy to another user, so this makes it writable instead. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX permissions")
    void shouldNotUseACopyThatOthersCouldHaveChanged() throws IOException {
        Path earlier = Files.setPosixFilePermissions(earlierRun(), PosixFilePermissions.fromString("rwxrwxrwx"));

        try (CachedCopy copy = open()) {
            assertThat(copy.jar().getParent()).isNotEqualTo(earlier);
            assertThat(copy.has(Kind.WINDOW.archive())).isFalse();
        }
    }

    @Test
    void shouldUseEachSystemsPlaceForCaches() {
        assertThat(CachedCopy.cacheFolder(Map.of(), Computer.Platform.LINUX, "/h", "app"))
                .isEqualTo(Path.of("/h/.cache/gavel/app"));
        assertThat(CachedCopy.cacheFolder(Map.of("XDG_CACHE_HOME", "/c"), Computer.Platform.LINUX, "/h", "app"))
                .isEqualTo(Path.of("/c/gavel/app"));
        assertThat(CachedCopy.cacheFolder(Map.of(), Computer.Platform.MACOS, "/h", "app"))
                .isEqualTo(Path.of("/h/Library/Caches/gavel/app"));
        assertThat(CachedCopy.cacheFolder(Map.of("LOCALAPPDATA", "/l"), Computer.Platform.WINDOWS, "/h", "app"))
                .isEqualTo(Path.of("/l/gavel/app"));
    }

    @Test
    void shouldCopyOnlyWhenRunFromASingleJar() {
        assertThat(CachedCopy.ownJar("lib/gavel-desktop.jar")).contains(Path.of("lib", "gavel-desktop.jar"));
        assertThat(CachedCopy.ownJar("target/classes")).isEmpty();
        assertThat(CachedCopy.ownJar("target/classes" + File.pathSeparator + "gson.jar"))
                .isEmpty();
    }

    @Test
    void shouldAllowOneAttemptAtAnArchiveUntilItIsWithdrawnOrOld() throws IOException {
        assertThat(ArchiveMaker.beginAttempt(cache)).isTrue();
        assertThat(ArchiveMaker.beginAttempt(cache)).isFalse();

        ArchiveMaker.withdrawAttempt(cache);
        assertThat(ArchiveMaker.beginAttempt(cache)).isTrue();

        Files.setLastModifiedTime(cache.resolve("attempt"), FileTime.fromMillis(0));
        assertThat(ArchiveMaker.beginAttempt(cache)).isTrue();
    }
}
