package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.node.process.ProcessCluster.Ended;
import org.gavel.testing.Eventually;

/**
 * The computers of the event "Fair", on a network of their own, as an organiser uses them from the terminal. Every
 * command and its answer are printed, so that the report of a failed test shows what the organiser saw.
 */
final class Desks implements AutoCloseable {
    static final String PROTECTED = "Protected: any one computer may fail";
    static final String PAIR = "Two computers: if either fails";
    static final String ALONE = "Runs on this computer only";

    private static final int MACHINES = 3;

    /** An event needs 20 s to find that it is stuck, and each process starts slowly on a busy machine. */
    private static final long PATIENCE_MS = 120_000;

    private final Path home;
    private final VirtualLan lan;
    private Path folderInMachine;
    private int bidders;
    private String lastPrinted = "";

    Desks(Path home) throws IOException, InterruptedException {
        this.home = home;
        lan = VirtualLan.orSkip(home);
        for (int desk = 1; desk <= MACHINES; desk++) {
            lan.machine(desk, "10.77.0." + desk);
        }
    }

    VirtualLan lan() {
        return lan;
    }

    /** Creates the event on this many computers, with the auction lamp-1 and a bid of 20.00. */
    void host(int computers) throws IOException, InterruptedException {
        create(computers);
        succeed(1, "start lamp --start-price 10 --duration 60m --house --as sam --event Fair");
        bid(1, 20);
        awaitStatus(1, List.of(ALONE, PAIR, PROTECTED).get(computers - 1));
    }

    /** Creates the event on this many computers, without an auction. */
    void create(int computers) throws IOException, InterruptedException {
        Path passphrase = Path.of(JsonParser.parseString(succeed(1, "event create Fair --currency EUR --json")
                        .lines()
                        .findFirst()
                        .orElseThrow())
                .getAsJsonObject()
                .get("passphraseFile")
                .getAsString());
        folderInMachine = home.resolve("machine-1").relativize(passphrase.getParent());
        Files.copy(passphrase, home.resolve("words.txt"));
        for (int desk = 2; desk <= computers; desk++) {
            succeed(desk, joinCommand());
        }
        awaitStatus(1, List.of(ALONE, PAIR, PROTECTED).get(computers - 1));
    }

    String joinCommand() {
        return "event join Fair --passphrase-file " + home.resolve("words.txt");
    }

    /** Returns the event's folder on a computer. */
    Path folder(int desk) {
        return home.resolve("machine-" + desk).resolve(folderInMachine);
    }

    /** Returns the data folder of a computer's node. */
    Path data(int desk) {
        return folder(desk).resolve("nodes");
    }

    Ended run(int desk, String line) throws IOException, InterruptedException {
        return finish(desk, line, lan.start(desk, List.of(), line));
    }

    private Ended finish(int desk, String line, VirtualLan.Running command) throws IOException, InterruptedException {
        command.process().getOutputStream().close();
        assertThat(command.process().waitFor(PATIENCE_MS, TimeUnit.MILLISECONDS))
                .as("'%s' ends", line)
                .isTrue();
        Ended ended = command.ended();
        String printed = "Desk " + desk + "$ " + line + " (exit code " + ended.exitCode() + ")\n" + text(ended);
        if (!printed.equals(lastPrinted)) {
            System.out.println(printed);
        }
        lastPrinted = printed;
        return ended;
    }

    static String text(Ended ended) {
        return ended.out() + ended.err();
    }

    /** Runs a command that must succeed, and returns all that it has printed. */
    String succeed(int desk, String line) throws IOException, InterruptedException {
        Ended ended = run(desk, line);
        assertThat(ended.exitCode()).as("%s: %s", line, text(ended)).isZero();
        return text(ended);
    }

    /** Runs a command that must fail, and returns all that it has printed. */
    String fail(int desk, String line) throws IOException, InterruptedException {
        Ended ended = run(desk, line);
        assertThat(ended.exitCode()).as("%s: %s", line, text(ended)).isNotZero();
        return text(ended);
    }

    /** Runs the subcommand of {@code event} that the advice quotes, and confirms its question. */
    String follow(int desk, String advice, String subcommand) throws IOException, InterruptedException {
        Matcher quoted =
                Pattern.compile("'gavel-node (event " + subcommand + " [^']+)'").matcher(advice);
        assertThat(quoted.find())
                .as("'event %s' is advised in: %s", subcommand, advice)
                .isTrue();
        return succeed(desk, quoted.group(1) + (subcommand.equals("continue") ? " --yes" : ""));
    }

    /** Repeats {@code event status} until it prints all of these texts, and returns that output. */
    String awaitStatus(int desk, String... texts) throws IOException, InterruptedException {
        return await(desk, "event status Fair", texts);
    }

    /** Repeats a command until it prints all of these texts, and returns that output. */
    String await(int desk, String line, String... texts) {
        return Eventually.RARELY.sees(
                "'" + line + "' on Desk " + desk + " prints " + List.of(texts),
                () -> text(run(desk, line)),
                shown -> Stream.of(texts).allMatch(shown::contains));
    }

    void stop(int... desks) throws IOException, InterruptedException {
        succeedTogether("event stop Fair", desks);
    }

    void resume(int... desks) throws IOException, InterruptedException {
        succeedTogether("event resume Fair", desks);
    }

    private void succeedTogether(String line, int... desks) throws IOException, InterruptedException {
        List<VirtualLan.Running> commands = new ArrayList<>();
        for (int desk : desks) {
            commands.add(lan.start(desk, List.of(), line));
        }
        for (int i = 0; i < desks.length; i++) {
            Ended ended = finish(desks[i], line, commands.get(i));
            assertThat(ended.exitCode()).as("%s: %s", line, text(ended)).isZero();
        }
    }

    /** Returns the command with which a new guest bids on the lamp. */
    String bidCommand(int amount) {
        return "bid lamp-1 " + amount + " --as guest" + ++bidders + " --event Fair";
    }

    void bid(int desk, int amount) throws IOException, InterruptedException {
        succeed(desk, bidCommand(amount));
    }

    /** Gives a guest the paddle 47, and charges 10.00 for the raffle. */
    void charge(int desk) throws IOException, InterruptedException {
        succeed(desk, "guests 47 Noa --event Fair");
        succeed(desk, "charge 47 10 Raffle --event Fair");
    }

    /** Requires that the lamp has this price, and that the event takes a higher bid. */
    void assertContinuesFrom(int desk, int amount) throws IOException, InterruptedException {
        await(desk, "status --event Fair", amount + ".00");
        bid(desk, amount + 50);
    }

    /** Copies a folder whole, in place of whatever the target was. */
    static void copy(Path from, Path to) throws IOException {
        delete(to);
        Files.createDirectories(to.getParent());
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Prints each service's log, and ends all programs. */
    @Override
    public void close() throws IOException {
        try (lan) {
            for (int desk = 1; folderInMachine != null && desk <= MACHINES; desk++) {
                Path log = folder(desk).resolve("service.log");
                if (Files.exists(log)) {
                    System.out.println("The log of Desk " + desk + ":\n" + Files.readString(log));
                }
            }
        }
    }
}
