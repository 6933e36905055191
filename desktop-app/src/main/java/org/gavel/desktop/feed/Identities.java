package org.gavel.desktop.feed;

import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gavel.node.credentials.IdentityException;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Names;

/** The bidders of this computer. An identity that cannot be saved lasts until the app closes, with a warning. */
public final class Identities {
    private final IdentityFile file;
    private final Consumer<String> warn;
    private final Map<String, Uid> unsaved = new HashMap<>();

    public Identities(IdentityFile file, Consumer<String> warn) {
        this.file = file;
        this.warn = warn;
    }

    /** Returns the bidder of this name. A new name is a new bidder. */
    public synchronized Uid uidOf(String name) {
        return find(name, () -> file.uidOf(name), () -> new Uid(new SecureRandom().nextLong() | 1));
    }

    /** Renames a bidder. If another bidder already has the new name, this returns that bidder. */
    public synchronized Uid rename(String from, String to) {
        Uid temporary = unsaved.get(Names.key(from));
        if (temporary != null) {
            // The file does not know this bidder, and would generate a different ID if it has become writable.
            return find(to, () -> file.known(to).orElseGet(() -> remember(to, temporary)), () -> temporary);
        }
        return find(to, () -> file.rename(from, to), () -> uidOf(from));
    }

    private Uid find(String name, Supplier<Uid> saved, Supplier<Uid> otherwise) {
        Uid temporary = unsaved.get(Names.key(name));
        if (temporary != null) {
            return temporary;
        }
        try {
            return saved.get();
        } catch (IdentityException e) {
            warn.accept("Your bidder identity cannot be saved, so your bids are yours only until you close the app: "
                    + e.getMessage());
            return remember(name, otherwise.get());
        }
    }

    private Uid remember(String name, Uid uid) {
        unsaved.put(Names.key(name), uid);
        return uid;
    }
}
