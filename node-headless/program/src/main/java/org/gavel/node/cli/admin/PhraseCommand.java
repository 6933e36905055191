package org.gavel.node.cli.admin;

import java.security.SecureRandom;
import java.util.concurrent.Callable;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "phrase",
        description = {
            "Prints a random passphrase of five words. A cluster secured with it encrypts its traffic and admits only nodes and clients that have the passphrase.",
            "Save it in a file, and pass that file to every node, client and desktop app with --passphrase-file."
        },
        footer = {
            "",
            "Examples:",
            "  gavel-node phrase > passphrase.txt",
            "  gavel-node node --bind lan --cluster hall --passphrase-file passphrase.txt",
            "  gavel-node status --bind lan --cluster hall --passphrase-file passphrase.txt"
        })
public final class PhraseCommand implements Callable<Integer> {
    @ParentCommand
    CommandContext context;

    @Option(names = "--json", description = "print one JSON object per line")
    boolean json;

    @Override
    public Integer call() {
        String passphrase = Phrase.draw(new SecureRandom()::nextInt).toString();
        context.lines().makePrivate();
        context.lines().out(json ? ClientCommand.GSON.toJson(Json.object("phrase", passphrase)) : passphrase);
        return ExitCode.DONE;
    }
}
