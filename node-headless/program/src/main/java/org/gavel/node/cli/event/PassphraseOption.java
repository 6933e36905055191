package org.gavel.node.cli.event;

import java.nio.file.Path;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.options.StandardInput;
import org.gavel.node.credentials.Passphrases;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.seal.Phrase;
import picocli.CommandLine.Option;

/** Reads the passphrase of an event that this computer does not know yet. */
final class PassphraseOption {
    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "file with the event's passphrase; - reads it from standard input (default: ask)")
    Path file;

    /** Returns the passphrase in the file, or else asks for that of {@code whose}. */
    Phrase read(CommandContext context, String whose) {
        if (file == null && !Question.isWelcome(context)) {
            throw CliException.usage("give the event's passphrase with --passphrase-file FILE");
        }
        try {
            if (file == null) {
                return Passphrases.parse(Question.secret(context, "Enter the passphrase of " + whose + ":"));
            }
            return file.toString().equals("-")
                    ? Passphrases.parse(StandardInput.readSavedLine(context.in()))
                    : Passphrases.read(file).phrase();
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
    }
}
