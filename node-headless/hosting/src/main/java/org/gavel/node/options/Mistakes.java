package org.gavel.node.options;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.node.catalogue.postgres.DatabaseUrl;
import org.gavel.node.system.SystemText;
import org.gavel.node.text.Clipping;
import org.gavel.node.text.Spelling;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** What a person got wrong on a command line, in words that need no knowledge of Java or of the parser. */
public final class Mistakes {
    private static final Pattern CHOICE = Pattern.compile(":? expected one of \\[(.*)] \\(case-[a-z]+\\) but was '(.*)'");

    private Mistakes() { }

    /** Numbers are refused in plain words, in this line and its commands. */
    public static void nameNumbersPlainly(CommandLine line) {
        whole(line, int.class, Integer::valueOf);
        whole(line, Integer.class, Integer::valueOf);
        whole(line, long.class, Long::valueOf);
        whole(line, Long.class, Long::valueOf);
        number(line, double.class, Double::valueOf, "number");
    }

    private static <N> void whole(CommandLine line, Class<N> type, Function<String, N> reader) {
        number(line, type, reader, "whole number, or is too large");
    }

    private static <N> void number(CommandLine line, Class<N> type, Function<String, N> reader, String kind) {
        line.registerConverter(type, text -> {
            try {
                return reader.apply(text);
            } catch (NumberFormatException e) {
                throw new TypeConversionException("'" + text + "' is not a " + kind);
            }
        });
    }

    /** Files have the names that the system knows. None has an empty one, as of a variable that is not set: that would be the folder one is in. */
    public static void nameFiles(CommandLine line) {
        line.registerConverter(Path.class, name -> {
            if (name.isBlank()) {
                throw new TypeConversionException("the file or folder name is empty; check for a shell variable that is not set");
            }
            return SystemText.path(name);
        });
    }

    /** One sentence without a full stop; what helps is to be added by the caller. */
    public static String sentence(ParameterException mistake) {
        return Clipping.clip(describe(mistake));
    }

    private static String describe(ParameterException mistake) {
        // A misspelt option is unmatched, and what it should have given is missing: the first is the cause. Behind a misspelt command, no option is known.
        boolean wantsCommand = !mistake.getCommandLine().getSubcommands().isEmpty();
        Optional<String> misspelt = mistake.getCommandLine().getUnmatchedArguments().stream().filter(word -> wantsCommand || isOption(word)).findFirst().filter(Mistakes::isOption);
        if (misspelt.isPresent()) {
            return unknownOption(misspelt.get(), mistake.getCommandLine());
        }
        if (mistake instanceof UnmatchedArgumentException unmatched) {
            String word = unmatched.getUnmatched().get(0);
            return wantsCommand ? unknownCommand(word, mistake.getCommandLine()) : "'" + word + "' is an unexpected argument";
        }
        if (mistake instanceof MissingParameterException missing && !missing.getMissing().isEmpty()) {
            ArgSpec first = missing.getMissing().get(0);
            return first instanceof OptionSpec option ? option.longestName() + " must be followed by " + option.paramLabel() : first.paramLabel() + " is missing";
        }
        if (mistake.getCause() instanceof TypeConversionException wrong) {
            String option = mistake.getArgSpec() instanceof OptionSpec spec ? spec.longestName() : "";
            return choice(firstLine(option.isEmpty() || wrong.getMessage().contains(option) ? wrong.getMessage() : option + ": " + wrong.getMessage()));
        }
        if (mistake.getMessage().startsWith("Unknown subcommand '")) {
            return unknownCommand(mistake.getMessage().split("'")[1], mistake.getCommandLine());
        }
        if (mistake.getMessage().startsWith("Missing required subcommand") && mistake.getCommandLine().getParent() != null) {
            return "'" + mistake.getCommandLine().getCommandName() + "' needs a subcommand: " + String.join(" or ", new TreeSet<>(mistake.getCommandLine().getSubcommands().keySet()));
        }
        return mistake.getMessage().startsWith("Missing required subcommand") ? "a command is missing, such as 'node', 'status' or 'demo'" : firstLine(mistake.getMessage());
    }

    /** Words of a fixed set, as people write them. */
    private static String choice(String sentence) {
        Matcher one = CHOICE.matcher(sentence);
        return one.find() ? one.replaceFirst(Matcher.quoteReplacement(" must be " + one.group(1).toLowerCase(Locale.ROOT).replaceFirst(", ([^,]+)$", " or $1") + ", not '" + one.group(2) + "'"))
            : sentence;
    }

    /** Also behind a long dash, which editors make of two hyphens. */
    private static boolean isOption(String word) {
        return word.matches("[-\u2013\u2014\u2212]+\\p{L}.*");
    }

    private static String unknownOption(String word, CommandLine line) {
        String plain = word.replaceFirst("^[-\u2013\u2014\u2212]+", "--").replaceFirst("=.*", "");
        Optional<String> owner = line.getSubcommands().entrySet().stream().filter(command -> command.getValue().getCommandSpec().findOption(plain) != null).map(Map.Entry::getKey).findFirst();
        if (owner.isPresent()) {
            return "'" + plain + "' must come after a command, as in '" + owner.get() + " " + plain + "'";
        }
        List<String> known = line.getCommandSpec().options().stream().filter(option -> !option.hidden()).flatMap(option -> Stream.of(option.names())).toList();
        return "there is no option '" + word + "'" + Spelling.suggestion(plain, known);
    }

    private static String unknownCommand(String word, CommandLine line) {
        String question = Spelling.suggestion(word, line.getSubcommands().keySet());
        return "there is no command '" + word + "'" + (question.isEmpty() ? toDoWith(word, line) : question);
    }

    /** Who names only a thing wants to do something with it. */
    private static String toDoWith(String word, CommandLine line) {
        if (!word.matches("(?i)[a-z0-9][a-z0-9-]*") || !line.getSubcommands().containsKey("bid")) {
            return "";
        }
        boolean auction = word.matches(".*-\\d+");
        return "; for an " + (auction ? "auction" : "item") + " of that name: '" + (auction ? "join " : "start ") + word + "' or 'bid " + word + " AMOUNT'";
    }

    private static String firstLine(String text) {
        int end = text.indexOf('\n');
        String line = end < 0 ? text : text.substring(0, end);
        return line.endsWith(".") ? line.substring(0, line.length() - 1) : line;
    }

    /** Refuses arguments that did not arrive as they were typed, so that no name or title is stored misspelt. */
    public static void refuseLostCharacters(String... arguments) {
        for (String argument : arguments) {
            if (SystemText.hasLostCharacters(argument)) {
                throw CliException.usage("the argument '" + DatabaseUrl.withoutPassword(argument)
                        + "' lost characters on its way to Gavel; enter the command in 'gavel-node client', or put "
                        + "a line such as 'as = NAME' in a UTF-8 file and give that with --config");
            }
        }
    }
}
