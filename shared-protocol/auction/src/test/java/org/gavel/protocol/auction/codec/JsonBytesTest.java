package org.gavel.protocol.auction.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Compares each optimised routine with a straightforward implementation. */
class JsonBytesTest {
    private final byte[] room = new byte[1 + JsonBytes.SCALAR_BYTES_MAX];

    private static LongStream numbers() {
        SplittableRandom random = new SplittableRandom(1);
        LongStream edges = LongStream.iterate(1, power -> 10 * power)
                .limit(19)
                .flatMap(power -> LongStream.of(power - 1, power, -power, Long.MIN_VALUE, Long.MAX_VALUE));
        LongStream everyHalf = LongStream.range(0, 10_000).map(half -> half * 10_001);
        return LongStream.concat(
                LongStream.concat(edges, everyHalf),
                LongStream.generate(() -> random.nextLong() >> random.nextInt(64))
                        .limit(20_000));
    }

    private String writtenUpTo(int end) {
        return new String(room, 1, end - 1, StandardCharsets.US_ASCII);
    }

    @Test
    void shouldWriteNumbersOfEveryLengthWithinTheirRoom() {
        numbers().forEach(number -> assertThat(writtenUpTo(JsonBytes.putNumber(room, 1, number)))
                .isEqualTo(Long.toString(number)));
    }

    @Test
    void shouldWriteSixteenHexDigits() {
        numbers().forEach(number -> assertThat(writtenUpTo(JsonBytes.putHex(room, 1, number)))
                .isEqualTo(HexFormat.of().toHexDigits(number)));
    }

    @Test
    void shouldFindEveryByteThatNeedsAnEscapeWhereverItStands() {
        byte[] text = new byte[21];
        for (int around : new int[] {' ', '#', ']', 0x7F, 0x80, 0xFF}) {
            for (int value = 0; value < 256; value++) {
                for (int at = 1; at < text.length; at++) {
                    Arrays.fill(text, (byte) around);
                    text[0] = '"';
                    text[at] = (byte) value;
                    assertThat(JsonBytes.plainUntil(text, 1))
                            .isEqualTo(value < ' ' || value == '"' || value == '\\' ? at : text.length);
                }
            }
        }
    }
}
