package org.gavel.node.verification.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests whom the reference model takes for a lot's seller. */
class SaleParticipantsTest {
    @ParameterizedTest
    @CsvSource({"pat  o’GROSS,true", "'#07',true", "Paddle ٧,true", "17,false", "Class 7,false", "Pát O’Groß,false"})
    void shouldRecogniseASellerInEverySpelling(String seller, boolean same) {
        SaleParticipants people = new SaleParticipants();
        people.name(7, "Pat O'Groß");

        assertThat(people.isCalled(seller, people.paddleHolder(7), 7)).isEqualTo(same);
    }
}
