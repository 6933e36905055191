package org.gavel.node.options;

import java.nio.file.Files;
import java.util.OptionalInt;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.web.Computer;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** Lets the desktop app read its options as the commands do: with the same settings, formats and messages. */
public final class SharedOptions {
    private SharedOptions() {}

    /**
     * Fills an object that has picocli's annotations from the arguments and this machine's settings.
     *
     * @param check throws a {@link ParameterException} if the options contradict each other
     * @return the exit code if the help or a mistake was printed, so that the program must end
     */
    public static OptionalInt parse(Object options, Runnable check, String program, String[] args) {
        CommandLine line = new CommandLine(options);
        VerbatimArguments.apply(line);
        Mistakes.nameNumbersPlainly(line);
        Mistakes.nameFiles(line);
        try {
            Mistakes.refuseLostCharacters(args);
            Settings settings = new Settings(SystemText.environment(), Computer.Platform.current(), SystemText.home());
            line.setDefaultValueProvider(VerbatimArguments.of(option -> setting(settings, option)));
            if (CommandLine.printHelpIfRequested(line.parseArgs(args))) {
                return OptionalInt.of(0);
            }
            check.run();
            return OptionalInt.empty();
        } catch (ParameterException e) {
            System.err.println(Mistakes.sentence(e) + "; run '" + program + " --help' for usage");
            return OptionalInt.of(ExitCode.USAGE);
        } catch (CliException e) {
            System.err.println(e.getMessage());
            return OptionalInt.of(e.exitCode());
        }
    }

    /** Ignores a passphrase file that only the machine's service may read, so that the app asks for the passphrase. */
    public static String setting(Settings settings, ArgSpec argument) {
        String value = settings.defaultValue(argument);
        boolean passphrase =
                argument instanceof OptionSpec option && option.longestName().equals("--passphrase-file");
        return value != null && passphrase && !Files.isReadable(SystemText.path(value)) ? null : value;
    }

    /**
     * Reads the address of a peer, with or without a port.
     *
     * @throws TypeConversionException with a message that names the mistake
     */
    public static Address peer(String text) {
        return new PeerConverter().convert(text);
    }
}
