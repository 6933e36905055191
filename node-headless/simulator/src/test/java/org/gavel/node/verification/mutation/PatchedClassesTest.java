package org.gavel.node.verification.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.gavel.node.verification.simulation.World;
import org.junit.jupiter.api.Test;

/** Checks that patched code can never run as a real node. */
class PatchedClassesTest {
    private final ClassLoader patched =
            BrokenRule.named("no-epochs").orElseThrow().classes();

    @Test
    void shouldReloadGavelClassesAndShareLibraries() throws ClassNotFoundException {
        assertThat(patched.loadClass(World.class.getName())).isNotSameAs(World.class);
        assertThat(patched.loadClass("com.google.gson.Gson")).isSameAs(com.google.gson.Gson.class);
    }

    @Test
    void shouldRefuseNetworkAndDiskClasses() {
        for (String outside :
                new String[] {"org.gavel.protocol.host.udp.UdpHost", "org.gavel.protocol.host.disk.FileStore"}) {
            assertThatThrownBy(() -> patched.loadClass(outside))
                    .isInstanceOf(ClassNotFoundException.class)
                    .hasMessageContaining("uses the real network or disk");
        }
    }

    @Test
    void shouldNameThePatchWhoseLinesAreGone() {
        Patch.Change change = new Patch.Change("Quorum.java", List.of("-        half = 2;", "+        half = 1;"));
        assertThat(change.applyTo("{\n        half = 2;\n}\n", "half")).isEqualTo("{\n        half = 1;\n}\n");
        for (String text : new String[] {"{\n        half = 3;\n}\n", "{\n        half = 2;\n        half = 2;\n}\n"}) {
            assertThatThrownBy(() -> change.applyTo(text, "half"))
                    .hasMessageContaining("patch 'half': these lines do not appear exactly once in Quorum.java");
        }
    }

    @Test
    void shouldLeaveTheRunningProgramAsItIs() throws ClassNotFoundException {
        Class<?> broken = patched.loadClass("org.gavel.protocol.replication.Acceptance");
        assertThat(Class.forName("org.gavel.protocol.replication.Acceptance")).isNotSameAs(broken);
        assertThat(new PatchedClasses(Map.of()).loadClass("org.gavel.protocol.replication.Acceptance"))
                .isNotSameAs(broken);
        assertThat(ClassLoader.getSystemResource(BrokenRule.FOLDER + "org/gavel/protocol/replication/Acceptance.class"))
                .isNull();
    }
}
