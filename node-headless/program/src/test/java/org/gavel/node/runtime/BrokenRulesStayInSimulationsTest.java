package org.gavel.node.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.gavel.node.verification.mutation.PatchedClasses;
import org.junit.jupiter.api.Test;

/** A node's process needs the real network and disk, which the loader of broken rules refuses. */
class BrokenRulesStayInSimulationsTest {
    @Test
    void shouldNotLinkANodeProcess() {
        assertThatThrownBy(() -> new PatchedClasses(Map.of())
                        .loadClass(NodeProcess.class.getName())
                        .getDeclaredMethods())
                .isInstanceOf(NoClassDefFoundError.class);
    }
}
