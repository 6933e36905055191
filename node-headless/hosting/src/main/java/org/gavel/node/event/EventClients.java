package org.gavel.node.event;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import org.gavel.node.client.ClusterSearch;
import org.gavel.node.client.GavelClient;
import org.gavel.node.credentials.PersonalKeyFile;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.seal.Phrase;

/** Opens nameless clients, for the work that Gavel itself does in an event. */
public final class EventClients {
    private EventClients() {}

    /** Opens a client of an event that this computer knows. */
    public static GavelClient open(EventFolder folder) {
        SavedEvent event = folder.read();
        return open(event.name(), folder.passphrase(), event.network(), folder.bind());
    }

    static GavelClient open(String name, Phrase passphrase, EventNetwork network, String bind) {
        return open(name, ClusterKey.of(passphrase, name), network, bind);
    }

    static GavelClient open(String name, ClusterKey key, EventNetwork network, String bind) {
        Operators operators = new Operators(
                List.of(), PersonalKeyFile.of(SystemText.environment()).key());
        try {
            return GavelClient.open(
                    ClusterSearch.locate(bind, name, network.port(), network.peers()),
                    network.port(),
                    network.peers(),
                    ClientSettings.defaults(name, newId(), ""),
                    Admission.to(name, key, operators, () -> {}),
                    news -> {});
        } catch (IOException | IllegalArgumentException e) {
            throw new EventException(
                    EventException.Kind.LOCAL,
                    "Gavel cannot use this computer's network (" + e.getMessage() + "). Reconnect it and try again.",
                    e);
        }
    }

    static Uid newId() {
        return new Uid(new SecureRandom().nextLong() | 1);
    }
}
