package org.gavel.node.runtime.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the options and arguments with which a JVM is started. */
class JvmLauncherTest {
    private static final List<String> AWKWARD =
            List.of("--as", "José \"Pepe\" 50% + $1 & more", "", "C:\\Users\\ü\\*.json?", "漢字 🔨");

    /** Prints its arguments, and then the options that it would give to its nodes. */
    static final class Echo {
        private Echo() {}

        public static void main(String[] args) throws IOException {
            String text = String.join("\n", JvmLauncher.arguments(args)) + "\n"
                    + String.join("\n", JvmLauncher.current().flags());
            System.out.write(text.getBytes(UTF_8));
            System.out.flush();
        }
    }

    /** Starts a JVM with a demo node's options, which prints its heap limit in MB and the property {@code x}. */
    static final class SmallChild {
        private SmallChild() {}

        public static void main(String[] args) throws IOException, InterruptedException {
            if (args.length == 0) {
                new JvmLauncher(JvmLauncher.current().classPath(), SmallChild.class.getName(), List.of())
                        .process(JvmFlags.DEMO_NODE, List.of("child"))
                        .inheritIO()
                        .start()
                        .waitFor();
            } else {
                VMOption limit = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                        .getVMOption("MaxHeapSize");
                System.out.print((Long.parseLong(limit.getValue()) >> 20) + " " + System.getProperty("x"));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "_JAVA_OPTIONS, -Xms256m",
        "_JAVA_OPTIONS, -XX:InitialHeapSize=128m \"-Xmx256m\"",
        "JAVA_TOOL_OPTIONS, -Xmn128m",
        "JDK_JAVA_OPTIONS, -XX:SoftMaxHeapSize=128m -Xmx256m"
    })
    void shouldKeepTheEnvironmentsHeapOptionsFromAProcessThatHasItsOwn(String variable, String options)
            throws IOException {
        ProcessBuilder parent = new JvmLauncher(
                        JvmLauncher.current().classPath(), SmallChild.class.getName(), List.of())
                .process(List.of(), List.of());
        parent.environment().put(variable, options + " -Dx='a -Xms1m'");

        assertThat(parent.start().getInputStream()).hasContent("64 a -Xms1m");
    }

    @Test
    void shouldKeepTheOptionsInTheEnvironmentThatConflictWithNothing() {
        String options = "-Xms256m -Xmx2g -agentlib:jdwp=transport=dt_socket,server=y";

        assertThat(environmentOf(List.of(), options)).containsExactly(entry("_JAVA_OPTIONS", "-Xms256m -Xmx2g"));
        assertThat(environmentOf(JvmFlags.EVENT_NODE, options)).containsExactly(entry("_JAVA_OPTIONS", "-Xmx2g"));
        assertThat(environmentOf(JvmFlags.window(0), options)).isEmpty();
    }

    private static Map<String, String> environmentOf(List<String> wanted, String options) {
        Map<String, String> environment = new HashMap<>(Map.of("_JAVA_OPTIONS", options));
        JvmFlags.removeConflicts(environment, wanted);
        return environment;
    }

    @Test
    void shouldPassAnyArgumentsAndOptionsForNodesUnchanged() throws IOException {
        String archive = "-XX:SharedArchiveFile=/Zoë & Co/node.jsa";
        JvmLauncher launcher = new JvmLauncher(
                JvmLauncher.current().classPath(),
                Echo.class.getName(),
                List.of(JvmLauncher.forItsNodes(List.of(archive, "-Dx=y"))));
        ProcessBuilder echo = launcher.process(JvmFlags.SMALL_FOOTPRINT, AWKWARD);
        assertThat(echo.command()
                        .subList(
                                echo.command().indexOf(Echo.class.getName()),
                                echo.command().size()))
                .allMatch(argument -> argument.matches("[ -~&&[^\"*?]]*"));
        assertThat(new String(echo.start().getInputStream().readAllBytes(), UTF_8))
                .isEqualTo(String.join("\n", AWKWARD) + "\n" + archive + "\n-Dx=y");
    }

