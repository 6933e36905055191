package org.gavel.node.event;

import com.sun.jna.Function;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.gavel.protocol.web.Computer;

/**
 * Keeps the computer from sleeping, and on request its display from turning off. A laptop with Windows' Modern Standby
 * sleeps as soon as its display is off, so on Windows the display always stays on. The request ends with this process,
 * even if that is killed.
 *
 * <p>Windows ties the request to a thread, so one long-lived thread must make all calls.
 */
public final class StayAwake implements AutoCloseable {
    private static final int ES_CONTINUOUS = 0x8000_0000;
    private static final int ES_SYSTEM_REQUIRED = 1;
    private static final int ES_DISPLAY_REQUIRED = 2;

    private static final Path GNOME_INHIBIT = Path.of("/usr/bin/gnome-session-inhibit");

    private final Computer.Platform platform;
    private final IntPredicate windows;
    /** The commands that hold the request on macOS and Linux. */
    private final List<Process> holders = new ArrayList<>();

    private boolean display;
    private boolean grantedByWindows;

    /** Makes the request, which includes the display if {@code display} is true. */
    public StayAwake(boolean display) {
        this(display, Computer.Platform.current(), StayAwake::setExecutionState);
    }

    /** @param windows passes flags to Windows, and returns whether it has accepted them */
    StayAwake(boolean display, Computer.Platform platform, IntPredicate windows) {
        this.platform = platform;
        this.windows = windows;
        request(display);
    }

    void keepDisplayOn(boolean wanted) {
        if (wanted != display) {
            request(wanted);
        }
    }

    private void request(boolean withDisplay) {
        display = withDisplay;
        if (platform == Computer.Platform.WINDOWS) {
            grantedByWindows = windows.test(ES_SYSTEM_REQUIRED | ES_DISPLAY_REQUIRED);
            return;
        }
        endHolders();
        for (List<String> command : commands(platform, display, Files.isExecutable(GNOME_INHIBIT))) {
            try {
                holders.add(new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start());
            } catch (IOException e) {
                // The system lacks this command, which isWorking() reports if no other one runs.
            }
        }
    }

    /** Each command runs {@code cat}, which ends when this process closes its input or exits. */
    static List<List<String>> commands(Computer.Platform platform, boolean display, boolean hasGnome) {
        if (platform == Computer.Platform.MACOS) {
            return List.of(List.of("caffeinate", display ? "-dis" : "-is", "cat"));
        }
        List<String> systemd =
                List.of("systemd-inhibit", "--what=sleep:idle", "--who=Gavel", "--why=An event is running", "cat");
        // GNOME blanks its display regardless of a systemd inhibitor.
        return display && hasGnome
                ? List.of(systemd, List.of(GNOME_INHIBIT.toString(), "--inhibit", "idle", "cat"))
                : List.of(systemd);
    }

    private static boolean setExecutionState(int flags) {
        try {
            return Function.getFunction("kernel32", "SetThreadExecutionState", Function.ALT_CONVENTION)
                            .invokeInt(new Object[] {ES_CONTINUOUS | flags})
                    != 0;
        } catch (LinkageError e) {
            return false; // A security policy may forbid the native library.
        }
    }

    /** Returns false if the system has refused the request, or has no way to take it. */
    boolean isWorking() {
        return grantedByWindows || holders.stream().anyMatch(Process::isAlive);
    }

    private void endHolders() {
        holders.forEach(Process::destroy);
        holders.clear();
    }

    @Override
    public void close() {
        if (grantedByWindows) {
            windows.test(0);
            grantedByWindows = false;
        }
        endHolders();
    }
}
