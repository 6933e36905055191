package org.gavel.node.cli.admin;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.gavel.node.catalogue.postgres.DatabaseUrl;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.output.TerminalColumns;
import org.gavel.node.options.ExitCode;
import org.gavel.node.options.Settings;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "config",
        description = {
            "Shows the settings that apply when an option is not on the command line, and where each comes from.",
            "Settings come from environment variables such as GAVEL_CLUSTER, then from a file with lines such as 'cluster = hall'."
        },
        footer = {
            "",
            "Examples:",
            "  gavel-node config",
            "  gavel-node config --config hall.conf",
            "  GAVEL_CLUSTER=hall gavel-node status"
        })
public final class ConfigCommand implements Callable<Integer> {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "show the settings that apply with this settings file")
    String file;

    @Option(names = "--json", description = "print one JSON object for each option")
    boolean json;

    @ParentCommand
    CommandContext context;

    @Override
    public Integer call() {
        Settings settings = new Settings(
                context.environment(),
                Computer.Platform.current(),
                SystemText.home(),
                file == null ? new String[0] : new String[] {"--config", file});
        Map<String, OptionSpec> options = options();
        List<List<String>> rows = new ArrayList<>(List.of(List.of("OPTION", "VALUE", "FROM")));
        options.forEach((name, option) -> {
            Settings.Given given = settings.given(option);
            String value = given != null
                    ? DatabaseUrl.withoutPassword(given.value())
                    : option.defaultValue() == null ? "" : option.defaultValue();
            if (json && given != null) {
                context.lines()
                        .out(ClientCommand.GSON.toJson(
                                Json.object("option", name, "value", value, "from", given.from())));
            } else if (!json && !value.isEmpty()) {
                rows.add(List.of(name, value, given == null ? "default" : given.from()));
            }
        });
        if (!json) {
            TerminalColumns.alignedWhole(rows).forEach(context.lines()::out);
        }
        settings.all().forEach((name, given) -> {
            if (!options.containsKey(name)) {
                context.lines().err(Settings.unknown(name, given, options.keySet()));
            }
        });
        return ExitCode.DONE;
    }

    /** Returns the node and client options that can be settings, by name. */
    public static Map<String, OptionSpec> options() {
        Map<String, OptionSpec> options = new LinkedHashMap<>();
        Stream.of(new NodeCommand(), new StatusCommand())
                .flatMap(command -> new CommandLine(command).getCommandSpec().options().stream())
                .filter(option -> !option.hidden() && !Settings.isForOnce(option))
                .forEach(option -> options.putIfAbsent(Settings.name(option), option));
        return options;
    }
}
