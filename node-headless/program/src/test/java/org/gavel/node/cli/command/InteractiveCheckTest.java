package org.gavel.node.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InteractiveCheckTest {
    @Test
    void shouldFindTheProcessGroupWhateverTheProcessIsCalled() {
        assertThat(InteractiveCheck.group("4711 (ja) va (x)) S 4242 4700 4242 34816 4711 4194304"))
                .isEqualTo("4700");
        assertThat(InteractiveCheck.group("")).isEmpty();
    }
}
