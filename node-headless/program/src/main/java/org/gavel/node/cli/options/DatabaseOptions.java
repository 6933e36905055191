package org.gavel.node.cli.options;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.gavel.node.catalogue.postgres.DatabaseUrl;
import org.gavel.node.catalogue.postgres.PostgresConnector;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.files.SavedText;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.system.SystemText;
import picocli.CommandLine.Option;

/** Finds the password of the catalogue's database. */
public final class DatabaseOptions {
    @Option(
            names = "--catalogue-password-file",
            paramLabel = "FILE",
            description = "a file whose first line is the database's password (default: PGPASSWORD, then .pgpass)")
    Path passwordFile;

    /** Checks the URL and reads the password, without connecting. */
    public PostgresConnector database(String url, Map<String, String> environment) {
        DatabaseUrl checked;
        try {
            checked = new DatabaseUrl(url);
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
        String variable = environment.getOrDefault("PGPASSWORD", "");
        return new PostgresConnector(
                checked, passwordFile != null ? readPassword() : variable.isEmpty() ? null : variable);
    }

    private String readPassword() {
        String file = "the password file " + SystemText.name(passwordFile);
        try {
            return SavedText.read(passwordFile)
                    .lines()
                    .findFirst()
                    .filter(line -> !line.isEmpty())
                    .orElseThrow(() -> CliException.usage(file + " has no password in its first line"));
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, file + " cannot be read (" + FileTrouble.reason(e) + ")", e);
        }
    }
}
