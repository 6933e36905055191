package org.gavel.node.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;

class WindowsArgumentsTest {
    private static final Charset WESTERN = Charset.forName("windows-1252");

    private static String[] restore(String received, String typed) {
        return WindowsArguments.restore(received.split(" "), List.of(typed.split(" ")), WESTERN);
    }

    @Test
    void shouldRestoreLettersThatBecameQuestionMarksOrSimilarLetters() {
        assertThat(restore("sell ?.csv --as Lukasz", "java -jar gavel.jar sell Я.csv --as Łukasz"))
                .containsExactly("sell", "Я.csv", "--as", "Łukasz");
    }

    @Test
    void shouldRestoreANameThatJavaTookForAWildcard() {
        assertThat(restore("list --as docs lots", "gavel-node.exe list --as Иван"))
                .containsExactly("list", "--as", "Иван");
    }

    @Test
    void shouldKeepExpandedWildcardsIfNothingWasLost() {
        assertThat(restore("check-history ä1.txt ä2.txt", "gavel-node.exe check-history ä?.txt"))
                .containsExactly("check-history", "ä1.txt", "ä2.txt");
    }

    @Test
    void shouldMarkWhatMayBeLostIfTheCommandLineCannotBeRead() {
        assertThat(WindowsArguments.markLost("bid", "/?", "Micha?")).containsExactly("bid", "/?", "Micha\ufffd");
    }
}
