package org.gavel.node.system;

import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.web.Computer;

/**
 * Decodes the arguments, environment variables and file names that the operating system passes to this process. Without
 * a locale ({@code LC_ALL=C}, as in services, containers and cron), Java decodes only ASCII and loses all other
 * characters before the program starts. Linux keeps the original bytes, and this class decodes them as UTF-8. For
 * arguments on Windows, see {@link WindowsArguments}. In all other cases it returns Java's values.
 */
public final class SystemText {
    static final char LOST = '\ufffd';
    /**
     * Java reports this value for a user without an account entry, as in a container that runs under an arbitrary user
     * ID.
     */
    private static final String UNLISTED = "?";

    private static final Path PROCESS = Path.of("/proc/self");
    private static final boolean ASCII_ONLY = isAsciiOnly();

    private SystemText() {}

    private static boolean isAsciiOnly() {
        String names = System.getProperty("sun.jnu.encoding", "UTF-8");
        return Charset.isSupported(names)
                && Charset.forName(names).equals(StandardCharsets.US_ASCII)
                && Files.isReadable(PROCESS.resolve("cmdline"));
    }

    /** Returns the arguments of {@code main} as they were typed. */
    public static String[] arguments(String... args) {
        if (Computer.Platform.current() == Computer.Platform.WINDOWS) {
            return WindowsArguments.restore(args);
        }
        return ASCII_ONLY ? restoreArguments(args, texts("cmdline")) : args;
    }

    /** Returns whether an argument has characters that could not be restored. */
    public static boolean hasLostCharacters(String argument) {
        return argument.indexOf(LOST) >= 0;
    }

    /**
     * Restores the arguments that lost characters.
     *
     * @param typed the whole command line, which ends with the program's own arguments
     */
    static String[] restoreArguments(String[] args, List<String> typed) {
        String[] whole = args.clone();
        int before = typed.size() - args.length;
        for (int i = 0; i < args.length && before >= 0; i++) {
            whole[i] = args[i].indexOf(LOST) < 0 ? args[i] : typed.get(before + i);
        }
        return whole;
    }

    /** Returns the environment of the process. */
    public static Map<String, String> environment() {
        if (!ASCII_ONLY) {
            return System.getenv();
        }
        Map<String, String> all = new HashMap<>(System.getenv());
        texts("environ")
                .forEach(text -> all.computeIfPresent(
                        text.replaceFirst("(?s)=.*", ""), (name, value) -> text.substring(name.length() + 1)));
        return all;
    }

    /**
     * Returns the user's home folder: HOME if that is an absolute path, else the account's. Windows has no such
     * convention, and shells there set HOME for their own use.
     */
    public static String home() {
        String variable = environment().getOrDefault("HOME", "");
        return Computer.Platform.current() != Computer.Platform.WINDOWS && variable.startsWith("/")
                ? variable
                : accountHome();
    }

    /** Returns the home folder in the system's entry for this account, or an empty string if none is known. */
    public static String accountHome() {
        return property("user.home", "HOME");
    }

    /** Returns the user's login name, which may be empty. */
    public static String user() {
        return property("user.name", "USER");
    }

    private static String property(String name, String variable) {
        String value = System.getProperty(name, "");
        return value.indexOf(LOST) < 0 && !value.equals(UNLISTED)
                ? value
                : environment().getOrDefault(variable, value.replace(UNLISTED, ""));
    }

    /** Returns the path with this name. */
    public static Path path(String name) {
        return ASCII_ONLY ? ofBytes(name, System.getProperty("user.dir", "")) : Path.of(name);
    }

    /** Builds a path from a file URI, which can hold any bytes regardless of Java's file name encoding. */
    static Path ofBytes(String name, String directory) {
        boolean absolute = name.startsWith("/");
        if (isAscii(name) && (absolute || isAscii(directory))) {
            return Path.of(name);
        }
        // Java may have lost characters of the working directory's name, but the kernel still resolves it.
        String whole = absolute ? name : (isAscii(directory) ? directory : PROCESS.resolve("cwd")) + "/" + name;
        StringBuilder uri = new StringBuilder("file://");
        for (byte b : whole.replaceAll("/+", "/").getBytes(StandardCharsets.UTF_8)) {
            boolean plain = b == '/' || b >= '0' && b <= '9' || b >= 'a' && b <= 'z' || b >= 'A' && b <= 'Z';
            uri.append(
                    plain
                            ? String.valueOf((char) b)
                            : "%" + Character.forDigit(b >> 4 & 15, 16) + Character.forDigit(b & 15, 16));
        }
        return Path.of(URI.create(uri.toString()));
    }

    /** Returns a file's name for a message, as the user typed it. */
    public static String name(Path file) {
        if (!ASCII_ONLY || file.toString().indexOf(LOST) < 0 && !file.startsWith(PROCESS)) {
            return file.toString();
        }
        String path = URLDecoder.decode(file.toUri().getRawPath().replace("+", "%2b"), StandardCharsets.UTF_8);
        return path.replaceFirst("^" + PROCESS.resolve("cwd") + "/", "");
    }

    private static boolean isAscii(String text) {
        return text.chars().allMatch(c -> c < 128);
    }

    /** Reads the NUL-terminated strings of a file in {@code /proc/self}. */
    private static List<String> texts(String file) {
        List<String> texts = new ArrayList<>();
        try {
            byte[] bytes = Files.readAllBytes(PROCESS.resolve(file));
            int start = 0;
            for (int i = 0; i < bytes.length; i++) {
                if (bytes[i] == 0) {
                    texts.add(text(bytes, start, i - start));
                    start = i + 1;
                }
            }
        } catch (IOException e) {
            return List.of(); // The caller falls back to Java's values.
        }
        return texts;
    }

    private static String text(byte[] bytes, int start, int length) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes, start, length))
                    .toString();
        } catch (CharacterCodingException e) {
            return new String(bytes, start, length, StandardCharsets.US_ASCII);
        }
    }
}
