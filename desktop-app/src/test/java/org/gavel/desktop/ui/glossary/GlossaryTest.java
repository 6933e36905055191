package org.gavel.desktop.ui.glossary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GlossaryTest {
    @Test
    void shouldFindInflectedTerms() {
        assertThat(Glossary.usedIn("the highest node ID of 3 candidates")).containsExactly("node ID", "candidate");
        assertThat(Glossary.usedIn("promised")).containsExactly("promise");
        assertThat(Glossary.usedIn("during offline reviews")).isEmpty();
    }
}
