package org.gavel.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that every JDK reads the same digits. */
class DigitsTest {
    @Test
    void shouldReadExactlyTheDigitsOfUnicode13() {
        List<Integer> changed = IntStream.range(0, 0x20000)
                .filter(c -> Digits.toAscii(Character.toString(c)).codePointAt(0) != c)
                .boxed()
                .toList();

        assertThat(changed).hasSize(640).doesNotContain(0x11f50, 0x1ccf0).allMatch(c -> Digits.toAscii(
                        Character.toString(c))
                .equals(Integer.toString(Character.digit(c, 10))));
    }
}
