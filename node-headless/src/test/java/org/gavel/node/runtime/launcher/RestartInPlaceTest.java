package org.gavel.node.runtime.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RestartInPlaceTest {
    private static String typed(String... words) {
        return String.join("\0", words) + "\0";
    }

    @Test
    void shouldAddTheOptionsAndKeepEveryWord() {
        assertThat(RestartInPlace.command(
                        typed("java", "-Xmx1g", "-jar", "a b.jar", "node", "--name", ""), List.of("-Xmx1g")))
                .containsExactly(
                        "java",
                        "-XX:+UseSerialGC",
                        "-XX:+IgnoreUnrecognizedVMOptions",
                        "-XX:MaxInlineLevel=4",
                        "-XX:FreqInlineSize=80",
                        "-XX:InlineSmallCode=800",
                        "-XX:PerMethodTrapLimit=0",
                        "-XX:PerBytecodeTrapLimit=0",
                        "-Dgavel.restarted=true",
                        "-Xmx1g",
                        "-jar",
                        "a b.jar",
                        "node",
                        "--name",
                        "");
    }

    @Test
    void shouldKeepAJvmThatIsObservedOrHasChosenCompilers() {
        for (String flag : List.of(
                "-agentlib:jdwp=server=y",
                "-javaagent:a.jar",
                "-Dcom.sun.management.jmxremote.port=9",
                "-XX:+TieredCompilation")) {
            assertThat(RestartInPlace.command(typed("java", "-jar", "a.jar", "node"), List.of(flag)))
                    .as(flag)
                    .isEmpty();
        }
    }

    @Test
    void shouldNotRepeatAnotherLauncherOrACommandLineThatIsCutShort() {
        assertThat(RestartInPlace.command(typed("gavel-node", "node"), List.of()))
                .isEmpty();
        assertThat(RestartInPlace.command(typed("java", "-jar", "a.jar", "node") + "--da", List.of()))
                .isEmpty();
    }
}
