package org.gavel.node.cli.bidding;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.node.cli.Program;
import org.gavel.protocol.client.Quote;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a person at a terminal is asked before an unusual bid, and that a script never is. */
class BidConfirmationCommandTest {
    private final Program program = new Program();

    @BeforeEach
    void useATerminal() {
        program.interactive = true;
        program.house.quote = new Quote(45_000, 50_000, false, null, null);
    }

    @Test
    void shouldAskBeforeMoreThanTenTimesTheAskingPriceAndObeyTheAnswer() {
        program.input = "no\n";
        assertThat(program.run("bid", "lamp-3", "99999999")).isEqualTo(4);
        assertThat(program.house.asked).isEmpty();
        assertThat(program.err.get(0)).isEqualTo("99999999.00 is more than ten times the asking price of 500.00.");
        program.input = "yes\n";
        assertThat(program.run("bid", "lamp-3", "99999999")).isZero();
        assertThat(program.house.asked).containsExactly("bid lamp-3 9999999900 null");
    }

    @Test
    void shouldAskTheHighBidderBeforeRaisingTheirOwnBid() {
        program.house.quote = new Quote(45_000, 50_000, true, null, null);
        assertThat(program.run("bid", "lamp-3", "500")).as("walked away").isEqualTo(4);
        assertThat(program.err.get(0)).contains("You are already the high bidder at 450.00");
        assertThat(program.house.asked).isEmpty();
    }

    @Test
    void shouldNotAskBeforeAnOrdinaryBidOrWithYes() {
        assertThat(program.run("bid", "lamp-3", "500")).isZero();
        assertThat(program.run("bid", "lamp-3", "99999999", "--yes")).isZero();
        assertThat(program.err).isEmpty();
    }

    @Test
    void shouldNeverAskAScript() {
        program.house.quote = new Quote(45_000, 50_000, true, null, null);
        program.interactive = false;
        assertThat(program.run("bid", "lamp-3", "99999999")).as("in a pipe").isZero();
        program.interactive = true;
        program.byHand = false;
        assertThat(program.run("bid", "lamp-3", "99999999"))
                .as("in a script at a terminal")
                .isZero();
        program.byHand = true;
        program.interactive = false;
        program.input = "bid lamp-3 99999999\n";
        assertThat(program.run("client")).as("in a script of the shell").isZero();
        assertThat(program.house.asked).hasSize(3).containsOnly("bid lamp-3 9999999900 null");
        assertThat(program.err).isEmpty();
    }
}
