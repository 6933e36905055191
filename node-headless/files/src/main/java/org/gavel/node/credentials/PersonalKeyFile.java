package org.gavel.node.credentials;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import org.gavel.node.files.AtomicFile;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.files.SavedText;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.seal.IdentityKey;
import org.gavel.protocol.seal.MissingAlgorithmException;
import org.gavel.protocol.web.Computer;

/**
 * Stores the key by which a secured cluster recognizes a user. The file holds the private key on its first line and the
 * public key on the second, and is created when first needed. If an {@code operator.key} from an earlier version
 * exists, that key is used.
 */
public final class PersonalKeyFile {
    private static final String NAME = "person.key";
    private static final String OPERATOR_KEY = "operator.key";

    private final Path folder;

    private PersonalKeyFile(Path folder) {
        this.folder = folder;
    }

    /** Returns the key file of the user who runs this program. */
    public static PersonalKeyFile of(Map<String, String> environment) {
        return new PersonalKeyFile(IdentityFile.directory(environment, Computer.Platform.current(), SystemText.home()));
    }

    /** Returns the key, or null if none can be stored. A user without a key owns no name and cannot be an operator. */
    public IdentityKey key() {
        try {
            return load();
        } catch (IOException e) {
            return null;
        }
    }

    /** Returns the key, and throws an {@link IdentityException} if none can be stored. */
    public IdentityKey required() {
        try {
            return load();
        } catch (IOException e) {
            throw new IdentityException(
                    "your key cannot be stored in " + SystemText.name(file()) + " (" + FileTrouble.reason(e) + ")", e);
        }
    }

    private Path file() {
        Path operatorKey = folder.resolve(OPERATOR_KEY);
        return Files.exists(operatorKey) ? operatorKey : folder.resolve(NAME);
    }

    private IdentityKey load() throws IOException {
        try {
            return readOrCreate();
        } catch (MissingAlgorithmException e) {
            throw new IdentityException(e.getMessage(), e);
        }
    }

    /** Creates the key under a file lock, so that two programs that need it at once get the same key. */
    private IdentityKey readOrCreate() throws IOException {
        if (Files.exists(file())) {
            return read();
        }
        if (!folder.isAbsolute()) {
            throw new IOException("this user has no home folder");
        }
        Files.createDirectories(folder);
        synchronized (PersonalKeyFile.class) {
            try (FileChannel channel = FileChannel.open(
                            folder.resolve("person.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock lock = channel.lock()) {
                if (lock.isValid() && !Files.exists(file())) {
                    IdentityKey key = IdentityKey.make();
                    AtomicFile.write(
                            file(), key.secretText() + "\n" + key.open() + "\n"); // only the owner can read the file
                }
            }
        }
        return read();
    }

    private IdentityKey read() throws IOException {
        List<String> lines = SavedText.read(file()).lines().toList();
        try {
            return IdentityKey.of(lines.get(0).strip(), lines.get(1).strip());
        } catch (GeneralSecurityException | IndexOutOfBoundsException e) {
            throw new IdentityException(
                    "your key in " + SystemText.name(file())
                            + " is damaged; restore it from a backup, or remove it to get a new key, which owns no name yet",
                    e);
        }
    }
}
