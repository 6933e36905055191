package org.gavel.protocol.notation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.gavel.protocol.text.Names;
import org.junit.jupiter.api.Test;

/** Checks the examples that the page's {@code names.js} passes too. */
class SharedNamesTest {
    private record Examples(String[][] same, String[][] different, String[] placeholders, String[] categories) {}

    private static Examples examples() throws IOException {
        try (InputStream file = SharedNamesTest.class.getResourceAsStream("names.json")) {
            return new Gson().fromJson(new String(file.readAllBytes(), StandardCharsets.UTF_8), Examples.class);
        }
    }

    @Test
    void shouldKnowTwoSpellingsFromTwoNames() throws IOException {
        assertThat(List.of(examples().same())).isNotEmpty().allMatch(pair -> Names.isSame(pair[0], pair[1]));
        assertThat(List.of(examples().different())).isNotEmpty().noneMatch(pair -> Names.isSame(pair[0], pair[1]));
    }

    @Test
    void shouldTakeNoPlaceholderForACategory() throws IOException {
        assertThat(examples().placeholders()).extracting(Categories::orEmpty).containsOnly("");
        assertThat(examples().categories())
                .extracting(Categories::orEmpty)
                .containsExactly(examples().categories());
    }

    @Test
    void shouldKeepTheKeysOfStoredNames() {
        assertThat(Names.storedKey("St Ann’s – ٥")).isEqualTo("st ann’s – ٥");
    }
}
