package org.gavel.protocol.link;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.PeerId;

/** Holds an endpoint's links by peer. It evicts idle links when the table is full. */
final class LinkTable {
    /** After a scan that found nothing to evict, the next scan waits this long. */
    private static final long EVICTION_PAUSE_MS = 1000;

    private final Host host;
    private final LinkSettings settings;
    private final Tally tally;
    private final PeerAddresses addresses;
    private final Consumer<Link> onTimer;
    private final ReceiveHalf.EarlyBytes earlyBytes = new ReceiveHalf.EarlyBytes();
    private final Map<PeerId, Link> links = new LinkedHashMap<>();
    private long evictionPauseEndsMs = Long.MIN_VALUE;

    /**
     * Creates a table.
     *
     * @param onTimer is called when a link's timer fires
     */
    LinkTable(Host host, LinkSettings settings, Tally tally, PeerAddresses addresses, Consumer<Link> onTimer) {
        this.host = host;
        this.settings = settings;
        this.tally = tally;
        this.addresses = addresses;
        this.onTimer = onTimer;
    }

    int size() {
        return links.size();
    }

    Stream<Link> all() {
        return links.values().stream();
    }

    /** Returns the link to a peer, or null if there is none. */
    Link find(PeerId peer) {
        return links.get(peer);
    }

    /** Returns the link to a peer, creating it if necessary. Returns null if the table is full of links in use. */
    Link open(PeerId peer) {
        Link link = links.get(peer);
        if (link == null) {
            if (links.size() >= settings.linksMax() && !evict()) {
                tally.linksRefused++;
                return null;
            }
            link = new Link(peer, settings, addresses, earlyBytes, onTimer);
            link.touchedMs = host.nowMs();
            links.put(peer, link);
        }
        return link;
    }

    private boolean evict() {
        long now = host.nowMs();
        if (now < evictionPauseEndsMs) {
            return false;
        }
        for (Iterator<Link> i = links.values().iterator(); i.hasNext(); ) {
            Link link = i.next();
            if (link.send.isIdle() && !link.dirty && now - link.touchedMs >= settings.linkIdleMs()) {
                link.disarm();
                link.receive.forget();
                i.remove();
                tally.linksEvicted++;
            }
        }
        boolean hasSpace = links.size() < settings.linksMax();
        if (!hasSpace) {
            evictionPauseEndsMs = now + EVICTION_PAUSE_MS;
        }
        return hasSpace;
    }
}
