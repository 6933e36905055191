package org.gavel.protocol.web;

import com.google.gson.JsonObject;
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
    private static final int URL_CHARS_MAX = 300;
    private static final Pattern URL = Pattern.compile("http://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+]):[0-9]{1,5}");

    public JsonObject toJson() {
        return Json.object("node", node.toString(), "incarnation", incarnation, "url", url);
    }

    /** Reads what {@link #toJson} wrote. A request has no incarnation, because the manager supplies it. */
    public static WebAddress fromJson(JsonFields in) throws MalformedException {
        String url = in.text("url", URL_CHARS_MAX);
        if (!URL.matcher(url).matches()) {
            throw new MalformedException("a web address must have the form http://HOST:PORT");
        }
        return new WebAddress(in.uid("node"), in.numberOr("incarnation", 0L), url);
    }
}
