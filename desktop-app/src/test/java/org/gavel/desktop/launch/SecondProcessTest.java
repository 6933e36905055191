package org.gavel.desktop.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.junit.jupiter.api.Test;

class SecondProcessTest {
    private static List<String> flags(List<String> given, int java) {
        return flags(given, java, 0);
    }

    private static List<String> flags(List<String> given, int java, long heapBytes) {
        List<String> command = SecondProcess.prepare(JvmLauncher.of("gavel.jar"), given, java, heapBytes, List.of())
                .command();
        return command.subList(1, command.indexOf("-cp"));
    }

    @Test
    void shouldLimitTheHeapUnlessTheUserHas() {
        assertThat(flags(List.of("-Dx=y"), 17))
                .containsSubsequence("-Dx=y", JvmFlags.window(0).get(0))
                .containsAll(JvmFlags.window(0));
        assertThat(flags(List.of("-Xmx1g"), 17)).contains("-Xmx1g").doesNotContain("-Xmx208m");
    }

    @Test
    void shouldLetTheHeapLimitFollowTheMachine() {
        assertThat(flags(List.of(), 17, 128L << 20)).contains("-Xms72m", "-Xmx208m");
        assertThat(flags(List.of(), 17, 512L << 20)).contains("-Xms72m", "-Xmx512m");
        assertThat(flags(List.of(), 17, 8_192L << 20)).contains("-Xms72m", "-Xmx1024m");
    }

    @Test
    void shouldNotPassOnAgents() {
        assertThat(flags(
                        List.of(
                                "-agentlib:jdwp=transport=dt_socket,address=5005",
                                "-javaagent:a.jar",
                                "-agentpath:a.so"),
                        17))
                .noneMatch(flag -> flag.contains("agent"));
    }

    @Test
    void shouldNotAskForTwoCollectors() {
        assertThat(flags(List.of("-XX:+UseG1GC"), 17))
                .contains("-XX:+UseG1GC", "-Xmx208m")
                .doesNotContain("-XX:+UseSerialGC");
    }

    @Test
    void shouldPermitWhatJavaFxNeedsOnNewerJava() {
        assertThat(flags(List.of(), 21)).noneMatch(flag -> flag.contains("unsafe") || flag.contains("Unrecognized"));
        assertThat(flags(List.of(), 25)).contains("--sun-misc-unsafe-memory-access=allow");
    }
}
