package org.gavel.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReleaseTest {
    private static final String OURS = "Gavel " + Release.name() + ", protocol " + DatagramCodec.VERSION;

    @Test
    void shouldNameBothVersions() {
        String refusal = Release.refusal(19).replace(OURS, "Gavel 0.7.1 (3f9a01c2-dirty), protocol 25");

        assertThat(Release.mismatch(refusal, 25))
                .isEqualTo("Gavel 0.7.1 (3f9a01c2-dirty), protocol 25, but this program is " + OURS);
    }

    @Test
    void shouldRecogniseTheRefusalOfTheFirstVersion() {
        String refusal =
                "this cluster speaks version 18 of the protocol, you speak 19; use the same release of Gavel everywhere";

        assertThat(Release.mismatch(refusal, 18)).isEqualTo("Gavel 0.1.0, protocol 18, but this program is " + OURS);
    }

    @Test
    void shouldRepeatNoControlCharactersOfAPeer() {
        assertThat(Release.mismatch("this cluster runs Gavel \u001b[2J, protocol 25", 25))
                .doesNotContain("\u001b");
    }
}
