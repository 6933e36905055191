package org.gavel.desktop.screens.sale.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PaperBidsDialogTest {
    @TempDir
    Path folder;

    private String linesOf(String csv) throws IOException {
        return PaperBidsDialog.linesOf(Files.writeString(folder.resolve("paper.csv"), csv), "EUR");
    }

    @Test
    void shouldWriteTheBidsOfAFileInTheOrderInWhichTheyAreTyped() throws IOException {
        assertThat(linesOf("Bidder;Lot;Bid\n2;3;1.270,50\n4;A 1;15\n")).isEqualTo("3 2 1270.50\n\"A 1\" 4 15.00");
    }

    @Test
    void shouldTakeNothingFromAFileWithAMistake() {
        assertThatThrownBy(() -> linesOf("Bidder;Lot;Bid\n2;3;70\n;4;15\n"))
                .hasMessageStartingWith("line 3: give the lot");
    }
}
