package org.gavel.node.event;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.pictures.StoredPicture;
import org.gavel.node.server.recovery.RestorableEvent;
import org.gavel.node.server.state.directory.DirectoryState;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.SurveyCodec;

/**
 * Reads a backup in the {@link BackupFormat}: first the event, then its pictures. Whatever is wrong with the file ends
 * in an {@link EventException} that gives the cause and the remedy.
 */
final class BackupReader implements AutoCloseable {
    /** What a backup holds besides the pictures. The name is that of the cluster from which it was saved. */
    record Contents(String name, String title, RestorableEvent event) {}

    private interface Reading<T> {
        T run() throws IOException, MalformedException;
    }

    private final Path path;
    private final byte[] salt = new byte[BackupCipher.SALT_BYTES];
    private final byte[] check = new byte[BackupCipher.CHECK_BYTES];
    private SeekableByteChannel file;
    private BackupCipher cipher;
    private Instant savedAt;
    private List<String> gaps;

    private BackupReader(Path path) {
        this.path = path;
    }

    /** Opens a file, and checks what needs no passphrase: its size, its header and its end. */
    static BackupReader open(Path path) {
        BackupReader reader = new BackupReader(path);
        try {
            return reader.explained(reader::readHeader);
        } catch (EventException e) {
            reader.close();
            throw e;
        }
    }

    /** Returns true if this is a file that begins like a backup, although it may be damaged. */
    private static boolean isBackup(Path path) throws IOException {
        // Opening a pipe would block.
        if (!Files.readAttributes(path, BasicFileAttributes.class).isRegularFile()) {
            return false;
        }
        try (InputStream in = Files.newInputStream(path)) {
            return Arrays.equals(in.readNBytes(BackupFormat.MAGIC.length()), BackupFormat.bytes(BackupFormat.MAGIC));
        }
    }

    private BackupReader readHeader() throws IOException, MalformedException {
        if (!isBackup(path)) {
            throw refusal("is not a backup of Gavel. Choose a file that was saved as a backup.", null);
        }
        file = Files.newByteChannel(path);
        if (file.size() > BackupFormat.FILE_BYTES_MAX) {
            throw new MalformedException("it is larger than any backup can be");
        }
        ByteBuffer header = ByteBuffer.wrap(read(BackupFormat.HEADER_BYTES)).position(BackupFormat.MAGIC.length());
        int format = header.getInt();
        if (header.get(salt).get(check).getInt() != BackupFormat.checksum(header.array())) {
            throw new MalformedException("its beginning has been altered");
        }
        if (format < 1 || format > BackupFormat.NUMBER) {
            throw refusal("was saved by a newer version of Gavel. Install that version on this computer.", null);
        }
        file.position(recordsEnd());
        if (!Arrays.equals(read(BackupFormat.TRAILER.length()), BackupFormat.bytes(BackupFormat.TRAILER))) {
            throw new MalformedException("it does not end as a backup does, so it may have been copied only in part");
        }
        file.position(BackupFormat.HEADER_BYTES);
        return this;
    }

    private long recordsEnd() throws IOException {
        return file.size() - BackupFormat.TRAILER.length();
    }

    Contents readEvent(Phrase passphrase) {
        if (!unlock(passphrase)) {
            throw new EventException(
                    EventException.Kind.WRONG_PASSPHRASE,
                    "These are not the five words of this backup. Type those of the event from which it was saved,"
                            + " in their order.");
        }
        return explained(this::readContents);
    }

    /** Returns when the event that was read was saved. An older backup does not say, so its file's time is taken. */
    Instant savedAt() {
        return savedAt;
    }

    /** Returns the warnings with which the event that was read was saved. A backup before format 3 has none. */
    List<String> gaps() {
        return gaps;
    }

    /** Returns true if the file is a backup that this passphrase opens. */
    static boolean opensWith(Path path, Phrase passphrase) {
        try (BackupReader reader = open(path)) {
            return reader.unlock(passphrase);
        } catch (EventException e) {
            return false;
        }
    }

    private boolean unlock(Phrase passphrase) {
        cipher = new BackupCipher(passphrase, salt);
        return MessageDigest.isEqual(check, cipher.check());
    }

    private Contents readContents() throws IOException, MalformedException {
        JsonFields contents = JsonFields.parse(readRecord(BackupFormat.CONTENTS_BYTES_MAX), "its list of contents");
        String name = contents.text("name", SurveyCodec.NAME_CHARS_MAX);
        if (!SavedEvents.isName(name)) {
            throw new MalformedException("it does not name an event");
        }
        savedAt = Instant.ofEpochMilli(
                contents.numberOr("savedAtMs", Files.getLastModifiedTime(path).toMillis()));
        gaps = contents.has("gaps")
                ? contents.list("gaps", BackupFormat.GAPS_MAX, gap -> gap.text("text", BackupFormat.GAP_CHARS_MAX))
                : List.of();
        byte[] ring = readState(contents.number("ringBytes"));
        List<EventSnapshot.Auction> auctions = new ArrayList<>();
        for (JsonFields one : contents.objects("auctions", DirectoryState.SHARED_AUCTIONS_MAX)) {
            auctions.add(new EventSnapshot.Auction(
                    one.number("group"), one.number("index"), one.number("timeMs"), readState(one.number("bytes"))));
        }
        return new Contents(
                name,
                contents.text("title", SurveyCodec.TITLE_CHARS_MAX),
                new RestorableEvent(new EventSnapshot(ring, auctions)));
    }

    /** The size comes from an authenticated record, so a damaged length cannot exhaust the memory. */
    private byte[] readState(long bytes) throws IOException, MalformedException {
        return readRecord(Math.min(bytes, BackupFormat.STATE_BYTES_MAX));
    }

    /** Returns the next picture, or nothing once the whole file has been read and found intact. */
    Optional<StoredPicture> readPicture() {
        return explained(() -> {
            int idBytes = BackupFormat.PICTURE_ID_BYTES;
            byte[] record = readRecord(idBytes + StoredPicture.BYTES_MAX);
            if (record.length > idBytes) {
                String id = new String(record, 0, idBytes, StandardCharsets.US_ASCII);
                return Optional.of(StoredPicture.verify(id, Arrays.copyOfRange(record, idBytes, record.length))
                        .orElseThrow(() -> new MalformedException("a photo does not match its ID")));
            }
            if (file.position() != recordsEnd()) {
                throw new MalformedException("something has been added to it");
            }
            return Optional.empty();
        });
    }

    private byte[] readRecord(long bytesMax) throws IOException, MalformedException {
        int length = ByteBuffer.wrap(read(Integer.BYTES)).getInt();
        if (length < 0 || length > bytesMax) {
            throw new MalformedException("a part of it is too large");
        }
        return cipher.decrypt(read(length + BackupCipher.TAG_BYTES));
    }

    private byte[] read(int length) throws IOException, MalformedException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (file.read(bytes) < 0) {
                throw new MalformedException("it ends too early");
            }
        }
        return bytes.array();
    }

    private <T> T explained(Reading<T> reading) {
        try {
            return reading.run();
        } catch (IOException e) {
            throw refusal(
                    "cannot be read (" + FileTrouble.reason(e) + "). Check its name, and that its disk is connected.",
                    e);
        } catch (MalformedException e) {
            throw refusal("is damaged: " + e.getMessage() + ". Copy it again, or open another backup.", e);
        }
    }

    private EventException refusal(String predicate, Exception cause) {
        return new EventException(
                EventException.Kind.LOCAL, "The file " + SystemText.name(path) + " " + predicate, cause);
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            // Nothing was written, so nothing is lost.
        }
    }
}
