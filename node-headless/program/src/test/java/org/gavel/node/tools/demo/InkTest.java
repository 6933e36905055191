package org.gavel.node.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.Test;

class InkTest {
    private static boolean usesColour(boolean terminal, Computer.Platform platform, Map<String, String> environment) {
        return !new Ink(terminal, environment, platform).good("yes").equals("yes");
    }

    @Test
    void shouldUseColourOnlyOnTerminalsThatAllowIt() {
        assertThat(usesColour(true, Computer.Platform.LINUX, Map.of("TERM", "xterm")))
                .isTrue();
        assertThat(usesColour(false, Computer.Platform.LINUX, Map.of("TERM", "xterm")))
                .isFalse();
        assertThat(usesColour(true, Computer.Platform.MACOS, Map.of("TERM", "xterm", "NO_COLOR", "1")))
                .isFalse();
        assertThat(usesColour(true, Computer.Platform.LINUX, Map.of("TERM", "dumb")))
                .isFalse();
    }

    @Test
    void shouldUseColourOnlyInWindowsConsolesThatSupportIt() {
        assertThat(usesColour(true, Computer.Platform.WINDOWS, Map.of()))
                .as("its plain console prints the codes")
                .isFalse();
        assertThat(usesColour(true, Computer.Platform.WINDOWS, Map.of("WT_SESSION", "7f")))
                .as("Windows Terminal")
                .isTrue();
        assertThat(usesColour(true, Computer.Platform.WINDOWS, Map.of("TERM", "xterm-256color")))
                .as("Git Bash")
                .isTrue();
        assertThat(Ink.isObeyed(Map.of(), Computer.Platform.WINDOWS))
                .as("the plain console cannot clear the screen either")
                .isFalse();
        assertThat(Ink.isObeyed(Map.of("NO_COLOR", "1"), Computer.Platform.LINUX))
                .as("NO_COLOR only turns off colour")
                .isTrue();
    }
}
