package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.process.Desks.PAIR;
import static org.gavel.node.process.Desks.PROTECTED;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores, clones and replaces the computers of an event on real processes, and does only what Gavel advises. */
@Tag("release")
class EventRecoveryIT {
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

    @Test
    void shouldWaitForTheComputerThatHasWhatARestoredFolderLacks() throws Exception {
        desks.host(3);
        Path copy = home.resolve("copy");
        desks.stop(1);
        Desks.copy(desks.folder(1), copy);
        desks.resume(1);
        desks.awaitStatus(1, PROTECTED);
        desks.stop(3);
        desks.bid(1, 150);
        desks.charge(1);
        desks.stop(1, 2);
        Desks.copy(copy, desks.folder(1));

        assertThat(desks.fail(1, "event resume Fair")).contains("--moved");
        desks.succeed(1, "event resume Fair --moved");
        desks.resume(3);

        desks.awaitStatus(3, "bidding is paused", "Switch on Desk 2", "Desk 1: waiting for its copy");
        desks.fail(3, desks.bidCommand(100) + " --timeout 5s");
        desks.resume(2);
        desks.awaitStatus(2, PROTECTED);
        assertThat(desks.succeed(1, LEDGER)).contains("Raffle");
        desks.assertContinuesFrom(1, 150);
    }

    @Test
    void shouldAskAWipedComputerForTheOneThatIsOff() throws Exception {
        desks.host(3);
        desks.stop(1, 2);
        Desks.delete(desks.data(2));

        desks.resume(2);

        assertThat(desks.awaitStatus(2, "Switch on Desk 1,", "Desk 2 (this computer): waiting for its copy"))
                .doesNotContain("Switch on Desk 2");
        desks.resume(1);
        desks.awaitStatus(2, PROTECTED);
        desks.assertContinuesFrom(2, 20);
    }

    @Test
    void shouldIgnoreAndNameAComputerOfAnotherVersion() throws Exception {
        desks.host(3);
        desks.stop(3);

        VirtualLan.Running other = desks.lan()
                .start(
                        3,
                        List.of(
                                ProcessHandle.current().info().command().orElseThrow(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                OtherVersionNode.class.getName(),
                                desks.folder(3).getFileName().toString(),
                                home.resolve("words.txt").toString()));

        desks.awaitStatus(1, "Desk 3: another version", "Install the same version");
        desks.charge(2);
        desks.succeed(1, "checkout 47 --paid cash --event Fair");
        desks.succeed(2, "event backup Fair " + home.resolve("fair.gavel"));
        other.process().destroyForcibly().waitFor();
        desks.resume(3);
        desks.awaitStatus(3, PROTECTED);
        desks.assertContinuesFrom(3, 20);
    }

    @Test
    void shouldTakeBidsAfterACloneHasComeAndGone() throws Exception {
        desks.host(2);
        desks.stop(2);
        Desks.copy(desks.folder(2), desks.folder(3));
        desks.resume(2);
        desks.awaitStatus(2, PAIR);

        desks.run(3, "event resume Fair --moved");

        desks.awaitStatus(3, "The event ignores this computer");
        desks.bid(1, 150);
        desks.stop(3);
        desks.awaitStatus(1, PAIR);
        desks.assertContinuesFrom(2, 150);
    }

    @Test
    void shouldTakeBidsAfterACloneHasRunInPlaceOfItsOriginal() throws Exception {
        desks.host(2);
        desks.stop(2);
        Desks.copy(desks.folder(2), desks.folder(3));
        desks.succeed(3, "event resume Fair --moved");
        desks.awaitStatus(1, PAIR);
        desks.bid(1, 150);
        desks.stop(3);

        desks.resume(2);

        desks.awaitStatus(1, PAIR);
        desks.assertContinuesFrom(2, 150);
    }

    @Test
    void shouldLetAComputerThatDeletedTheEventReplaceItsFormerSelf() throws Exception {
        desks.host(2);
        desks.succeed(2, "event delete Fair --yes");

        desks.run(2, desks.joinCommand());

        String paused = desks.awaitStatus(2, "To replace Desk 2 with this computer");
        assertThat(paused).doesNotContain("Switch on Desk 2");
        desks.follow(2, paused, "continue");
        desks.awaitStatus(2, PAIR, "(this computer): connected");
        desks.assertContinuesFrom(2, 20);
    }

    @Test
    void shouldWarnThatTheLedgerOfALoneComputerMayLackAPayment() throws Exception {
        desks.host(3);
        desks.charge(1);
        desks.stop(3);
        desks.succeed(1, "checkout 47 --paid cash --event Fair");
        desks.stop(1, 2);

        desks.resume(3);

        ProcessCluster.Ended alone =
                Eventually.RARELY.sees("the node answers", () -> desks.run(3, LEDGER), ended -> ended.out()
                        .contains("may be incomplete"));
        assertThat(alone.exitCode()).isEqualTo(5);
        assertThat(alone.out()).doesNotContain("cash");
        assertThat(alone.err()).contains("what was entered last may be missing");
        desks.awaitStatus(3, "Resume the event on Desk 1 or Desk 2");
        desks.resume(2);
        desks.awaitStatus(3, "bidding continues");
        ProcessCluster.Ended together =
                Eventually.RARELY.sees("the warning ends", () -> desks.run(3, LEDGER), ended -> ended.err()
                        .isEmpty());
        assertThat(together.out()).contains("cash");
    }

    @Test
    void shouldTellAHalfJoinedComputerThatItWasRemoved() throws Exception {
        desks.host(3);
        desks.stop(3);
        // The service saves the role only after the event has admitted it, so a power cut before that leaves this.
        Path saved = desks.folder(3).resolve("event.json");
        assertThat(saved).content().contains("\"member\"");
        Files.writeString(saved, Files.readString(saved).replace("\"member\"", "\"joining\""));
        Files.writeString(desks.folder(3).resolve("listed"), "");
        desks.awaitStatus(1, "Desk 3: not connected");
        assertThat(desks.lan()
                        .start(
                                1,
                                ProcessCluster.program()
                                        .command(List.of(), List.of("event", "remove-computer", "Fair", "Desk 3")))
                        .ended()
                        .out())
                .contains("Desk 3 was removed");

        assertThat(desks.succeed(3, "event resume Fair")).doesNotContain("Gavel stopped");

        desks.follow(3, desks.awaitStatus(3, "was removed", "Nothing is missing"), "rejoin");
        desks.awaitStatus(3, PROTECTED);
        desks.assertContinuesFrom(3, 20);
    }
}
