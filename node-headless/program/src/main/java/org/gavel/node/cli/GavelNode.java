package org.gavel.node.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import org.gavel.node.catalogue.postgres.DatabaseUrl;
import org.gavel.node.cli.admin.ConfigCommand;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.command.HeadStart;
import org.gavel.node.cli.command.ShellSyntax;
import org.gavel.node.cli.command.Surroundings;
import org.gavel.node.cli.event.EventCommands;
import org.gavel.node.cli.options.ClientOptions;
import org.gavel.node.cli.output.StandardStream;
import org.gavel.node.cli.shell.QuitCommand;
import org.gavel.node.cli.shell.Shell;
import org.gavel.node.cli.shell.WaitCommand;
import org.gavel.node.credentials.AccountFolders;
import org.gavel.node.credentials.IdentityException;
import org.gavel.node.event.EventException;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.options.Mistakes;
import org.gavel.node.options.Settings;
import org.gavel.node.options.VerbatimArguments;
import org.gavel.node.runtime.cache.CachedCommand;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.launcher.ProgramInMemory;
import org.gavel.node.runtime.launcher.QuickStart;
import org.gavel.node.runtime.supervisor.NodeFailedException;
import org.gavel.node.system.NativePaths;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.NoClusterException;
import org.gavel.protocol.ledger.LedgerException;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.web.Computer;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The program: a server node, and the auction house's client in a terminal. */
public final class GavelNode {
    private static final String NAME = "gavel-node";
    private static final String DESCRIPTION = "A fault-tolerant auction house for the machines of a LAN.";

    /** First words by which people look for help and version, for other programs have them. */
    private static final Map<String, String> OTHER_WORDS = Map.of("version", "--version", "-version", "--version", "-help", "--help", "-?", "--help", "/?", "--help", "?", "--help");

    /** How the names of the jar's entries begin that any run needs: our own, then the libraries'. */
    private static final List<String> NEEDED = List.of("org/gavel/protocol/", "org/gavel/node/", "META-INF/", "ch/qos/logback/", "org/slf4j/", "com/google/", "picocli/", "org/jline/utils/Levenshtein");
    private static final List<String> NEEDED_BY_CLIENTS = List.of("org/jline/", "org/HdrHistogram/", "org/apache/commons/", "org/dhatim/", "com/fasterxml/", "org/codehaus/", "com/github/rzymek/", "net/coobird/", "io/nayuki/");
    /** A node keeps these libraries in memory only if it has the option that uses them. */
    private static final Map<String, String> NEEDED_BY_OPTION = Map.of("catalogue", "org/postgresql/", "web", "org/eclipse/jetty/");

    private GavelNode() { }

    public static void main(String[] args) {
        QuickStart.configure();
        NativePaths.configure();
        RunLength length = RunLength.of(meant(args));
        if (length != RunLength.LONG) {
            OptionalInt exitCode = runCached(args, length);
            if (exitCode.isPresent()) {
                System.exit(exitCode.getAsInt());
            }
        }
        if (length.isMomentary() || !ProgramInMemory.run(GavelNode.class, args, () -> neededEntries(args))) {
            if (length.isClient()) {
                new HeadStart(Subcommand.named(meant(args)) == Subcommand.BID).start();
            }
            StandardStream.install();
            if (length == RunLength.SHELL) {
                LoggerFactory.getILoggerFactory(); // This opens the jar by its name, and a cached one may be deleted later.
            }
            CommandContext context = Surroundings.ofProcess();
            AccountFolders.settingsWarning(context.environment(), Computer.Platform.current()).ifPresent(context.lines()::err);
            System.exit(run(context, JvmLauncher.arguments(args)));
        }
    }

    private static OptionalInt runCached(String[] args, RunLength length) {
        List<Path> settings;
        try {
            settings = Settings.files(SystemText.environment(), Computer.Platform.current(), SystemText.home(), args);
        } catch (InvalidPathException e) {
            settings = List.of(); // Windows has lost a letter of the name, which the run itself restores.
        }
        return CachedCommand.run(args, settings, length.use());
    }

