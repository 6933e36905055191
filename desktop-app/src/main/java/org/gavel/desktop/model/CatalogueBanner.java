package org.gavel.desktop.model;

import java.util.Optional;
import org.gavel.desktop.feed.Market;
import org.gavel.protocol.client.CatalogueStatus;
import org.gavel.protocol.text.PlainText;

/** Warns that the database behind the catalogue cannot be used, and says how many results wait for it. */
final class CatalogueBanner {
    private CatalogueBanner() {}

    static Optional<Banner> of(Market market) {
        boolean known = market.status() != null && market.trouble().isEmpty();
        CatalogueStatus catalogue = known ? market.status().catalogue() : null;
        if (catalogue == null || catalogue.isAvailable()) {
            return Optional.empty();
        }
        String waiting =
                switch (catalogue.waitingResults()) {
                    case 0 -> "";
                    case 1 -> " 1 result is waiting to be written.";
                    default -> " " + catalogue.waitingResults() + " results are waiting to be written.";
                };
        return Optional.of(new Banner(
                Banner.Kind.WARNING,
                "The item database is unavailable. Running auctions continue." + waiting,
                PlainText.line(catalogue.problem())));
    }
}
