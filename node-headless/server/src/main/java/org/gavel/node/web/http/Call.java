package org.gavel.node.web.http;

import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.eclipse.jetty.server.Request;

/** Is one request, as a route sees it. */
public final class Call {
    private final Request request;
    private final Map<String, String> parameters;
    private final InetAddress address;
    private final BodyReader bodies;

    Call(Request request, Map<String, String> parameters, InetAddress address, BodyReader bodies) {
        this.request = request;
        this.parameters = parameters;
        this.address = address;
        this.bodies = bodies;
    }

    /** Returns the decoded path segment that matched the route's <code>{name}</code>. */
    public String param(String name) {
        return parameters.get(name);
    }

    /** Returns a query parameter, or null. */
    public String query(String name) {
        String query = request.getHttpURI().getQuery();
        for (String pair : query == null ? new String[0] : query.split("&")) {
            if (pair.startsWith(name + "=")) {
                return Router.decode(pair.substring(name.length() + 1).replace('+', ' '));
            }
        }
        return null;
    }

    /** Returns a header, or null. */
    public String header(String name) {
        return request.getHeaders().get(name);
    }

    /** Returns the client's address, which many guests may share. */
    public InetAddress address() {
        return address;
    }

    /** Reads the body. The future fails with a {@link Problem} if the body is too large or arrives too slowly. */
    public CompletableFuture<byte[]> body(int bytesMax) {
        return bodies.read(request, bytesMax);
    }

    /** Returns the server's threads, for work that must not run on the thread that completed a future. */
    public Executor threads() {
        return request.getComponents().getExecutor();
    }
}
