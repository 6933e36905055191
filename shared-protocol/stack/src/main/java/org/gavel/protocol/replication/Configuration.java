package org.gavel.protocol.replication;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * The acceptors that commit the entries after {@code index}, up to and including the next configuration entry.
 *
 * @param index the index of its entry, or 0 for a group's first configuration
 * @param epoch the epoch of its entry
 * @param payload JSON for the state machine: the ring's view, or another group's members
 */
public record Configuration(long index, long epoch, List<Acceptor> acceptors, String payload) {
    private static final Gson GSON = new Gson();

    /** The body of a config entry. */
    private record Body(List<Acceptor> acceptors, String payload) { }

    public Configuration {
        acceptors = List.copyOf(acceptors);
    }

    public boolean contains(Uid uid) {
        return acceptors.stream().anyMatch(a -> a.node().uid().equals(uid));
    }

    /** Returns true if that log of that node is an acceptor. */
    public boolean contains(Uid uid, long logId) {
        return acceptors.stream().anyMatch(a -> a.node().uid().equals(uid) && a.logId() == logId);
    }

    /** The body of the config entry that makes this configuration. */
    public byte[] body() {
        return GSON.toJson(new Body(acceptors, payload)).getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Reads a configuration entry.
     *
     * @throws MalformedException if the entry holds no configuration
     */
    public static Configuration of(LogEntry entry) throws MalformedException {
        return of(entry.index(), entry.epoch(), entry.body());
    }

    static Configuration of(long index, long epoch, byte[] body) throws MalformedException {
        try {
            Body read = GSON.fromJson(new String(body, StandardCharsets.UTF_8), Body.class);
            if (read == null || read.acceptors == null || read.payload == null
                    || read.acceptors.stream().anyMatch(a -> a == null || a.node() == null || a.node().uid() == null)) {
                throw new MalformedException("the configuration in entry " + index + " has no acceptors");
            }
            return new Configuration(index, epoch, read.acceptors, read.payload);
        } catch (JsonParseException e) {
            throw new MalformedException("the configuration in entry " + index + " is not valid JSON", e);
        }
    }
}
