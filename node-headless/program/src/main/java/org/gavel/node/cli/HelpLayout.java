package org.gavel.node.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.cli.options.ClientOptions;
import org.gavel.node.cli.options.ClusterOptions;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lays out the help: commands by task, a command's own options before the shared ones, and unwrapped examples. */
final class HelpLayout {
    private static final String COMMAND_ROW = "  %-15s%s%n";

    private HelpLayout() {}

    /** Applies the layout to the program and to the commands that it already has. */
    static void apply(CommandLine program) {
        Map<String, IHelpSectionRenderer> sections = new LinkedHashMap<>(program.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpLayout::options);
        sections.put(UsageMessageSpec.SECTION_KEY_FOOTER, HelpLayout::footer);
        program.setHelpSectionMap(sections);
        program.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        program.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpLayout::commands);
    }

    private static String commands(Help help) {
        Map<String, Help> unlisted = new LinkedHashMap<>(help.subcommands());
        StringBuilder text = new StringBuilder();
        Subcommand.Topic topic = null;
        for (Subcommand command : Subcommand.values()) {
            if (unlisted.remove(command.word()) == null) {
                continue;
            }
            if (command.topic() != topic) {
                topic = command.topic();
                text.append(String.format(Locale.ROOT, "%n%s:%n", topic.heading()));
            }
            text.append(String.format(Locale.ROOT, COMMAND_ROW, command.word(), command.summary()));
        }
        if (!unlisted.isEmpty()) {
            text.append(help.createHeading("%nIn this shell only:%n")).append(help.commandList(unlisted));
        }
        return text.toString();
    }

    private static String options(Help help) {
        List<OptionSpec> own = new ArrayList<>(help.commandSpec().options());
        own.removeIf(OptionSpec::hidden);
        List<OptionSpec> shared =
                sharedOptions(help.commandSpec()).stream().filter(own::contains).toList();
        own.removeAll(shared);
        if (own.isEmpty() || shared.isEmpty()) {
            return help.optionList();
        }
        // The two lists of options leave out those in groups, which are always a command's own.
        return help.optionListExcludingGroups(own)
                + help.optionListGroupSections()
                + help.createHeading("%nShared options:%n")
                + help.optionListExcludingGroups(shared);
    }

    /** Returns the options that select a cluster, that every client command has, or that ask for help. */
    private static List<OptionSpec> sharedOptions(CommandSpec command) {
        List<OptionSpec> ofMixins = command.mixins().values().stream()
                .filter(mixin ->
                        mixin.userObject() instanceof ClientOptions || mixin.userObject() instanceof ClusterOptions)
                .flatMap(mixin -> mixin.options().stream())
                .toList();
        return command.options().stream()
                .filter(option -> ofMixins.contains(option) || option.usageHelp() || option.versionHelp())
                .toList();
    }

    /** An example that was wrapped could not be pasted, so an indented line stays whole. */
    private static String footer(Help help) {
        UsageMessageSpec usage = help.commandSpec().usageMessage();
        return Stream.of(usage.footer())
                .map(line -> line.startsWith("  ")
                        ? String.format(Locale.ROOT, line + "%n")
                        : help.createHeading(line + "%n"))
                .collect(Collectors.joining());
    }
}
