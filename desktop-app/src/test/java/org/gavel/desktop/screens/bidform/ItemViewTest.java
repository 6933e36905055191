package org.gavel.desktop.screens.bidform;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ItemViewTest {
    @Test
    void shouldTellAScreenReaderTheUsersStatusInASale() {
        ItemView sale = new ItemView(
                "evening-1",
                new ItemView.About("Sale", "An evening", "", Photo.NONE, false, true),
                new ItemView.Price("", "€20 total", 1, "", "", false),
                ItemView.Clock.of(ItemView.Section.OPEN, -1, false),
                Badge.OUTBID,
                "Open the sale to see its lots.",
                new ItemView.Listing(Mine.OUTBID, false, "", "", "open", ""));

        assertThat(sale.spoken())
                .isEqualTo("An evening, Sale, €20 total, Open, outbid, Open the sale to see its lots.");
    }
}
