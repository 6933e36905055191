package org.gavel.node.web;

import java.net.InetAddress;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.WebDirectory;

/** Tells a hosted event that a phone has reached this node, unless one has already reached a current address. */
final class PhoneArrivals {
    private final String url;
    private final String ownAddress;
    private final Function<EventChange, CompletableFuture<?>> send;
    private volatile boolean arrived;
    private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

    PhoneArrivals(String url, Function<EventChange, CompletableFuture<?>> send) {
        this.url = url;
        this.send = send;
        ownAddress = URI.create(url).getHost();
    }

    /** Notes a request with a valid join code or token. A browser on this computer says nothing about the Wi-Fi. */
    void onAdmitted(InetAddress client) {
        if (!arrived && !client.isLoopbackAddress() && !client.getHostAddress().equals(ownAddress)) {
            arrived = true;
        }
    }

    /** Sends the change if it is due. After a failure, the phone's next request makes it due again. */
    void check(WebDirectory directory) {
        if (arrived && last.isDone() && directory.urls().contains(url)) {
            arrived = false;
            if (directory.event().isEvent() && !directory.isReachedByPhone()) {
                last = send.apply(new EventChange.SetField(EventField.PHONE_URL, url));
            }
        }
    }
}