    @Test
    void shouldLeaveAUsersArgumentsUnchanged() {
        assertThat(JvmLauncher.arguments("node", "--name", "a+%41")).containsExactly("node", "--name", "a+%41");
    }

    @Test
    void shouldStartTheSameJavaWithTheGivenClassPath() {
        assertThat(JvmLauncher.of("/somewhere/gavel-node.jar").command(List.of("-Xmx64m"), List.of("node")))
                .containsSubsequence("-Xmx64m", "-cp", "/somewhere/gavel-node.jar", JvmLauncher.MAIN_CLASS, "node")
                .first()
                .asString()
                .startsWith(System.getProperty("java.home"));
    }

    @Test
    void shouldLeaveTheCollectorAndTheCompilerToAUserWhoHasChosenThem() {
        assertThat(JvmFlags.beside(List.of("-XX:+UseG1GC", "-XX:TieredStopAtLevel=4"), JvmFlags.SMALL_FOOTPRINT))
                .contains("-Xmx64m")
                .doesNotContain("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
        assertThat(JvmFlags.beside(List.of("-Dx=y", "-XX:-UseG1GC"), JvmFlags.SMALL_FOOTPRINT))
                .isEqualTo(JvmFlags.SMALL_FOOTPRINT);
    }

    @Test
    void shouldFindTheOptionsThatANewProcessInherits() {
        assertThat(JvmFlags.inherited(Map.of("JAVA_TOOL_OPTIONS", "-Dx=y  -XX:+UseG1GC", "PATH", "/bin")))
                .containsExactly("-Dx=y", "-XX:+UseG1GC");
        assertThat(JvmFlags.inherited(Map.of("JDK_JAVA_OPTIONS", "\"-XX:+UseG1GC\" -Dx='y z'")))
                .containsExactly("-XX:+UseG1GC", "-Dx=y z");
        assertThat(JvmFlags.inherited(Map.of())).isEmpty();
    }

    @Test
    void shouldGiveANodeItsOptionsUnlessTheUserHasTunedJava() {
        assertThat(JvmFlags.forNode(List.of("-Dx=y", "--enable-native-access=ALL-UNNAMED")))
                .isEqualTo(JvmFlags.NODE);
        for (String flag : List.of("-Xmx48m", "-XX:MaxRAMPercentage=5", "-XX:+UseZGC", "-XX:TieredStopAtLevel=1")) {
            assertThat(JvmFlags.forNode(List.of(flag))).as(flag).isEmpty();
        }
    }

    @Test
    void shouldAllowNativeAccessWithoutTheJarsManifest() {
        assertThat(JvmLauncher.permissions(24)).containsExactly("--enable-native-access=ALL-UNNAMED");
        assertThat(JvmLauncher.permissions(17)).isEmpty();
        assertThat(JvmLauncher.current().process(JvmFlags.NODE, List.of()).command())
                .containsAll(JvmLauncher.permissions(Runtime.version().feature()));
    }

    @Test
    void shouldTellANewJvmWhetherItOptimises() {
        JvmLauncher plain = JvmLauncher.of("gavel.jar");
        JvmLauncher tuned = plain.withFlags(List.of("-XX:TieredStopAtLevel=4"));

        assertThat(plain.process(JvmFlags.EVENT_NODE, List.of()).command()).contains("-Dgavel.optimises=false");
        assertThat(tuned.process(JvmFlags.EVENT_NODE, List.of()).command()).contains("-Dgavel.optimises=true");
    }

    @Test
    void shouldReadTheCompilerFromTheOptions() {
        assertThat(JvmFlags.optimises(JvmFlags.NODE)).isTrue();
        assertThat(JvmFlags.optimises(JvmFlags.DEMO_NODE)).isFalse();
        assertThat(JvmFlags.optimises(List.of("-Xint"))).isFalse();
        assertThat(JvmFlags.optimises(List.of("-XX:TieredStopAtLevel=1", "-XX:TieredStopAtLevel=4")))
                .isTrue();
    }
}
