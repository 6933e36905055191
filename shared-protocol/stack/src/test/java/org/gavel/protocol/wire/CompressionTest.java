package org.gavel.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CompressionTest {
    private static final String TEXT =
            new Random(1).longs(200).mapToObj(Long::toString).collect(Collectors.joining("€"));

    @Test
    void shouldHoldLittleMoreThanTheDifference() throws MalformedException {
        byte[] difference = Compression.compress(TEXT + "new", TEXT);

        assertThat(difference).hasSizeLessThan(100);
        assertThat(Compression.expand(difference, TEXT)).isEqualTo(TEXT + "new");
    }

    @Test
    void shouldRefuseAnotherDictionaryATruncatedTextAndAnOversizedOne() {
        for (byte[] bad : List.of(
                new byte[0],
                Compression.compress(TEXT, TEXT),
                Arrays.copyOf(Compression.compress(TEXT), 300),
                Compression.compress("x".repeat(MessageCodec.MESSAGE_BYTES_MAX + 1)))) {
            assertThatThrownBy(() -> Compression.expand(bad)).isInstanceOf(MalformedException.class);
            assertThatThrownBy(() -> Compression.expand(bad, "other")).isInstanceOf(MalformedException.class);
        }
    }
}
