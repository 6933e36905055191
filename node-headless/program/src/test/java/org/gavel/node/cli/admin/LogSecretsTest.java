package org.gavel.node.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gavel.node.cli.Program;
import org.gavel.node.server.state.event.EventStateCommand;
import org.gavel.node.server.state.event.KeptPaddles;
import org.gavel.node.server.state.event.WebChange;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.EndMaximums;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.Fsync;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.LotPicture;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.Tokens;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.LogEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that {@code log print} describes maxima, relayed bids and guests without giving their secrets away. */
class LogSecretsTest {
    private static final long MAXIMUM_CENTS = 73_519;
    private static final String HASH = Tokens.hash("a token");
    private static final Uid GUEST = new Uid(0x77);

    @TempDir
    Path data;

    private final Program program = new Program();

    @Test
    void shouldDescribeTheEndOfABlockedGuestsMaxima() throws IOException {
        store(Uid.NOBODY, new EndMaximums(GUEST).toBytes());

        assertThat(entries()).containsExactly("end of the maxima of " + GUEST + ", who is blocked");
    }

    @Test
    void shouldDescribeBidsOfEveryKindWithoutAMaximum() throws IOException {
        store(
                new Uid(9),
                SaleWord.maximum("", MAXIMUM_CENTS, 0).toBytes(),
                SaleWord.maximum("12", MAXIMUM_CENTS, 47).toBytes(),
                SaleWord.buyNow("12", 9_000, 0).toBytes(),
                relayed(BidKind.BID, 5_000).toBytes(),
                relayed(BidKind.MAXIMUM, MAXIMUM_CENTS).toBytes(),
                relayed(BidKind.BID, 5_000).refusal(ReasonCode.GUEST_BLOCKED));

        assertThat(entries())
                .containsExactly(
                        "maximum (secret) by 0000000000000009",
                        "maximum (secret) on lot 12 for paddle 47 by 0000000000000009",
                        "buy-now 90.00 on lot 12 by 0000000000000009",
                        "bid 50.00 on lot 12 by Zoë (501), from a phone",
                        "maximum (secret) on lot 12 by Zoë (501), from a phone",
                        "refusal of a bid by Zoë, from a phone: guest-blocked");
        assertThat(json()).contains("\"cents\":5000", "\"amountCents\":9000").doesNotContain("73519");
    }

    @Test
    void shouldPrintTheResultOfASaleWithoutItsWinnersMaxima() throws IOException {
        String result =
                "{\"record\":{\"sale\":{\"claims\":[{\"lot\":\"12\",\"maximumCents\":" + MAXIMUM_CENTS + "}]}}}";
        store(Uid.NOBODY, JsonFields.bytes(Json.object("type", "settle", "auctionId", "fair-1", "result", result)));

        assertThat(json()).contains("claims").doesNotContain("73519");
        assertThat(entries()).singleElement().asString().doesNotContain("73519");
    }

    @Test
    void shouldDescribeGuestsWithoutTheHashesOfTheirTokens() throws IOException {
        store(
                Uid.NOBODY,
                web(new WebChange.CheckIn(GUEST, "Zoë", HASH, GuestContact.NONE)),
                web(new WebChange.AddTokens(
                        List.of(new WebChange.PaddleToken(7, HASH), new WebChange.PaddleToken(8, HASH)))),
                web(new WebChange.Block(7, true)),
                web(new WebChange.Block(7, false)),
                web(new WebChange.SignOut(7)),
                web(new WebChange.Announce(new WebAddress(new Uid(1), 1, "http://127.0.0.1:8080"), "")),
                web(new WebChange.Pictures(List.of(new LotPicture("evening-1", "12", "")))));

        assertThat(entries())
                .containsExactly(
                        "check-in of Zoë (0000000000000077)",
                        "sign-in codes for paddles 7, 8",
                        "block paddle 7",
                        "unblock paddle 7",
                        "sign out paddle 7",
                        "node 0000000000000001 serves phones at http://127.0.0.1:8080",
                        "pictures of evening-1");
        assertThat(json()).contains("\"paddle\":8").doesNotContain(HASH);
    }

    @Test
    void shouldRemoveSecretsFromEveryDepthOfASnapshot() {
        String guest =
                new WebGuest(GUEST, 501, "Zoë", false, List.of(HASH)).toJson().toString();
        String snapshot = "{\"maximumCents\":73519,\"relayed\":\"AQID\",\"web\":{\"guests\":[" + guest + "]},"
                + "\"contacts\":" + new GuestContacts(Map.of(501, GuestContact.parse("5550123"))).toJson()
                + ",\"shortCodes\":" + ShortCode.toJson(Map.of(501, new ShortCode("K7PQ2M9X"))) + ","
                + "\"sale\":{\"lots\":[{\"priceCents\":500,\"earlier\":[{\"maximumCents\":73519}]}]}}";

        assertThat(StoredSecrets.removeFrom(JsonParser.parseString(snapshot)).toString())
                .contains("Zoë", "\"priceCents\":500")
                .doesNotContain("73519", "AQID", HASH, "5550123", "K7PQ2M9X");
    }

    private static RelayedBid relayed(BidKind kind, long cents) {
        return new RelayedBid(GUEST, "Zoë", 501, 1, kind, "12", cents, 1);
    }

    private static byte[] web(WebChange change) {
        return new EventStateCommand.Web("request", change, KeptPaddles.ENTERED).toBytes();
    }

    private void store(Uid client, byte[]... bodies) throws IOException {
        List<byte[]> entries = new ArrayList<>();
        long checksum = 0;
        for (byte[] body : bodies) {
            long index = entries.size() + 1;
            LogEntry entry =
                    LogEntry.create(checksum, 3, index, 0, LogEntry.Kind.COMMAND, client, 1, index, index, body);
            checksum = entry.checksum();
            entries.add(entry.bytes());
        }
        try (FileStore store = FileStore.open(
                data.resolve("log"),
                null,
                Fsync.SYSTEM,
                Runnable::run,
                program.err::add,
                e -> program.err.add(e.getMessage()))) {
            store.storePromise(0x2a, 3, 0xbee, () -> {});
            store.storeEntries(0x2a, 1, entries, () -> {});
        }
    }

    private List<String> entries() {
        assertThat(program.run("log", "print", data.toString())).isZero();
        return program.out.stream()
                .filter(line -> line.startsWith("  3."))
                .map(line -> line.substring(line.indexOf("0:00") + 6))
                .toList();
    }

    private String json() {
        program.out.clear();
        assertThat(program.run("log", "print", data.toString(), "--json")).isZero();
        return String.join("\n", program.out);
    }
}
