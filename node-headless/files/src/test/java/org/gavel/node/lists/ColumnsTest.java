package org.gavel.node.lists;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.gavel.node.lists.GuestList.Guest;
import org.gavel.protocol.web.GuestContact;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which sheet, columns and rows the reader takes, and when it asks. A tilde separates the rows of a list. */
class ColumnsTest {
    @TempDir
    Path folder;

    private Path file(String rows) throws IOException {
        return Files.writeString(folder.resolve("list.csv"), rows.replace('~', '\n'));
    }

    private LotList read(String rows, Map<String, Meaning> columns) throws IOException, LotsFileException {
        return LotsFile.read(file(rows), LotsFile.Hints.of(null, null, (char) 0, columns));
    }

    private static String summary(LotList list) {
        return list.lots().stream()
                .map(lot -> lot.lot() + " " + lot.title() + " " + lot.startPriceCents()
                        + (lot.reserveCents() == null ? "" : " " + lot.reserveCents()))
                .collect(Collectors.joining("~"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            Item #,Item,Value,Opening bid,Buy now~7,Kite,Priceless,$8,$30                | 7 Kite 800
            Item,Description,Starting bid~7,Kite,8~9,Drum,5                              | 7 Kite 800~9 Drum 500
            Item name,Price,Opening bid,Raise~Kite,20,8,+1                               | 1 Kite 800
            Name,Phone,Item,Min. bid~Toy shop,555 0100,Kite,8                            | 1 Kite 800
            Lot,Donor,Start~Kite,Toy shop,8                                              | 1 Kite 800
            Item #,Item,Start date,Starting bid,Winning bid~Live 1,Kite,1/2/2026,8,12    | Live 1 Kite 800
            ,Item,STARTBID~4,Kite,8~5,Drum,5                                             | 4 Kite 800~5 Drum 500
            Lot,Item,Retail,Starting~,,Value,Bid~1,Kite,20,8                             | 1 Kite 800
            Details,,Prices~Item,Description,Opening bid~Kite,Red,8                      | 1 Kite 800
            Item,Start,Reserve~Kite,8,No reserve~Drum,5,n/a~Hat,2,4                      | 1 Kite 800~2 Drum 500~3 Hat 200 400
            Item;Start~Fan;¥2,000~Bowl;900円                                             | 1 Fan 200000~2 Bowl 90000
            Kavel;Omschrijving;Waarde;Inzet~1;Vlieger;20;€ 1.000                         | 1 Vlieger 100000
            Item,Donor,Start~Toys:,,~Kite,Total,8~Drum,Band,5~Total so far,,99           | 1 Kite 800~2 Drum 500
            Item,Start~TOYS,~Kite,8~Total body workout,5~Drum,                           | 1 Kite 800~2 Total body workout 500~3 Drum null
            Title,Surname,Item,Start~Dr.,One,Kite,8~Ms,Two,Drum,5                        | 1 Kite 800~2 Drum 500
            Item,Price,Lowest bid,Reserved price~Kite,20,8,9                             | 1 Kite 800 900
            Item,Value,Price~Kite,20,8                                                   | 1 Kite 800
            Item,Price,Premium,To pay~Kite,8,1,9                                         | 1 Kite 800
            Job title,Item,Start~Baker,Kite,8                                            | 1 Kite 800
            Item,Start,Not to be sold under~Kite,8,9                                     | 1 Kite 800 900
            Föremål;Utropspris~Drake;80:-                                                | 1 Drake 8000
            Item,Start,Reserve~Kite,$8,~Boat,$90,200                                     | 1 Kite 800~2 Boat 9000 20000
            id,name,start,live item~1,Kite,8,FALSE~2,Drum,5,TRUE | 1 Kite 800~2 Drum 500
            id,name,start,live item~7,Kite,8,Y~8,Drum,5,N~9,Hat,2,N | 7 Kite 800~8 Drum 500~9 Hat 200
            id,name,start,live item~7,Kite,8,0~8,Drum,5,1~9,Hat,2,0 | 7 Kite 800~8 Drum 500~9 Hat 200
            id,title,start~kite,Kite,8~tin-drum,Drum,5~,Total,13 | kite Kite 800~tin-drum Drum 500
            title,start,ID~Kite,8,kite~Drum,5,drum | kite Kite 800~drum Drum 500
            id,title,start~much-too-long-for-a-lot,Kite,8~drum,Drum,5 | 1 Kite 800~2 Drum 500
            title,start,code~Kite,8,SECRET~Drum,5,HIDDEN | 1 Kite 800~2 Drum 500
            Lot,Item,Start~1,Kite,8~2,Drum,5,, | 1 Kite 800~2 Drum 500
            Lot,Item,Start~1,Kite,8~2,Drum,5, | 1 Kite 800~2 Drum 500
            Item,Text,Start,Reserve~Kite,Red,8,~Drum,Tin,25,40,,~Hat,Felt,2, | 1 Kite 800~2 Drum 2500 4000~3 Hat 200
            Lot,Item,Start~1,Kite,8~Lot,Item,Start~2,Drum,5~3,,0                         | 1 Kite 800~2 Drum 500
            """)
    void shouldReadAListAsItsOwnerMeansIt(String rows, String lots) throws IOException, LotsFileException {
        assertThat(summary(read(rows, Map.of()))).isEqualTo(lots);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            Item,Starting bid,Minimum bid~Kite,8,9                  | --column "Starting bid=start price"
            Name,Email,Description~Toy shop,toys@example.org,Kite   | --column "Name=seller"
            Item,Guide price~Kite,20                                | --column "Guide price=start price"
            Item,Price,Bid~Kite,20,8                                | the start price, 'Price' and 'Bid'
            Item,Price,Kick-off~Kite,20,8                           | the start price, 'Price' and 'Kick-off'
            Lot,Item,Bid~1,Kite,8                                   | --column "Bid=start price"
            Item,Start~Kite,$1,500                                  | row 2: has 3 cells
            Item,Start,Reserve~Kite,8,9~Boat,$1,500,~Drum,5,        | row 3: has 4 cells
            Item,Start,Reserve~Kite,8,9~Boat,1,500,,~Drum,5, | row 3: has 5 cells
            Item,Start,Reserve~Kite,8,9~Wine, 2019,25,~Drum,5, | row 3: has 4 cells
            Item,Text,Start,Reserve~Kite,Red,8,9~Lamp, brass,,25,~Drum,,5, | row 3: has 5 cells
            Item,Start,Donor~Kite,$8,Shop~Boat,$1,500               | row 3, Start: '$1' and '500'
            Item,Start,Reserve~Kite,8~Boat,£2,000~Car,£3,250.00     | row 4, Start: '£3' and '250.00'
            Lot,Item,Start~Kite,Red with a long tail,8              | --column "Lot=title"
            Item,Start~"Kite,8~Drum,5                               | row 2: has a quote
            Item,Text,Start~"Kite,red,8~Drum 14",old,5              | row 2: has a quote
            Lot,Item,Start~1,Kite,8~Lot,Start,Item~2,5,Drum         | row 3: begins a second table
            Item,Start,Reserve~Kite,8,#N/A                          | row 2, Reserve: shows the error #N/A
            Item,Start,Step~Kite,8,10%                              | '10%' is a percentage
            Item,Start~Kite,8-10                                    | row 2, Start: '8-10'
            Item,Start~Kite,$8~Drum,€5                              | a sale has one currency
            """)
    void shouldRefuseInsteadOfGuessing(String rows, String message) {
        assertThatThrownBy(() -> read(rows, Map.of()))
                .isInstanceOf(LotsFileException.class)
                .hasMessageContaining(message);
    }

    @Test
    void shouldReportWhatEachColumnBecameAndNoteQuantities() throws IOException, LotsFileException {
        assertThat(read("Item,Cost,Start,Qty~Kite,20,8,1~Drum,9,5,3", Map.of()).report())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .isEqualTo("columns: Item = title, Start = start price, Qty = quantity"),
                        line -> assertThat(line).isEqualTo("ignored columns: Cost"),
                        line -> assertThat(line).contains("quantity: lot 2 (3)"));
    }

    @Test
    void shouldAskAboutAmountsThatCouldBeReserves() {
        assertThatThrownBy(() -> read("Item,Start,Value,Threshold~Kite,8,20,12", Map.of()))
                .hasMessageContaining("--column \"Threshold=reserve\"");
    }

    @Test
    void shouldTakeTheAnswerToItsQuestion() throws IOException, LotsFileException {
        String rows = "Item,Starting bid,Minimum bid~Kite,8,9";
        LotsFileException asked = catchThrowableOfType(LotsFileException.class, () -> read(rows, Map.of()));

        assertThat(asked.askedLetters()).containsExactly("B", "C");
        assertThat(asked.question()).doesNotContain("--column");
        assertThat(asked.reading().rows()).hasSize(1);
        assertThat(summary(read(rows, Map.of("minimum bid", Meaning.RESERVE)))).isEqualTo("1 Kite 800 900");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            Esine;Hinta~Leija;8~Rumpu;5 | Esine    | Hinta
            Esine;Hinta~Leija;8~Rumpu;5 | column A | column B
            Leija;8~Rumpu;5             | A        | b
            """)
    void shouldReadAnyListWithTheUsersChoices(String rows, String title, String price)
            throws IOException, LotsFileException {
        assertThat(summary(read(rows, Map.of(title, Meaning.TITLE, price, Meaning.START_PRICE))))
                .isEqualTo("1 Leija 800~2 Rumpu 500");
    }

    @Test
    void shouldRefuseAChoiceOfAMissingColumn() {
        assertThatThrownBy(() -> read("Item,Start~Kite,8", Map.of("Limit", Meaning.RESERVE)))
                .hasMessageContaining("has no column 'Limit'; its columns are 'Item', 'Start'");
    }

    @ParameterizedTest
    @CsvSource({"Number", "Ticket price"})
    void shouldAskOnlyBetweenSheetsThatAreBothLists(String helpersHeader) throws IOException, LotsFileException {
        Path file = folder.resolve("evening.xlsx");
        try (OutputStream out = Files.newOutputStream(file);
                Workbook workbook = new Workbook(out, "Test", "1.0")) {
            for (String name : new String[] {"Helpers", "Hall", "Foyer"}) {
                Worksheet sheet = workbook.newWorksheet(name);
                sheet.value(0, 0, "Name");
                sheet.value(0, 1, name.equals("Helpers") ? helpersHeader : "Opening bid");
                sheet.value(1, 0, name + " clock");
                sheet.value(1, 1, 8);
            }
        }

        assertThatThrownBy(() -> LotsFile.read(file, LotsFile.Hints.NONE))
                .hasMessageContaining("could be the list: 'Hall', 'Foyer';");
        LotList foyer = LotsFile.read(file, LotsFile.Hints.of("Foyer", null, (char) 0, Map.of()));
        assertThat(summary(foyer)).isEqualTo("1 Foyer clock 800");
        assertThat(foyer.report()).contains("sheet: Foyer (not read: Helpers, Hall)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            Table,Guest name,Bidder #~3,Guest One,12
            Last name,First name,Paddle,Email~One,Guest,012,one@example.org
            Nr.;Name;Vorname~12;One;Guest
            Paddle,Name~12,Guest One~1,Total
            Paddle,Name~12,Guest One~Total guests:,1
            Nr.;Name;Vorname~12;One;Guest~1;Gäste gesamt;
            Bidder,Name~12,Guest One~13,~,Guest Two
            """)
    void shouldReadAGuestList(String rows) throws IOException, LotsFileException {
        GuestContact contact = GuestContact.parse(rows.contains("@") ? "one@example.org" : "");
        assertThat(LotsFile.readGuests(file(rows), LotsFile.Hints.NONE).guests())
                .containsExactly(new Guest(12, "Guest One", 2, contact));
    }

    @Test
    void shouldRefuseOnePaddleForTwoGuests() {
        assertThatThrownBy(() -> LotsFile.readGuests(file("Paddle,Name~1,Guest One~1,Guest Two"), LotsFile.Hints.NONE))
                .hasMessageContaining("row 3, Paddle: 1 is already Guest One's in row 2");
    }

    @Test
    void shouldKeepAGuestWhoseNameMeansTotal() throws IOException, LotsFileException {
        assertThat(LotsFile.readGuests(file("Paddle,Name~11,Suma~12,Guest One~2,Total"), LotsFile.Hints.NONE)
                        .guests())
                .hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            Tiny description,Plain description,Full description,Start~Kite,Red box kite,It flies in the lightest wind,8 | Red box kite | It flies in the lightest wind
            Long description,Short description~It flies in the lightest wind,Kite | Kite | It flies in the lightest wind
            Description,Details~Red box kite,New | Red box kite | New
            Description (en),Description (de)~Red box kite,Ein Drachen | Red box kite | Ein Drachen
            """)
    void shouldTakeTitleAndDescriptionFromSeveralDescriptions(String rows, String title, String description)
            throws IOException, LotsFileException {
        Lot lot = read(rows, Map.of()).lots().get(0);

        assertThat(lot.title()).isEqualTo(title);
        assertThat(lot.description()).isEqualTo(description);
    }
}
