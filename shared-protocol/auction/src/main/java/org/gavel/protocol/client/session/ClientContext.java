package org.gavel.protocol.client.session;

import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.requests.LookupBudget;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.link.Links;

/** What all parts of one client share. */
public record ClientContext(Host host, Links links, ClientSettings settings, AuctioneerLinks auctioneers, LookupBudget lookups) {
    public ClientContext(Host host, Links links, ClientSettings settings) {
        this(host, links, settings, new AuctioneerLinks(links), new LookupBudget(host));
    }
}
