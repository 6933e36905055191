package org.gavel.node.cli.output;

import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Properties;

/**
 * Chooses the charset of this process's output. A terminal gets its own charset. A file or a pipe gets UTF-8, where
 * Java would use a code page on Windows and lose every letter outside it.
 */
public enum StandardStream {
    OUT("stdout.encoding", FileDescriptor.out),
    ERR("stderr.encoding", FileDescriptor.err);

    private final String property;
    private final FileDescriptor descriptor;

    StandardStream(String property, FileDescriptor descriptor) {
        this.property = property;
        this.descriptor = descriptor;
    }

    /** Makes {@code System.out} and {@code System.err}, to which the log and libraries write, use these charsets. */
    public static void install() {
        System.setOut(new PrintStream(OUT.open(), true, OUT.charset()));
        System.setErr(new PrintStream(ERR.open(), true, ERR.charset()));
    }

    /** Returns whether standard input and output are a terminal. Java 22 has a console even if they are not. */
    public static boolean isTerminal() {
        Console console = System.console();
        try {
            return console != null
                    && (boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (NoSuchMethodException e) {
            return true;
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }

    FileOutputStream open() {
        return new FileOutputStream(descriptor);
    }

    public Charset charset() {
        return charset(System.getProperties(), isTerminal());
    }

    /**
     * Java 17 names a stream's charset only for a terminal. Later versions always name one, which for a file or a pipe
     * is the system's. A terminal without a locale ({@code LC_ALL=C}) gets UTF-8, because ASCII cannot show names.
     */
    Charset charset(Properties java, boolean terminal) {
        String stated = java.getProperty(property, "");
        boolean chosen = !stated.isEmpty() && (terminal || !stated.equals(java.getProperty("native.encoding")));
        String name = chosen ? stated : java.getProperty("sun." + property, "UTF-8");
        Charset named = Charset.isSupported(name) ? Charset.forName(name) : StandardCharsets.UTF_8;
        return named.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : named;
    }
}
