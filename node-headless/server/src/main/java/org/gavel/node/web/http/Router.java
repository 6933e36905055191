package org.gavel.node.web.http;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.eclipse.jetty.server.Request;

/** Finds the route for a request. It answers CORS preflights itself. */
final class Router {
    private final List<HttpRoute> routes;
    private final BodyReader bodies;
    private final RateLimit requests;

    Router(List<HttpRoute> routes, Limits limits) {
        this.routes = List.copyOf(routes);
        bodies = new BodyReader(limits);
        requests = new RateLimit(limits.requests(), "too-many-requests", "Your address has sent too many requests.");
    }

    CompletionStage<Reply> answer(Request request, OpenConnections.Client client) {
        if (client.isSurplus()) {
            throw Problem.tooMany("too-many-connections", "This node has too many open connections.", 2)
                    .header("Connection", "close");
        }
        requests.take(client.address());
        String method = request.getMethod().equals("HEAD") ? "GET" : request.getMethod();
        if (method.equals("OPTIONS")) {
            return CompletableFuture.completedFuture(preflight());
        }
        List<String> segments = segments(request.getHttpURI().getPath());
        Set<String> allowed = new TreeSet<>();
        for (HttpRoute route : routes) {
            Map<String, String> parameters = route.match(segments);
            if (parameters != null && route.method().equals(method)) {
                return route.endpoint().answer(new Call(request, parameters, client.address(), bodies));
            }
            if (parameters != null) {
                allowed.addAll(route.method().equals("GET") ? List.of("GET", "HEAD") : List.of(route.method()));
            }
        }
        if (allowed.isEmpty()) {
            throw new Problem(404, "not-found", "There is no such path. /api/v1/openapi.json lists the routes.");
        }
        String methods = String.join(", ", allowed);
        throw new Problem(405, "method-not-allowed", "This path does not take this method. Use " + methods + ".")
                .header("Allow", methods + ", OPTIONS");
    }

    /** Any origin may call, because no request carries a credential that the browser adds by itself. */
    private static Reply preflight() {
        return Reply.empty(204)
                .header("Access-Control-Allow-Methods", "GET, POST, PUT, DELETE")
                .header(
                        "Access-Control-Allow-Headers",
                        "Authorization, Content-Type, Gavel-Join-Code, Idempotency-Key, Last-Event-ID")
                .header("Access-Control-Max-Age", "86400");
    }

    /** Splits before it decodes, because a lot's number may contain a slash. */
    private static List<String> segments(String path) {
        if (path == null || !path.startsWith("/")) {
            return List.of();
        }
        return Arrays.stream(path.substring(1).split("/", -1))
                .map(Router::decode)
                .toList();
    }

    static String decode(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw Problem.badRequest("The URL has a malformed percent escape. Write a percent sign as %25.");
        }
    }
}
