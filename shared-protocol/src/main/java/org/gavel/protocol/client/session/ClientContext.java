package org.gavel.protocol.client.session;

import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.link.Links;

/** What all parts of one client share. */
public record ClientContext(Host host, Links links, ClientSettings settings, AuctioneerLinks auctioneers) {
    public ClientContext(Host host, Links links, ClientSettings settings) {
        this(host, links, settings, new AuctioneerLinks(links));
    }
}
