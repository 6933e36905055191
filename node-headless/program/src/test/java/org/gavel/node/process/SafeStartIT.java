package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts nodes with the options that people leave out, and checks that nothing is lost or exposed. */
@Tag("ci")
class SafeStartIT {
    private static final String LIST = "Lot,Title,Start price,Reserve\n71,Quilt,50,%s\n72,Jam,3,\n";

    @TempDir
    Path home;

    private VirtualLan lan;

    @BeforeEach
    void connect() throws Exception {
        lan = VirtualLan.orSkip(home);
        lan.machine(1, "10.77.0.1");
    }

    @AfterEach
    void disconnect() throws IOException {
        if (lan != null) {
            lan.close();
        }
    }

    private VirtualLan.Running start(String line) throws IOException {
        VirtualLan.Running node = lan.start(1, List.of(), line);
        lan.awaitOutput(node, "listens at");
        return node;
    }

    private static void stop(VirtualLan.Running node) throws InterruptedException {
        node.process().destroy();
        node.process().waitFor();
    }

    private void assertRefused(String line, String... parts) throws Exception {
        ProcessCluster.Ended ended = lan.run(1, line);
        assertThat(ended.exitCode()).as(ended.err()).isEqualTo(2);
        assertThat(ended.out()).isEmpty();
        assertThat(ended.err()).contains(parts);
    }

    @Tag("release")
    @Test
    void shouldRefuseToRunWithoutItsDefaultFolder() throws Exception {
        Files.writeString(home.resolve("machine-1"), "This file is where the folder would be.");

        assertRefused("node --bind lan --allow-faults", "--data", "--no-data");
        assertRefused("node --nodes 2", "--data", "--no-data");
        stop(start("node --no-data"));
    }

    @Test
    void shouldKeepWhatItAcceptsOnLoopback() throws Exception {
        VirtualLan.Running first = start("node --founders 1");
        assertThat(first.output()).doesNotContain("afresh");
        lan.awaitRing(1, 1, "");
        assertThat(lan.run(1, "item add Zither --start-price 5").exitCode()).isZero();
        first.process().destroyForcibly().waitFor();

        assertThat(start("node --founders 1").output()).contains("resumes its earlier auctions", "to start afresh");
        lan.awaitAnswer(1, "list", out -> out.contains("Zither"));
    }

    @Test
    void shouldAskForAChoiceBeforeItRunsOnANetwork() throws Exception {
        assertRefused("node --bind lan", "--passphrase-file", "--open", "--allow-faults");
        assertRefused("node --nodes 2 --bind 10.77.0.1 --no-allow-faults", "--open");
        assertThat(home.resolve("machine-1")).doesNotExist();

        Path words = Files.writeString(home.resolve("words.txt"), "amber kite lemon otter wire");
        Path settings = Files.writeString(home.resolve("open.conf"), "bind = lan\nopen = true\n");
        assertRefused("node --bind lan --open --passphrase-file " + words, "cannot be combined");
        for (String choice :
                List.of("--open", "--allow-faults", "--passphrase-file " + words, "--config " + settings)) {
            stop(start("node --no-data --bind lan " + choice));
        }
    }

    @Test
    void shouldCloseTheFileOfANewPassphraseToOtherAccounts() throws Exception {
        Path file = home.resolve("passphrase.txt");
        List<String> command = new ArrayList<>(List.of("sh", "-c", "umask 022; \"$@\" >\"$0\"", file.toString()));
        command.addAll(ProcessCluster.program().command(List.of(), List.of("phrase")));

        assertThat(lan.start(1, command).ended().exitCode()).isZero();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    @Tag("release")
    void shouldRefuseAnEditedListOfItems() throws Exception {
        Path list = Files.writeString(home.resolve("lots.csv"), LIST.formatted(""));
        String command = "node --founders 1 --items " + list;
        VirtualLan.Running first = start(command);
        lan.awaitAnswer(1, "list", out -> out.contains("Quilt"));
        assertThat(lan.run(1, "item edit 72 --start-price 4").exitCode()).isZero();
        stop(first);

        Files.writeString(list, LIST.formatted("200"));
        assertRefused(command, "71", "item edit", "without --items");

        assertRefused("node --catalogue jdbc:postgresql://127.0.0.1/shop?user=gavel", "built-in catalogue");

        Files.writeString(list, LIST.formatted(""));
        VirtualLan.Running unedited = start(command);
        lan.awaitAnswer(1, "list", out -> out.contains("4.00"));
        assertThat(unedited.process().isAlive()).isTrue();
    }

    @Test
    @Tag("release")
    void shouldRestartByItselfWhateverHasBecomeOfTheList() throws Exception {
        Path list = Files.writeString(home.resolve("lots.csv"), LIST.formatted(""));
        VirtualLan.Running machine = start("node --nodes 2 --name amber --founders 1 --items " + list);
        lan.awaitRing(1, 2, "");
        lan.awaitAnswer(1, "list", out -> out.contains("Quilt"));

        int starts = 2;
        for (String edited : List.of(LIST.formatted("200"), "")) {
            Files.writeString(list, edited);
            assertThat(lan.run(1, "kill amber").exitCode()).isZero();
            int expected = ++starts;
            Eventually.USUALLY.holds(
                    "the node restarts", () -> Files.readAllLines(machine.out()).size() == expected);
            lan.awaitAnswer(1, "item add Zither" + starts + " --start-price 5", out -> out.contains("zither"));
        }
        assertThat(machine.output()).doesNotContain("stays down");
    }
}
