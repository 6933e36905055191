package org.gavel.node.client;

import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.web.WebLinks;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;

/** Tells a hosted event which address its cards and posters carry, so that it can warn when that address is gone. */
public final class PrintedAddress {
    private PrintedAddress() {}

    /** Records the address. It never fails, because the pages are saved whether or not the event can be changed. */
    public static CompletableFuture<Void> record(GuestApi house, WebLinks links) {
        return house.webDirectory()
                .thenCompose(directory -> !directory.event().isEvent()
                                || directory.event().get(EventField.PRINTED_URL).equals(links.url())
                        ? CompletableFuture.<Void>completedFuture(null)
                        : house.changeEvent(new EventChange.SetField(EventField.PRINTED_URL, links.url())))
                .exceptionally(failure -> null);
    }
}
