package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.process.Desks.ALONE;
import static org.gavel.node.process.Desks.PAIR;
import static org.gavel.node.process.Desks.PROTECTED;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.runtime.storage.FolderHarm;
import org.gavel.node.runtime.storage.FolderHarm.Harm;
import org.gavel.node.runtime.storage.FolderHarm.Target;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damages or loses the stored data of an event on real processes, and then does only what Gavel advises. */
@Tag("release")
class DamagedEventIT {
    private static final String LEDGER = "ledger --event Fair";

    @TempDir
    Path home;

    private Desks desks;

    @BeforeEach
    void connect() throws Exception {
        desks = new Desks(home);
    }

    @AfterEach
    void disconnect() throws IOException {
        if (desks != null) {
            desks.close();
        }
    }

    private void harm(int desk, Target target, Harm harm) throws IOException {
        FolderHarm.apply(target, harm, desks.data(desk), null);
    }

    @Test
    void shouldListWhatOnlyAGivenUpComputerHasAndLetItRejoin() throws Exception {
        desks.host(3);
        awaitOnDisk(3, bidOf(20));
        desks.stop(3);
        desks.bid(1, 150);
        desks.charge(1);
        desks.stop(1, 2);
        desks.resume(3);
        String paused = desks.awaitStatus(3, "will not come back");
        assertThat(desks.follow(3, paused, "continue")).contains("Desk 1 and Desk 2 were removed", "Save a backup");
        desks.assertContinuesFrom(3, 20);

        desks.resume(1);

        String returned = desks.awaitStatus(1, "150.00", "Raffle", "event rejoin");
        desks.follow(1, returned, "rejoin");
        desks.follow(1, desks.awaitStatus(1, PAIR, "150.00", "Raffle"), "dismiss");
        assertThat(desks.awaitStatus(1, PAIR)).doesNotContain("150.00", "Raffle");
        desks.assertContinuesFrom(1, 70);
    }

    @Test
    void shouldOfferToContinueWhenTwoOfThreeComputersHaveLogsThatAreCutShort() throws Exception {
        desks.host(3);
        desks.charge(1);
        desks.bid(1, 150);
        awaitOnDisk(3, "Raffle");
        awaitOnDisk(3, bidOf(150));
        desks.stop(1, 2, 3);
        for (int desk = 1; desk <= 2; desk++) {
            harm(desk, Target.RING_LOG, Harm.CUT);
            harm(desk, Target.AUCTION_LOG, Harm.CUT);
        }

        desks.resume(3); // A computer that cannot read who the others are asks for them to be resumed first.
        desks.resume(1, 2);

        desks.follow(1, desks.awaitStatus(1, "Too few computers have an intact copy"), "continue");
        desks.awaitStatus(1, PROTECTED);
        assertThat(desks.succeed(2, LEDGER)).contains("Raffle");
        desks.assertContinuesFrom(2, 150);
    }

    @Test
    void shouldRefillAComputerWhoseIdentityIsEmpty() throws Exception {
        desks.host(3);
        desks.stop(2);
        harm(2, Target.NODE_JSON, Harm.EMPTY);

        assertThat(desks.succeed(2, "event resume Fair")).contains("damaged").doesNotContain("disk space");

        desks.awaitStatus(2, PROTECTED, "Desk 2 (this computer): connected");
        desks.stop(1);
        desks.assertContinuesFrom(2, 20);
    }

    @Test
    void shouldSalvageALoneComputerWhoseIdentityIsEmpty() throws Exception {
        desks.host(1);
        desks.charge(1);
        desks.stop(1);
        harm(1, Target.NODE_JSON, Harm.EMPTY);

        desks.follow(1, desks.fail(1, "event resume Fair"), "salvage");

        desks.awaitStatus(1, ALONE, "Desk 1 (this computer): connected");
        assertThat(desks.succeed(1, LEDGER)).contains("Raffle");
        desks.assertContinuesFrom(1, 20);
        desks.stop(1);
        desks.resume(1);
        desks.assertContinuesFrom(1, 70);
    }

    @Test
    void shouldEraseNamesFromTheLogsOfALostIdentity() throws Exception {
        desks.create(3);
        desks.succeed(1, "guests 47 Zenobia --event Fair");
        desks.stop(2);
        harm(2, Target.NODE_JSON, Harm.MISSING);
        desks.resume(2);
        desks.awaitStatus(2, PROTECTED, "Desk 2 (this computer): connected");
        assertThat(filesWith("Zenobia", desks.folder(2))).isNotEmpty();

        // The command asks to be run again if a computer is slow to confirm.
        Eventually.RARELY.sees(
                "every computer confirms",
                () -> desks.run(1, "erase-names --yes --event Fair"),
                said -> said.exitCode() == 0);

        assertThat(filesWith("Zenobia", desks.folder(1))).isEmpty();
        assertThat(filesWith("Zenobia", desks.folder(2))).isEmpty();
    }

    /** Two of three computers commit an entry, so the third may not have it yet. */
    private void awaitOnDisk(int desk, String text) {
        Eventually.USUALLY.holds("Desk " + desk + " has stored " + text, () -> !filesWith(text, desks.data(desk))
                .isEmpty());
    }

    private static String bidOf(int amount) {
        return "\"amountCents\":" + amount * 100;
    }

    private static List<Path> filesWith(String text, Path folder) throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                try {
                    if (attributes.isRegularFile()
                            && Files.readString(file, StandardCharsets.ISO_8859_1)
                                    .contains(text)) {
                        found.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                } catch (IOException e) {
                    return visitFileFailed(file, e);
                }
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException && !file.equals(folder)) {
                    return FileVisitResult.CONTINUE; // A running node has just replaced it.
                }
                throw failure;
            }
        });
        return found;
    }
}
