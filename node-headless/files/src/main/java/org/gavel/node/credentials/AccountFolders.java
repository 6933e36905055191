package org.gavel.node.credentials;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.web.Computer;

/**
 * Warns about settings, identities and keys under the account's home folder that go unused because HOME names another
 * folder. They are not copied, because a private key must not spread unasked. A node's data needs no warning: the node
 * keeps using it (see {@code NodeFolders.orAccounts}).
 */
public final class AccountFolders {
    private AccountFolders() {}

    /** Returns the warning for as long as only the account's home folder has a settings folder. */
    public static Optional<String> settingsWarning(Map<String, String> environment, Computer.Platform platform) {
        Path used = IdentityFile.directory(environment, platform, SystemText.home());
        Path unused = IdentityFile.directory(environment, platform, SystemText.accountHome());
        if (Files.exists(used) || !unused.isAbsolute() || !Files.isDirectory(unused)) {
            return Optional.empty();
        }
        return Optional.of(
                "The settings and identities in " + SystemText.name(unused) + " are not used, because HOME is "
                        + SystemText.home() + ". To use them, set HOME to " + SystemText.accountHome()
                        + ". To start afresh without this warning, create " + SystemText.name(used) + ".");
    }
}
