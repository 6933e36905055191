package org.gavel.node.web.api;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.web.http.Call;
import org.gavel.node.web.http.Limits;
import org.gavel.node.web.http.Problem;
import org.gavel.node.web.http.Reply;
import org.gavel.node.web.view.Account;
import org.gavel.node.web.view.GuestView;

/** Opens event streams, from the positions that their readers name. */
final class StreamRoutes {
    private static final String SEQ = "[0-9]{1,18}";
    private static final String LEAN_ID = "[\\w-]{16,64}";

    private final Cluster cluster;
    private final Credentials credentials;
    private final Streams streams;

    StreamRoutes(Cluster cluster, Credentials credentials, Streams streams) {
        this.cluster = cluster;
        this.credentials = credentials;
        this.streams = streams;
    }

    CompletableFuture<Reply> ofSale(Call call) {
        // A browser that reconnects by itself repeats the URL, and adds the newer position as a header.
        String header = call.header("Last-Event-ID");
        String after = header == null || header.isEmpty() ? call.query("after") : header;
        if (after != null && !after.matches(SEQ)) {
            throw Problem.badRequest("The position is not a seq. Send the id of the last event that you received.");
        }
        return credentials.guestOrVisitor(call).thenCompose(guest -> cluster.sale(call)
                .thenApply(sale -> open(
                        call,
                        guest,
                        sale.saleId(),
                        after == null ? Map.of() : Map.of(sale.saleId(), Long.valueOf(after)))));
    }

    CompletableFuture<Reply> ofAll(Call call) {
        Map<String, Long> positions = positions(call.query("after"));
        return credentials.guestOrVisitor(call).thenApply(guest -> {
            cluster.requireKnown();
            return open(call, guest, null, positions);
        });
    }

    /** Needs no credentials, because only a stream's client knows its ID, and the answer reveals nothing. */
    CompletableFuture<Reply> openLot(Call call) {
        String saleId = call.query("saleId");
        String lot = call.query("lot");
        return call.body(Limits.JSON_BYTES).thenApply(body -> {
            if (body.length > "{}".length() || saleId == null ^ lot == null) {
                throw Problem.badRequest(
                        "Name the lot in the query, as in ?saleId=evening-1&lot=12, and send no body.");
            }
            streams.open(call.param("streamId"), lot == null ? null : new Account.LotId(saleId, lot));
            return Reply.empty(204);
        });
    }

    private static Map<String, Long> positions(String after) {
        Map<String, Long> positions = new HashMap<>();
        for (String position : after == null || after.isEmpty() ? new String[0] : after.split(",")) {
            int colon = position.lastIndexOf(':');
            if (colon < 1 || !position.substring(colon + 1).matches(SEQ)) {
                throw Problem.badRequest("The parameter 'after' is malformed. Write it like sale-1:123,lamp-3:7.");
            }
            positions.put(position.substring(0, colon), Long.valueOf(position.substring(colon + 1)));
        }
        return positions;
    }

    private Reply open(Call call, GuestView guest, String onlySale, Map<String, Long> positions) {
        Reader.Owner owner = guest == null ? null : new Reader.Owner(guest, credentials.staysValid(call));
        boolean descriptions = wantsDescriptions(call.query("descriptions"));
        String leanId = onlySale == null ? call.query("lean") : null;
        if (leanId != null && !leanId.matches(LEAN_ID)) {
            throw Problem.badRequest(
                    "The parameter 'lean' is malformed. Send 16 to 64 random characters of base64url.");
        }
        return Reply.events(sink -> {
            Reader reader = new Reader(sink, call.address(), owner, onlySale, positions, descriptions);
            if (leanId != null) {
                reader.makeLean(leanId);
            }
            streams.add(reader);
        });
    }

    private static boolean wantsDescriptions(String value) {
        if (value != null && !value.matches("true|false")) {
            throw Problem.badRequest("The parameter 'descriptions' is malformed. Write true or false.");
        }
        return !"false".equals(value);
    }
}
