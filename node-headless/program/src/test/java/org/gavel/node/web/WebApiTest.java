package org.gavel.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.Phone.API;
import static org.gavel.node.web.WebCluster.await;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.gavel.node.client.web.NewTokens;
import org.gavel.node.web.http.Limits;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.wire.Json;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Uses the API of a real cluster. The tests share one sale, and each has lots and guests of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WebApiTest {
    private static final long RESERVE_CENTS = 7_654_321;
    private static final long MAXIMUM_CENTS = 1_357_913;

    private WebCluster cluster;
    private String sale;
    private Phone first;
    private Phone second;

    @BeforeAll
    void startSale() throws Exception {
        cluster = new WebCluster(WebCluster.NODES_FOR_ONE_SALE, 2);
        sale = cluster.startSale(IntStream.rangeClosed(1, 13)
                .mapToObj(n -> n == 13
                        ? SaleLot.atFixedPrice("T", LotTexts.of("Ticket", ""), 20_00, 3)
                        : aLot("" + n, "Lot <b>" + n)
                                .start(10_00)
                                .increment(1_00)
                                .reserve(n == 4 ? RESERVE_CENTS : 0)
                                .buyNow(n == 4 ? 0 : 500_00)
                                .build())
                .toList());
        first = cluster.phone(0);
        second = cluster.phone(1);
        for (Phone phone : List.of(first, second)) {
            Eventually.USUALLY.holds(
                    "the sale runs",
                    () -> phone.get(API + "/sales/" + sale).text().contains("\"running\""));
        }
    }

    @AfterAll
    void stop() throws Exception {
        cluster.close();
    }

    private JsonObject lot(Phone phone, int number) throws Exception {
        return phone.get(API + "/sales/" + sale)
                .ok()
                .getAsJsonArray("lots")
                .get(number - 1)
                .getAsJsonObject();
    }

    private static boolean hasLot(JsonObject event, String lot, long priceCents) {
        return event.getAsJsonArray("lots").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .anyMatch(one -> one.get("lot").getAsString().equals(lot)
                        && one.get("priceCents").getAsLong() == priceCents);
    }

    @Test
    void shouldRefuseANameInUseOnlyOnRequestAndOnlyForAnotherToken() throws Exception {
        String path = API + "/bidders";
        String token = new NewTokens().get();
        String body =
                Json.object("name", "Zoë", "token", token, "onlyNewName", true).toString();
        JsonObject guest = first.post(path, body).ok();
        first.withToken(token).me();

        assertThat(first.post(path, body).ok()).isEqualTo(guest);
        assertThat(first.post(path, "{\"name\":\"ZOË\",\"onlyNewName\":true}").problem())
                .isEqualTo("409 name-in-use");
        assertThat(first.post(path, "{\"name\":\"Zoë\",\"onlyNewName\":\"true\"}")
                        .problem())
                .isEqualTo("400 bad-request");
        assertThat(first.post(path, "{\"name\":\"Zoë\",\"onlyNewName\":false}")
                        .ok()
                        .get("paddle"))
                .isNotEqualTo(guest.get("paddle"));
    }

    @Test
    void shouldCountABidOnceWhenItIsRepeatedThroughAnotherNode() throws Exception {
        Phone anna = first.checkIn("Anna").with("Idempotency-Key", "one");
        JsonObject answer = anna.bid(sale, "1", "amountCents", 15_00).ok();
        Phone moved = anna.at(cluster.node(1).url());
        JsonObject repeat = moved.bid(sale, "1", "amountCents", 15_00).ok();

        assertThat(answer.get("result").getAsString()).isEqualTo("accepted");
        assertThat(repeat.get("result")).isEqualTo(answer.get("result"));
        assertThat(repeat.get("seq")).isEqualTo(answer.get("seq"));
        assertThat(repeat.get("repeated").getAsBoolean()).isTrue();
        assertThat(lot(second, 1).get("bids").getAsInt()).isOne();
        assertThat(moved.bid(sale, "1", "amountCents", 20_00).problem()).isEqualTo("422 key-reused");
    }

    private static Phone.Answer signIn(Phone phone, int paddle, String code) throws Exception {
        return phone.post(
                API + "/sign-ins",
                Json.object("paddle", paddle, "shortCode", code).toString());
    }

    @Test
    void shouldLimitGuessesForOnePaddleWithoutLockingOthersOut() throws Exception {
        Phone target = first.checkIn("Target");
        Phone neighbour = first.checkIn("Neighbour");
        String code = target.get(API + "/me/short-code").ok().get("shortCode").getAsString();
        String otherCode =
                neighbour.get(API + "/me/short-code").ok().get("shortCode").getAsString();
        int paddle = target.paddle();

        for (int i = 0; i < Limits.WRONG_SHORT_CODES.burst(); i++) {
            assertThat(signIn(first, neighbour.paddle(), otherCode).status()).isEqualTo(201);
            assertThat(signIn(first, paddle, otherCode).problem()).isEqualTo("401 wrong-short-code");
        }
        Eventually.USUALLY.holds(
                "guesses are refused",
                () -> signIn(first, paddle, otherCode).problem().equals("429 too-many-attempts"));

        assertThat(signIn(first, neighbour.paddle(), otherCode).status()).isEqualTo(201);
        assertThat(target.paddle()).isEqualTo(paddle);
        String token = signIn(second, paddle, " " + code.toLowerCase(Locale.ROOT))
                .ok()
                .get("token")
                .getAsString();
        assertThat(first.withToken(token).paddle()).isEqualTo(paddle);
    }

    @Test
    void shouldSellSeveralAtAFixedPriceOnceAndNeverMoreThanAreLeft() throws Exception {
        String path = API + "/sales/" + sale + "/lots/T";
        Phone buyer = first.checkIn("Buyer");
        Phone keyed = buyer.with("Idempotency-Key", "two");
        String two = "{\"buyNowCents\":2000,\"count\":2}";

        assertThat(keyed.bid(sale, "T", two).text()).contains("\"accepted\"");
        assertThat(keyed.at(second.url()).bid(sale, "T", two).text()).contains("\"accepted\"", "\"repeated\":true");
        assertThat(keyed.bid(sale, "T", "buyNowCents", 20_00).problem()).isEqualTo("422 key-reused");
        assertThat(buyer.bid(sale, "T", two).text()).contains("too-few-left");
        assertThat(buyer.bid(sale, "T", two.replace("buyNow", "amount")).problem())
                .isEqualTo("400 bad-request");

        assertThat(first.get(path).text()).contains("\"fixedPrice\":{\"priceCents\":2000,\"sold\":2,\"left\":1}");
        assertThat(buyer.me().toString()).contains("\"bought\":2");
        Eventually.USUALLY.holds(
                "the bill has both", () -> buyer.me().toString().contains("\"totalCents\":4000"));
    }

    @Test
    void shouldCheckInOneGuestForOneToken() throws Exception {
        String body =
                Json.object("name", " Ben ", "token", new NewTokens().get()).toString();
        Phone.Answer answer = first.post(API + "/sales/" + sale + "/bidders", body);

        assertThat(answer.status()).isEqualTo(201);
        assertThat(answer.json().get("name").getAsString()).isEqualTo("Ben");
        assertThat(second.post(API + "/bidders", body).ok()).isEqualTo(answer.json());
    }

    @Test
    void shouldLetATokenBidOnlyForItsOwnPaddle() throws Exception {
        Phone one = first.checkIn("Chris").with("Idempotency-Key", "same");
        Phone namesake = first.checkIn("Chris").with("Idempotency-Key", "same");

        assertThat(one.bid(sale, "2", "{\"amountCents\":1500,\"paddle\":" + namesake.paddle() + "}")
                        .problem())
                .isEqualTo("400 bad-request");
        assertThat(first.bid(sale, "2", "amountCents", 15_00).problem()).isEqualTo("401 token-required");
        assertThat(first.withToken(new NewTokens().get())
                        .bid(sale, "2", "amountCents", 15_00)
                        .problem())
                .isEqualTo("401 unknown-token");
        one.bid(sale, "2", "amountCents", 15_00).ok();
        assertThat(lot(first, 2).get("paddle").getAsInt()).isEqualTo(one.paddle());
        assertThat(namesake.me().getAsJsonArray("lots")).isEmpty();

        namesake.bid(sale, "2", "amountCents", 20_00).ok();
        assertThat(lot(first, 2).get("paddle").getAsInt())
                .isEqualTo(namesake.paddle())
                .isNotEqualTo(one.paddle());
    }

    @Test
    void shouldShowNobodyAReserveAndOnlyItsOwnerAMaximumOrABill() throws Exception {
        Phone owner = first.checkIn("Dana");
        Phone rival = first.checkIn("Emil");
        try (EventStream stream = rival.events(API + "/events")) {
            stream.await("me");
            owner.bid(sale, "3", "buyNowCents", 500_00).ok();
            owner.bid(sale, "4", "maximumCents", MAXIMUM_CENTS).ok();
            int paddle = owner.paddle();
            Eventually.USUALLY.holds(
                    "the ledger lists the guest",
                    () -> !await(cluster.clerk().ledger()).find("" + paddle).isEmpty());
            Ledger ledger = await(cluster.clerk().ledger());
            await(cluster.clerk()
                    .record(ledger.changes().charge(ledger.guest("" + paddle), "Raffle", 4_321, "EUR"), ""));
            Eventually.USUALLY.holds(
                    "the bill has the charge", () -> owner.me().toString().contains("Raffle"));
            Phone.Answer outbid = rival.bid(sale, "4", "amountCents", 30_00);
            stream.await("sale", event -> hasLot(event, "4", 31_00));

            assertThat(outbid.ok().get("winning").getAsBoolean()).isFalse();
            assertThat(owner.me().toString())
                    .contains("" + MAXIMUM_CENTS, "54321")
                    .doesNotContain("" + RESERVE_CENTS);
            assertThat(List.of(
                            outbid.text(),
                            rival.bid(sale, "4", "amountCents", 1).text(),
                            rival.bid(sale, "4", "maximumCents", 40_00).text(),
                            rival.me().toString(),
                            rival.get(API + "/sales").text(),
                            rival.get(API + "/sales/" + sale).text(),
                            rival.get(API + "/sales/" + sale + "/lots/4/bids").text(),
                            stream.received()))
                    .allSatisfy(text -> assertThat(text)
                            .doesNotContain("" + RESERVE_CENTS, "76543.21", "76,543.21")
                            .doesNotContain("" + MAXIMUM_CENTS, "13579.13", "13,579.13")
                            .doesNotContain("Raffle", "balanceCents"));
        }
    }

    @Test
    void shouldStreamABidToTheReadersOfAnotherNodeAndResumeAfterIt() throws Exception {
        Phone guest = first.checkIn("Finn");
        String path = API + "/sales/" + sale + "/events";
        long seq;
        try (EventStream stream = second.with("Accept-Encoding", "gzip").events(path)) {
            assertThat(stream.await("sale").getAsJsonArray("lots")).hasSize(13);
            guest.bid(sale, "5", "amountCents", 15_00).ok();
            seq = stream.await("sale", event -> hasLot(event, "5", 15_00))
                    .get("seq")
                    .getAsLong();
        }
        guest.at(cluster.node(1).url()).bid(sale, "6", "amountCents", 16_00).ok();
        try (EventStream stream = second.with("Last-Event-ID", "" + seq).events(path)) {
            JsonObject missed = stream.await("sale");

            assertThat(missed.getAsJsonArray("lots")).hasSize(1);
            assertThat(hasLot(missed, "6", 16_00)).isTrue();
        }
    }

    @Test
    void shouldRefuseABlockedGuestAndEndTheStreamOfARevokedToken() throws Exception {
        Phone guest = first.checkIn("Gus");
        int paddle = guest.paddle();
        try (EventStream stream = guest.events(API + "/events")) {
            await(cluster.clerk().block(paddle, true));
            stream.await("me", me -> me.get("blocked").getAsBoolean());
            assertThat(guest.bid(sale, "7", "amountCents", 15_00).problem()).isEqualTo("403 blocked");

            await(cluster.clerk().signOut(paddle));
            Eventually.USUALLY.holds("the stream ends", () -> stream.next() == null);
            assertThat(guest.get(API + "/me").problem()).isEqualTo("401 unknown-token");
        }
    }

    @Test
    void shouldAnswerARejectedBidWithItsReason() throws Exception {
        Phone guest = second.checkIn("Hana");
        JsonObject low = guest.bid(sale, "8", "amountCents", 9_99).ok();
        cluster.command(sale, SaleWord.withdraw("9", "broken"));

        assertThat(low.get("reasonCode").getAsString()).isEqualTo("below-start-price");
        assertThat(low.get("minimumCents").getAsLong()).isEqualTo(10_00);
        assertThat(guest.bid(sale, "9", "amountCents", 15_00).ok().get("result").getAsString())
                .isEqualTo("rejected");
        assertThat(guest.bid(sale, "99", "amountCents", 15_00).problem()).isEqualTo("404 no-such-lot");
        assertThat(guest.bid("other-9", "1", "amountCents", 15_00).problem()).isEqualTo("404 no-such-sale");
    }

    @Tag("ci")
    @Test
    void shouldOfferASingleAuctionAsASaleOfOneLot() throws Exception {
        for (int i = 0; i < 4; i++) {
            cluster.add(false);
        }
        Eventually.USUALLY.holds(
                "three nodes are idle",
                () -> await(cluster.clerk().status()).nodes().stream()
                                .filter(node -> node.role() == Duty.IDLE)
                                .count()
                        >= 3);
        ItemInfo item = await(cluster.clerk().list()).items().get(0);
        String auction = await(cluster.clerk().start(StartRequest.of(item.id(), 3_600_000)))
                .auctionId();
        Phone guest = first.checkIn("Ines");

        JsonObject answer =
                guest.bid(auction, "1", "amountCents", item.startPriceCents()).ok();
        JsonObject single = guest.get(API + "/sales/" + auction).ok();

        assertThat(answer.get("winning").getAsBoolean()).isTrue();
        assertThat(single.get("way").getAsString()).isEqualTo("single");
        assertThat(single.getAsJsonArray("lots")
                        .get(0)
                        .getAsJsonObject()
                        .get("paddle")
                        .getAsInt())
                .isEqualTo(guest.paddle());
    }

    @Tag("ci")
    @Test
    void shouldListAWebNodeForAsLongAsItLives() throws Exception {
        WebCluster.Node late = cluster.add(true);
        String url = late.url();
        Eventually.USUALLY.holds("the new node is listed", () -> first.servers().contains(url));
        late.stop();
        Eventually.USUALLY.holds(
                "the node is not listed", () -> !first.servers().contains(url));

        assertThat(first.servers())
                .containsExactlyInAnyOrder(
                        cluster.node(0).url(), cluster.node(1).url());
    }
}
