package org.gavel.node.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SpellingTest {
    private static final List<String> KNOWN = List.of("status", "start", "list", "bid", "lamp-1", "lamp-2");

    @Test
    void shouldCorrectCommonTypos() {
        assertThat(Spelling.nearest("statsu", KNOWN)).contains("status");
        assertThat(Spelling.nearest("STAR", KNOWN)).contains("start");
        assertThat(Spelling.nearest("LAMP-1", KNOWN)).contains("lamp-1");
        assertThat(Spelling.nearest("lpam-2", KNOWN)).contains("lamp-2");
    }

    @Test
    void shouldNotGuessWildly() {
        assertThat(Spelling.nearest("frobnicate", KNOWN)).isEmpty();
        assertThat(Spelling.nearest("x", KNOWN)).isEmpty();
        assertThat(Spelling.nearest("", KNOWN)).isEmpty();
        assertThat(Spelling.nearest("x".repeat(1_000_000), KNOWN)).isEmpty();
    }
}
