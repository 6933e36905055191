package org.gavel.protocol.web;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Locale;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Worded;

/**
 * A computer that stores an event, and has one vote in it whether it is on or off.
 *
 * @param id identifies the computer for as long as it belongs to the event
 * @param name the name that staff see, such as "Desk 2"
 * @param nodes its node, followed by any of an earlier version that are not retired yet; empty once it has handed over
 * @param departure whether it is handing its replicas over, after which it removes itself
 */
public record Computer(Uid id, String name, Platform platform, List<Uid> nodes, Departure departure) {
    static final int NODES_MAX = 16;

    /** An operating system. Any other than Windows and macOS counts as Linux. */
    public enum Platform implements Worded {
        WINDOWS,
        MACOS,
        LINUX;

        /** Returns the system on which this program runs. */
        public static Platform current() {
            return of(System.getProperty("os.name"));
        }

        /** Interprets Java's property {@code os.name}. */
        public static Platform of(String osName) {
            String name = osName.toLowerCase(Locale.ROOT);
            return name.startsWith("windows") ? WINDOWS : name.startsWith("mac") ? MACOS : LINUX;
        }
    }

    public Computer {
        nodes = List.copyOf(nodes);
    }

    public boolean leaving() {
        return departure != Departure.NONE;
    }

    /** Returns true if this node is meant to cast the computer's vote. */
    public boolean votesWith(Uid node) {
        return !leaving() && nodes.indexOf(node) == 0;
    }

    Computer withoutNodes(List<Uid> retired) {
        return new Computer(
                id,
                name,
                platform,
                nodes.stream().filter(node -> !retired.contains(node)).toList(),
                departure);
    }

    Computer withName(String other) {
        return new Computer(id, other, platform, nodes, departure);
    }

    /** Returns the change that makes this computer leave in the given way. */
    public EventChange depart(Departure way) {
        return new EventChange.PutComputer(id, platform, nodes, way);
    }

    JsonObject toJson() {
        return Json.object(
                "id",
                id.toString(),
                "name",
                name,
                "platform",
                platform.word(),
                "nodes",
                Json.array(nodes, Uid::toString),
                "leaving",
                leaving() ? true : null,
                "departure",
                leaving() ? departure.word() : null);
    }

    static Computer fromJson(JsonFields in) throws MalformedException {
        return new Computer(
                in.uid("id"),
                in.text("name", Names.CHARS_MAX),
                in.word("platform", Platform.class),
                in.uids("nodes", NODES_MAX),
                in.has("departure")
                        ? in.word("departure", Departure.class)
                        : in.flagOr("leaving", false) ? Departure.KEEP_COPIES : Departure.NONE);
    }
}
