package org.gavel.node.web.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.Phone.API;
import static org.gavel.node.web.api.ApiServer.JOIN_CODE;
import static org.gavel.node.web.api.FakeModel.SALE;

import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.gavel.node.web.EventStream;
import org.gavel.node.web.Phone;
import org.gavel.node.web.http.Limits;
import org.gavel.node.web.view.EventView;
import org.gavel.node.web.view.GuestOffer;
import org.gavel.node.web.view.LotVersions;
import org.gavel.protocol.auction.BidKind;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Sends what guests send, well-formed or not, and more of it than is allowed. */
class GuestRoutesTest {
    private static final String NAME = "{\"name\":\"Anna\"}";

    private ApiServer server;

    @AfterEach
    void stop() {
        server.close();
    }

    /** Repeats a request until it is limited, and returns the problem. */
    private static String untilLimited(Callable<Phone.Answer> request) throws Exception {
        Phone.Answer[] last = new Phone.Answer[1];
        Eventually.USUALLY.holds("the limit is reached", () -> {
            last[0] = request.call();
            return last[0].status() == 429;
        });
        assertThat(Integer.parseInt(last[0].header("Retry-After"))).isPositive();
        return last[0].problem();
    }

    @Test
    void shouldRelayOnlyABidWithOneWholeAmount() throws Exception {
        server = new ApiServer("", Limits.STANDARD);
        for (String body : List.of(
                "",
                "[]",
                "{}",
                "{amountCents:5}",
                "{\"amountCents\":5}{}",
                "{\"amountCents\":12.5}",
                "{\"amountCents\":12.0}",
                "{\"amountCents\":1e3}",
                "{\"amountCents\":-5}",
                "{\"amountCents\":\"5\"}",
                "{\"amountCents\":[5]}",
                "{\"amountCents\":9000000000000001}",
                "{\"amountCents\":18446744073709551621}",
                "{\"amountCents\":5,\"amountCents\":6}",
                "{\"amountCents\":5,\"maximumCents\":6}",
                "{\"amount\":5}",
                "{\"amountCents\":" + "[".repeat(1_000))) {
            assertThat(server.guest.bid(SALE, "1", body).problem()).as(body).isEqualTo("400 bad-request");
        }
        assertThat(server.guest
                        .post(API + "/sales/" + SALE + "/lots/1/bids", "{\"amountCents\":5}")
                        .problem())
                .isEqualTo("400 key-required");
        server.guest
                .bid(SALE, "1", "{\"amountCents\":null,\"maximumCents\":9000000000000000}")
                .ok();

        assertThat(server.model.offers)
                .containsExactly(new GuestOffer(BidKind.MAXIMUM, 9_000_000_000_000_000L, 1, false, ""));
    }

    @Test
    void shouldExplainWhatIsWrongWithACheckIn() throws Exception {
        server = new ApiServer("", Limits.STANDARD);
        Phone.Answer empty = server.stranger.post(API + "/bidders", "{\"name\":\" \"}");

        assertThat(empty.json().get("detail").getAsString())
                .isEqualTo("The name is empty; give it 1 to 40 visible characters.");
        assertThat(server.stranger.post(API + "/bidders", "{\"name\":7}").problem())
                .isEqualTo("400 bad-request");
        assertThat(server.stranger
                        .post(API + "/bidders", "{\"name\":\"A\",\"token\":\"1234\"}")
                        .text())
                .contains("32 random bytes");
    }

    @Test
    void shouldFindALotWhoseNumberNeedsEscaping() throws Exception {
        server = new ApiServer("", Limits.STANDARD);
        LotVersions lots = LotVersions.of(List.of(FakeModel.lot("1/2 +%\\é;", 1, 1)));
        server.model.sales = List.of(FakeModel.sale(SALE, 1, lots));

        assertThat(server.guest
                        .get(API + "/sales/" + SALE + "/lots/1%2F2%20+%25%5C%C3%A9%3B/bids")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void shouldAdmitToASecuredClusterByJoinCodeOrToken() throws Exception {
        server = new ApiServer(JOIN_CODE, Limits.STANDARD);
        Phone stranger = server.stranger;

        assertThat(stranger.get(API + "/event").text())
                .contains("\"secured\":true")
                .doesNotContain(JOIN_CODE);
        assertThat(stranger.get(API + "/sales").problem()).isEqualTo("401 join-code-required");
        assertThat(stranger.with("Gavel-Join-Code", "7H2K9QX4MC")
                        .get(API + "/sales")
                        .problem())
                .isEqualTo("401 wrong-join-code");
        assertThat(stranger.with("Gavel-Join-Code", JOIN_CODE).get(API + "/me").problem())
                .isEqualTo("401 token-required");
        assertThat(server.guest.post(API + "/bidders", NAME).problem()).isEqualTo("401 join-code-required");
        server.guest.get(API + "/sales").ok();
        stranger.post(API + "/bidders", "{\"name\":\"Anna\",\"joinCode\":\"" + JOIN_CODE + "\"}")
                .ok();
    }

    @Test
    void shouldLimitGuessesWithoutLockingOutAGuestAtTheSameAddress() throws Exception {
        server = new ApiServer(JOIN_CODE, ApiServer.TIGHT);

        assertThat(untilLimited(
                        () -> server.stranger.with("Gavel-Join-Code", "WRONG").get(API + "/sales")))
                .isEqualTo("429 too-many-attempts");
        assertThat(untilLimited(() -> server.stranger.withToken("wrong").get(API + "/me")))
                .isEqualTo("429 too-many-attempts");
        server.guest.get(API + "/sales").ok();
    }

    @Test
    void shouldLimitBidsAndCheckIns() throws Exception {
        server = new ApiServer("", ApiServer.TIGHT);

        assertThat(untilLimited(() -> server.guest.bid(SALE, "1", "amountCents", 5)))
                .isEqualTo("429 too-many-bids");
        assertThat(untilLimited(() -> server.stranger.post(API + "/bidders", NAME)))
                .isEqualTo("429 too-many-check-ins");
    }

    @Test
    void shouldLimitStreamsAndFreeThePlaceOfOneThatIsClosed() throws Exception {
        server = new ApiServer("", ApiServer.TIGHT);
        try (EventStream kept = server.guest.events(API + "/events")) {
            EventStream closed = server.guest.events(API + "/events");
            assertThat(server.guest.get(API + "/events").problem()).isEqualTo("429 too-many-streams");
            closed.close();

            Eventually.USUALLY.holds("another stream is accepted", () -> {
                server.model.raise(0, "1", 20_00);
                return server.guest.status(API + "/events") == 200;
            });
            kept.await("sale");
        }
    }

    @Test
    void shouldSayThatTheOutcomeIsUnknownWhenTheClusterDoesNotAnswer() throws Exception {
        server = new ApiServer("", ApiServer.TIGHT);
        server.model.silent = true;
        Phone.Answer answer = server.guest.bid(SALE, "1", "amountCents", 5);

        assertThat(answer.problem()).isEqualTo("503 unavailable");
        assertThat(answer.header("Retry-After")).isEqualTo("1");
    }

    @Test
    void shouldEndStreamsWhenTheClusterIsBootstrappedAgain() throws Exception {
        server = new ApiServer("", Limits.STANDARD);
        try (EventStream stream = server.guest.with("Accept-Encoding", "gzip").events(API + "/events")) {
            stream.await("beat");
            server.model.setEvent(
                    new EventView("second", true, List.of(), List.of(), Set.of(), EventView.Welcome.PLAIN));

            Eventually.USUALLY.holds("the stream ends with a valid gzip trailer", () -> stream.next() == null);
        }
    }
}
