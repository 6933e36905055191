package org.gavel.protocol.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PaymentNoteTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            Pay at https://pay.example/club?ref={paddle}. | https://pay.example/club?ref=47
            (see HTTPS://pay.example:8443), thanks        | HTTPS://pay.example:8443
            https://pay.example/a"onclick="x              | https://pay.example/a
            https://pay.example/<b>                       | https://pay.example/
            """)
    void shouldLinkAnHttpsAddressWithoutWhatFollowsIt(String note, String link) {
        PaymentNote read = PaymentNote.of(note, 47);

        assertThat(read.parts()).filteredOn(PaymentNote.Part::isLink).containsExactly(new PaymentNote.Part(link, true));
        assertThat(read.parts().stream().map(PaymentNote.Part::text).collect(Collectors.joining()))
                .isEqualTo(note.replace("{paddle}", "47"));
        assertThat(read.reference()).isEqualTo("Paddle 47");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "IBAN DE02 1203 0000 0000 2020 51\nBIC BYLADEM1001",
                "http://pay.example",
                "javascript:https://pay.example",
                "https://bank.example@other.example",
                "https://bank.example:x@other.example",
                "https://bänk.example",
                "https://pay.example/spende-für-uns",
                "https://"
            })
    void shouldKeepEverythingElseAsText(String note) {
        assertThat(PaymentNote.of(note, 47).parts()).containsExactly(new PaymentNote.Part(note, false));
    }
}
