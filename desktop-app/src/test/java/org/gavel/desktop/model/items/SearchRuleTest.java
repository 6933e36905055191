package org.gavel.desktop.model.items;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchRuleTest {
    @ParameterizedTest
    @CsvSource({
        "kaese,Bergkäse",
        "kase,KÄSE",
        "Müller,Mueller",
        "Yilmaz,Yılmaz",
        "yılmaz,YILMAZ",
        "ipek,İpek",
        "strauss,Strauß",
        "zoe,Zoë"
    })
    void shouldFindOtherSpellings(String word, String text) {
        assertThat(SearchRule.finds(word, text)).isTrue();
    }

    @Test
    void shouldNotDropALetterThatWasTyped() {
        assertThat(SearchRule.finds("Joe", "John")).isFalse();
    }
}
