package org.gavel.node.cli.admin;

import com.google.gson.JsonArray;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.wire.Json;

/**
 * The nodes that serve phones, as {@code status} shows them.
 *
 * @param living the URLs that answer this machine
 */
record WebNodes(List<WebAddress> addresses, List<String> living) {
    /** The rest of the status is worth more than these addresses, especially in a cluster that is in trouble. */
    private static final long DIRECTORY_MS_MAX = 1_000;

    /** Waits for the directory, and probes its nodes. There are none if the cluster does not name them in time. */
    static WebNodes of(CompletableFuture<WebDirectory> requested) {
        WebDirectory directory = ClientCommand.await(requested
                .exceptionally(failure -> WebDirectory.EMPTY)
                .completeOnTimeout(WebDirectory.EMPTY, DIRECTORY_MS_MAX, TimeUnit.MILLISECONDS));
        return new WebNodes(directory.addresses(), ClientCommand.await(WebAddresses.living(directory)));
    }

    /** Returns the line for people, or none if no node serves phones. */
    List<String> lines() {
        return addresses.isEmpty()
                ? List.of()
                : List.of(onePerMachine().stream()
                        .map(one -> one.url() + (living.contains(one.url()) ? "" : " (not responding)"))
                        .collect(Collectors.joining(", ", "phones bid at ", "; 'web-address' shows a QR code")));
    }

    /** Prefers an address that answers. */
    private Collection<WebAddress> onePerMachine() {
        Map<String, WebAddress> chosen = new LinkedHashMap<>();
        addresses.forEach(one -> chosen.merge(
                one.url().substring(0, one.url().lastIndexOf(':')),
                one,
                (first, later) -> living.contains(first.url()) || !living.contains(later.url()) ? first : later));
        return chosen.values();
    }

    /** Returns the array for programs, or null if no node serves phones. */
    JsonArray toJson() {
        return addresses.isEmpty()
                ? null
                : Json.array(
                        addresses,
                        one -> Json.object(
                                "url",
                                one.url(),
                                "uid",
                                one.node().toString(),
                                "reachable",
                                living.contains(one.url())));
    }
}
