package org.gavel.protocol.wire;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Compresses text in the zlib format. With a similar text as the dictionary, the result holds little more than the
 * differences. It carries the dictionary's checksum, so a reader notices if it has another one.
 */
public final class Compression {
    private static final int CHUNK_BYTES = 4_096;

    private Compression() {}

    /** Compresses a text so that it can be read by itself. */
    public static byte[] compress(String text) {
        return compress(text, "");
    }

    /** Compresses a text for a reader who has this dictionary, which may be empty. */
    public static byte[] compress(String text, String dictionary) {
        return compress(text.getBytes(StandardCharsets.UTF_8), dictionary);
    }

    static byte[] compress(byte[] bytes, String dictionary) {
        Deflater deflater = new Deflater();
        try {
            if (!dictionary.isEmpty()) {
                deflater.setDictionary(dictionary.getBytes(StandardCharsets.UTF_8));
            }
            deflater.setInput(bytes);
            deflater.finish();
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            byte[] chunk = new byte[CHUNK_BYTES];
            while (!deflater.finished()) {
                out.write(chunk, 0, deflater.deflate(chunk));
            }
            return out.toByteArray();
        } finally {
            deflater.end();
        }
    }

    /** Restores a text that was compressed without a dictionary. */
    public static String expand(byte[] compressed) throws MalformedException {
        return expand(compressed, "");
    }

    /**
     * Restores a text. The dictionary is ignored if the text needs none.
     *
     * @throws MalformedException if the bytes are damaged, need another dictionary, or hold more than a message may
     */
    public static String expand(byte[] compressed, String dictionary) throws MalformedException {
        return new String(expand(compressed, dictionary, MessageCodec.MESSAGE_BYTES_MAX), StandardCharsets.UTF_8);
    }

    static byte[] expand(byte[] compressed, String dictionary, int bytesMax) throws MalformedException {
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(compressed);
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            byte[] chunk = new byte[CHUNK_BYTES];
            while (!inflater.finished()) {
                int length = inflater.inflate(chunk);
                out.write(chunk, 0, length);
                if (inflater.needsDictionary()) {
                    inflater.setDictionary(dictionary.getBytes(StandardCharsets.UTF_8));
                } else if (length == 0 && !inflater.finished()) {
                    throw new MalformedException("a compressed text is incomplete");
                } else if (out.size() > bytesMax) {
                    throw new MalformedException("a compressed text is longer than a message may be");
                }
            }
            return out.toByteArray();
        } catch (DataFormatException | IllegalArgumentException e) {
            throw new MalformedException("a compressed text is damaged, or refers to one that was not received", e);
        } finally {
            inflater.end();
        }
    }
}
