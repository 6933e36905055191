package org.gavel.desktop.screens.bidform;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.node.items.ItemCatalogue;
import org.junit.jupiter.api.Test;

class DrawingTest {
    @Test
    void shouldHaveADrawingOfEverySampleItem() {
        assertThat(ItemCatalogue.samples().items())
                .allSatisfy(item -> assertThat(Drawing.of(item.title())).isPresent());
    }

    @Test
    void shouldLeaveOtherTitlesToThePlaceholder() {
        assertThat(Drawing.of("../placeholder")).isEmpty();
        assertThat(Drawing.placeholder().shapes()).isNotEmpty();
    }
}
