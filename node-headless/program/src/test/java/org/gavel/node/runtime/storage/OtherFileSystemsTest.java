package org.gavel.node.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.cli.Program;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restores and renames data folders on real mounts, in a private mount namespace. Here, ramfs stands for the file
 * systems that Gavel does not know.
 */
@Tag("release")
@EnabledOnOs(OS.LINUX)
class OtherFileSystemsTest {
    /** Without {@code userxattr}, an unprivileged mount refuses to rename a folder, and {@code mv} copies it. */
    private static final String OVERLAY =
            "mount -t overlay -o userxattr,lowerdir=lower,upperdir=upper,workdir=work none disk";

    private static final String RAMFS = "mount -t ramfs none disk";

    @TempDir
    Path scratch;

    @Test
    void shouldRefuseARestoredFolderOnOverlayfs() throws Exception {
        FolderTools.assumeCreationTimes(scratch);
        assertThat(on(OVERLAY, "use disk/a; cp -a disk/a old; use disk/a; rm -r disk/a; cp -a old disk/a; use disk/a"))
                .contains("is doubtful", "its files were restored")
                .endsWith("refused");
    }

    @Test
    void shouldTrustAFolderOnOverlayfsAfterARemountAndARename() throws Exception {
        FolderTools.assumeCreationTimes(scratch);
        String lower = "mount -t tmpfs none lower; "; // Layers on two file systems make the inodes of folders change.
        assertThat(on(lower + OVERLAY, "use disk/a; umount disk; " + OVERLAY + "; mv disk/a disk/b; use disk/b"))
                .contains("is trusted", "\"cannotTell\":false")
                .endsWith("started");
    }

    @Test
    void shouldSayThatItCannotTellOnAnUnknownFileSystem() throws Exception {
        assertThat(on(RAMFS, "use disk/a; cp -a disk/a old; rm -r disk/a; cp -a old disk/a; use disk/a"))
                .contains("cannot tell", "--moved", "\"folder\":\"trusted\",\"cannotTell\":true", "exit code 0")
                .doesNotContain("is trusted")
                .endsWith("started");
    }

    @Test
    void shouldAcceptARenameOnAnUnknownFileSystem() throws Exception {
        assertThat(on(RAMFS, "use disk/a; mv disk/a disk/b; use disk/b")).endsWith("started");
    }

    @Test
    void shouldNotTakeACopyForARenameBecauseTheOriginalIsGone() throws Exception {
        assertThat(on(RAMFS, "use disk/a; cp -a disk/a disk/b; rm -r disk/a; use disk/b"))
                .endsWith("refused");
    }

    @Test
    void shouldNotTakeTheFolderOfARunningNodeWhoseLockItCannotSee() throws Exception {
        assertThat(on(RAMFS, "use disk/a beside")).endsWith("taken");
    }

    @Test
    void shouldResumeAfterACrashOnAnUnknownFileSystem() throws Exception {
        assertThat(on(RAMFS, "use disk/a; echo crashed >disk/a/node.running; use disk/a"))
                .endsWith("started");
    }

    /** Runs a script after a mount, and returns the output of its last {@code use}. */
    private String on(String mount, String script) throws IOException, InterruptedException {
        for (String name : List.of("lower", "upper", "work", "disk")) {
            Files.createDirectory(scratch.resolve(name));
        }
        ProcessBuilder shell = new ProcessBuilder(
                "unshare",
                "--map-root-user",
                "--mount",
                "sh",
                "-ec",
                "use() { \"$0\" -XX:TieredStopAtLevel=1 '" + Use.class.getName() + "' \"$@\" >output; }; " + mount
                        + "; touch mounted; " + script,
                Path.of(System.getProperty("java.home"), "bin", "java").toString());
        shell.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process process =
                shell.directory(scratch.toFile()).redirectErrorStream(true).start();
        String errors = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assumeThat(scratch.resolve("mounted"))
                .as("mounting is allowed: %s", errors)
                .exists();
        assertThat(process.waitFor()).as(errors).isZero();
        return Files.readString(scratch.resolve("output")).strip();
    }

    /** Runs {@code log verify} on a folder if it exists, and then opens it as a node does. */
    static final class Use {
        private Use() {}

        public static void main(String[] arguments) throws IOException {
            Path folder = Path.of(arguments[0]);
            if (Files.exists(folder)) {
                Program program = new Program();
                System.out.println("exit code " + program.run("log", "verify", arguments[0], "--json"));
                program.out.forEach(System.out::println);
                program.err.forEach(System.out::println);
            }
            try (NodeDataDirectory directory = NodeDataDirectory.open(
                    folder, new NodeDataDirectory.Start(null, new Uid(1), 1, "", false, false))) {
                directory
                        .lasting(Assertions::fail, Assertions::fail)
                        .source()
                        .open(Runnable::run)
                        .storePromise(1, directory.incarnation(), 1, () -> {});
                System.out.println("started");
                if (arguments.length > 1) {
                    // A new lock file stands for the separate lock that a network drive may grant another machine.
                    Files.delete(folder.resolve(NodeDataDirectory.LOCK));
                    NodeDataDirectory.open(folder, new NodeDataDirectory.Start(null, new Uid(2), 2, "", true, false))
                            .close();
                }
            } catch (NodeDataDirectory.TakenException e) {
                System.out.println("taken");
            } catch (NodeDataDirectory.RefusedException e) {
                System.out.println("refused");
            }
        }
    }
}
