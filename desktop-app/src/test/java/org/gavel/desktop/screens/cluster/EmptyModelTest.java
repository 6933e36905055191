package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EmptyModelTest {
    @Test
    void shouldQuoteAClusterNameForThePlatformsShell() {
        assertThat(EmptyModel.quoted("hall-2", "Windows 11")).isEqualTo("hall-2");
        assertThat(EmptyModel.quoted("town hall", "Windows 11")).isEqualTo("\"town hall\"");
        assertThat(EmptyModel.quoted("town hall", "Linux")).isEqualTo("'town hall'");
        assertThat(EmptyModel.quoted("Ann's", "Mac OS X")).isEqualTo("'Ann'\\''s'");
    }
}
