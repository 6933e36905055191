package org.gavel.desktop.model.banner;

import java.util.List;
import java.util.Optional;
import org.gavel.desktop.feed.Market;
import org.gavel.protocol.client.status.MachineRisk;

/** Warns that the loss of one machine would stop the ring or a sale. A lab without a sale loses machines on purpose. */
public final class MachineRiskBanner {
    /** Every replacement of a node is such a risk for a moment, so only one that lasts this long is shown. */
    public static final long LASTING_MS = 5_000;

    private long sinceMs = -1;

    public Optional<Banner> update(Market market, long nowMs) {
        boolean known = market.hasSale() && market.trouble().isEmpty();
        List<MachineRisk> risks = known ? market.status().machineRisks() : List.of();
        if (risks.isEmpty()) {
            clear();
            return Optional.empty();
        }
        sinceMs = sinceMs < 0 ? nowMs : sinceMs;
        return nowMs - sinceMs < LASTING_MS
                ? Optional.empty()
                : Optional.of(Banner.of(Banner.Kind.WARNING, String.join(" ", MachineRisk.sentences(risks))));
    }

    public void clear() {
        sinceMs = -1;
    }
}
