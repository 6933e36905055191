package org.gavel.node.cli.command;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.gavel.node.cli.options.ClientOptions;
import org.gavel.node.cli.options.ClusterOptions;
import org.gavel.node.cli.output.ClippedErrors;
import org.gavel.node.cli.output.Lines;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConsoleAccess;
import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;

/**
 * What commands need of the world around them, so that tests and the shell can stand in their own. To picocli it is the program, whose commands get it as their
 * parent.
 *
 * @param lines       where lines go
 * @param in          standard input
 * @param interactive true if a person sits at the terminal and can be asked
 * @param environment of the process
 * @param opener      how to reach the auction house
 * @param shell       the shell in which the command runs, or null: one shot
 * @param byHand      whether that person typed this very command, and not a script of theirs
 */
@Command(name = "gavel-node", scope = ScopeType.INHERIT, mixinStandardHelpOptions = true, versionProvider = ProgramVersion.class,
        synopsisSubcommandLabel = "COMMAND", usageHelpAutoWidth = true, sortOptions = false, abbreviateSynopsis = true)
public record CommandContext(Lines lines, InputStream in, boolean interactive, Map<String, String> environment, Opener opener, ShellSession shell, BooleanSupplier byHand) {
    public CommandContext {
        lines = new ClippedErrors(lines);
    }

    /** Opens a connection to the auction house. */
    public interface Opener {
        AuctionHouse open(ClientOptions options);

        /** Opens a console for the faults of that cluster. */
        default ConsoleAccess console(ClusterOptions where, InputStream in, long timeoutMs) throws IOException {
            return ConsoleAccess.open(Surroundings.bind(where), where.port(), where.peers(), where.cluster(), where.admission(in), timeoutMs);
        }
    }

    public CommandContext within(ShellSession itsShell, Lines itsLines, Opener itsOpener) {
        return new CommandContext(itsLines, in, interactive, environment, itsOpener, itsShell, byHand);
    }
}
