package org.gavel.protocol.web;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Where a member of the ring serves phones.
 *
 * @param incarnation the incarnation that serves there; a later one has to announce its address again
 * @param url the address without a path, such as {@code http://192.168.1.20:8080}
 */
public record WebAddress(Uid node, long incarnation, String url) {
    static final int URL_CHARS_MAX = 300;
    private static final Pattern URL = Pattern.compile("http://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+]):[0-9]{1,5}");
    private static final Pattern LOOPBACK = Pattern.compile("http://(127\\.|localhost:|\\[[0:]+:1])");
    private static final int NUMBER_CHARS = 5;
    private static final Pattern NUMBER = Pattern.compile("\\b[0-9a-f]{1," + NUMBER_CHARS + "}\\b");

    /**
     * Orders addresses by IP address and port, with loopback last. The order does not depend on which node started
     * first, so a card that was printed last week leads to the same address as the projector.
     */
    static final Comparator<WebAddress> ORDER =
            Comparator.comparing(WebAddress::isLoopback).thenComparing(WebAddress::sortKey);

    private boolean isLoopback() {
        return LOOPBACK.matcher(url).lookingAt();
    }

    /** Pads each number to the same width, so that the texts compare as the numbers do. IPv4 comes before IPv6. */
    private String sortKey() {
        return NUMBER.matcher(url)
                .replaceAll(number -> "0".repeat(NUMBER_CHARS - number.group().length()) + "$0");
    }

    public JsonObject toJson() {
        return Json.object("node", node.toString(), "incarnation", incarnation, "url", url);
    }

    /** Reads what {@link #toJson} wrote. A request has no incarnation, because the manager supplies it. */
    public static WebAddress fromJson(JsonFields in) throws MalformedException {
        String url = checkUrl(in.text("url", URL_CHARS_MAX));
        return new WebAddress(in.uid("node"), in.numberOr("incarnation", 0L), url);
    }

    /** Reads the URLs that served earlier, which may be absent. */
    public static List<String> earlierUrls(JsonFields in) throws MalformedException {
        List<String> urls = new ArrayList<>();
        for (JsonElement url : in.array("earlierUrls", WebLimits.EARLIER_URLS_MAX)) {
            urls.add(checkUrl(url.isJsonPrimitive() ? url.getAsString() : ""));
        }
        return List.copyOf(urls);
    }

    private static String checkUrl(String url) throws MalformedException {
        if (url.length() > URL_CHARS_MAX || !URL.matcher(url).matches()) {
            throw new MalformedException("a web address must have the form http://HOST:PORT");
        }
        return url;
    }
}
