package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;

/** Writes one file of the store. Only one thread uses it at a time. */
final class Journal implements AutoCloseable {
    /**
     * This much zero-filled space is preallocated at a time, because an fsync costs half as much if the file does not
     * grow. The next write may wait for the zeroes, so a larger step would show in the latency of the slowest commands.
     */
    static final int PREALLOCATED_BYTES = 256 << 10;
    /** Nothing is preallocated for larger writes, because writing their space twice would cost more than it saves. */
    static final int SMALL_WRITE_BYTES_MAX = 64 << 10;

    private static final ByteBuffer ZEROES = ByteBuffer.allocateDirect(PREALLOCATED_BYTES);
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int PAGE_BYTES = 4 << 10;
    /** This many bytes are read back to detect an overwritten file. Every file and every write is at least as long. */
    private static final int TAIL_BYTES = JournalHeader.BYTES;

    private final Path file;
    private final JournalHeader header;
    private final Fsync disk;
    private final SpareFile spare;
    /** The path that the channel writes to. During a rewrite it is a temporary file. */
    private Path written;

    private FileChannel channel;
    private ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private long end;
    private long allocated;
    private int lastWriteBytes;
    private int checksum;
    /** The salt of this file's fsync markers. A reused file gets a new one, which voids its old markers. */
    private long salt;
    /** Identifies the open file. It is null on systems that have no such key. */
    private Object fileKey;
    /** The last bytes of the file as of the latest {@link #verify}, and the offset at which they end. */
    private final ByteBuffer verifiedTail = ByteBuffer.allocate(TAIL_BYTES);

    private long verifiedEnd;
    /** The last bytes that were written. */
    private final ByteBuffer tail = ByteBuffer.allocate(TAIL_BYTES);

    private Journal(Path file, long store, FileChannel channel, Fsync disk) {
        this.file = file;
        this.disk = disk;
        spare = new SpareFile(file);
        written = file;
        header = JournalHeader.of(store);
        this.channel = channel;
    }

    /** Creates a new file, replacing any file of that name. */
    static Journal create(Path file, long store, Fsync disk) throws IOException {
        Journal journal = new Journal(file, store, null, disk);
        try {
            journal.rewrite(List.of());
        } catch (IOException e) {
            throw journal.closeAfter(e);
        }
        return journal;
    }

    /** Opens a fully read file for appending, and truncates the remains of a torn write. */
    static Journal open(Path file, JournalReader read, Fsync disk) throws IOException {
        Journal journal = new Journal(file, read.store(), FileNames.open(file), disk);
        journal.end = read.offset();
        journal.checksum = read.checksum();
        journal.salt = read.salt();
        journal.allocated = read.offset();
        try {
            journal.channel.truncate(read.offset());
            // A killed process may have left data in the page cache that this one will acknowledge.
            disk.force(file, journal.channel, true);
            journal.rememberFile();
        } catch (IOException e) {
            throw journal.closeAfter(e);
        }
        return journal;
    }

