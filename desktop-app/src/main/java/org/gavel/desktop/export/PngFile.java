package org.gavel.desktop.export;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.CRC32;
import javafx.scene.image.Image;
import org.gavel.node.files.AtomicFile;

/** Writes a picture as PNG (RFC 2083: eight bits each of red, green, blue; no filter), so that no other toolkit is needed for it. */
public final class PngFile {
    private static final byte[] SIGNATURE = {(byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0x1A, '\n'};
    private static final int BITS = 8;
    private static final int COLOUR_RGB = 2;

    private PngFile() { }

    /** @throws IOException if the file cannot be written */
    public static void write(Image picture, Path file) throws IOException {
        write(PackedPicture.of(picture), file);
    }

    /** @throws IOException if the file cannot be written */
    public static void write(PackedPicture picture, Path file) throws IOException {
        AtomicFile.writePublicDocument(file, out -> {
            out.write(SIGNATURE);
            ByteArrayOutputStream header = new ByteArrayOutputStream();
            DataOutputStream fields = new DataOutputStream(header);
            fields.writeInt(picture.width());
            fields.writeInt(picture.height());
            fields.write(new byte[] {BITS, COLOUR_RGB, 0, 0, 0});
            chunk(out, "IHDR", header.toByteArray());
            chunk(out, "IDAT", picture.rows());
            chunk(out, "IEND", new byte[0]);
        });
    }

    private static void chunk(OutputStream out, String type, byte[] content) throws IOException {
        DataOutputStream data = new DataOutputStream(out);
        byte[] name = type.getBytes(StandardCharsets.US_ASCII);
        CRC32 crc = new CRC32();
        crc.update(name);
        crc.update(content);
        data.writeInt(content.length);
        data.write(name);
        data.write(content);
        data.writeInt((int) crc.getValue());
        data.flush();
    }
}
