package org.gavel.node.verification.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that unanswered purchases of a lot with a fixed price do not exhaust the search. */
class UnansweredPurchasesTest {
    private static final int UNANSWERED = 8;
    private static final int ANSWERED = 40;

    private final List<String> lines = new ArrayList<>();

    private void invoke(String client, String op, String auction, String arguments) {
        lines.add("{'type':'invoke','client':'" + client + "','op':'" + op + "','auction':'" + auction + "'" + arguments
                + "}");
    }

    private void answer(String client, String fields) {
        lines.add("{'type':'ok','client':'" + client + "'," + fields + "}");
    }

    /**
     * Any order of the purchases explains a result that includes some of the unanswered ones, and none explains more.
     */
    @ParameterizedTest
    @CsvSource({"2, OK", "9, VIOLATION"})
    @Tag("ci")
    void shouldDecideWhicheverOfThemTookEffect(int tookEffect, AuctionVerdict.Verdict expected) throws Exception {
        lines.add("{'type':'terms','auction':'fair-1','way':'silent','rules':11}");
        invoke("clerk", "lots", "fair-1", ",'lots':[{'lot':'1','startPriceCents':0,'fixedPriceCents':500}]");
        answer("clerk", "'result':'accepted'");
        invoke("clerk", "begin", "fair-1", "");
        answer("clerk", "'result':'accepted'");
        for (int guest = 0; guest < UNANSWERED; guest++) {
            invoke("guest-" + guest, "buy-now", "fair-1/1", ",'amountCents':500");
        }
        for (int purchase = 0; purchase < ANSWERED; purchase++) {
            invoke("buyer", "buy-now", "fair-1/1", ",'amountCents':500");
            answer("buyer", "'result':'accepted'");
        }
        invoke("buyer", "result", "fair-1/1", "");
        answer("buyer", "'sold':true,'bids':" + (ANSWERED + tookEffect));
        String history = String.join("\n", lines).replace('\'', '"');

        assertThat(new HistoryChecker(100_000).check(new BufferedReader(new StringReader(history))))
                .extracting(AuctionVerdict::verdict)
                .containsExactly(expected);
    }
}
