package org.gavel.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PluralsTest {
    @ParameterizedTest
    @CsvSource({"0,0 lots,0 entries", "1,1 lot,1 entry", "21,21 lots,21 entries"})
    void shouldUseTheSingularOnlyForOne(int number, String regular, String irregular) {
        assertThat(Plurals.count(number, "lot")).isEqualTo(regular);
        assertThat(Plurals.count(number, "entry", "entries")).isEqualTo(irregular);
    }
}
