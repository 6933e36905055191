package org.gavel.node.cli.admin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Callable;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.node.credentials.Passphrases;
import org.gavel.node.credentials.PersonalKeyFile;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.files.SavedText;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.seal.Operators.Operator;
import org.gavel.protocol.text.Names;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(
        name = "operator",
        description = {
            "Makes you an operator of a secured cluster. Such a cluster then accepts faults, forget, recover, release, move-name, erase-names and clerk commands only from operators, and from the clerks whom they admit.",
            "Your private key is created when first needed and stays on this machine. The public key is added to the passphrase file. Start or restart every node with that file."
        },
        footer = {
            "",
            "Examples:",
            "  gavel-node operator --passphrase-file passphrase.txt",
            "  gavel-node operator --as anna"
        })
public final class OperatorCommand implements Callable<Integer> {
    @ParentCommand
    CommandContext context;

    @Spec
    CommandSpec spec;

    private String name = IdentityFile.defaultName();

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "the cluster's passphrase file; without this option, the line to add to that file is printed")
    Path passphraseFile;

    @Option(
            names = "--as",
            paramLabel = "NAME",
            description = "your name in the record of operator commands (default: your user name)")
    void as(String typed) {
        try {
            name = Names.parse(typed);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--as: " + e.getMessage(), e);
        }
    }

    @Override
    public Integer call() {
        Operator operator = new Operator(
                name.replace(' ', '-'),
                PersonalKeyFile.of(context.environment()).required().open());
        if (passphraseFile == null) {
            context.lines().out(operator.toString());
            return ExitCode.DONE;
        }
        try {
            boolean known = Passphrases.read(passphraseFile).operators().stream()
                    .anyMatch(one -> one.key().equals(operator.key()));
            if (!known) {
                Files.writeString(
                        passphraseFile,
                        System.lineSeparator() + operator + System.lineSeparator(),
                        SavedText.charsetOf(passphraseFile),
                        StandardOpenOption.APPEND);
            }
            context.lines()
                    .out(
                            operator.name() + " is an operator of the cluster whose passphrase is in "
                                    + SystemText.name(passphraseFile) + (known ? ", as before" : "")
                                    + ". Copy this file to every machine before its node starts. If the cluster is running, restart every node with it.");
            return ExitCode.DONE;
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    SystemText.name(passphraseFile) + " cannot be written (" + FileTrouble.reason(e) + ")",
                    e);
        }
    }
}
