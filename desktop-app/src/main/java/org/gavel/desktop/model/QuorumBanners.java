package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.desktop.model.banner.Banner;
import org.gavel.protocol.monitor.AccountWords;

/** Announces the groups that lack a quorum. The auctions come first, because bids do not need the manager. */
final class QuorumBanners {
    private Map<Long, Long> lackingSinceMs = Map.of();

    /** Nodes that are starting, or that the app has not found yet, are missing only briefly, which is no news. */
    List<Banner> update(Accounts accounts, long nowMs, String details) {
        Map<Long, Long> before = lackingSinceMs;
        lackingSinceMs = new HashMap<>();
        List<Banner> banners = new ArrayList<>();
        accounts.all()
                // Only an old recording has no table of the ring. An auction has none if only its followers were heard.
                .filter(account -> (account.isCounted() || accounts.ring().isCounted()) && account.lacksQuorum())
                .forEach(account -> {
                    long sinceMs = before.getOrDefault(account.group(), nowMs);
                    lackingSinceMs.put(account.group(), sinceMs);
                    if (account.needsRestart() || nowMs - sinceMs >= Sides.LASTING_MS) {
                        String sentence = AccountWords.troubleAndAdvice(account);
                        banners.add(
                                account.isOfRing()
                                        ? new Banner(Banner.Kind.NO_QUORUM, sentence, details, account.group())
                                        : new Banner(Banner.Kind.NO_AUCTION_QUORUM, sentence, "", account.group()));
                    }
                });
        return banners;
    }

    void clear() {
        lackingSinceMs = Map.of();
    }
}
