package org.gavel.desktop.launch;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.protocol.web.Computer;

/** Whether there is a screen to draw on, and how to draw without one. */
public final class Display {
    static final String NOT_NAMED = "neither DISPLAY nor WAYLAND_DISPLAY is set";
    /** Of X11: a display on another machine, or behind {@code ssh -X}, is HOST:NUMBER, and listens on a port of its own. */
    private static final Pattern REMOTE = Pattern.compile("([^:/]+):(\\d{1,5})(\\.\\d+)?");
    private static final int FIRST_PORT = 6_000;
    /** The toolkit would wait for minutes. */
    private static final int CONNECT_MS = 5_000;

    private Display() { }

    /** Why there is none, as far as this can be told before the toolkit tries; empty if it may try. */
    public static Optional<String> whyNone(Map<String, String> environment, Computer.Platform platform) {
        if (platform != Computer.Platform.LINUX) {
            return Optional.empty();
        }
        String display = environment.getOrDefault("DISPLAY", "");
        if (display.isEmpty()) {
            return Optional.of(environment.getOrDefault("WAYLAND_DISPLAY", "").isEmpty() ? NOT_NAMED
                : "only Wayland is available; the app needs XWayland, with DISPLAY set");
        }
        Matcher remote = REMOTE.matcher(display);
        return remote.matches() && !answers(remote.group(1), Integer.parseInt(remote.group(2))) ? Optional.of(leadsNowhere(display)) : Optional.empty();
    }

    private static boolean answers(String host, int number) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getByName(host), FIRST_PORT + number), CONNECT_MS);
            return true;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    /** What a toolkit meant that did not start: the beginning of a sentence. */
    public static String sentence(Map<String, String> environment, Throwable failure) {
        String said = String.valueOf(failure.getMessage());
        if (said.contains("DISPLAY")) {
            return sentence(leadsNowhere(environment.get("DISPLAY")));
        }
        // Without X11's libraries, which GTK brings along, the toolkit does not get as far as to miss GTK.
        boolean libraries = said.contains("GTK") || said.contains("no glass in");
        return "Cannot open a window here (" + (libraries ? "the GTK 3 library is missing; on Debian and Ubuntu, install it with 'sudo apt install libgtk-3-0'"
            : "JavaFX reports: " + said) + ")";
    }

    /** The beginning of a sentence. */
    public static String sentence(String whyNone) {
        return "There is no display (" + whyNone + ")";
    }

    private static String leadsNowhere(String display) {
        return "DISPLAY is " + display + ", but this program cannot connect to it";
    }

    /** Monocle, which this program brings along, draws into memory. Before the toolkit starts. */
    public static void renderHeadless(int width, int height) {
        System.setProperty("glass.platform", "Monocle");
        System.setProperty("monocle.platform", "Headless");
        System.setProperty("headless.geometry", width + "x" + height + "-32");
        System.setProperty("prism.order", "sw");
        System.setProperty("prism.text", "t2k");
        System.setProperty("java.awt.headless", "true");
    }
}
