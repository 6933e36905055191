package org.gavel.node.lists;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.gavel.node.items.ItemsFile;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the columns for fixed prices, quantities and stated values. A tilde separates the rows of a list. */
class FixedPriceColumnTest {
    @TempDir
    Path folder;

    private Path file(String rows) throws IOException {
        return Files.writeString(folder.resolve("list.csv"), rows.replace('~', '\n'));
    }

    private LotList read(String rows) throws IOException, LotsFileException {
        return LotsFile.read(file(rows), LotsFile.Hints.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "fixed price,quantity,value",
        "Ticket price ($),Seats,Retail value",
        "Festpreis,Anzahl,Wert",
        "Price (fixed),Max qty,FMV",
        "Set price,Available,Fair Market Value"
    })
    void shouldReadTheUsualHeaders(String price, String quantity, String value) throws Exception {
        List<Lot> lots = read(String.join(",", "Item,Start", price, quantity, value) + "~Kite,8,,,20~Dinner,,25,10,15")
                .lots();

        assertThat(lots.get(0).toSell())
                .isEqualTo(aLot("1", "Kite").start(8_00).build().withValue(20_00));
        assertThat(lots.get(1).toSell())
                .isEqualTo(SaleLot.atFixedPrice("2", LotTexts.of("Dinner", null), 25_00, 10)
                        .withValue(15_00));
    }

    @Test
    void shouldReadQuantitiesAsPeopleWriteThem() throws Exception {
        LotList list = read("Item;Fixed price;Qty~Oak;5;None~Elm;5;Unlimited~Ash;5;10 tickets~Fir;5;1,000~Yew;5;12.0");

        assertThat(list.lots()).extracting(Lot::quantity).containsExactly(null, null, 10, 1_000, 12);
        assertThat(list.notes()).containsExactly("any number can be bought of lot 1, 2; a quantity sets a limit");
    }

    @Test
    void shouldNameEachContradiction() {
        LotsFile.Hints chosen = LotsFile.Hints.of(null, null, (char) 0, Map.of("Fixed price", Meaning.FIXED_PRICE));
        assertThatThrownBy(() -> LotsFile.read(
                        file(
                                "Item,Start,Reserve,Fixed price,Qty~Oak,,9,5,3~Elm,2,,5,3~Ash,,,5,0~Fir,,,5,2.5~Yew,5,,5,1"),
                        chosen))
                .hasMessageContainingAll(
                        "4 mistakes",
                        "row 2, Reserve: must be empty, because a lot with a fixed price takes no bids",
                        "row 3, Start: must be empty",
                        "row 4, Qty: '0' is not a quantity",
                        "row 5, Qty: '2.5' is not a quantity");
    }

