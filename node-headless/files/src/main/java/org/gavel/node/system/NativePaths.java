package org.gavel.node.system;

import java.nio.charset.Charset;
import java.nio.file.Path;
import org.gavel.protocol.web.Computer;

/**
 * Knows from which paths Java can load a program or a native library. On Windows it converts these to the system's code
 * page, which may lack a letter of the user's name. Ordinary files are not affected.
 */
public final class NativePaths {
    private NativePaths() {}

    /** Returns whether Java keeps every character of this path. */
    public static boolean isUsable(String path) {
        return !SystemText.hasLostCharacters(path)
                && (Computer.Platform.current() != Computer.Platform.WINDOWS
                        || codePage().newEncoder().canEncode(path));
    }

    static Charset codePage() {
        return Charset.forName(System.getProperty("sun.jnu.encoding"));
    }

    /** Returns the user's temporary folder, or that of Windows itself if the user's is not usable. */
    public static Path temporary() {
        String users = System.getProperty("java.io.tmpdir");
        String windows = System.getenv("SystemRoot");
        return windows == null || isUsable(users) ? Path.of(users) : Path.of(windows, "Temp");
    }

    /** Lets JNA unpack its library into a usable folder. Call it first in {@code main}. */
    public static void configure() {
        if (!isUsable(System.getProperty("java.io.tmpdir"))
                && Computer.Platform.current() == Computer.Platform.WINDOWS) {
            System.getProperties().putIfAbsent("jna.tmpdir", temporary().toString());
        }
    }
}
