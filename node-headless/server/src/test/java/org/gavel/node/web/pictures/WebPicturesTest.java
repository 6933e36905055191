package org.gavel.node.web.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.pictures.TestPictures.opaque;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.RefusingHouse;
import org.gavel.node.client.WrappedHouse;
import org.gavel.node.pictures.PictureClient;
import org.gavel.node.pictures.PictureSize;
import org.gavel.node.pictures.StoredPicture;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.LotPicture;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebDirectories;
import org.gavel.protocol.web.WebDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WebPicturesTest {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final StoredPicture vase = opaque("vase");
    private volatile WebDirectory polled;
    private volatile CompletableFuture<WebDirectory> current;
    private PictureNode first;
    private PictureNode second;

    @TempDir
    Path folder;

    @BeforeEach
    void start() throws IOException {
        AuctionHouse house = new WrappedHouse(new RefusingHouse("the test does not expect this call"))
                .on(HouseCall.ReadCurrentDirectory.class, call -> current);
        first = new PictureNode(folder.resolve("first"), house, () -> polled);
        second = new PictureNode(folder.resolve("second"), house, () -> polled);
        List<WebAddress> addresses = Stream.of(first, second)
                .map(node -> new WebAddress(new Uid(1), 1, node.url()))
                .toList();
        polled = WebDirectories.of("", List.of(), List.of(new LotPicture("sale-1", "1", vase.id())), addresses);
        current = CompletableFuture.completedFuture(polled);
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
    }

    private static HttpRequest.Builder request(PictureNode node, String path) {
        return HttpRequest.newBuilder(URI.create(node.url() + "/api/v1/pictures/" + path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private int put(String id, byte[] body) throws Exception {
        return send(request(first, id).PUT(HttpRequest.BodyPublishers.ofByteArray(body)))
                .statusCode();
    }

    /** Sends only the head of an upload, and returns the status line. */
    private String announceUpload(String id, long bytes) throws IOException {
        URI uri = URI.create(first.url());
        try (Socket socket = new Socket(uri.getHost(), uri.getPort())) {
            String head = "PUT /api/v1/pictures/" + id + " HTTP/1.1\r\nHost: test\r\nContent-Length: " + bytes;
            socket.getOutputStream().write((head + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                    .readLine();
        }
    }

    @Test
    void shouldServeAnUploadThatOnlyTheManagerNamesSoFar() throws Exception {
        polled = WebDirectory.EMPTY;
        assertThat(put(vase.id(), vase.bytes())).isEqualTo(201);
        assertThat(announceUpload(vase.id(), 100)).contains(" 204 ");

        for (PictureSize size : PictureSize.values()) {
            HttpResponse<String> reply = send(request(first, vase.id() + "/" + size.word()));
            assertThat(reply.body()).isEqualTo(size.word() + " vase");
            assertThat(reply.headers().firstValue("Content-Type")).hasValue("image/jpeg");
            assertThat(reply.headers().firstValue("Cache-Control").orElseThrow())
                    .contains("immutable");
        }
    }

    @Test
    void shouldRefuseAnUnwantedUploadWithoutWaitingForItsBody() throws Exception {
        assertThat(announceUpload(vase.id(), StoredPicture.BYTES_MAX + 1)).contains(" 413 ");
        assertThat(announceUpload(opaque("lamp").id(), 100)).contains(" 404 ");
        assertThat(announceUpload("vase.jpg", 100)).contains(" 404 ");
        current = CompletableFuture.failedFuture(new NoAnswerException("no node answers"));
        assertThat(announceUpload(opaque("lamp").id(), 100)).contains(" 503 ");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void shouldStoreNothingThatDoesNotMatchItsId() throws Exception {
        assertThat(put(vase.id(), opaque("lamp").bytes())).isEqualTo(422);
        assertThat(put(vase.id(), new byte[] {-1, -1, -1, -1, 1})).isEqualTo(422);
        assertThat(put(vase.id(), new byte[0])).isEqualTo(422);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void shouldSayThatItCannotStore() throws Exception {
        Files.createFile(folder.resolve("first"));
        assertThat(put(vase.id(), vase.bytes())).isEqualTo(507);
    }

    @Test
    void shouldFetchAMissingPictureForAPhoneAndKeepIt() throws Exception {
        put(vase.id(), vase.bytes());
        assertThat(new PictureClient().download(second.url(), vase.id())).isEmpty();

        // Each request waits for the fetch for a limited time, which may pass on a busy machine.
        int status = 404;
        for (int attempt = 0; attempt < 30 && status == 404; attempt++) {
            status = send(request(second, vase.id() + "/small")).statusCode();
        }
        assertThat(status).isEqualTo(200);

        first.close();
        assertThat(new PictureClient().download(List.of(first.url(), second.url()), vase.id()))
                .hasValueSatisfying(picture -> assertThat(picture.bytes()).isEqualTo(vase.bytes()));
    }

    @Test
    void shouldNotCopyADamagedPictureOrLetItsAbsenceBeCached() throws Exception {
        put(vase.id(), vase.bytes());
        Path large = PictureStore.inDataFolder(folder.resolve("first")).file(vase.id(), PictureSize.LARGE);
        Files.writeString(large, "large vasa");

        HttpResponse<String> reply = send(request(second, vase.id() + "/large"));

        assertThat(reply.statusCode()).isEqualTo(404);
        assertThat(reply.body()).contains("no-such-picture");
        assertThat(reply.headers().firstValue("Cache-Control")).hasValue("no-store");
    }
}
