package org.gavel.node.cli.verification;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.system.SystemText;
import org.gavel.node.text.Spelling;
import org.gavel.node.tools.demo.Ink;
import org.gavel.node.verification.mutation.BrokenRule;
import org.gavel.node.verification.mutation.RuleFinding;
import org.gavel.node.verification.mutation.RuleSearch;
import org.gavel.node.verification.mutation.ScenarioResult;
import org.gavel.protocol.web.Computer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Runs a mutation test: shows what goes wrong in a simulation when one rule of the protocol is removed. */
@Command(
        name = "break-rule",
        description = {
            "Runs a mutation test: removes one rule of the protocol in a simulation, and searches for a scenario that fails without it.",
            "Lists the rules if none is named. Real nodes are never affected."
        },
        footer = {
            "",
            "Examples:",
            "  gavel-node break-rule",
            "  gavel-node break-rule commit-at-one-of-three",
            "  gavel-node break-rule no-epochs --record lost.jsonl",
            "  gavel-desktop --replay lost.jsonl"
        })
public final class BreakRuleCommand implements Callable<Integer> {
    @Parameters(paramLabel = "RULE", arity = "0..1", description = "the rule to remove")
    String name;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "run the scenario with this seed instead of searching for one")
    Long seed;

    @Option(names = "--keep", description = "keep the rule, to show how the same scenario should go")
    boolean keep;

    @Option(
            names = "--record",
            paramLabel = "FILE",
            description = "save a recording of the scenario, for 'gavel-desktop --replay FILE'")
    Path record;

    @ParentCommand
    CommandContext context;

    @Override
    public Integer call() {
        if (name == null) {
            if (seed != null || keep || record != null) {
                throw CliException.usage("name the rule to break; 'gavel-node break-rule' lists them");
            }
            list();
            return ExitCode.DONE;
        }
        BrokenRule rule = rule();
        write(List.of()); // fails before the search if the file cannot be written
        if (seed == null && context.interactive()) {
            context.lines()
                    .err("searching for a scenario that fails with '" + rule.name() + "'; this can take a minute");
        }
        RuleSearch search = new RuleSearch(rule, scenario -> {});
        RuleFinding found = seed == null ? search.search() : search.repeat(seed);
        print(rule, found);
        write((keep ? found.sound() : found.broken()).recording());
        return found.broken().isWrong() ? ExitCode.DONE : ExitCode.REFUSED;
    }

    private void list() {
        List<BrokenRule> rules = BrokenRule.all();
        int width = rules.stream().mapToInt(r -> r.name().length()).max().orElse(0);
        rules.forEach(rule ->
                context.lines().out(rule.name() + " ".repeat(width - rule.name().length() + 2) + rule.instead()));
        context.lines().out("");
        context.lines().out("'gavel-node break-rule RULE' shows what goes wrong without that rule.");
    }

    private BrokenRule rule() {
        List<String> names = BrokenRule.all().stream().map(BrokenRule::name).toList();
        List<String> matches = names.stream()
                .filter(n -> n.startsWith(name.toLowerCase(Locale.ROOT)))
                .toList();
        return BrokenRule.named(matches.size() == 1 ? matches.get(0) : name)
                .orElseThrow(() -> CliException.usage("there is no rule '" + name + "' to break"
                        + Spelling.nearest(name, names)
                                .map(n -> "; did you mean '" + n + "'?")
                                .orElse("; 'gavel-node break-rule' lists them")));
    }

    private void print(BrokenRule rule, RuleFinding found) {
        Ink ink = new Ink(context.interactive(), context.environment(), Computer.Platform.current());
        context.lines().out("The rule: " + rule.rule());
        if (!keep) {
            context.lines().out("Broken:   " + rule.instead());
        }
        context.lines().out("");
        ScenarioResult result = keep ? found.sound() : found.broken();
        result.steps().forEach(step -> context.lines().out("  " + step));
        context.lines().out("");
        context.lines().out(result.isWrong() ? ink.bad(result.end()) : result.end());
        if (result.isWrong()) {
            context.lines().out(rule.why());
            context.lines().out("");
            context.lines().out(found.control() + " '--seed " + found.seed() + " --keep' shows this one.");
        } else if (!found.broken().isWrong()) {
            context.lines()
                    .out(
                            seed == null
                                    ? "Nothing went wrong without the rule in " + found.tried() + " scenarios."
                                    : "Nothing goes wrong without the rule in this scenario. Omit --seed to search for one that fails.");
        }
    }

    private void write(List<String> lines) {
        if (record == null) {
            return;
        }
        try {
            Files.write(record, lines);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the recording " + SystemText.name(record) + " cannot be written (" + FileTrouble.reason(e) + ")",
                    e);
        }
    }
}
