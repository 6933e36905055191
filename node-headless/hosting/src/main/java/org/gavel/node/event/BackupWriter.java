package org.gavel.node.event;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import org.gavel.node.pictures.StoredPicture;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;

/** Writes a backup in the {@link BackupFormat}: first the event, then any pictures, then the end. */
final class BackupWriter {
    private final DataOutputStream out;
    private final BackupCipher cipher;

    BackupWriter(OutputStream stream, Phrase passphrase) throws IOException {
        byte[] salt = new byte[BackupCipher.SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        cipher = new BackupCipher(passphrase, salt);
        ByteBuffer header = ByteBuffer.allocate(BackupFormat.HEADER_BYTES)
                .put(BackupFormat.bytes(BackupFormat.MAGIC))
                .putInt(BackupFormat.NUMBER)
                .put(salt)
                .put(cipher.check());
        out = new DataOutputStream(stream);
        out.write(header.putInt(BackupFormat.checksum(header.array())).array());
    }

    void writeEvent(String name, String title, EventSnapshot snapshot, List<String> gaps) throws IOException {
        write(JsonFields.bytes(Json.object(
                "name",
                name,
                "title",
                title,
                "savedAtMs",
                System.currentTimeMillis(),
                "gaps",
                Json.array(
                        gaps.stream().limit(BackupFormat.GAPS_MAX).toList(),
                        gap -> Json.object(
                                "text", gap.substring(0, Math.min(gap.length(), BackupFormat.GAP_CHARS_MAX)))),
                "ringBytes",
                snapshot.ring().length,
                "auctions",
                Json.array(
                        snapshot.auctions(),
                        auction -> Json.object(
                                "group", auction.group(),
                                "index", auction.index(),
                                "timeMs", auction.timeMs(),
                                "bytes", auction.state().length)))));
        write(snapshot.ring());
        for (EventSnapshot.Auction auction : snapshot.auctions()) {
            write(auction.state());
        }
    }

    void writePicture(StoredPicture picture) throws IOException {
        byte[] bytes = picture.bytes();
        write(ByteBuffer.allocate(BackupFormat.PICTURE_ID_BYTES + bytes.length)
                .put(BackupFormat.bytes(picture.id()))
                .put(bytes)
                .array());
    }

    void finish() throws IOException {
        write(new byte[0]);
        out.write(BackupFormat.bytes(BackupFormat.TRAILER));
    }

    private void write(byte[] record) throws IOException {
        out.writeInt(record.length);
        out.write(cipher.encrypt(record));
    }
}