    /** Of the jar, which may be the window's with all that this needs. A node, of which many run on one machine, keeps no prompt and no statistics in memory. */
    private static List<String> neededEntries(String... args) {
        List<String> needed = new ArrayList<>(NEEDED);
        if (isNode(args)) {
            NEEDED_BY_OPTION.keySet().stream().filter(option -> hasOption(option, args)).map(NEEDED_BY_OPTION::get).forEach(needed::add);
        } else if (args.length < 2 || !args[0].equals("event") || !args[1].equals("run")) {
            needed.addAll(NEEDED_BY_CLIENTS);
        }
        return needed;
    }

    /** Returns whether a node has the option, from its command line or its settings. */
    private static boolean hasOption(String name, String... args) {
        try {
            return Arrays.stream(args).anyMatch(word -> word.matches("(?i)--" + name + "(=.*)?"))
                    || new Settings(System.getenv(), Computer.Platform.current(), SystemText.home(), args).all().containsKey(name);
        } catch (CliException e) {
            return false; // the run itself reports the unusable settings
        }
    }

    /** @return the exit code */
    static int run(CommandContext context, String... args) {
        try {
            Mistakes.refuseLostCharacters(args);
            Settings settings = new Settings(context.environment(), Computer.Platform.current(), SystemText.home(), args);
            settings.refuseUnknown(() -> ConfigCommand.options().keySet());
            String[] words = meant(args);
            return assemble(context, NAME, create(Subcommand.neededFor(words), context), settings).execute(words);
        } catch (CliException e) {
            context.lines().err(e.getMessage()); // an argument or a file of settings that cannot be used
            return e.exitCode();
        }
    }

    /** The same command line, the first word replaced where another one is usual. In the shell people repeat examples whole, with the program's name. */
    static String[] meant(String... words) {
        String[] meant = Arrays.copyOfRange(words, words.length > 1 && words[0].equals(NAME) ? 1 : 0, words.length);
        if (meant.length > 0) {
            meant[0] = OTHER_WORDS.getOrDefault(meant[0].toLowerCase(Locale.ROOT), meant[0]);
        }
        return meant;
    }

    private static boolean isNode(String... args) {
        return args.length > 0 && args[0].equals("node");
    }

    private static List<Object> create(List<Subcommand> commands, CommandContext context) {
        return commands.stream().map(command -> command.create(context)).toList();
    }

    /** The client's words, without the program's name. */
    private static CommandLine shellCommandLine(CommandContext context, ClientOptions outer) {
        List<Object> words = new ArrayList<>(create(Subcommand.inShell(), context));
        words.addAll(List.of(new WaitCommand(), new QuitCommand(), new HelpCommand()));
        CommandLine line = assemble(context, "", words, null);
        line.getCommandSpec().usageMessage().synopsisHeading("").customSynopsis("These are the shell's commands; 'help COMMAND' explains one.").description("");
        useShellConnection(line, outer);
        return line;
    }

    /** Makes the client commands at every depth act as the shell's user, and hides their connection options. */
    private static void useShellConnection(CommandLine line, ClientOptions outer) {
        for (CommandLine word : line.getSubcommands().values()) {
            useShellConnection(word, outer);
            if (word.getCommand() instanceof ClientCommand) {
                Shell.FIXED.forEach(option -> hide(word.getCommandSpec(), option));
                word.setDefaultValueProvider(VerbatimArguments.of(argument -> argument.isOption() && ((OptionSpec) argument).longestName().equals("--as") ? outer.as() : null));
            }
        }
    }

    /** From the help alone. */
    private static void hide(CommandSpec command, String option) {
        OptionSpec shown = command.findOption(option);
        command.remove(shown);
        command.addOption(OptionSpec.builder(shown).hidden(true).build());
    }

