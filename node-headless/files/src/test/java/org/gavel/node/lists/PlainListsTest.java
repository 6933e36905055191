package org.gavel.node.lists;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.node.lists.GuestList.Guest;
import org.gavel.node.lists.LotsFile.Hints;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.WebLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests lists with very few known words, and lists near the limits. */
class PlainListsTest {
    @TempDir
    private Path folder;

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("list.csv"), text);
    }

    @Test
    void shouldFindAHeaderWithOneKnownWord() throws Exception {
        assertThat(LotsFile.readGuests(file("name,reply\nAda Lund,coming\nBo Falk,unsure\n"), Hints.NONE)
                        .unnumbered())
                .extracting(Guest::name)
                .containsExactly("Ada Lund", "Bo Falk");
        assertThat(LotsFile.read(file("numero,regalo\n7,Tetera\n9,Patinete\n"), Hints.NONE)
                        .lots())
                .extracting(lot -> lot.lot() + " " + lot.title())
                .containsExactly("7 Tetera", "9 Patinete");
    }

    @ParameterizedTest
    @ValueSource(strings = {";;;;;;;;;;\r\n", "\"\";\"\";\"\"\n"})
    void shouldReadAListThatIsPaddedWithAMillionEmptyRows(String emptyRow) throws Exception {
        String text = "lot;title;start price\n1;Lamp, brass;5\n" + emptyRow.repeat(3) + "2;Vase;6\n"
                + emptyRow.repeat(1_000_000);

        assertThat(LotsFile.read(file(text), Hints.NONE).lots())
                .extracting(Lot::row)
                .containsExactly(2, 6);
    }

    @Test
    void shouldRefuseMoreContactDetailsThanAnEventKeeps() throws Exception {
        String rows = IntStream.rangeClosed(1, WebLimits.CONTACTS_MAX)
                .mapToObj(paddle -> paddle + ",Ada Lund " + paddle + ",a" + paddle + "@example.org\n")
                .collect(Collectors.joining());
        GuestList list = LotsFile.readGuests(file("paddle,name,email\n" + rows), Hints.NONE);
        GuestContact contact = GuestContact.parse("b@example.org");

        list.requireRoomForContacts(new GuestContacts(Map.of(1, contact)));
        assertThatThrownBy(() -> list.requireRoomForContacts(new GuestContacts(Map.of(9_000, contact))))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("nothing was imported");
    }
}
