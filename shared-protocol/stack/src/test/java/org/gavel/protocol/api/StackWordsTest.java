package org.gavel.protocol.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The compiler keeps the auction's classes out of this module, and this test keeps its words out. */
class StackWordsTest {
    private static final Pattern OF_AUCTIONS = Pattern.compile(
            "(?i)auction|ledger|paddle|clerk|catalogue|(?<![a-z])(bid(s|der|ding)?|sales?|guests?|prices?|cents)(?![a-z])");

    @Test
    void shouldKnowNoAuction() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readAllLines(file).stream().filter(OF_AUCTIONS.asPredicate()))
                        .as("%s", file)
                        .isEmpty();
            }
        }
    }
}