    /** @param settings what holds without being typed; null: nothing */
    private static CommandLine assemble(CommandContext context, String name, List<Object> commands, Settings settings) {
        CommandLine line = new CommandLine(context);
        line.getCommandSpec().usageMessage().description(DESCRIPTION);
        commands.forEach(line::addSubcommand);
        line.setCommandName(name);
        HelpLayout.apply(line);
        // On Windows, picocli takes the variable TERM for a terminal even if the output is redirected.
        line.setColorScheme(CommandLine.Help.defaultColorScheme(context.interactive() ? Ansi.AUTO : Ansi.OFF));
        line.setSubcommandsCaseInsensitive(true);
        line.setOptionsCaseInsensitive(true);
        line.setCaseInsensitiveEnumValuesAllowed(true);
        VerbatimArguments.apply(line);
        Mistakes.nameNumbersPlainly(line);
        Mistakes.nameFiles(line);
        line.setOut(writer(context.lines()::out));
        line.setErr(writer(context.lines()::err));
        if (settings != null) {
            line.setDefaultValueProvider(VerbatimArguments.of(settings));
        }
        line.setParameterExceptionHandler((mistake, args) -> onMistake(context, mistake, settings));
        line.setExecutionExceptionHandler((failure, itself, parsed) -> {
            int exitCode = onFailure(context, failure, parsed);
            OptionSpec event = itself.getCommandSpec().findOption("--event");
            if (settings != null && failure instanceof NoClusterException && event != null) {
                EventCommands.advice(context, event.getValue()).ifPresent(context.lines()::err);
            }
            return exitCode;
        });
        return line;
    }

    private static int onMistake(CommandContext context, ParameterException mistake, Settings settings) {
        String command = mistake.getCommandLine().getCommandSpec().qualifiedName().strip();
        String help = context.shell() == null ? "'" + command + " --help' shows the usage" : "'help' lists the commands";
        Settings.Given given = settings == null || mistake.getArgSpec() == null || mistake.getCommandLine().getParseResult() != null
            && mistake.getCommandLine().getParseResult().matchedArgs().contains(mistake.getArgSpec()) ? null : settings.given(mistake.getArgSpec());
        context.lines().err(DatabaseUrl.withoutPassword(Mistakes.sentence(mistake)) + (given == null ? "; " + help : ", set by " + given.from() + "; 'gavel-node config' shows the settings"));
        return ExitCode.USAGE;
    }

    private static int onFailure(CommandContext context, Exception failure, ParseResult parsed) {
        if (failure instanceof EventException ofEvent) {
            context.lines().err(failure.getMessage());
            return EventCommands.exitCode(ofEvent);
        }
        if (failure instanceof LedgerException refusal) {
            context.lines().err(PlainText.line(failure.getMessage()));
            return refusal.kind() == LedgerException.Kind.WRONG_CURRENCY ? ExitCode.USAGE : ExitCode.REFUSED;
        }
        if (failure instanceof ClientException || failure instanceof CliException || failure instanceof IdentityException
                || failure instanceof NodeFailedException) {
            context.lines().err(failure.getMessage());
        } else {
            LoggerFactory.getLogger(GavelNode.class).debug("{} failed", parsed.commandSpec().name(), failure);
            context.lines().err("something unexpected went wrong (" + failure.getClass().getSimpleName() + ": " + failure.getMessage() + "); please report it");
        }
        return failure instanceof ClientException known ? known.exitCode() : failure instanceof CliException known ? known.exitCode()
                : failure instanceof IdentityException ? ExitCode.USAGE : ExitCode.UNEXPECTED;
    }

    /** Picocli writes whole texts: they go out line by line. */
    private static PrintWriter writer(java.util.function.Consumer<String> lines) {
        StringWriter buffer = new StringWriter();
        return new PrintWriter(buffer) {
            @Override
            public void flush() {
                String text = buffer.toString();
                buffer.getBuffer().setLength(0);
                text.lines().forEach(lines);
            }
        };
    }

    static final class Syntax implements ShellSyntax {
        @Override
        public CommandLine commands(CommandContext context, ClientOptions shellOptions) {
            return shellCommandLine(context, shellOptions);
        }

        @Override
        public String[] normalize(String... arguments) {
            return meant(arguments);
        }
    }
}
