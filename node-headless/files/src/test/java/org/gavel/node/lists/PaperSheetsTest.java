package org.gavel.node.lists;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.gavel.node.client.prompts.PaperSheet;
import org.gavel.protocol.money.AmountNotation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the reading of paper bids for a sale in euros. A slash stands for a line break. */
class PaperSheetsTest {
    @TempDir
    Path folder;

    private PaperSheet read(String text) throws IOException, LotsFileException {
        Path file = Files.writeString(folder.resolve("paper.csv"), text.replace('/', '\n'));
        PaperSheet sheet = LotsFile.readBids(file, "EUR", AmountNotation.TERMINAL);
        assertThat(LotsFile.parseBids(text.replace('/', '\n'), "EUR", AmountNotation.TERMINAL))
                .as("the same text, pasted")
                .isEqualTo(sheet);
        return sheet;
    }

    private static List<String> bids(PaperSheet sheet) {
        assertThat(sheet.mistakes()).isEmpty();
        return sheet.bids().stream()
                .map(bid -> bid.lot() + " " + bid.paddle() + " " + bid.cents())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "3 2 70.50",
                "3 2 70,50 €",
                "3, 2, 70.50,,",
                "3;2;70,50",
                "3\t2\t70.50",
                "\"3\",\"2\",\"70,50\"",
                "sep=;/3;2;70.50",
                "Bidder,Lot,Bid/2,3,70.50",
                "Amount Paddle Lot/70.50 2 3",
                "Gebot;Bieternummer;Los/70,50;2;3",
                "Bid sheets//Lot no.,Item,Bidder name,Bidder no.,Start bid,Bid (EUR)/3,Vase,Ada,2,10,70.50/4,Rug,,,10,/Total,,,,,70.50"
            })
    void shouldFindTheLotThePaddleAndTheAmount(String text) throws Exception {
        assertThat(bids(read(text))).containsExactly("3 2 7050");
    }

    @Test
    void shouldRefuseAFileWithoutBids() {
        assertThatThrownBy(() -> read("")).hasMessageContaining("has no bids");
    }

    @Test
    void shouldReadAWorkbook() throws Exception {
        Path file = folder.resolve("paper.xlsx");
        try (OutputStream out = Files.newOutputStream(file);
                Workbook workbook = new Workbook(out, "Test", "1.0")) {
            workbook.newWorksheet("Notes").value(0, 0, "Collected at ten");
            Worksheet sheet = workbook.newWorksheet("Bids");
            sheet.value(0, 0, "Bidder");
            sheet.value(0, 1, "Lot");
            sheet.value(0, 2, "Bid");
            sheet.value(1, 0, 2);
            sheet.value(1, 1, 3);
            sheet.value(1, 2, 70.5);
        }

        assertThat(bids(LotsFile.readBids(file, "EUR", AmountNotation.TERMINAL)))
                .containsExactly("3 2 7050");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            3 2                                      | 1 | give the lot
            3,,70                                    | 1 | give the lot
            3 70,50                                  | 1 | give the lot
            3 2 70 80                                | 1 | may be two amounts
            3,2,1,250                                | 1 | may be two amounts
            3 Ada 70                                 | 1 | is not a paddle
            3 2 $70                                  | 1 | EUR
            Lot,Paddle,Bid/3,2,$70                   | 2 | EUR
            Lot,Paddle,Bid,Currency/3,2,70,USD       | 2 | EUR
            Lot,Paddle,Bid (USD)/3,2,70              | 1 | EUR
            Lot,Paddle,Bid/3,2,1,250                 | 2 | has 4 cells
            Lot,Paddle,Bid/3,2,1.25E+03              | 2 | rounded
            Lot,Paddle,Bid/3,,70/4,2,80              | 2 | give the lot
            Lot,Paddle,Bid/3,2,70/4 2 80             | 3 | give the lot
            4,2,80/Lot,Paddle,Bid/3,2,70             | 1 | below the header
            Lot,Paddle,Bid/3,2,70/Paddle,Lot,Bid/2,4,80 | 3 | second table
            """)
    void shouldNameALineThatCannotBeRead(String text, int line, String cause) throws Exception {
        assertThat(read(text).mistakes()).singleElement().satisfies(mistake -> {
            assertThat(mistake.line()).isEqualTo(line);
            assertThat(mistake.text()).contains(cause);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Who,What,Sum/2,3,70",
                "Kupac Stavka Iznos/2 3 70",
                "No,Lot,Bid/2,3,70",
                "Lot,Paddle,Max bid/3,2,70",
                "Lot,Paddle,Bid 1,Bid 2/3,2,70,80"
            })
    void shouldRefuseAHeaderThatLeavesAColumnInDoubt(String text) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(LotsFileException.class)
                .hasMessageContaining("header");
    }
}
