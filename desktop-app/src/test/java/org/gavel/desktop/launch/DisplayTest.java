package org.gavel.desktop.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisplayTest {
    @ParameterizedTest
    @CsvSource({
        "Linux, '', '', neither DISPLAY nor WAYLAND_DISPLAY is set",
        "Linux, ':0', '', ''",
        "Linux, ':0', wayland-0, ''",
        "Linux, '', wayland-0, XWayland",
        "Mac OS X, '', '', ''",
        "Windows 11, '', '', ''"
    })
    void shouldKnowWhetherThereIsADisplay(String os, String x11, String wayland, String whyNone) {
        assertThat(Display.whyNone(Map.of("DISPLAY", x11, "WAYLAND_DISPLAY", wayland), Computer.Platform.of(os))
                        .orElse(""))
                .contains(whyNone)
                .hasSizeLessThan(whyNone.isEmpty() ? 1 : 200);
    }

    @Test
    void shouldProbeARemoteDisplay() throws IOException {
        String display;
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            display = "127.0.0.1:" + (server.getLocalPort() - 6_000) + ".0";
            assertThat(Display.whyNone(Map.of("DISPLAY", display), Computer.Platform.LINUX))
                    .isEmpty();
        }
        assertThat(Display.whyNone(Map.of("DISPLAY", display), Computer.Platform.LINUX)
                        .orElseThrow())
                .contains("DISPLAY is " + display);
    }

    @Test
    void shouldExplainWhyJavaFxDidNotStart() {
        Map<String, String> environment = Map.of("DISPLAY", ":7");

        assertThat(Display.sentence(environment, new UnsupportedOperationException("Unable to open DISPLAY")))
                .startsWith("There is no display (DISPLAY is :7");
        assertThat(Display.sentence(
                        environment, new UnsupportedOperationException("Unable to load glass GTK library.")))
                .startsWith("Cannot open a window here")
                .contains("GTK 3")
                .contains("apt install");
        assertThat(Display.sentence(environment, new UnsatisfiedLinkError("no glass in java.library.path: /usr/lib")))
                .contains("GTK 3")
                .contains("apt install");
        assertThat(Display.sentence(environment, new UnsatisfiedLinkError("libX11.so.6: cannot open")))
                .contains("libX11.so.6");
    }
}
