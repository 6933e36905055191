package org.gavel.node.verification.linearizability;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.files.PrivateFiles;
import org.gavel.node.files.SavedText;
import org.gavel.node.system.SystemText;

/** The file of a history that several commands, one after the other or at the same time, append to. */
public final class HistoryFile {
    private HistoryFile() { }

    /** @throws IOException with a sentence if the file cannot be written */
    public static HistoryRecorder append(Path file, String as) throws IOException {
        String name = as + "-" + ProcessHandle.current().pid() + "-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
        try {
            endLastLine(file);
            return new HistoryRecorder(Files.newBufferedWriter(PrivateFiles.createOrRestrict(file), StandardCharsets.UTF_8, StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                    () -> System.currentTimeMillis() * 1_000, name, true);
        } catch (IOException e) {
            throw new IOException("the history " + SystemText.name(file) + " cannot be written (" + FileTrouble.reason(e) + ")", e);
        }
    }

    /** An editor, or the end of a process, may have left the last line open; whatever came behind it would be lost with it. */
    private static void endLastLine(Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) == 0) {
            return;
        }
        if (!SavedText.charsetOf(file).equals(StandardCharsets.UTF_8)) {
            throw new IOException("it is not UTF-8 text; save it as UTF-8");
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            ByteBuffer last = ByteBuffer.allocate(1);
            channel.read(last, channel.size() - 1);
            if (last.get(0) == '\n') {
                return;
            }
        }
        Files.writeString(file, "\n", StandardOpenOption.APPEND);
    }

    public static void close(HistoryRecorder recorder) {
        try {
            recorder.close();
        } catch (IOException e) {
            throw new UncheckedIOException("the history is incomplete and cannot be checked: " + e.getMessage(), e);
        }
    }
}
