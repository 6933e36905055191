package org.gavel.protocol.client.session;

import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.requests.LookupBudget;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.link.Links;

/** What all parts of one client share. */
public record ClientContext(Host host, Links links, ClientSettings settings, AuctioneerLinks auctioneers, LookupBudget lookups) {
    public static ClientContext of(Host host, Links links, ClientSettings settings) {
        return new ClientContext(host, links, settings, new AuctioneerLinks(links), new LookupBudget(host));
    }
}
