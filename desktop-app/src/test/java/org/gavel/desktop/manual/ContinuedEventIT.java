package org.gavel.desktop.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Ends each kind of pause with the Overview's buttons, in real windows on networked computers. */
@Tag("release")
class ContinuedEventIT {
    private static final String TWO_COMPUTERS = "Two computers: if either fails";
    private static final String ONLY_HERE = "Runs on this computer only";

    @TempDir
    Path root;

    private Machines machines;
    private String words;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldGiveUpRejoinContinueFromDamagedCopiesAndReplaceAComputer() throws Exception {
        try (Machines room = new Machines(root)) {
            machines = room;
            room.switchOn();
            Terminal tools = room.run(1, "for tool in Xvfb openbox xdotool; do command -v $tool || exit; done");
            assumeTrue(tools.shell().exitValue() == 0, "Xvfb, openbox or xdotool is not installed");

            takeABidThatDesk3Misses();
            giveUpTheOthers(new Laptop(room, 3));
            returnAndRejoin(new Laptop(room, 1));
            continueFromDamagedCopies(new Laptop(room, 3));
            replaceALostComputer(new Laptop(room, 4));
        }
    }

    private void takeABidThatDesk3Misses() throws Exception {
        String created = run(1, "gavel-node event create Fair --currency EUR --json");
        words = JsonParser.parseString(created.lines().findFirst().orElseThrow())
                .getAsJsonObject()
                .get("passphrase")
                .getAsString();
        run(2, "echo " + words + " | gavel-node event join Fair --passphrase-file -");
        run(3, "echo " + words + " | gavel-node event join Fair --passphrase-file -");
        run(1, "gavel-node start lamp --duration 1h --event Fair");
        awaitStatus(1, WholeEventIT.PROTECTED);
        machines.cutPower(3);
        awaitStatus(1, "Desk 3 is off or unreachable: bidding continues");
        run(1, "gavel-node bid lamp-1 500 --as Ada --event Fair");
        machines.cutPower(1);
        machines.cutPower(2);
    }

    private static void giveUpTheOthers(Laptop desk) throws Exception {
        desk.switchOn();
        desk.click("Resume");
        continueWith(desk, "They will not come back…");
        desk.awaitText(ONLY_HERE);
        desk.quit();
    }

    private static void returnAndRejoin(Laptop desk) throws Exception {
        desk.switchOn();
        desk.click("Resume");
        desk.awaitText("This computer was removed from the event, and still has its old copy");
        desk.awaitText("Only this computer has the following");
        desk.click("Rejoin");
        desk.awaitText(TWO_COMPUTERS);
        desk.click("I have dealt with these");
        desk.awaitGone("Only this computer has the following");
    }

    private void continueFromDamagedCopies(Laptop desk) throws Exception {
        machines.cutPower(1);
        machines.cutPower(3);
        loseIdentity(1);
        loseIdentity(3);
        run(1, "gavel-node event resume Fair");
        desk.switchOn();
        desk.click("Resume");
        desk.awaitText("Too few computers have an intact copy");
        continueWith(desk, "Continue with what is left…");
        desk.awaitText(TWO_COMPUTERS);
    }

    private void replaceALostComputer(Laptop spare) throws Exception {
        machines.cutPower(3);
        spare.switchOn();
        spare.click("Join");
        spare.awaitFocus("join-event-words");
        spare.enter(words + "\tRobin");
        continueWith(spare, "This computer replaces Desk 3…");
        spare.awaitText(TWO_COMPUTERS);
        spare.quit();
    }

    private static void continueWith(Laptop desk, String button) throws Exception {
        desk.click(button);
        desk.click("Continue the event");
        desk.awaitText("Save a backup now");
        desk.click("Close");
    }

    /** Without this file, a node sets all its logs aside and has no ring. */
    private void loseIdentity(int machine) throws IOException {
        try (Stream<Path> files = Files.walk(machines.home(machine))) {
            Files.delete(
                    files.filter(file -> file.endsWith("node.json")).findAny().orElseThrow());
        }
    }

    private String run(int machine, String command) throws Exception {
        Terminal terminal = machines.run(machine, command);
        assertThat(terminal.shell().exitValue()).as("%s", terminal).isZero();
        return terminal.output();
    }

    private void awaitStatus(int machine, String text) throws Exception {
        Eventually.RARELY.sees(
                "'" + text + "' is printed",
                () -> machines.run(machine, "gavel-node event status Fair").output(),
                output -> output.contains(text));
    }
}
