package org.gavel.node.event;

import com.google.gson.JsonObject;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * What this computer remembers about an event, apart from its passphrase. The title and the currency are copies, for
 * use while the event cannot be reached.
 *
 * @param name the cluster's name
 * @param computer this computer's ID in the event
 * @param lastUsedMs when this computer last created, joined or resumed the event, in ms since 1970
 * @param webPort the port that the page for phones prefers, or 0
 */
public record SavedEvent(
        String name,
        String title,
        String currency,
        ComputerRole role,
        Uid computer,
        EventNetwork network,
        long lastUsedMs,
        int webPort) {
    /** The format of {@code event.json}. */
    static final int FORMAT = 1;

    private static final int TEXT_CHARS_MAX = 256;
    private static final int PEERS_MAX = 128;

    public boolean runsNodes() {
        return role != ComputerRole.DESK;
    }

    SavedEvent withRole(ComputerRole other) {
        return new SavedEvent(name, title, currency, other, computer, network, lastUsedMs, webPort);
    }

    SavedEvent asNewDesk() {
        return new SavedEvent(
                name, title, currency, ComputerRole.DESK, EventClients.newId(), network, lastUsedMs, webPort);
    }

    SavedEvent describedAs(String otherTitle, String otherCurrency) {
        return new SavedEvent(name, otherTitle, otherCurrency, role, computer, network, lastUsedMs, webPort);
    }

    SavedEvent usedAt(long atMs, EventNetwork where) {
        return new SavedEvent(name, title, currency, role, computer, where, atMs, webPort);
    }

    JsonObject toJson() {
        return Json.object(
                "format",
                FORMAT,
                "name",
                name,
                "title",
                title,
                "currency",
                currency,
                "role",
                role.word(),
                "computer",
                computer.toString(),
                "bind",
                network.bind(),
                "port",
                network.port(),
                "peers",
                Json.array(network.peers(), peer -> Json.object("address", peer.toString())),
                "lastUsedMs",
                lastUsedMs,
                "webPort",
                webPort);
    }

    static SavedEvent fromJson(JsonFields in) throws MalformedException {
        if (in.number("format") > FORMAT) {
            throw new MalformedException("a newer version of Gavel has written it");
        }
        return new SavedEvent(
                in.text("name", TEXT_CHARS_MAX),
                in.text("title", TEXT_CHARS_MAX),
                in.text("currency", TEXT_CHARS_MAX),
                in.word("role", ComputerRole.class),
                in.uid("computer"),
                new EventNetwork(
                        in.text("bind", TEXT_CHARS_MAX),
                        (int) in.number("port"),
                        in.list("peers", PEERS_MAX, peer -> Address.parse(peer.text("address", TEXT_CHARS_MAX)))),
                in.number("lastUsedMs"),
                (int) in.number("webPort"));
    }
}