    /** Windows keeps a file locked for as long as it is open. */
    private IOException closeAfter(IOException failure) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
        return failure;
    }

    /** Appends the changes, and returns once they are fsynced. */
    void append(List<JournalChange> changes) throws IOException {
        JournalChange marker = JournalChange.forced(end, salt);
        int length = JournalReader.PREFIX_BYTES + marker.length();
        for (JournalChange change : changes) {
            length += JournalReader.PREFIX_BYTES + change.length();
        }
        int padding = paddingAfter(end + length);
        if (buffer.capacity() < length + padding) {
            buffer = ByteBuffer.allocateDirect(Math.max(length + padding, 2 * buffer.capacity()));
        }
        buffer.clear();
        put(marker);
        changes.forEach(this::put);
        buffer.put(ZEROES.slice(0, padding)).flip();
        for (long at = end; buffer.hasRemaining(); ) {
            at += channel.write(buffer, at);
        }
        boolean grows = end + length > allocated;
        disk.force(written, channel, grows);
        end += length;
        lastWriteBytes = length;
        buffer.get(length - TAIL_BYTES, tail.array());
    }

    /**
     * Returns how many zeroes follow a write that ends at this offset. In a reused file they show where the log ends.
     * They fill the page, so that the system need not read its old content.
     */
    private int paddingAfter(long offset) {
        long pageEnd = (offset + JournalReader.PREFIX_BYTES + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES;
        return (int) Math.max(0, Math.min(pageEnd, allocated) - offset);
    }

    /** Returns the number of bytes that are fsynced, without the preallocated ones. */
    long length() {
        return end;
    }

    /** Returns the chained checksum of the last record. */
    int checksum() {
        return checksum;
    }

    private void put(JournalChange change) {
        int start = buffer.position();
        buffer.putInt(change.length()).putInt(0);
        change.write(buffer);
        checksum = JournalReader.checksum(checksum, buffer, start + JournalReader.PREFIX_BYTES, buffer.position());
        buffer.putInt(start + 4, checksum);
    }

    /** Returns true if the last write was small, and the next small one might not fit. */
    boolean needsSpace() {
        return lastWriteBytes <= SMALL_WRITE_BYTES_MAX && allocated - end < SMALL_WRITE_BYTES_MAX;
    }

    /** Writes zeroes ahead if the file {@link #needsSpace}. */
    void preallocate(DiskMeter meter) throws IOException {
        if (!needsSpace()) {
            return;
        }
        meter.onWriteStarted();
        allocated = Math.max(allocated, end);
        for (ByteBuffer zeroes = ZEROES.duplicate(); zeroes.hasRemaining(); ) {
            allocated += channel.write(zeroes, allocated);
        }
        disk.force(written, channel, true);
        meter.onFsynced();
    }

    /**
     * Atomically replaces the file's content with these changes. A crash leaves either the old or the new content.
     * Afterwards, the log holds none of the old content. Its spare file is deleted if the system allows it.
     */
    void rewrite(List<JournalChange> changes) throws IOException {
        spare.delete();
        writeTemporary(changes, false);
        install();
    }

    /**
     * Replaces the content like {@link #rewrite}, but overwrites the {@link SpareFile}, which the replaced file then
     * becomes.
     */
    void rewriteIntoSpare(List<JournalChange> changes) throws IOException {
        writeTemporary(changes, spare.moveTo(temporary(), disk));
        spare.keep();
        install();
    }

    private Path temporary() {
        return file.resolveSibling(file.getFileName() + ".new");
    }

    private void writeTemporary(List<JournalChange> changes, boolean reused) throws IOException {
        written = temporary();
        FileChannel before = channel;
        channel = reused ? FileNames.open(written) : openEmpty(written);
        if (before != null) {
            before.close();
        }
        salt = reused ? ThreadLocalRandom.current().nextLong() : JournalChange.DEFAULT_SALT;
        end = channel.write(header.bytes(), 0);
        allocated = channel.size();
        checksum = header.checksum();
        append(changes);
    }

    private static FileChannel openEmpty(Path path) throws IOException {
        return FileChannel.open(
                path, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
    }

    private void install() throws IOException {
        move();
        FileNames.force(file, disk);
    }

    /** Renames the temporary file. It is closed first, because some systems cannot rename an open file. */
    private void move() throws IOException {
        channel.close();
        FileNames.rename(written, file, disk);
        written = file;
        channel = FileNames.open(file);
        rememberFile();
    }

    private void rememberFile() throws IOException {
        fileKey = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        tail.put(0, readTail(end).array());
        rememberTail();
    }

    private void rememberTail() {
        verifiedTail.put(0, tail.array());
        verifiedEnd = end;
    }

    /**
     * Throws if the file was deleted, replaced or overwritten. Writes to such a file still succeed, but the next start
     * would not find them. The tail of the previous call is compared too, because a write that follows the overwriting
     * leaves a correct tail behind a gap.
     */
    void verify() throws IOException {
        try {
            if (!Objects.equals(
                    fileKey,
                    Files.readAttributes(file, BasicFileAttributes.class).fileKey())) {
                throw new StoreReplacedException(file.getFileName() + " was replaced by another file");
            }
        } catch (NoSuchFileException e) {
            throw new StoreReplacedException(file.getFileName() + " is missing");
        }
        if (!readTail(verifiedEnd).equals(verifiedTail) || !readTail(end).equals(tail)) {
            throw new StoreReplacedException(file.getFileName() + " was overwritten");
        }
        rememberTail();
    }

    /** Reads the bytes before an offset. The result is shorter if the file ends before that offset. */
    private ByteBuffer readTail(long offset) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(TAIL_BYTES);
        for (int read = 0; bytes.hasRemaining() && read >= 0; ) {
            read = channel.read(bytes, offset - bytes.remaining());
        }
        return bytes.flip();
    }

    void delete() throws IOException {
        channel.close();
        spare.delete();
        FileNames.delete(file);
        FileNames.forceDirectory(file.getParent(), disk);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
