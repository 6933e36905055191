package org.gavel.node.cli.output;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.files.PrivateFiles;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.text.PlainText;

/**
 * Writes to the standard output and standard error of this process. A failed write to standard output ends the process,
 * because a command runs only for its reader. {@code System.out} would ignore the failure, and a watching command would
 * go on for days.
 */
public final class StandardLines implements Lines {
    /** The exit code that a shell reports after SIGPIPE, which ends other programs whose reader has exited. */
    static final int READER_GONE = 141;

    private static final int FILE_TYPE = 0170000;
    private static final int PIPE = 0010000;
    private static final int SOCKET = 0140000;

    private final OutputStream results = StandardStream.OUT.open();
    private final OutputStream failures = StandardStream.ERR.open();
    private final Charset resultCharset = StandardStream.OUT.charset();
    private final Charset failureCharset = StandardStream.ERR.charset();

    @Override
    public synchronized void out(String line) {
        try {
            results.write(bytes(line, resultCharset));
        } catch (IOException e) {
            exit(e);
        }
    }

    @Override
    public synchronized void err(String sentence) {
        try {
            failures.write(bytes(PlainText.lines(sentence), failureCharset));
        } catch (IOException e) {
            return; // there is nowhere left to report the failure
        }
    }

    private static byte[] bytes(String line, Charset charset) {
        return (line + System.lineSeparator()).getBytes(charset);
    }

    private void exit(IOException failure) {
        boolean readerGone = isReaderGone(failure);
        if (!readerGone) {
            err("the output cannot be written (" + failure.getMessage() + "); the command may still have taken effect");
        }
        Runtime.getRuntime().halt(readerGone ? READER_GONE : ExitCode.UNEXPECTED);
    }

    /**
     * Returns whether the reader has closed the pipe, which is the only way for a pipe to fail. The system's error
     * message is localized, so it is used only if the file type is unavailable.
     */
    private static boolean isReaderGone(IOException failure) {
        try {
            int kind = (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & FILE_TYPE;
            return kind == PIPE || kind == SOCKET;
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
            return String.valueOf(failure.getMessage()).contains("pipe");
        }
    }

    @Override
    public void makePrivate() {
        PrivateFiles.restrictStandardOutput();
    }
}
