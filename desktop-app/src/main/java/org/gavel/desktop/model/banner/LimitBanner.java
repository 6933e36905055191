package org.gavel.desktop.model.banner;

import java.util.Optional;
import org.gavel.desktop.feed.Market;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.text.PlainText;

/** Warns that the cluster will soon refuse to start auctions, because it can keep few more results. */
public final class LimitBanner {
    private LimitBanner() {}

    public static Optional<Banner> of(Market market) {
        return Optional.ofNullable(market.status())
                .map(ClusterStatus::limitWarning)
                .map(warning -> new Banner(
                        Banner.Kind.WARNING,
                        "There is little room left for results. Save them, and continue in a new event or cluster.",
                        PlainText.line(warning)));
    }
}
