package org.gavel.node.runtime.supervisor;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;

/**
 * Starts a machine's node by repeating the user's {@code node} command with the node's number. The new process inherits
 * the environment and Java's options, so it reads the same settings.
 *
 * @param options the arguments after {@code node}, as the user typed them
 * @param input the passphrase, for each node's standard input, or null if the nodes need none or read it themselves
 * @param unattended whether the system has started the command, and not a person
 */
public record RepeatedCommand(List<String> options, String input, boolean unattended) {
    /** This hidden option tells a node which of its machine's nodes it is. */
    public static final String NUMBER_OPTION = "--node-number";
    /** This hidden option tells a node that no person has started it. */
    public static final String UNATTENDED_OPTION = "--unattended";
    /** This hidden option makes a node wait for a line on its standard input before it does anything. */
    public static final String TURN_OPTION = "--await-turn";

    /** This hidden option tells a node that the first line of its standard input is the passphrase. */
    public static final String INPUT_OPTION = "--passphrase-from-supervisor";

    /** Starts a process that waits for its turn. */
    Process start(JvmLauncher launcher, int number, boolean restart) throws IOException {
        List<String> wanted = JvmFlags.forNode(JvmFlags.given());
        return JvmLauncher.start(launcher.process(wanted, arguments(number, restart)), input);
    }

    /** Leaves {@code --moved} out of a restart, because it turns the check for copied data folders off. */
    List<String> arguments(int number, boolean restart) {
        List<String> arguments = new ArrayList<>(List.of("node", NUMBER_OPTION + "=" + number, TURN_OPTION));
        if (input != null) {
            arguments.add(INPUT_OPTION);
        }
        if (restart || unattended) {
            arguments.add(UNATTENDED_OPTION);
        }
        options.stream()
                .filter(option -> !(restart && option.equalsIgnoreCase("--moved")) && !option.equals(UNATTENDED_OPTION))
                .forEach(arguments::add);
        return arguments;
    }
}
