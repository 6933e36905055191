package org.gavel.node.runtime.launcher;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import java.util.zip.ZipException;

/**
 * Holds a jar's entries in memory, still compressed. The JDK's classes read jars only from files, and read each entry
 * only on demand. The layout follows PKWARE's APPNOTE, sections 4.3.7, 4.3.12 and 4.3.16.
 */
public final class JarImage {
    private static final int LOCAL_SIGNATURE = 0x04034b50;
    private static final int LOCAL_BYTES = 30;
    private static final int CENTRAL_SIGNATURE = 0x02014b50;
    private static final int CENTRAL_BYTES = 46;
    private static final int END_SIGNATURE = 0x06054b50;
    private static final int END_BYTES = 22;
    /** This entry count means that the real count is in a ZIP64 record. */
    private static final int ZIP64_MARKER = 0xffff;

    private static final int DEFLATED = 8;
    private static final String VERSIONS = "META-INF/versions/";

    /** Holds one entry. The packed bytes are exactly those in the jar. */
    private record Entry(byte[] packed, int method, int bytes, int version) {}

    /** Replaces the entry of a loaded class, which is never requested again. */
    private static final Entry RELEASED = new Entry(new byte[0], 0, 0, 0);

    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    private JarImage() {}

    /**
     * Reads a jar into memory.
     *
     * @param wanted selects the entries to keep, by name
     * @throws IOException if the file cannot be read or is not an ordinary jar
     */
    static JarImage read(Path file, Predicate<String> wanted) throws IOException {
        try (FileWindow jar = new FileWindow(file)) {
            JarImage image = new JarImage();
            image.readAll(jar, wanted);
            return image;
        } catch (IndexOutOfBoundsException | NumberFormatException e) {
            throw new ZipException(file + " is truncated or damaged: " + e.getMessage());
        }
    }

    /**
     * Reads a jar's directory, which describes all its entries.
     *
     * @throws IOException if the file cannot be read or is not an ordinary jar
     */
    public static byte[] directory(Path file) throws IOException {
        try (FileWindow jar = new FileWindow(file)) {
            return directory(jar);
        }
    }

    private static byte[] directory(FileWindow jar) throws IOException {
        // The format allows a trailing comment, but no build writes one.
        ByteBuffer end = jar.at(jar.size() - END_BYTES, END_BYTES);
        if (end.getInt(0) != END_SIGNATURE || unsignedShort(end, 10) == ZIP64_MARKER) {
            throw new ZipException("not an ordinary jar");
        }
        ByteBuffer directory = jar.at(end.getInt(16), end.getInt(12));
        byte[] copy = new byte[directory.remaining()];
        directory.get(copy);
        return copy;
    }

    private void readAll(FileWindow jar, Predicate<String> wanted) throws IOException {
        byte[] copy = directory(jar);
        ByteBuffer directory = ByteBuffer.wrap(copy).order(ByteOrder.LITTLE_ENDIAN);
        int at = 0;
        while (at < copy.length) {
            if (directory.getInt(at) != CENTRAL_SIGNATURE) {
                throw new ZipException("the jar's directory is damaged");
            }
            int nameBytes = unsignedShort(directory, at + 28);
            String name = new String(copy, at + CENTRAL_BYTES, nameBytes, StandardCharsets.UTF_8);
            if (!name.endsWith("/") && wanted.test(name)) {
                add(name, directory.slice(at, CENTRAL_BYTES).order(directory.order()), jar);
            }
            at += CENTRAL_BYTES + nameBytes + unsignedShort(directory, at + 30) + unsignedShort(directory, at + 32);
        }
    }

    /** Adds an entry. In a multi-release jar, the newest variant that this Java version supports wins. */
    private void add(String name, ByteBuffer central, FileWindow jar) throws IOException {
        String plain = name;
        int version = 0;
        if (name.startsWith(VERSIONS)) {
            int slash = name.indexOf('/', VERSIONS.length());
            version = Integer.parseInt(name.substring(VERSIONS.length(), slash));
            plain = name.substring(slash + 1);
        }
        Entry known = entries.get(plain);
        if (version <= Runtime.version().feature() && (known == null || known.version < version)) {
            entries.put(
                    plain,
                    new Entry(
                            packed(jar, central.getInt(42), central.getInt(20)),
                            unsignedShort(central, 10),
                            central.getInt(24),
                            version));
        }
    }

    private static byte[] packed(FileWindow jar, int localAt, int length) throws IOException {
        ByteBuffer local = jar.at(localAt, LOCAL_BYTES);
        if (local.getInt(0) != LOCAL_SIGNATURE) {
            throw new ZipException("an entry of the jar is damaged");
        }
        byte[] packed = new byte[length];
        jar.at(localAt + LOCAL_BYTES + unsignedShort(local, 26) + unsignedShort(local, 28), length)
                .get(packed);
        return packed;
    }

    private static int unsignedShort(ByteBuffer from, int at) {
        return Short.toUnsignedInt(from.getShort(at));
    }

    boolean has(String name) {
        return entries.containsKey(name);
    }

    /** Returns a class's bytes and frees them, because a class is loaded only once. */
    byte[] take(String name) {
        byte[] bytes = bytes(name);
        if (bytes != null) {
            entries.put(name, RELEASED);
        }
        return bytes;
    }

    /** Returns the entry's bytes, or null if there is no such entry. */
    byte[] bytes(String name) {
        Entry entry = entries.get(name);
        if (entry == null || entry == RELEASED) {
            return null;
        }
        if (entry.method != DEFLATED) {
            return entry.packed;
        }
        byte[] bytes = new byte[entry.bytes];
        Inflater inflater = new Inflater(true);
        try {
            inflater.setInput(entry.packed);
            if (inflater.inflate(bytes) < bytes.length) {
                throw new DataFormatException("too short");
            }
            return bytes;
        } catch (DataFormatException e) {
            throw new IllegalStateException(name + " is damaged in the jar: " + e.getMessage(), e);
        } finally {
            inflater.end();
        }
    }
}
