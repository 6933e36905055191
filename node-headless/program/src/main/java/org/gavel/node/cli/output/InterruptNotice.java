package org.gavel.node.cli.output;

import java.util.function.Supplier;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;

/** Tells the user the state of a request when Ctrl-C or SIGTERM interrupts the wait for its answer. */
public final class InterruptNotice {
    private InterruptNotice() {}

    /** Runs the wait, and prints the message if the process is interrupted, or in the shell only the wait. */
    public static <T> T during(Supplier<T> wait, Lines lines, Supplier<String> message) {
        Thread hook = new Thread(() -> lines.err(message.get()), "interrupt-notice");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return wait.get();
        } catch (CliException e) {
            throw e.exitCode() == ExitCode.INTERRUPTED ? new CliException(ExitCode.INTERRUPTED, message.get(), e) : e;
        } finally {
            removeHook(hook);
        }
    }

    private static void removeHook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            return; // the process is already exiting, and the hook prints the message
        }
    }

    public static String ofParticipant(String auction) {
        return "you are still a participant in " + auction + ", and your bids remain valid; 'join " + auction
                + "' follows it again, 'leave " + auction + "' leaves it";
    }
}
