package org.gavel.node.catalogue.lots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.gavel.node.catalogue.ItemsFile;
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

        assertThat(lots.get(0).toSell()).isEqualTo(new SaleLot("1", "Kite", "", 8_00, 0, 0, "", "").withValue(20_00));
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
        LotsFile.Hints chosen = new LotsFile.Hints(null, null, (char) 0, Map.of("Fixed price", Meaning.FIXED_PRICE));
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
            Item,Start,Ticket price,Qty~Opera for two,40,85,2        | --column "Ticket price=ignore"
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

    @Test
    void shouldLeaveOutAPriceWhenTheUserSaysSo() throws Exception {
        LotsFile.Hints chosen = new LotsFile.Hints(null, null, (char) 0, Map.of("Ticket price", Meaning.IGNORE));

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
        assertThatThrownBy(() -> ItemsFile.read(file("Item,Fixed price~Dinner,25")))
                .hasMessageContaining("only a sale of many lots");
    }
}
