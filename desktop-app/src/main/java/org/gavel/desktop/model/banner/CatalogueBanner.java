package org.gavel.desktop.model.banner;

import java.util.ArrayList;
import java.util.List;
import org.gavel.desktop.feed.Market;
import org.gavel.protocol.client.status.CatalogueStatus;
import org.gavel.protocol.text.PlainText;

/** Warns about the database behind the catalogue: that it cannot be used, or that it has refused a result. */
public final class CatalogueBanner {
    private CatalogueBanner() {}

    public static List<Banner> of(Market market) {
        boolean known = market.status() != null && market.trouble().isEmpty();
        CatalogueStatus catalogue = known ? market.status().catalogue() : null;
        List<Banner> banners = new ArrayList<>();
        if (catalogue != null && !catalogue.isAvailable()) {
            String state = catalogue.downSinceMs() > 0
                    ? "The item database is down. Running auctions continue."
                    : "There is a problem with the item database.";
            banners.add(warning(state + waiting(catalogue.waitingResults()), catalogue.problem()));
        }
        if (catalogue != null && catalogue.conflict() != null) {
            banners.add(
                    warning("The item database refused a result because it has another one.", catalogue.conflict()));
        }
        return banners;
    }

    private static String waiting(int results) {
        return switch (results) {
            case 0 -> "";
            case 1 -> " 1 result is waiting to be written.";
            default -> " " + results + " results are waiting to be written.";
        };
    }

    private static Banner warning(String sentence, String details) {
        return new Banner(Banner.Kind.WARNING, sentence, PlainText.line(details));
    }
}
