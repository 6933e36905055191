package org.gavel.node.cli.verification;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.files.LineLimit;
import org.gavel.node.files.PrivateFiles;
import org.gavel.node.files.SavedText;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.system.SystemText;
import org.gavel.node.verification.linearizability.AuctionVerdict;
import org.gavel.node.verification.linearizability.BarDrawing;
import org.gavel.node.verification.linearizability.HistoryChecker;
import org.gavel.node.verification.linearizability.HistoryFormatException;
import org.gavel.node.verification.linearizability.HistorySource;
import org.gavel.node.verification.linearizability.SvgDrawing;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(name = "check-history", description = {"Checks a recorded history for linearizability: is there one order of all operations that explains every answer?",
        "Exits with 0 if there is one for every auction, and with 4 if there is none or the search gave up. See docs/reference/history-checker.md."},
        footer = {"", "Examples:", "  gavel-node demo --history demo.jsonl", "  gavel-node check-history demo.jsonl",
            "  gavel-node check-history mine.jsonl --draw mine.svg", "  gavel-node check-history ana.jsonl bo.jsonl"})
public final class CheckHistoryCommand implements Callable<Integer> {
    /** The longest line is a call with all lots of a sale, which may take 1,200 kB. */
    private static final int LINE_CHARS_MAX = 2_000_000;

    @Spec
    CommandSpec spec;

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "a history written by --history or by your own auction program; several files are merged by their timestamps")
    List<Path> files;

    @Option(names = "--budget", paramLabel = "N", defaultValue = "" + HistoryChecker.BUDGET,
            description = "how many search states the checker may store, beyond one per operation, before it gives up (default: ${DEFAULT-VALUE})")
    long budget;

    @Option(names = "--json", description = "print one JSON object for each auction")
    boolean json;

    @Option(names = "--draw", paramLabel = "FILE.svg", description = "draw the first contradiction: operations as bars over time, the impossible one in red")
    Path drawing;

    @ParentCommand
    CommandContext context;

    @Override
    public Integer call() {
        if (budget < 1) {
            throw CliException.usage("--budget must be at least 1, not " + budget);
        }
        List<AuctionVerdict> verdicts = judge();
        if (verdicts.isEmpty()) {
            throw CliException.usage(names() + " contains no auction, so there is nothing to check");
        }
        verdicts.forEach(verdict -> {
            if (json) {
                context.lines().out(ClientCommand.GSON.toJson(toJson(verdict)));
            } else {
                tell(verdict);
            }
        });
        if (!json && verdicts.stream().anyMatch(verdict -> verdict.contradiction() != null)) {
            context.lines().err("a violation also appears if somebody has bid without --history; give the files of all bidders");
        }
        if (drawing != null) {
            draw(verdicts);
        }
        return verdicts.stream().allMatch(AuctionVerdict::isOk) ? ExitCode.DONE : ExitCode.REFUSED;
    }

    private String names() {
        return files.stream().map(SystemText::name).collect(Collectors.joining(", "));
    }

    private List<AuctionVerdict> judge() {
        if (Set.copyOf(files).size() < files.size()) {
            throw CliException.usage("a file is named twice; each of its operations would count twice");
        }
        List<HistorySource> sources = new ArrayList<>();
        try {
            try {
                for (Path file : files) {
                    sources.add(new HistorySource(files.size() == 1 ? "" : SystemText.name(file), LineLimit.of(SavedText.lines(file), LINE_CHARS_MAX)));
                }
                return new HistoryChecker(budget).check(sources, context.lines()::err);
            } finally {
                for (HistorySource source : sources) {
                    source.lines().close();
                }
            }
        } catch (IOException e) {
            // Either the next one could not be opened, or one of all could not be read on.
            String which = sources.size() < files.size() ? SystemText.name(files.get(sources.size())) : names();
            throw new CliException(ExitCode.USAGE, "the history " + which + " cannot be read (" + FileTrouble.reason(e) + ")", e);
        } catch (HistoryFormatException e) {
            throw new CliException(ExitCode.USAGE, (e.source().isEmpty() ? names() : e.source()) + " is not a valid history: " + e.getMessage(), e);
        }
    }

    private void draw(List<AuctionVerdict> verdicts) {
        AuctionVerdict wrong = verdicts.stream().filter(v -> v.contradiction() != null).findFirst().orElse(null);
        if (wrong == null) {
            context.lines().err("there is no contradiction to draw; " + SystemText.name(drawing) + " was not written");
            return;
        }
        try {
            Files.writeString(PrivateFiles.createOrRestrict(drawing), SvgDrawing.of(wrong.auction(), wrong.contradiction()));
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, "the drawing " + SystemText.name(drawing) + " cannot be written (" + FileTrouble.reason(e) + ")", e);
        }
    }

    private void tell(AuctionVerdict v) {
        String counted = v.operations() + (v.operations() == 1 ? " operation, " : " operations, ") + v.unanswered() + " of them without an answer";
        switch (v.verdict()) {
            case OK -> context.lines().out(v.operations() == 0 && v.unchecked().isEmpty() ? v.auction() + ": ok, no request was carried out or answered" : v.auction()
                + ": ok, one order explains every answer" + (v.unchecked().isEmpty() ? "" : " that was checked") + " (" + counted + ")");
            case UNKNOWN -> context.lines().out(v.auction() + ": unknown, which counts as a failure: " + v.sentence() + " (" + counted + ")");
            case VIOLATION -> {
                context.lines().out(v.auction() + ": VIOLATION: " + v.sentence() + " (" + counted + ")");
                context.lines().out("  " + v.contradiction().sentence());
                BarDrawing.lines(v.contradiction()).forEach(line -> context.lines().out("    " + line));
                context.lines().out("  the first " + v.shortestPrefix() + " lines" + (files.size() > 1 ? ", in the order of their times," : "") + " already fail; " + v.stuck().get(0));
                v.stuck().stream().skip(1).forEach(sentence -> context.lines().out("    " + sentence));
                context.lines().out("  " + BarDrawing.LEGEND);
            }
        }
        v.unchecked().forEach(sentence -> context.lines().out("  " + sentence));
    }

    private static JsonObject toJson(AuctionVerdict v) {
        boolean violation = v.verdict() == AuctionVerdict.Verdict.VIOLATION;
        return Json.object("auctionId", v.auction(), "verdict", v.verdict().name().toLowerCase(Locale.ROOT), "operations", v.operations(), "unanswered", v.unanswered(),
            "sentence", v.sentence().isEmpty() ? null : v.sentence(), "shortestPrefix", violation ? v.shortestPrefix() : null, "stuck", violation ? v.stuck() : null,
            "contradiction", violation ? v.contradiction().sentence() : null, "unchecked", v.unchecked().isEmpty() ? null : v.unchecked());
    }
}
