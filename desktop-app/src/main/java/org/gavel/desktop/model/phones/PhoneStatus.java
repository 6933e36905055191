package org.gavel.desktop.model.phones;

import java.util.Optional;
import org.gavel.node.client.web.WebLinks;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebDirectory;

/**
 * Whether guests can bid from their phones, and where.
 *
 * @param links the links to a node that has just answered; present exactly while the page is served
 * @param directory the last directory that was read
 */
public record PhoneStatus(State state, Optional<WebLinks> links, WebDirectory directory) {
    public static final PhoneStatus SEARCHING = without(State.SEARCHING);

    /** Why the page can or cannot be opened. */
    public enum State {
        SIMULATION,
        REPLAY,
        /** No node has answered yet. */
        SEARCHING,
        /** No member of the ring was started with {@code --web}. */
        NO_WEB_NODE,
        /** The ring names web nodes, but none answers this computer. */
        NO_ANSWER,
        SERVED
    }

    static PhoneStatus without(State state) {
        return new PhoneStatus(state, Optional.empty(), WebDirectory.EMPTY);
    }

    /** Returns the links if a phone can open them, which it cannot on this computer's loopback address. */
    public Optional<WebLinks> forPhones() {
        return links.filter(web -> !web.isLoopback());
    }

    /** Returns the address at which a node has announced that it serves the page. */
    public Optional<String> addressOf(Uid node) {
        return directory.addresses().stream()
                .filter(address -> address.node().equals(node))
                .map(WebAddress::url)
                .findFirst();
    }

    /** Returns the living address as a guest would type it, or an empty string if there is none. */
    public String shortAddress() {
        return links.map(web -> web.url().substring(web.url().indexOf("//") + 2))
                .orElse("");
    }
}
