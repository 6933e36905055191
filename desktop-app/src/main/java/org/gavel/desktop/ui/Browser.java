package org.gavel.desktop.ui;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.gavel.protocol.web.Computer;

/** Opens a saved page in the user's browser, from which it can be printed. */
public final class Browser {
    private Browser() {}

    /** Returns a command of the system, because AWT's {@code Desktop} can hang beside JavaFX. */
    private static List<String> command(Computer.Platform platform, Path page) {
        String address = page.toUri().toASCIIString();
        return switch (platform) {
            case WINDOWS ->
                List.of(
                        "rundll32",
                        "url.dll,FileProtocolHandler",
                        page.toAbsolutePath().toString());
            case MACOS -> List.of("open", address);
            case LINUX -> List.of("xdg-open", address);
        };
    }

    /** Opens the page, or tells the user where it is. */
    public static void open(Desk desk, Path page) {
        Notice failed = Notice.warning("No browser was found", "Open " + page + " yourself to print it.");
        try {
            new ProcessBuilder(command(Computer.Platform.current(), page))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .onExit()
                    .thenAcceptAsync(
                            ended -> {
                                if (ended.exitValue() != 0) {
                                    desk.notify(failed);
                                }
                            },
                            desk.ui());
        } catch (IOException e) {
            desk.notify(failed);
        }
    }
}
