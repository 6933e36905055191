package org.gavel.node.web.http;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Connects a method and a path to the code that answers it. A GET route also answers HEAD.
 *
 * @param pattern a path in which a segment such as <code>{id}</code> matches any one segment, and a last one such as
 *     <code>{file...}</code> matches the rest
 */
public record HttpRoute(String method, String pattern, Endpoint endpoint) {
    /** Answers requests. It runs on one of a few threads, so it must not wait for the network. */
    @FunctionalInterface
    public interface Endpoint {
        /** Returns the reply. To refuse the call, it throws a {@link Problem} or fails with one. */
        CompletionStage<Reply> answer(Call call);
    }

    /** Returns the values of the pattern's parameters, or null if the path does not match. */
    Map<String, String> match(List<String> segments) {
        String[] expected = pattern.substring(1).split("/", -1);
        boolean open = pattern.endsWith("...}");
        if (segments.size() < expected.length || segments.size() > expected.length && !open) {
            return null;
        }
        Map<String, String> parameters = new HashMap<>();
        for (int i = 0; i < expected.length; i++) {
            if (expected[i].startsWith("{") && !segments.get(i).isEmpty()) {
                int end = i == expected.length - 1 ? segments.size() : i + 1;
                parameters.put(expected[i].replaceAll("[{.}]", ""), String.join("/", segments.subList(i, end)));
            } else if (!expected[i].equals(segments.get(i))) {
                return null;
            }
        }
        return parameters;
    }
}
