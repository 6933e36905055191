package org.gavel.node.server.api;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;

/** Answers {@code web} requests from this node's replica of the ring, so that phones work while there is no manager. */
final class WebPages {
    private final CurrentRing current;

    WebPages(CurrentRing current) {
        this.current = current;
    }

    /**
     * Returns the page that the client lacks, or nothing if this node leaves the request to another.
     *
     * @param answersForRing true if this node is the manager or the read-only responder
     */
    Optional<String> answer(Message.Request request, boolean answersForRing) {
        try {
            JsonFields argument = JsonFields.parse(request.argument().getBytes(StandardCharsets.UTF_8), "the request");
            if (current.view() == null || !answersForRing && !argument.flagOr("anyNode", false)) {
                return Optional.empty();
            }
            DirectoryPage.Position known = DirectoryPage.Position.fromJson(argument);
            return Optional.of(current.ring().state().webPage(known).toJson().toString());
        } catch (MalformedException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
