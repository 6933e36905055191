package org.gavel.node.event;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.gavel.protocol.web.Computer;

/**
 * Keeps the computer from sleeping, with the system's own command. That command reads its standard input, so it ends
 * with this process even if this one is killed.
 */
final class StayAwake implements AutoCloseable {
    /** The flags are ES_CONTINUOUS and ES_SYSTEM_REQUIRED. */
    private static final String POWERSHELL =
            """
            $ErrorActionPreference = 'Stop'
            $power = Add-Type -PassThru -Name Power -MemberDefinition `
              '[DllImport("kernel32.dll")] public static extern uint SetThreadExecutionState(uint flags);'
            if ($power::SetThreadExecutionState(2147483649) -ne 0) { [Console]::In.ReadToEnd() }
            """;

    /** Is null if the system has no such command. */
    private final Process process;

    StayAwake(Computer.Platform platform) {
        process = start(command(platform));
    }

    private static List<String> command(Computer.Platform platform) {
        return switch (platform) {
            case WINDOWS ->
                List.of(
                        "powershell.exe",
                        "-NoProfile",
                        "-NonInteractive",
                        "-EncodedCommand",
                        Base64.getEncoder().encodeToString(POWERSHELL.getBytes(StandardCharsets.UTF_16LE)));
            case MACOS -> List.of("caffeinate", "-i", "-s", "cat");
            case LINUX ->
                List.of("systemd-inhibit", "--what=sleep:idle", "--who=Gavel", "--why=An event is running", "cat");
        };
    }

    private static Process start(List<String> command) {
        try {
            return new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            return null;
        }
    }

    /** Returns false if the command is missing or has failed. */
    boolean isWorking() {
        return process != null && process.isAlive();
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroy();
        }
    }
}
