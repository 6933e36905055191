package org.gavel.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.client.session.Commands;
import org.gavel.protocol.identity.Address;
import org.junit.jupiter.api.Test;

class ReportedOutcomeTest {
    @Test
    void shouldReadEveryFieldOfABid() {
        ReportedOutcome outcome = ReportedOutcome.of("{\"type\":\"bid\",\"result\":\"rejected\",\"by\":\"00000000000000aa\",\"name\":\"J\\u00f6rg \\\"x\\\"\",\"amountCents\":5,"
                + "\"priceCents\":9000000000000000,\"leaderName\":\"ada\",\"minimumCents\":105,\"bids\":2,\"endsAtMs\":60000,\"reason\":\"too small\"}");
        assertThat(outcome.isBid()).isTrue();
        assertThat(outcome.isRejected()).isTrue();
        assertThat(outcome.name()).isEqualTo("Jörg \"x\"");
        assertThat(outcome.amountCents()).isEqualTo(5);
        assertThat(outcome.priceCents()).isEqualTo(9_000_000_000_000_000L);
        assertThat(outcome.minimumCents()).isEqualTo(105);
        assertThat(outcome.reason()).isEqualTo("too small");
        assertThat(outcome.winner()).isEmpty();
        assertThat(outcome.purchased()).isZero();
    }

    @Test
    void shouldReadTheSameWithTheFastReaderAndTheGeneralParser() {
        String plain = "{\"type\":\"bid\",\"result\":\"rejected\",\"name\":\"Jörg\",\"amountCents\":0,\"priceCents\":9000000000000000,"
                + "\"reasonCode\":\"bid-too-low\",\"reasonArgs\":[\"5\",\"105\"],\"bids\":2}";
        for (String json : new String[] {plain, " " + plain}) {
            ReportedOutcome outcome = ReportedOutcome.of(json);
            assertThat(outcome.kind()).isEqualTo(EntryKind.BID);
            assertThat(outcome.isRejected()).isTrue();
            assertThat(outcome.name()).isEqualTo("Jörg");
            assertThat(outcome.amountCents()).isZero();
            assertThat(outcome.priceCents()).isEqualTo(9_000_000_000_000_000L);
            assertThat(outcome.hasReason(ReasonCode.BID_TOO_LOW)).isTrue();
            assertThat(outcome.bids()).isEqualTo(2);
            assertThat(outcome.endsAtMs()).isEqualTo(ReportedOutcome.ABSENT);
        }
    }

    @Test
    void shouldTakeOnlyWholeNumbers() {
        for (String value : new String[] {"1.5", "1e3", "\"7\"", "true", "[\"7\"]", "12345678901234567890"}) {
            assertThat(ReportedOutcome.of("{\"bids\":" + value + "}").bids()).as(value).isEqualTo(ReportedOutcome.ABSENT);
        }
    }

    @Test
    void shouldStepOverNestedValuesWhiteSpaceAndNull() {
        ReportedOutcome outcome = ReportedOutcome.of(" { \"sale\" : [ {\"a\":\"]}\"}, 3 ] ,\n\"leader\":null, \"sold\": true, \"priceCents\" : 7 } ");
        assertThat(outcome.isSale()).isTrue();
        assertThat(outcome.leader()).isEmpty();
        assertThat(outcome.sold()).isTrue();
        assertThat(outcome.priceCents()).isEqualTo(7);
    }

    @Test
    void shouldCallAnythingThatIsNoObjectUnreadableAndNeverThrow() {
        for (String broken : new String[] {"", "{", "[]", "{\"a\"}", "{\"a\":}", "{\"a\":1", "{\"a\":\"x", "{\"a\":1}x", "{\"a\":\"\\u12\"}", "{\"a\":[}", "nul"}) {
            ReportedOutcome outcome = ReportedOutcome.of(broken);
            assertThat(outcome.kind()).as(broken).isEqualTo(EntryKind.UNREADABLE);
            assertThat(outcome.priceCents()).isEqualTo(ReportedOutcome.ABSENT);
        }
    }

    @Test
    void shouldReadEveryPrefixOfAnObjectWithoutThrowing() {
        String whole = "{\"type\":\"bid\",\"x\":{\"y\":[1,\"\\\\\"]},\"n\":-12,\"name\":\"\\u0041\"}";
        for (int length = 0; length < whole.length(); length++) {
            assertThat(ReportedOutcome.of(whole.substring(0, length)).name()).isEmpty();
        }
        assertThat(ReportedOutcome.of(whole).name()).isEqualTo("A");
    }

    @Test
    void shouldWriteCommandsThatAnyReaderUnderstands() {
        for (String note : new String[] {"plain", "a \"quote\"", "back\\slash", "new\nline", "über 🦊"}) {
            JsonObject bid = JsonParser.parseString(new String(AuctionCommand.bid(12_500, note), StandardCharsets.UTF_8)).getAsJsonObject();
            assertThat(bid.get("type").getAsString()).isEqualTo("bid");
            assertThat(bid.get("amountCents").getAsLong()).isEqualTo(12_500);
            assertThat(bid.get("note").getAsString()).isEqualTo(note);
        }
        assertThat(new String(AuctionCommand.bid(1, null), StandardCharsets.UTF_8)).isEqualTo("{\"type\":\"bid\",\"amountCents\":1}");
        assertThat(AuctionCommand.bid(1, "")).as("an empty note is none").isEqualTo(AuctionCommand.bid(1, null));
        JsonObject join = JsonParser.parseString(new String(Commands.join("J \"x\"", Address.parse("127.0.0.1:5"), null), StandardCharsets.UTF_8)).getAsJsonObject();
        assertThat(join.get("name").getAsString()).isEqualTo("J \"x\"");
        assertThat(join.get("address").getAsString()).isEqualTo("127.0.0.1:5");
    }
}
