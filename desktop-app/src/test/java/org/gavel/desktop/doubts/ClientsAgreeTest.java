package org.gavel.desktop.doubts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gavel.desktop.doubts.RandomEntries.Attempt;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.node.cli.InProcess;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.client.prompts.Doubt;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerException;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Makes the same random entries through a script, a terminal and the app's models, each in a cluster of its own. They
 * must name the same doubts, and record a doubtful entry only once it is confirmed. {@code -Dgavel.firstSeed} and
 * {@code -Dgavel.seeds} choose other seeds.
 */
@Tag("ci")
class ClientsAgreeTest {
    private static final int ENTRIES = 60;
    private static final String LOTS =
            """
            Lot,Title,Start price,Step,Reserve,Buy now,Fixed price,Seller
            1,Lamp,10,2,,90,,
            2,Sofa,100,10,150,,,
            3,Raffle,,,,,5,
            4,Vase,20,2,,,,Ben
            5,Quilt,30,5,40,200,,
            6,Cake,4,1,,,,
            """;

    @TempDir
    Path folder;

    private Hall script;
    private Hall terminal;
    private Hall app;

    static LongStream seeds() {
        long first = Long.getLong("gavel.firstSeed", 1);
        return LongStream.range(first, first + Long.getLong("gavel.seeds", TestProfile.size(2, 40)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldAgreeAboutEveryDoubtAndRecordNoneUnconfirmed(long seed) throws IOException {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        RandomEntries entries = new RandomEntries(random, folder, MoneyFormat.notation());
        script = new Hall(seed);
        terminal = new Hall(seed);
        app = new Hall(seed);
        Path lots = Files.writeString(folder.resolve("lots.csv"), LOTS);
        String way = seed % 2 == 0 ? "--way live" : "--way silent --each 9h";
        prepare(Stream.concat(Stream.of("sell", lots.toString()), words("--name hall --currency EUR " + way))
                .toList());
        prepare(entries.guestList(Ledger.EMPTY).command());
        prepare(words("guests --block " + RandomEntries.GUESTS).toList());

        int doubtful = 0;
        for (int i = 0; i < ENTRIES; i++) {
            doubtful += enter(entries.next(app.sale(), app.ledger()), random.nextInt(3) > 0) ? 1 : 0;
        }

        assertThat(doubtful).as("doubtful entries").isBetween(1, ENTRIES - 1);
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.split(" "));
    }

    private void prepare(List<String> command) {
        for (Hall hall : List.of(script, terminal, app)) {
            InProcess.Result result = hall.run(null, command);
            assertThat(result.exitCode()).as(result.output()).isZero();
        }
    }

    /** Returns true if the entry was doubtful. */
    private boolean enter(Attempt attempt, boolean confirms) {
        List<String> before = script.state();
        List<Assessment> asked = new ArrayList<>();
        try {
            attempt.inApp().accept(app.house(), question -> asked.add(question) && confirms);
        } catch (LedgerException refused) {
            // The form shows the message, and the other clients must record nothing either.
        }
        InProcess.Result typed = terminal.run(confirms ? "yes" : "no", attempt.command());
        InProcess.Result unasked = script.run(null, attempt.command());
        boolean isDoubtful = !asked.isEmpty();
        String what = attempt.command() + " " + asked + "\n" + typed + "\n" + unasked;

        assertThat(typed.output().matches("(?s).*(\\(yes/no\\)|Type yes).*"))
                .as(what)
                .isEqualTo(isDoubtful);
        assertThat(unasked.output().contains("add --yes")).as(what).isEqualTo(isDoubtful);
        assertThat(isDoubtful || !attempt.isSlip())
                .as("a slip is questioned: %s", what)
                .isTrue();
        if (isDoubtful) {
            for (Doubt doubt : asked.get(0).doubts()) {
                assertThat(plain(typed.output())).as(what).contains(plain(doubt.sentence()));
                // Only a person is shown what a removal would do.
                if (!doubt.sentence().matches("Lot \\d+ (loses|stays at) .*")) {
                    assertThat(plain(unasked.output())).as(what).contains(plain(doubt.sentence()));
                }
            }
            assertThat(unasked.exitCode()).as(what).isEqualTo(2);
            assertThat(script.state()).as(what).isEqualTo(before);
            if (confirms) {
                script.run(
                        null,
                        Stream.concat(attempt.command().stream(), Stream.of("--yes"))
                                .toList());
            }
        }
        List<String> after = script.state();
        assertThat(terminal.state()).as(what).isEqualTo(after);
        assertThat(app.state()).as(what).isEqualTo(after);
        return isDoubtful;
    }

    /** Leaves out how each client writes amounts and commands. */
    private static String plain(String text) {
        return text.replaceAll("EUR|[€/,.\\s\\u00a0\\u200e]", "");
    }
}
