package org.gavel.protocol.replication;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/** Entries one after the other, as promises, fetches and appends carry them. */
final class EntryBytes {
    private EntryBytes() { }

    /**
     * Reads all of them.
     *
     * @throws MalformedException if one is truncated or something is left over
     */
    static List<LogEntry> read(byte[] bytes) throws MalformedException {
        List<LogEntry> entries = new ArrayList<>();
        for (int at = 0; at < bytes.length; ) {
            LogEntry entry = LogEntry.read(bytes, at, bytes.length);
            entries.add(entry);
            at += entry.bytes().length;
        }
        return entries;
    }

    /**
     * The entries from {@code first} on, as many as fit, at least one.
     *
     * @param bytesMax of all together
     * @param last     highest index to be taken
     */
    static byte[] join(ReplicaLog log, long first, long last, int bytesMax) {
        int length = 0;
        int count = 0;
        while (first + count <= last && (count == 0 || length + log.entry(first + count).bytes().length <= bytesMax)) {
            length += log.entry(first + count++).bytes().length;
        }
        byte[] joined = new byte[length];
        int at = 0;
        for (int i = 0; i < count; i++) {
            byte[] bytes = log.entry(first + i).bytes();
            System.arraycopy(bytes, 0, joined, at, bytes.length);
            at += bytes.length;
        }
        return joined;
    }

    /** Configurations as config entries. Their checksums chain to nothing: they tell who counts, they are no log. */
    static byte[] ofConfigurations(List<Configuration> configurations) {
        return ofConfigurations(configurations, Configuration::body);
    }

    /** Does the same for a log's own configurations. It copies those that are still entries, because a large view takes long to write as JSON. */
    static byte[] ofConfigurations(List<Configuration> configurations, ReplicaLog log) {
        return ofConfigurations(configurations, c -> c.index() > log.base() && c.index() <= log.last() ? log.entry(c.index()).body() : c.body());
    }

    private static byte[] ofConfigurations(List<Configuration> configurations, Function<Configuration, byte[]> body) {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (Configuration c : configurations) {
            joined.writeBytes(LogEntry.create(0, c.epoch(), c.index(), 0, LogEntry.Kind.CONFIG, Uid.NOBODY, 0, 0, 0, body.apply(c)).bytes());
        }
        return joined.toByteArray();
    }

    /** Reads what {@link #ofConfigurations} wrote. */
    static List<Configuration> configurations(byte[] bytes) throws MalformedException {
        List<Configuration> configurations = new ArrayList<>();
        for (LogEntry entry : read(bytes)) {
            configurations.add(Configuration.of(entry));
        }
        return configurations;
    }
}
