package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.Test;

class EmptyModelTest {
    @Test
    void shouldQuoteAClusterNameForThePlatformsShell() {
        assertThat(EmptyModel.quoted("hall-2", Computer.Platform.WINDOWS)).isEqualTo("hall-2");
        assertThat(EmptyModel.quoted("town hall", Computer.Platform.WINDOWS)).isEqualTo("\"town hall\"");
        assertThat(EmptyModel.quoted("town hall", Computer.Platform.LINUX)).isEqualTo("'town hall'");
        assertThat(EmptyModel.quoted("Ann's", Computer.Platform.MACOS)).isEqualTo("'Ann'\\''s'");
    }
}
