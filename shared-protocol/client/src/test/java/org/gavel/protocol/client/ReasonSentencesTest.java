package org.gavel.protocol.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.Arrays;
import java.util.List;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.sale.SaleRecord;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.session.Command;
import org.gavel.protocol.client.session.SecretAmounts;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;

/** Tests that nodes replicate only reason codes, and that users get a sentence for both new and stored outcomes. */
class ReasonSentencesTest {
    private static final CommandId ANA = new CommandId(new Uid(0xa), 1, 1);
    private static final String LAMP =
            """
            "auctionId":"lamp-1","item":{"id":"lamp","title":"Lamp","description":"Brass","startPriceCents":4000,\
            "incrementCents":500,"reserveCents":10000},"seller":"0000000000000005","sellerName":"Sela",\
            "durationMs":1000,"extendWindowMs":0""";

    private static AuctionState openAuction() {
        AuctionState auction = new AuctionState();
        byte[] open = ("{\"type\":\"open\"," + LAMP + "}").getBytes(UTF_8);
        assertThat(auction.apply(0, CommandId.NONE, open).reason()).isEmpty();
        return auction;
    }

    @Test
    void shouldReplicateOnlyTheCodeAndShowTheSentence() {
        byte[] replicated =
                openAuction().apply(1, ANA, AuctionCommand.bid(39_00, null)).toJson();
        BidResult result = new BidResult(2, ReportedOutcome.of(replicated));

        assertThat(new String(replicated, UTF_8))
                .endsWith(",\"reasonCode\":\"below-start-price\",\"reasonArgs\":[\"3900\",\"4000\"]}")
                .doesNotContain(" ", "\"reason\"");
        assertThat(result.reasonCode()).isEqualTo("below-start-price");
        assertThat(result.reason()).isEqualTo("39.00 is below the start price; bid at least 40.00");
        JsonObject shown = JsonParser.parseString(result.outcome().json()).getAsJsonObject();
        assertThat(shown.get("reason").getAsString()).isEqualTo(result.reason());
        assertThat(shown.get("reasonCode").getAsString()).isEqualTo("below-start-price");
    }

    @Test
    void shouldKeepTheReasonOfAnEndThroughASnapshot() throws MalformedException {
        AuctionState auction = openAuction();
        auction.apply(1, ANA, AuctionCommand.bid(40_00, null));
        auction.apply(1_000, CommandId.NONE, AuctionCommand.close());
        byte[] snapshot = auction.snapshot().toBytes();
        AuctionState restored = new AuctionState();
        restored.restore(AuctionSnapshot.fromBytes(snapshot));

        assertThat(restored.resultJson()).isEqualTo(auction.resultJson()).doesNotContain(" ");
        ReportedOutcome closed = ReportedOutcome.closedBy(ReportedOutcome.of(snapshot));
        assertThat(closed.reason()).isEqualTo("the reserve was not reached");
        assertThat(closed.reasonCode()).isEqualTo("reserve-not-reached");
    }

    @Test
    void shouldHideTheReserveInAReasonThatWasStoredAsText() {
        ReportedOutcome stored =
                ReportedOutcome.of("{\"state\":\"closed\",\"reason\":\"the reserve of 100.00 was not reached\"}");

        assertThat(SecretAmounts.inSnapshot(stored, ANA.client()).json())
                .contains("the reserve was not reached")
                .doesNotContain("100");
    }

    @Test
    void shouldShowTheSentenceOfAnOutcomeStoredWithoutACode() throws MalformedException {
        String stored =
                """
                {"type":"bid","result":"rejected","by":"0000000000000005","name":"Sela","amountCents":5000,\
                "priceCents":4000,"leader":"","leaderName":"","minimumCents":4000,"bids":0,"endsAtMs":1000,\
                "reason":"the seller cannot bid on the own item; only others can"}""";

        assertThat(ReportedOutcome.of(stored).reason())
                .isEqualTo("the seller cannot bid on the own item; only others can");
        assertThat(ReportedOutcome.of(stored).reasonCode()).isNull();
        assertThat(ReportedOutcome.of(stored).json()).isEqualTo(stored);
        assertThat(Outcome.fromJson(stored).toJson()).isEqualTo(stored.getBytes(UTF_8));
    }

    @Test
    void shouldShowTheSentenceOfASnapshotStoredWithoutACode() throws MalformedException {
        String stored = "{" + LAMP
                + """
                ,"state":"closed","priceCents":4000,"leader":"","leaderName":"","minimumCents":4000,"bids":0,\
                "endsAtMs":1000,"timeMs":1000,"sold":false,"reason":"nobody bid","participants":[]}""";
        AuctionState restored = new AuctionState();
        restored.restore(AuctionSnapshot.fromBytes(stored.getBytes(UTF_8)));

        assertThat(restored.result().orElseThrow().reason()).isEqualTo("nobody bid");
        assertThat(ReportedOutcome.of(restored.resultJson()).reason()).isEqualTo("nobody bid");
        assertThat(ReportedOutcome.closedBy(
                                ReportedOutcome.of(restored.snapshot().toBytes()))
                        .reason())
                .isEqualTo("nobody bid");
    }

    @Test
    void shouldKeepTheRecordOfASaleLastAndGiveItTheSentence() {
        String fields = "\"reasonCode\":\"lots-sold\",\"reasonArgs\":[\"1\",\"1\"]";
        String shown = ReportedOutcome.of(SaleRecord.with("{\"type\":\"closed\"," + fields + "}", "{" + fields + "}"))
                .json();

        assertThat(SaleRecord.of(shown)).isEqualTo("{\"reason\":\"1 of 1 lot sold\"," + fields + "}");
        assertThat(SaleRecord.without(shown)).endsWith("\"reason\":\"1 of 1 lot sold\"," + fields + "}");
    }

    @Test
    void shouldNameTheMistakeToTheSenderOfAMalformedCommand() {
        byte[] body = AuctionCommand.bid(50_00, "x".repeat(501));
        byte[] replicated = openAuction().apply(1, ANA, body).toJson();
        Command<BidResult> command = Command.bid(body, 50_00);
        command.answer(2, ReportedOutcome.of(replicated));

        assertThat(new String(replicated, UTF_8)).doesNotContain("note");
        assertThat(command.future.join().reason()).contains("note has 501 characters");
        assertThat(command.future.join().reasonCode()).isEqualTo("malformed-command");
    }

    @Test
    void shouldShowUnknownCodesAndUnexpectedArguments() {
        assertThat(ReportedOutcome.of("{\"reasonCode\":\"new-rule\",\"reasonArgs\":[\"7\"]}")
                        .reason())
                .isEqualTo("new-rule (7)");
        assertThat(ReportedOutcome.of("{\"reasonCode\":\"lot-not-open\",\"reasonArgs\":7}")
                        .reason())
                .isEqualTo("lot ? is not open");
        assertThat(ReasonCode.LOT_NOT_OPEN.with("$1 {0}").sentence()).isEqualTo("lot $1 {0} is not open");
    }

    @Test
    void shouldGiveEveryReasonItsOwnCodeAndACompleteSentence() {
        assertThat(Arrays.stream(ReasonCode.values()).map(ReasonCode::code)).doesNotHaveDuplicates();
        for (ReasonCode code : ReasonCode.values()) {
            assertThat(new Reason(code.code(), List.of("1", "2", "3", "4"), "").sentence())
                    .isNotEqualTo(code.code())
                    .doesNotContain("{", "?");
        }
    }
}
