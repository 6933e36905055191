package org.gavel.node.runtime.launcher;

import com.sun.jna.NativeLibrary;
import com.sun.jna.StringArray;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.web.Computer;

/**
 * Gives a node that was started with {@code java -jar} its {@link JvmFlags#forNode options}, which a jar cannot set.
 * Linux's {@code execv} replaces the JVM within the same process, so signals and service managers still reach the node
 * by its process ID.
 */
public final class RestartInPlace {
    /** This property says that the restart has been tried. */
    private static final String TRIED = "gavel.restarted";
    /** These options open ports or files, which the second JVM would find in use. */
    private static final String OBSERVERS = "-(agent|javaagent|Xrun|Dcom.sun.management|XX:StartFlightRecording).*";

    private RestartInPlace() {}

    /** Returns only if the node is to run with the options that it has. Call it before anything is read or opened. */
    public static void withNodeFlags() {
        if (Boolean.getBoolean(TRIED)
                || Boolean.getBoolean(JvmLauncher.ENCODED)
                || Computer.Platform.current() != Computer.Platform.LINUX) {
            return;
        }
        System.setProperty(TRIED, "true");
        try {
            // This encoding keeps every byte, whatever the locale.
            String typed = Files.readString(Path.of("/proc/self/cmdline"), StandardCharsets.ISO_8859_1);
            List<String> command = command(typed, JvmFlags.given());
            if (!command.isEmpty() && new File(System.getProperty("java.io.tmpdir")).canWrite()) {
                execute(command);
            }
        } catch (IOException | LinkageError e) {
            // The options only save time and memory. The temporary folder may forbid the native library, for example.
        }
    }

    /**
     * Returns the new command line, or an empty list if the JVM stays.
     *
     * @param typed the present command line, with a zero after each word
     */
    static List<String> command(String typed, List<String> given) {
        List<String> words = new ArrayList<>(List.of(typed.split("\0", -1)));
        List<String> flags = JvmFlags.forNode(given);
        boolean isWhole = words.remove(words.size() - 1).isEmpty();
        // Newer Javas warn of native calls, unless the jar's manifest or an option permits them.
        boolean mayCallLinux = words.contains("-jar") || words.contains("--enable-native-access=ALL-UNNAMED");
        if (!isWhole || !mayCallLinux || flags.isEmpty() || JvmFlags.has(given, OBSERVERS)) {
            return List.of();
        }
        words.add(1, "-D" + TRIED + "=true");
        words.addAll(1, flags);
        return words;
    }

    private static void execute(List<String> command) {
        // JNA would otherwise create a folder in the user's home, and run ldconfig to find libraries.
        System.getProperties().putIfAbsent("jna.tmpdir", System.getProperty("java.io.tmpdir"));
        System.getProperties().putIfAbsent("jna.platform.library.path", "");
        StringArray words = new StringArray(command.toArray(String[]::new), StandardCharsets.ISO_8859_1.name());
        NativeLibrary.getProcess().getFunction("execv").invokeInt(new Object[] {JvmLauncher.java(), words});
    }
}
