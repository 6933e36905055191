package org.gavel.node.client.web;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;

/**
 * Builds links to the bidding page. All details follow the {@code #}, so that a browser sends them to no server and can
 * load the page from its cache while the server is down.
 *
 * @param url a web node's address, such as {@code http://192.168.1.20:8080}
 * @param joinCode the cluster's join code, or an empty string in an open cluster
 */
public record WebLinks(String url, String joinCode) {
    /** Returns the link to the whole event. */
    public String event() {
        return link(null, null, null);
    }

    public String sale(String saleId) {
        return link(saleId, null, null);
    }

    public String lot(String saleId, String lot) {
        return link(saleId, lot, null);
    }

    /** Returns the link that signs in the guest who owns this token. */
    public String signIn(String token) {
        return link(null, null, token);
    }

    /** Returns a link with the parts that are neither null nor empty. */
    public String link(String saleId, String lot, String token) {
        StringJoiner parts = new StringJoiner("&", "#", "").setEmptyValue("");
        add(parts, "sale", saleId);
        add(parts, "lot", lot);
        add(parts, "join", joinCode);
        add(parts, "token", token);
        return url + "/" + parts;
    }

    /** Returns true if the address is a loopback address, which no phone can reach. */
    public boolean isLoopback() {
        String host = URI.create(url).getHost();
        return host != null && host.matches("localhost|127(\\.\\d+){3}|\\[(::|(0:){7})1]");
    }

    private static void add(StringJoiner parts, String name, String value) {
        if (value != null && !value.isEmpty()) {
            parts.add(name + "="
                    + URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20"));
        }
    }
}
