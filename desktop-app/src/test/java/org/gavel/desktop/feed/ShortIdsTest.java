package org.gavel.desktop.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShortIdsTest {
    @ParameterizedTest
    @ValueSource(strings = {"0002000000000000", "0100000000000000", "f25c9e3779b97f4a", "fffeffffffffffff"})
    void shouldFindAHigherAndALowerIdThatLookDifferent(String hex) {
        Uid taken = Uid.parseHex(hex);

        assertThat(ShortIds.above(List.of(taken)).shortForm()).isGreaterThan(taken.shortForm());
        assertThat(ShortIds.below(List.of(taken)).shortForm()).isBetween("0001", taken.shortForm());
        assertThat(ShortIds.below(List.of(taken)).shortForm()).isNotEqualTo(taken.shortForm());
    }

    @Test
    void shouldRefuseWhenNoIdIsLeft() {
        assertThatIllegalArgumentException().isThrownBy(() -> ShortIds.above(List.of(ShortIds.parse("FFFF"))));
        assertThatIllegalArgumentException().isThrownBy(() -> ShortIds.below(List.of(ShortIds.parse("0001"))));
        assertThatIllegalArgumentException().isThrownBy(() -> ShortIds.below(List.of(new Uid(1_000))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0000", "123", "12345", "-123", "12g4", "١٢٣٤"})
    void shouldSayWhatAnIdLooksLike(String typed) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ShortIds.parse(typed))
                .withMessageEndingWith("from 0001 to ffff.");
    }
}