    @Test
    void shouldKeepTheMeaningOfListsWithoutLotsForMany() throws Exception {
        assertThat(read("Item,Start,Qty~Kite,8,3").lots().get(0).toSell().hasFixedPrice())
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Item,Start,Fixed price,Qty~Kite,$8,,~Supper,,$25 each,10",
                "Item,Start,Fixed price,Qty~Kite,8,,~Supper,,25.00 per person,10",
                "Item,Start,Fixed price,Qty~Kite,8,,~Supper,,£25/ticket,10",
                "Item,Start,Fixed price,Qty~Kite,8,,~Supper,,£25pp,10",
                "Artikel;Startpreis;Festpreis;Anzahl~Kite;8;;~Supper;;25,00 € pro Person;10",
                "Item,Start,Reserve,Fixed price,Qty~Kite,8,0,0,0~Supper,0,0,25,10",
                "Item,Start,Fixed price,Qty~Kite,8,$0.00,1~Supper,$25.00,25,10",
                "Item,Start,Increment,Fixed price,Qty~Kite,8,2,,1~Supper,,2,25,10",
                "Item,Start,Fixed price,Limit~Kite,8,,~Supper,,25,10",
                "Item,Start,Fixed price,Ticket limit~Kite,8,,1~Supper,,25,10",
                "Item,Start,Fixed price,Qty,Limit~Kite,8,,,~Supper,,25,10,2"
            })
    void shouldReadAFixedPriceHoweverTheListIsFilledIn(String rows) throws Exception {
        assertThat(read(rows).lots())
                .extracting(Lot::startPriceCents, Lot::reserveCents, Lot::fixedPriceCents, Lot::quantity)
                .satisfiesExactly(
                        kite -> assertThat(kite.toList().get(0)).isEqualTo(8_00L),
                        supper -> assertThat(supper.toList()).containsExactly(null, null, 25_00L, 10));
    }

    @Test
    void shouldTellALimitOnTicketsFromAReserveAndFromALimitPerGuest() throws Exception {
        assertThat(read("Item,Fixed price,Limit~Supper,25,10~Tree,5,none").lots())
                .extracting(Lot::quantity)
                .containsExactly(10, null);
        assertThat(read("Item,Start,Limit,Fixed price~Kite,8,12,~Supper,,,25").lots())
                .extracting(Lot::reserveCents)
                .containsExactly(12_00L, null);
        LotList perGuest = read("Item,Fixed price,Limit per guest~Supper,25,2");
        assertThat(perGuest.lots()).extracting(Lot::quantity).containsOnlyNulls();
        assertThat(perGuest.notes()).anyMatch(note -> note.startsWith("'Limit per guest' was left out"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            Item,Start,Ticket price~Ballet,30,70~Supper,,25          | --column "Ticket price=ignore"
            Item,Start,Fixed ticket price~Ballet,30,70               | row 2, Start: must be empty
            Item,Start,Fixed price?~Kite,8,FALSE~Supper,25,TRUE      | --column "Fixed price?=ignore"
            Item,Start,Price~Kite,$8.00,8~Supper,,25                 | --column "Price=fixed price"
            Titel;Limit;Festpreis~Vase;120;300                       | quantities or reserves
            Titel;Limit;Fixpreis (EUR)~Vase;120;300                  | quantities or reserves
            Item,Start,Fixed price~Kite,8,30~Drum,,20                | row 2, Start: must be empty
            Item,Start,Reserve,Fixed price,Seats~Dinner,,9,25,4      | row 2, Reserve: must be empty
            Item,Fixed price~Raffle,$10 for 3                        | row 2, Fixed price: '$10 for 3'
            Item,Fixed price~Raffle,5 per cent                       | row 2, Fixed price: '5 per cent'
            Item,Start,Fixed price~Kite,8,no~Supper,25,yes           | --column "Fixed price=ignore"
            Item,Start,Buy now~Kite,8,$30 or so                      | row 2, Buy now: '$30 or so'
            Item,Fixed price,Child ticket price~Supper,25,10         | --column "Child ticket price=ignore"
            Item,Start,Price each~Kite,8,~Supper,,25                 | --column "Price each=fixed price"
            Item,Start,Limit,Fixed price~Kite,8,12,~Supper,,10,25    | --column "Limit=quantity"
            Item,Fixed price,In stock~Mug,5,none                     | 'none' is not a quantity
            """)
    void shouldRefuseAPriceThatItCannotUseInsteadOfDroppingIt(String rows, String message) {
        assertThatThrownBy(() -> read(rows)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            Item,Starting bid,Original starting bid~Harp,30,45       |
            Item,Start,Buy now,Old buy now price~Harp,30,90,80       |
            Item,Price,Opening bid~Harp,90,30~Sledge,60,             | 'Price' was left out
            Item,Price,Opening bid~Harp,90,30~Sledge,60,0            | 'Price' was left out
            Item,Price,Opening bid~Harp,90,30~Total donated,90,      | 'Price' was left out
            Item,Start,Ticket price,Qty~Ballet,30,70,2               | 'Ticket price' was left out, because row 2
            Item,Start,Increment,Seat price~Ballet,30,5,30           | 'Seat price' was left out, because row 2
            Item,Start,Reserve,Set price~Ballet,30,50,30             | 'Set price' was left out, because row 2
            Item,Start,Buy now,Ticket price~Ballet,30,90,30          | 'Ticket price' was left out, because row 2
            ITEM,START,BIN~Harp,30,C4~Sledge,5,D17                   | 'BIN' was left out
            Item,Start,Fixed price?~Harp,30,FALSE~Sledge,5,n         |
            Item,Start,Fixed price?~Harp,30,falsch~Sledge,5,0        |
            """)
    void shouldReadAnAuctionBesideAColumnThatOnlyLooksLikeItsPrice(String rows, String note) throws Exception {
        LotList list = read(rows);

        assertThat(list.lots().get(0).startPriceCents()).isEqualTo(30_00L);
        assertThat(list.lots()).extracting(Lot::fixedPriceCents).containsOnlyNulls();
        if (note != null) {
            assertThat(list.notes()).anyMatch(each -> each.startsWith(note));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            Item,Opening bid,Minimum bid~Harp,30,45~Sledge,,5 | Opening bid  | START_PRICE
            Item,Start,Buy now,Guaranteed bid~Harp,30,90,80   | Buy now      | BUY_NOW
            Item,Ticket price,Seat price~Supper,25,30         | Ticket price | FIXED_PRICE
            """)
    void shouldAcceptItsOwnAdviceOnTwoColumnsForOnePrice(String rows, String header, Meaning meaning) throws Exception {
        assertThatThrownBy(() -> read(rows)).hasMessageContaining(header + "=" + meaning.words());

        LotsFile.Hints chosen = LotsFile.Hints.of(null, null, (char) 0, Map.of(header, meaning));
        assertThat(LotsFile.read(file(rows), chosen).reading().has(meaning)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Item,Ticket price,Fixed price~Supper,25,30", "Item,Ticket price,Seat price~Supper,25,~Show,,30"
            })
    void shouldNotDropAFixedPriceBecauseAnotherWasChosen(String rows) {
        LotsFile.Hints chosen = LotsFile.Hints.of(null, null, (char) 0, Map.of("Ticket price", Meaning.FIXED_PRICE));

        assertThatThrownBy(() -> LotsFile.read(file(rows), chosen)).hasMessageContaining("is named as a price");
    }

    @Test
    void shouldNoteThatALimitBecameTheQuantity() throws Exception {
        assertThat(read("Item,Fixed price,Limit~Supper,25,10").notes())
                .anyMatch(note -> note.startsWith("'Limit' was read as the number for sale"));
    }

    @Test
    void shouldNotPreferASheetForItsFixedPricesAlone() throws Exception {
        String tickets = "Item,Fixed price~Supper,25";

        assertThat(sheetRead("Name,Price~Harp,30", tickets)).isEqualTo("Lots");
        assertThatThrownBy(() -> sheetRead("Item,Donor,Value~Harp,Music shop,90", tickets))
                .hasMessageContaining("several sheets");
        assertThat(sheetRead("Name,Price~Harp,30", "Item,Fixed price,Limit~Supper,25,10"))
                .isEqualTo("Tickets");
    }

    private String sheetRead(String lots, String tickets) throws IOException, LotsFileException {
        Path file = folder.resolve("list.xlsx");
        try (OutputStream out = Files.newOutputStream(file)) {
            Workbook workbook = new Workbook(out, "Test", "1.0");
            fill(workbook.newWorksheet("Lots"), lots);
            fill(workbook.newWorksheet("Tickets"), tickets);
            workbook.finish();
        }
        return LotsFile.read(file, LotsFile.Hints.NONE).reading().sheet();
    }

    private static void fill(Worksheet sheet, String text) {
        String[] rows = text.split("~");
        for (int row = 0; row < rows.length; row++) {
            String[] cells = rows[row].split(",");
            for (int column = 0; column < cells.length; column++) {
                sheet.value(row, column, cells[column]);
            }
        }
    }

    @Test
    void shouldLeaveOutAPriceWhenTheUserSaysSo() throws Exception {
        LotsFile.Hints chosen = LotsFile.Hints.of(null, null, (char) 0, Map.of("Ticket price", Meaning.IGNORE));

        assertThat(LotsFile.read(file("Item,Start,Ticket price~Opera for two,40,85"), chosen)
                        .lots())
                .extracting(Lot::startPriceCents)
                .containsExactly(40_00L);
    }

    @Test
    void shouldOnlyNoteAValueThatIsNoAmount() throws Exception {
        LotList list = read("Item,Start,Value~Kite,8,Priceless~Drum,5,\"$1,200\"~Hat,2,#REF!");

        assertThat(list.lots()).extracting(Lot::valueCents).containsExactly(null, 1_200_00L, null);
        assertThat(list.notes()).anyMatch(note -> note.endsWith("lot 1 (Priceless), 3 (#REF!)"));
    }

    @Test
    void shouldNotAuctionATicketAsASingleItem() {
        assertThatThrownBy(() -> ItemsFile.read(file("Item,Fixed price~Dinner,25"), note -> {}))
                .hasMessageContaining("only a sale of many lots");
    }
}
