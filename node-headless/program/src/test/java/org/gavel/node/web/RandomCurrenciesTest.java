package org.gavel.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.gavel.node.cli.Program;
import org.gavel.node.client.GavelClient;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.ledger.Bill;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends amounts in random currencies through the commands, the shell and the web API. An amount must be recorded if and
 * only if it is in the event's currency. {@code AppCurrenciesTest} does the same for the app's models.
 */
@Tag("release")
class RandomCurrenciesTest {
    private static final long FIRST_SEED = Long.getLong("gavel.firstSeed", 1);
    private static final int SEEDS = Integer.getInteger("gavel.seeds", 2);
    private static final int ROUNDS = 2;
    private static final int NODES = 8;

    /** Each list spells one currency. Its first two entries can name the event's currency. */
    private static final List<List<String>> CURRENCIES = List.of(
            List.of("EUR", "€", "euros"),
            List.of("USD", "$", "US$", "dollars"),
            List.of("GBP", "£", "pounds"),
            List.of("TRY", "₺", "TL", "lira"),
            List.of("PLN", "zł"),
            List.of("INR", "₹", "rupees"),
            List.of("VND", "₫"));

    /** A question mark stands for the amount. A line that ends with a file's name has the amount in that file. */
    private static final List<String> COMMANDS = List.of(
            "bid fair-1/1 ? --yes",
            "bid lamp-2 ? --yes",
            "clerk fair-1 #1 5 ? --yes",
            "clerk fair-1 correct 3 price ? --yes",
            "event lot fair-1 --lot 2 --start-price ? --yes",
            "item add Mug --start-price ?",
            "item edit globe --start-price ? --reserve ?",
            "item import LIST",
            "sell --into fair-1 --yes LIST",
            "event set --goal ?",
            "charge 4 ? Donation",
            "checkout 4 --paid cash --amount ? --yes",
            "correct fair-1/3 --price ? --yes",
            "correct fair-1 --yes --paper SHEET",
            "web");

    @TempDir
    Path folder;

    private final Program program = new Program();
    private Random random;
    private List<String> own;
    private GavelClient reader;
    private Phone phone;
    private long units = 1_000;

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldRecordAnAmountOnlyInTheCurrencyThatWasTyped(long seed) throws Exception {
        random = new Random(seed * 1_000_003);
        own = anyOf(CURRENCIES);
        try (WebCluster cluster = new WebCluster(NODES, 1)) {
            prepare(cluster);
            for (int round = 0; round < ROUNDS; round++) {
                List<String> commands = new ArrayList<>(COMMANDS);
                Collections.shuffle(commands, random);
                for (String command : commands) {
                    send(command, anotherCurrency());
                    send(command, own);
                }
            }

            List<Bill> bills = reader.ledger().join().bills();
            assertThat(bills).extracting(Bill::guest).isNotEmpty().doesNotHaveDuplicates();
            assertThat(bills).extracting(Bill::currency).allMatch(own::contains);
        }
    }

    private void prepare(WebCluster cluster) throws Exception {
        program.opener = options -> {
            try {
                return cluster.clientAs("clara");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        Path lots = Files.writeString(
                folder.resolve("lots.csv"), "lot,title,start price,increment\n1,Jar,5,1\n2,Rug,5,1\n3,Pen,5,1\n");
        for (String command : List.of(
                "event set --currency " + own.get(random.nextInt(2)),
                "sell " + lots + " --way silent --each 1h --name fair",
                "clerk fair-1 #3 4 5",
                "clerk fair-1 close 3")) {
            assertThat(run(command)).as("%s: %s", command, program.err).isZero();
        }
        reader = cluster.clientAs("clara");
        Eventually.USUALLY.holds(
                "lot 3 is sold", () -> !reader.ledger().join().bills().isEmpty());
        phone = cluster.phone(0).checkIn("Anna");
        send("start lamp --house --duration 1h --start-price ? --reserve ?", anotherCurrency());
        send("start lamp --house --duration 1h --start-price ? --reserve ?", own);
    }

    private void send(String command, List<String> currency) throws Exception {
        units += 101;
        String spelling = anyOf(currency);
        String amount = spelling.matches("\\p{L}+") || random.nextBoolean() ? units + spelling : spelling + units;
        String what = command + " with " + amount + " at an event in " + own.get(0);
        boolean isOwn = currency.equals(own);
        if (command.equals("web")) {
            Phone.Answer answer =
                    phone.bid("fair-1", "1", "{\"amountCents\":" + units * 100 + ",\"currency\":\"" + spelling + "\"}");
            assertThat(answer.status()).as("%s: %s", what, answer.text()).isEqualTo(isOwn ? 200 : 400);
        } else {
            int exitCode = run(filledIn(command, amount));
            assertThat(exitCode).as("%s: %s", what, program.err).isEqualTo(isOwn ? ExitCode.DONE : ExitCode.USAGE);
        }
        if (isOwn) {
            Eventually.USUALLY.holds(what + " is recorded", this::isRecorded);
        } else {
            assertThat(isRecorded()).as("%s is recorded", what).isFalse();
        }
    }

    private String filledIn(String command, String amount) throws IOException {
        Path list =
                Files.writeString(folder.resolve("list.csv"), "lot,title,start price\n" + units + ",Bowl," + amount);
        Path sheet = Files.writeString(folder.resolve("sheet.txt"), "3 4 " + amount);
        return command.replace("?", amount).replace("LIST", list.toString()).replace("SHEET", sheet.toString());
    }

    private int run(String command) {
        program.err.clear();
        if (command.startsWith("event") || random.nextBoolean()) {
            return program.run((command + " --as clara").split(" "));
        }
        program.input = command.replace("#", "'#").replaceAll("'#\\d", "$0'");
        return program.run("client", "--as", "clara");
    }

    /** Every amount differs from all others, so it is enough to look for its digits. */
    private boolean isRecorded() {
        Gson gson = new Gson();
        String state = gson.toJson(reader.list().join())
                + gson.toJson(reader.sale("fair-1").join())
                + reader.ledger().join().entries()
                + reader.currentWebDirectory().join().event();
        return state.matches("(?s).*[:=]" + units * 100 + "\\b.*");
    }

    private List<String> anotherCurrency() {
        return anyOf(CURRENCIES.stream().filter(other -> !other.equals(own)).toList());
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
