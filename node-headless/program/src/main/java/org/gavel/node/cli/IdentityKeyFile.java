package org.gavel.node.cli;

import java.util.Map;
import org.gavel.node.credentials.PersonalKeyFile;
import org.gavel.protocol.seal.IdentityKey;

/** Gives programs that use the Java client the user's key for secured clusters. See {@link PersonalKeyFile}. */
public final class IdentityKeyFile {
    private final PersonalKeyFile file;

    private IdentityKeyFile(PersonalKeyFile file) {
        this.file = file;
    }

    /** Returns the key file of the user who runs this program. */
    public static IdentityKeyFile of(Map<String, String> environment) {
        return new IdentityKeyFile(PersonalKeyFile.of(environment));
    }

    /** Returns the key, or null if none can be stored. */
    public IdentityKey key() {
        return file.key();
    }

    /** Returns the key, and throws if none can be stored. */
    public IdentityKey required() {
        return file.required();
    }
}
