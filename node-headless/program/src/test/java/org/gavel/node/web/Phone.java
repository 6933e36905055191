package org.gavel.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import org.gavel.protocol.wire.Json;

/** Calls a web node's API as a guest's phone does. Every response is compared with the OpenAPI file. */
public final class Phone {
    public static final String API = "/api/v1";

    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    private final String url;
    private final Map<String, String> headers;
    private final OpenApi openApi;

    /** Holds a response, with its body already decompressed. */
    public record Answer(int status, HttpHeaders headers, String text) {
        public JsonObject json() {
            return JsonParser.parseString(text).getAsJsonObject();
        }

        /** Returns the status and the problem's code, such as {@code 404 no-such-sale}. */
        public String problem() {
            return status + " " + (status >= 400 ? json().get("code").getAsString() : text);
        }

        /** Returns the body of a successful response. */
        public JsonObject ok() {
            assertThat(status).as(text).isBetween(200, 299);
            return json();
        }

        /** Returns a header, or null. */
        public String header(String name) {
            return headers.firstValue(name).orElse(null);
        }
    }

    public Phone(String url) {
        this(url, new OpenApi());
    }

    /** Creates a phone that reports to an {@link OpenApi} which the test inspects afterwards. */
    public Phone(String url, OpenApi openApi) {
        this(url, Map.of(), openApi);
    }

    private Phone(String url, Map<String, String> headers, OpenApi openApi) {
        this.url = url;
        this.headers = headers;
        this.openApi = openApi;
    }

    public String url() {
        return url;
    }

    /** Returns a phone that also sends this header. */
    public Phone with(String header, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new Phone(url, more, openApi);
    }

    public Phone withToken(String token) {
        return with("Authorization", "Bearer " + token);
    }

    /** Returns the same guest's phone at another web node. */
    public Phone at(String otherUrl) {
        return new Phone(otherUrl, headers, openApi);
    }

    /** Checks a guest in, and returns their phone. */
    public Phone checkIn(String name) throws Exception {
        JsonObject guest =
                post(API + "/bidders", Json.object("name", name).toString()).ok();
        return withToken(guest.get("token").getAsString());
    }

    public JsonObject me() throws Exception {
        return get(API + "/me").ok();
    }

    public int paddle() throws Exception {
        return me().get("paddle").getAsInt();
    }

    public List<String> servers() throws Exception {
        return get(API + "/event").ok().getAsJsonArray("servers").asList().stream()
                .map(JsonElement::getAsString)
                .toList();
    }

    /** Sends {@code amountCents}, {@code maximumCents} or {@code buyNowCents}, with a new key unless one is set. */
    public Answer bid(String saleId, String lot, String field, long cents) throws Exception {
        return bid(saleId, lot, Json.object(field, cents).toString());
    }

    public Answer bid(String saleId, String lot, String body) throws Exception {
        Phone keyed = headers.containsKey("Idempotency-Key")
                ? this
                : with("Idempotency-Key", UUID.randomUUID().toString());
        return keyed.post(API + "/sales/" + saleId + "/lots/" + lot + "/bids", body);
    }

    public Answer get(String path) throws Exception {
        return send("GET", path, new byte[0]);
    }

    /** Returns the status without reading the body, which may be endless. */
    public int status(String path) throws Exception {
        HttpResponse<InputStream> response = request("GET", path, new byte[0]);
        response.body().close();
        return response.statusCode();
    }

    public Answer post(String path, String body) throws Exception {
        return send("POST", path, body.getBytes(StandardCharsets.UTF_8));
    }

    public Answer send(String method, String path, byte[] body) throws Exception {
        return answer(method, path, request(method, path, body));
    }

    /** Opens an event stream, which must not be refused. */
    public EventStream events(String path) throws Exception {
        HttpResponse<InputStream> response = request("GET", path, new byte[0]);
        if (response.statusCode() != 200) {
            throw new AssertionError(answer("GET", path, response).text());
        }
        return new EventStream(decompressed(response), (name, data) -> openApi.checkEvent(path, name, data));
    }

    private Answer answer(String method, String path, HttpResponse<InputStream> response) throws IOException {
        try (InputStream in = method.equals("HEAD") ? response.body() : decompressed(response)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            Answer answer = new Answer(response.statusCode(), response.headers(), text);
            openApi.check(method, path, answer);
            return answer;
        }
    }

    private HttpResponse<InputStream> request(String method, String path, byte[] body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path))
                .timeout(Duration.ofMillis(WebCluster.PATIENCE_MS))
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        headers.forEach(request::header);
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    }

    private static InputStream decompressed(HttpResponse<InputStream> response) throws IOException {
        boolean gzip = response.headers().allValues("Content-Encoding").contains("gzip");
        return gzip ? new GZIPInputStream(response.body()) : response.body();
    }
}
