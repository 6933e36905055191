package org.gavel.node.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.gavel.protocol.web.GuestContact;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the phone numbers and e-mail addresses of a guest list. A tilde separates the rows of a list. */
class GuestContactsColumnTest {
    @TempDir
    Path folder;

    private GuestList read(String rows, Map<String, Meaning> columns) throws IOException, LotsFileException {
        Path file = Files.writeString(folder.resolve("guests.csv"), rows.replace('~', '\n'));
        return LotsFile.readGuests(file, LotsFile.Hints.of(null, null, (char) 0, columns));
    }

    @Test
    void shouldKeepTheNumbersOfEveryPhoneColumn() throws Exception {
        String rows = "Paddle,Name,Work phone,Cell~1,Ada,555 0101,~2,Bo,,555 0102~3,Cy,555 0103,555 0104";
        GuestList list = read(rows, Map.of());

        assertThat(list.guests())
                .map(guest -> guest.contact().phone())
                .containsExactly("555 0101", "555 0102", "555 0104 / 555 0103");
        assertThat(list.report()).singleElement().asString().contains("Work phone = phone, Cell = phone");

        Map<String, Meaning> shown = list.reading().columns().stream()
                .collect(Collectors.toMap(Reading.Column::key, Reading.Column::meaning));
        assertThat(read(rows, shown).withContacts()).hasSize(3);
        assertThat(read(rows, Map.of("Work phone", Meaning.IGNORE)).withContacts())
                .hasSize(2);
    }

    @Test
    void shouldNotJoinTheContactsOfOtherPeople() throws Exception {
        String rows = "Paddle,Name,Email,Host email,Mobile,Phone (emergency),Evening phone 2"
                + "~1,Ada,ada@example.org,host@example.org,555 0101,555 0199,555 0102";
        GuestList list = read(rows, Map.of());

        assertThat(list.guests().get(0).contact())
                .isEqualTo(new GuestContact("555 0101 / 555 0102", "ada@example.org"));
        assertThat(list.notes()).hasSize(2);
        assertThat(list.notes().get(0)).startsWith("'Phone (emergency)' was left out");
        assertThat(list.notes().get(1)).endsWith("--column \"Email=email\" --column \"Host email=email\"");

        GuestList both = read(rows, Map.of("Email", Meaning.EMAIL, "Host email", Meaning.EMAIL));
        assertThat(both.guests().get(0).contact().email()).contains("ada@example.org", "host@example.org");
    }

    @Test
    void shouldNotTakeTotalsForGuestsWithoutPaddles() throws Exception {
        GuestList list = read("Name,Table~Ada,1~Subtotal,1~Bo,2~Total,2~Cy,3", Map.of());

        assertThat(list.unnumbered()).map(GuestList.Guest::name).containsExactly("Ada", "Bo", "Cy");
        assertThat(list.notes()).singleElement().asString().contains("3 (Subtotal 1)", "5 (Total 2)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            '+15555550101       | mailto:ada@example.org | +15555550101        | ada@example.org
            tel:555.0100        | Ada <ada@example.org>  | 555.0100            | ada@example.org
            5555550101.0        | n/a                    | 5555550101          | ``
            555 0101 / 555 0102 | a@example.org b@x.org  | 555 0101 / 555 0102 | a@example.org b@x.org
            555 0101            | 555 0102               | 555 0101 / 555 0102 | ``
            """)
    void shouldRemoveOnlyWhatAProgramHasAdded(String phoneCell, String emailCell, String phone, String email)
            throws Exception {
        GuestList list = read("Paddle,Name,Phone,Email~1,Ada," + phoneCell + "," + emailCell, Map.of());

        assertThat(list.guests().get(0).contact()).isEqualTo(new GuestContact(phone, email));
    }

    @Test
    void shouldReportNumbersThatASpreadsheetHasDamaged() throws Exception {
        GuestList list = read("Paddle,Name,Phone~1,Ada,1.55556E+10~2,Bo,5555550101.0", Map.of());

        assertThat(list.guests().get(0).contact()).isEqualTo(GuestContact.NONE);
        assertThat(list.notes())
                .satisfiesExactly(note -> assertThat(note).contains("rounded", "row 2, Phone"), note -> assertThat(note)
                        .contains("leading 0", "row 3, Phone"));
    }
}
