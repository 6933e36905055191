package org.gavel.desktop.fuzzing;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import java.util.zip.GZIPInputStream;
import org.gavel.node.server.recovery.StoredEvent;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.JournalChange;
import org.gavel.protocol.host.disk.JournalReader;
import org.gavel.protocol.host.disk.StoreContents;
import org.gavel.protocol.replication.SnapshotImage;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * Reads and replays a node's logs. An input edits one piece: a whole record, a part of a fact, a snapshot or an entry's
 * body. It holds the piece's number (2 bytes), an offset (2), how many bytes to remove (1), and the bytes to insert.
 * All checksums are then made right.
 */
final class LogTarget implements FuzzTarget {
    private static final String FIXTURE =
            "node-headless/program/src/test/resources/org/gavel/node/cli/1865f66d-event/634456edca008549";
    private static final int HEADER_BYTES = 24;
    private static final int EDIT_BYTES = 5;

    private record Log(Path file, byte[] header, List<JournalChange> records) {}

    private final List<Log> logs = new ArrayList<>();
    private int pieces;

    @Override
    public List<byte[]> seeds(Path folder) throws IOException {
        for (Path file : FileStore.files(unpack(folder))) {
            List<JournalChange> records = new ArrayList<>();
            try (JournalReader reader = JournalReader.open(file)) {
                for (JournalChange next = reader.next(); next != null; next = reader.next()) {
                    if (next.kind() != JournalChange.Kind.FORCED) {
                        records.add(next);
                    }
                }
            }
            logs.add(new Log(file, Arrays.copyOf(Files.readAllBytes(file), HEADER_BYTES), records));
        }
        write(piece -> {
            pieces++;
            return piece;
        });
        return List.of(new byte[EDIT_BYTES]);
    }

    @Override
    public boolean read(byte[] input, Path folder) throws IOException {
        if (input.length < EDIT_BYTES) {
            return false;
        }
        AtomicInteger before =
                new AtomicInteger(Math.floorMod(ByteBuffer.wrap(input).getShort(), pieces));
        write(piece -> before.getAndDecrement() == 0 ? edited(piece, input) : piece);
        try {
            StoredEvent event = new StoredEvent(StoreContents.read(folder.resolve("store")));
            event.salvage();
            return event.isWhole();
        } catch (MalformedException e) {
            return false;
        }
    }

    /** Writes the logs of a released version into the folder, and returns their directory. */
    static Path unpack(Path folder) throws IOException {
        Path store = Files.createDirectories(folder.resolve("store"));
        for (Path packed : FuzzedReader.files(FIXTURE)) {
            try (InputStream in = new GZIPInputStream(Files.newInputStream(packed))) {
                Files.write(store.resolve(packed.getFileName().toString().replace(".gz", "")), in.readAllBytes());
            }
        }
        return store;
    }

    private static byte[] edited(byte[] piece, byte[] edit) {
        int from = Math.floorMod(ByteBuffer.wrap(edit).getShort(Short.BYTES), piece.length + 1);
        int to = Math.min(piece.length, from + Byte.toUnsignedInt(edit[EDIT_BYTES - 1]));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(piece, 0, from);
        bytes.write(edit, EDIT_BYTES, edit.length - EDIT_BYTES);
        bytes.write(piece, to, piece.length - to);
        return bytes.toByteArray();
    }

    private void write(UnaryOperator<byte[]> change) throws IOException {
        for (Log log : logs) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(bytes);
            out.write(log.header());
            int checksum = ByteBuffer.wrap(log.header()).getInt(HEADER_BYTES - Integer.BYTES);
            Map<Long, Long> chain = new HashMap<>();
            for (JournalChange record : log.records()) {
                byte[] content = change.apply(encode(record, chain, change));
                CRC32C crc = new CRC32C();
                crc.update(ByteBuffer.allocate(Integer.BYTES).putInt(checksum).array());
                crc.update(content);
                checksum = (int) crc.getValue();
                out.writeInt(content.length);
                out.writeInt(checksum);
                out.write(content);
            }
            Files.write(log.file(), bytes.toByteArray());
        }
    }

    /** Encodes a record. The chain holds the checksum of each entry so far, by its index. */
    private static byte[] encode(JournalChange record, Map<Long, Long> chain, UnaryOperator<byte[]> change)
            throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeByte(record.kind().ordinal() + 1);
        out.writeLong(record.first());
        out.writeLong(record.second());
        out.writeInt(record.parts().size());
        try {
            for (byte[] part : record.parts()) {
                if (record.kind() == JournalChange.Kind.SNAPSHOT) {
                    chain.put(record.first(), SnapshotImage.decode(part).checksum());
                }
                byte[] changed = record.kind() == JournalChange.Kind.ENTRIES
                        ? rechained(LogEntry.read(part, 0, part.length), chain, change)
                        : change.apply(part);
                out.writeInt(changed.length);
                out.write(changed);
            }
        } catch (MalformedException e) {
            throw new IOException("the fixture is damaged", e);
        }
        return bytes.toByteArray();
    }

    private static byte[] rechained(LogEntry old, Map<Long, Long> chain, UnaryOperator<byte[]> change) {
        LogEntry entry = LogEntry.create(
                chain.getOrDefault(old.index() - 1, 0L),
                old.epoch(),
                old.index(),
                old.timeMs(),
                old.kind(),
                old.client(),
                old.session(),
                old.sequence(),
                old.lowestUnanswered(),
                change.apply(old.body()));
        chain.put(entry.index(), entry.checksum());
        return entry.bytes();
    }
}
