package org.gavel.node.cli.sale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.gavel.node.cli.Program;
import org.gavel.node.cli.SimulatedHouse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Names guests and corrects lots as a clerk does, against a simulated cluster. */
class ClerkGuestsTest {
    @TempDir
    Path folder;

    private final Program program = new Program();

    @BeforeEach
    void startASale() throws IOException {
        program.opener = new SimulatedHouse(5)::open;
        Files.writeString(
                folder.resolve("lots.csv"),
                "lot,title,start price,reserve,donor\n1,Lamp,40,,Tom Reed\n2,Sofa,100,150,\n");
        sell();
    }

    private String sell() {
        return run("sell", folder.resolve("lots.csv").toString(), "--way", "live");
    }

    private String run(String... words) {
        program.out.clear();
        program.err.clear();
        program.run(words);
        return String.join("\n", program.out) + "\n" + String.join("\n", program.err);
    }

    private String prompt(String sale, String... lines) {
        program.interactive = true;
        program.input = String.join("\n", lines);
        String shown = run("clerk", sale);
        program.interactive = false;
        return shown;
    }

    @Test
    void fixingASpellingKeepsOneBill() {
        run("guests", "30", "Sara Jnoes");
        run("charge", "30", "10", "Raffle");
        assertThat(run("clerk", "sale-1", "name 30 Sara Jones", "--yes"))
                .contains("Paddle 30 is Sara Jones", "Sara Jnoes");
        prompt("sale-1", "30", "sold");
        assertThat(run("guests")).contains("Sara Jones", "50.00").doesNotContain("Jnoes");
    }

    @Test
    void aSecondNameForABuyerIsReportedWithTheCommandThatJoinsThem() {
        prompt("sale-1", "name 12 Jon Smyth", "12", "sold", "end", "yes");
        sell();
        String command = "guests \"12 Jon Smyth\" \"John Smith\"";
        assertThat(run("clerk", "sale-2", "name 12 John Smith", "--yes")).contains(command);
        assertThat(run("guests")).contains(command);
        assertThat(run("guests", "12", "John", "Smith")).contains(command);
        assertThat(run("guests", "12", "Jon", "Smyth", "John", "Smith")).contains(command);
        run(Pattern.compile("\"([^\"]*)\"|\\S+")
                .matcher(command + " --yes")
                .results()
                .map(word -> word.group().replace("\"", ""))
                .toArray(String[]::new));
        assertThat(run("guests")).containsOnlyOnce("John Smith").doesNotContain("Smyth");
    }

    @Test
    void theClerkIsAskedBeforeADonorFromTheGuestListBids() {
        run("guests", "21", "Tom Reed");
        assertThat(prompt("sale-1", "21", "no")).contains("Tom Reed (21) is the seller of this lot.");
    }

    @Test
    void anExtraZeroIsQuestionedInABidAndInACorrection() {
        assertThat(prompt("sale-1", "7 400", "no", "7", "sold", "correct 1 price 400", "no", "correct 1 price 50"))
                .contains("at least ten times the asking price of 40.00", "ten times the present price of 40.00");
        assertThat(run("correct", "sale-1/1", "--price", "500")).contains("ten times the present price of 50.00");
    }

    @Test
    void theRunnerUpIsComparedWithTheReserve() {
        prompt("sale-1", "passed", "next", "7", "8 200", "sold");
        assertThat(run("correct", "sale-1/2", "--runner-up")).contains("100.00 is below the reserve of 150.00");
    }

    @Test
    void thePromptAcceptsTheKeysOfTheClerksCard() {
        assertThat(prompt("sale-1", "7", "G", "S", "U", "s", "N", "B", "b", "P"))
                .contains("going once", "paddle 7: sold", "sale-1 is paused", "Sofa: passed")
                .doesNotContain("not a clerk command");
    }
}
