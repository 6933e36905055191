package org.gavel.node.web.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.Phone.API;
import static org.gavel.node.web.api.FakeModel.SALE;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.RefusingHouse;
import org.gavel.node.client.WrappedHouse;
import org.gavel.node.pictures.StoredPicture;
import org.gavel.node.web.EventStream;
import org.gavel.node.web.OpenApi;
import org.gavel.node.web.Phone;
import org.gavel.node.web.http.Limits;
import org.gavel.node.web.pictures.WebPictures;
import org.gavel.node.web.view.EventView;
import org.gavel.node.web.view.GuestRefusal;
import org.gavel.node.web.view.NewsItem;
import org.gavel.protocol.auction.NewsKind;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.web.LotPicture;
import org.gavel.protocol.web.WebDirectories;
import org.gavel.protocol.web.WebDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares {@code openapi.json} with the server in both directions. {@link Phone} fails on a response that the file
 * does not describe, and this test provokes every response that it does describe.
 */
class OpenApiTest {
    private static final String NAME = "{\"name\":\"Anna\"}";
    private static final String TOO_LARGE = " ".repeat(Limits.JSON_BYTES + 1);
    private static final List<String> CHECK_INS = List.of(API + "/bidders", API + "/sales/" + SALE + "/bidders");
    private static final String SIGN_INS = API + "/sign-ins";
    private static final String SIGN_IN = "{\"paddle\":501,\"shortCode\":\"K7PQ-2M01\"}";
    private static final List<String> READS = Stream.of(
                    "", "/" + SALE, "/" + SALE + "/lots/1", "/" + SALE + "/lots/1/bids", "/" + SALE + "/lots/1/history")
            .map(path -> API + "/sales" + path)
            .toList();
    private static final List<String> STREAMS = List.of(API + "/events", API + "/sales/" + SALE + "/events");

    private final StoredPicture lamp = picture(1);
    private final StoredPicture vase = picture(2);
    private final WebDirectory directory = WebDirectories.of(
            "",
            List.of(),
            List.of(new LotPicture(SALE, "1", lamp.id()), new LotPicture(SALE, "2", vase.id())),
            List.of());

    @TempDir
    Path folder;

    private volatile CompletableFuture<WebDirectory> currentDirectory = CompletableFuture.completedFuture(directory);
    private WebPictures pictures;
    private ApiServer server;
    private Phone visitor;

    private static StoredPicture picture(int shade) {
        byte[] jpeg = {(byte) 0xff, (byte) 0xd8, (byte) 0xff, (byte) shade, (byte) 0xff, (byte) 0xd9};
        return StoredPicture.of(jpeg, jpeg);
    }

    @BeforeEach
    void serve() throws Exception {
        AuctionHouse house = new WrappedHouse(new RefusingHouse("the test does not expect this call"))
                .on(HouseCall.ReadCurrentDirectory.class, call -> currentDirectory);
        pictures = WebPictures.open(folder, house, () -> directory, () -> "");
        server = new ApiServer(ApiServer.JOIN_CODE, Limits.STANDARD, pictures.routes());
        visitor = server.stranger.with("Gavel-Join-Code", ApiServer.JOIN_CODE);
    }

    @AfterEach
    void stop() {
        server.close();
        pictures.close();
    }

    @Test
    void shouldDescribeExactlyTheServersRoutes() {
        assertThat(server.routes.stream()
                        .map(route -> route.method() + " " + route.pattern().replace("...", "")))
                .containsExactlyInAnyOrderElementsOf(OpenApi.operations().keySet());
    }

    @Test
    void shouldDescribeExactlyTheServersStatusesAndFields() throws Exception {
        succeed();
        sendMistakes();
        sendWithoutCredentials();
        usePictures();
        beRefusedByTheCluster();
        loseTheCluster();

        assertThat(server.openApi.unseenStatuses()).isEmpty();
        assertThat(server.openApi.unseenFields()).isEmpty();
    }

    @Test
    void shouldNotTakeAComputerThatListsThePicturesForAPhone() throws Exception {
        visitor.get(API + "/pictures").ok();
        assertThat(server.admitted).hasValue(0);

        visitor.get(API + "/sales").ok();
        assertThat(server.admitted).hasValue(1);
    }

    private void succeed() throws Exception {
        server.model.awaitedSales = List.of("silent-1");
        for (String path : List.of("/", "/assets/1/index.html", API + "/openapi.json", API + "/event")) {
            assertThat(server.stranger.get(path).status()).as(path).isEqualTo(200);
        }
        try (ApiServer open = new ApiServer("", Limits.STANDARD)) {
            new Phone(open.stranger.url(), server.openApi).get(API + "/event").ok();
        }
        for (String path : READS) {
            visitor.get(path).ok();
        }
        for (String path : CHECK_INS) {
            visitor.post(path, NAME).ok();
        }
        for (String path : STREAMS) {
            try (EventStream stream = server.guest.events(path)) {
                stream.await("beat");
            }
        }
        String streamId = "s".repeat(16);
        assertThat(server.guest.status(API + "/events?lean=short")).isEqualTo(400);
        try (EventStream stream = server.guest.events(API + "/events?lean=" + streamId)) {
            stream.await("beat");
            String openLot = API + "/events/" + streamId + "/open-lot";
            assertThat(server.stranger.post(openLot + "?lot=2", "").status()).isEqualTo(400);
            assertThat(server.stranger.post(openLot, "{\"lot\":\"2\"}").status())
                    .isEqualTo(400);
            assertThat(server.stranger.post(openLot, "{}").status()).isEqualTo(204);
            assertThat(server.stranger
                            .post(openLot + "?lot=2&saleId=" + SALE, "")
                            .status())
                    .isEqualTo(204);
            server.model.raise(0, "2", 20_00);
            stream.await("prices");
            int paddle = server.guest.get(API + "/me").ok().get("paddle").getAsInt();
            server.model.setNews(
                    paddle,
                    new NewsItem(
                            "ledger/1",
                            NewsKind.PRICE_CORRECTED,
                            SALE,
                            "2",
                            "Vase",
                            20_00L,
                            10_00L,
                            1,
                            "€",
                            2,
                            true,
                            true));
            assertThat(stream.await("news").toString()).contains("\"kind\":\"price-corrected\"");
            server.guest.get(API + "/me/news").ok();
            server.model.setNews(paddle);
            assertThat(stream.await("news").toString()).contains("\"gone\":[\"ledger/1\"]");
        }
        server.guest.bid(SALE, "1", "amountCents", 1).ok();
        server.guest.me();
        server.guest.get(API + "/me/short-code").ok();
        server.guest.get(API + "/sales/" + SALE + "/lots/1/history").ok();
        server.stranger.post(SIGN_INS, SIGN_IN).ok();
        assertSignOuts(server.guest, 204);
    }

