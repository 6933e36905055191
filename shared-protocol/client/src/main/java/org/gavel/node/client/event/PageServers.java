package org.gavel.node.client.event;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.web.WebDirectory;

/** Asks the computers that serve the page which photos they store. */
public interface PageServers {
    /** Returns the picture IDs at each of the directory's URLs that answers. It neither blocks nor fails. */
    CompletableFuture<Map<String, Set<String>>> storedPictures(WebDirectory directory);
}
