package org.gavel.node.event;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.web.Computer;

/**
 * Keeps the computer from sleeping, and on request its display from turning off. A laptop with Windows' Modern Standby
 * sleeps as soon as its display is off, so on Windows the display always stays on. The request ends with this process,
 * even if that is killed.
 *
 * <p>Windows may tie the request to a thread, so one long-lived thread must make all calls.
 */
public final class StayAwake implements AutoCloseable {
    /** The shortest time after which Windows can be set to sleep is a minute. */
    public static final long RENEWAL_MS = 20_000;

    private static final Path GNOME_INHIBIT = Path.of("/usr/bin/gnome-session-inhibit");

    private final Computer.Platform platform;
    private final WindowsPowerRequest windows;
    /** The commands that hold the request on macOS and Linux. */
    private final List<Process> holders = new ArrayList<>();

    private boolean display;

    /** Makes the request, which includes the display if {@code display} is true. */
    public StayAwake(boolean display) {
        this(display, Computer.Platform.current(), new WindowsPowerRequest());
    }

    StayAwake(boolean display, Computer.Platform platform, WindowsPowerRequest windows) {
        this.platform = platform;
        this.windows = windows;
        request(display);
    }

    void keepDisplayOn(boolean wanted) {
        if (wanted != display) {
            request(wanted);
        }
    }

    /**
     * Must be called every {@link #RENEWAL_MS}. Windows ends a power request without notice when the user closes the
     * lid or chooses Sleep.
     */
    public void renew() {
        if (platform == Computer.Platform.WINDOWS) {
            windows.renew();
        }
    }

    private void request(boolean withDisplay) {
        display = withDisplay;
        if (platform == Computer.Platform.WINDOWS) {
            windows.acquire();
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

    /** Returns false if the system has refused the request, or has no way to take it. */
    boolean isWorking() {
        return windows.isHeld() || holders.stream().anyMatch(Process::isAlive);
    }

    private void endHolders() {
        holders.forEach(Process::destroy);
        holders.clear();
    }

    @Override
    public void close() {
        windows.release();
        endHolders();
    }
}
