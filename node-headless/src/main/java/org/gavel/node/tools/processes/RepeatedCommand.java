package org.gavel.node.tools.processes;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.node.text.SystemText;

/**
 * Starts a machine's node by repeating the user's {@code node} command with the node's number. The new process inherits
 * the environment and Java's options, so it reads the same settings.
 *
 * @param options the arguments after {@code node}, as the user typed them
 * @param input a line for each node's standard input, or null for none
 * @param defaultFlags Java's options for each node, unless the user has tuned Java
 */
public record RepeatedCommand(List<String> options, String input, List<String> defaultFlags)
        implements NodeSupervisor.Launcher {
    /** This hidden option tells a node which of its machine's nodes it is. */
    public static final String NUMBER_OPTION = "--node-number";

    /** Java cannot pass non-ASCII arguments without a locale, or quotation marks on Windows, so they are encoded. */
    private static final Pattern ENCODED = Pattern.compile("[^ -~]+|[%+\"]");

    @Override
    public Process start(int number, boolean restart) throws IOException {
        List<String> flags = new ArrayList<>(OwnProgram.commandLineFlags());
        flags.addAll(JvmFlags.unlessTuned(OwnProgram.machineFlags(), defaultFlags));
        Process process = OwnProgram.process(OwnProgram.current().command(flags, arguments(number, restart)))
                .start();
        if (input != null) {
            OutputStream in = process.getOutputStream();
            in.write((input + "\n").getBytes(StandardCharsets.ISO_8859_1));
            in.flush();
        }
        return process;
    }

    /** Leaves {@code --moved} out of a restart, because it turns the check for copied data folders off. */
    List<String> arguments(int number, boolean restart) {
        Stream<String> repeated = options.stream()
                .filter(option -> !restart || !option.equalsIgnoreCase("--moved"))
                .map(option -> ENCODED.matcher(option)
                        .replaceAll(match -> URLEncoder.encode(match.group(), StandardCharsets.UTF_8)));
        return Stream.concat(Stream.of("node", NUMBER_OPTION + "=" + number), repeated)
                .toList();
    }

    /** Restores the arguments of a process that this class started, or else those that the user typed. */
    public static String[] decode(String... arguments) {
        if (arguments.length < 2 || !arguments[1].startsWith(NUMBER_OPTION + "=")) {
            return SystemText.arguments(arguments);
        }
        return Stream.of(arguments)
                .map(argument -> URLDecoder.decode(argument, StandardCharsets.UTF_8))
                .toArray(String[]::new);
    }
}
