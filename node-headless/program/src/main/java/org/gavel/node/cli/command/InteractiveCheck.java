package org.gavel.node.cli.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.runtime.cache.CachedCommand;
import org.gavel.protocol.web.Computer;

/**
 * Detects whether a person typed this process's command or a script runs it. A script shares the terminal but must
 * never be asked a question. An interactive shell gives each command its own process group, whereas the commands of a
 * script stay in the script's group.
 */
final class InteractiveCheck {
    private InteractiveCheck() {}

    /** Assumes a person where the system has no process groups, as on Windows. */
    static boolean isByHand() {
        long pid = CachedCommand.startedPid();
        try {
            Path stat = Path.of("/proc/self/stat");
            return Files.exists(stat)
                    ? isGroupLeader(pid, group(Files.readString(stat, StandardCharsets.ISO_8859_1)))
                    : Computer.Platform.current() == Computer.Platform.WINDOWS || isGroupLeader(pid, groupFromPs(pid));
        } catch (IOException e) {
            return true;
        }
    }

    private static boolean isGroupLeader(long pid, String group) {
        return group.isEmpty() || group.equals(Long.toString(pid));
    }

    /**
     * Extracts the process group from {@code pid (name) state parent group ...}. The name may contain any character.
     */
    static String group(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ");
        return fields.length > 2 ? fields[2] : "";
    }

    private static String groupFromPs(long pid) throws IOException {
        Process ps = new ProcessBuilder("ps", "-o", "pgid=", "-p", Long.toString(pid))
                .redirectErrorStream(true)
                .start();
        return new String(ps.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1).strip();
    }
}