    private void sendMistakes() throws Exception {
        for (String path : CHECK_INS) {
            visitor.post(path, "{}");
            visitor.post(path, TOO_LARGE);
        }
        for (String path : STREAMS) {
            visitor.get(path + "?after=x");
            assertThat(visitor.status(path + "?descriptions=no")).isEqualTo(400);
        }
        visitor.get(API + "/sales/" + SALE + "/lots/1/history?limit=0");
        for (String path : List.of("", "/events", "/lots/1", "/lots/1/bids", "/lots/1/history")) {
            visitor.get(API + "/sales/other-1" + path);
        }
        visitor.post(API + "/sales/other-1/bidders", NAME);
        for (String body : List.of("{}", TOO_LARGE, SIGN_IN.replace("K7", "K8"))) {
            server.stranger.post(SIGN_INS, body);
        }
        visitor.get("/assets/1/other.js");
        server.guest.bid(SALE, "1", "{}");
        server.guest.bid(SALE, "1", TOO_LARGE);
    }

    private void sendWithoutCredentials() throws Exception {
        callEverythingThatNeedsTheCluster(server.stranger, 401);
    }

    private void usePictures() throws Exception {
        String path = API + "/pictures/" + lamp.id();
        String unknown = API + "/pictures/" + "0".repeat(32);
        visitor.get(API + "/pictures").ok();
        assertThat(server.stranger.get(API + "/pictures").status()).isEqualTo(401);
        visitor.send("PUT", path, vase.bytes());
        visitor.send("PUT", path, lamp.bytes());
        visitor.send("PUT", path, lamp.bytes());
        visitor.send("PUT", unknown, lamp.bytes());
        visitor.send("PUT", unknown, new byte[StoredPicture.BYTES_MAX + 1]);
        for (String size : List.of("/small", "/large")) {
            visitor.get(path + size);
            visitor.get(unknown + size);
        }
        currentDirectory = CompletableFuture.failedFuture(new RefusedException("no manager"));
        visitor.send("PUT", unknown, lamp.bytes());
        Files.move(folder.resolve("web-pictures"), folder.resolve("moved"));
        Files.createFile(folder.resolve("web-pictures"));
        visitor.send("PUT", API + "/pictures/" + vase.id(), vase.bytes());
    }

    private void beRefusedByTheCluster() throws Exception {
        for (GuestRefusal.Kind kind : GuestRefusal.Kind.values()) {
            server.model.failure = new GuestRefusal(kind, "no");
            if (kind == GuestRefusal.Kind.SIGN_IN_REFUSED) {
                server.stranger.post(SIGN_INS, SIGN_IN);
            } else if (kind == GuestRefusal.Kind.CHECK_IN_REFUSED || kind == GuestRefusal.Kind.CHECK_IN_CLOSED) {
                for (String path : CHECK_INS) {
                    visitor.post(path, NAME);
                }
            } else {
                server.guest.bid(SALE, "1", "amountCents", 1);
            }
        }
    }

    private void loseTheCluster() throws Exception {
        server.model.failure = new RefusedException("the client is closed");
        server.model.event = EventView.UNKNOWN;
        callEverythingThatNeedsTheCluster(visitor.withToken("b".repeat(43)), 503);
        assertThat(server.stranger.post(SIGN_INS, SIGN_IN).status()).isEqualTo(503);
    }

    private void callEverythingThatNeedsTheCluster(Phone phone, int status) throws Exception {
        for (List<String> paths :
                List.of(READS, STREAMS, List.of(API + "/me", API + "/me/news", API + "/me/short-code"))) {
            for (String path : paths) {
                assertThat(phone.get(path).status()).as(path).isEqualTo(status);
            }
        }
        for (String path : CHECK_INS) {
            assertThat(phone.post(path, NAME).status()).as(path).isEqualTo(status);
        }
        assertThat(phone.bid(SALE, "1", "amountCents", 1).status()).isEqualTo(status);
        assertSignOuts(phone, status);
    }

    private static void assertSignOuts(Phone phone, int status) throws Exception {
        for (String path : List.of(API + "/me/token", API + "/me/tokens")) {
            assertThat(phone.send("DELETE", path, new byte[0]).status())
                    .as(path)
                    .isEqualTo(status);
        }
    }
}
