package org.gavel.node.runtime.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class HotMethodsTest {
    @Test
    void shouldNameOnlyClassesThatExist() {
        List<String> classes = HotMethods.PATTERNS.stream()
                .map(pattern -> pattern.substring(0, pattern.indexOf('.')))
                .filter(name -> name.startsWith("org/gavel/"))
                .toList();

        assertThat(classes).isNotEmpty().allSatisfy(name -> assertThat(
                        getClass().getResource("/" + name + ".class"))
                .as(name)
                .isNotNull());
    }

    @Test
    void shouldWriteDirectivesThatJavaAccepts() throws Exception {
        try {
            HotMethods.addDirectives();

            assertThat(HotMethods.diagnosticCommand("compilerDirectivesPrint"))
                    .contains("org/gavel/protocol/wire/Checksum64.*", "Exclude:true");
        } finally {
            HotMethods.diagnosticCommand("compilerDirectivesClear");
        }
    }

    @Test
    void shouldLeaveTheCompilersToAUserWhoHasChosenThem() {
        assertThat(JvmFlags.choosesCompilers(List.of("-Xmx1g", "-XX:+UseSerialGC")))
                .isFalse();
        assertThat(JvmFlags.choosesCompilers(List.of("-XX:+TieredCompilation"))).isTrue();
        assertThat(JvmFlags.choosesCompilers(JvmFlags.WEB_NODE)).isTrue();
    }
}
