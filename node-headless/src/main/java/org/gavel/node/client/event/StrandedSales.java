package org.gavel.node.client.event;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.SurvivingReplica;

/**
 * The sales that cannot continue by themselves without the computers that are off.
 *
 * @param survivors the best replica of each sale that still has one
 * @param lost the sales of which no running computer has a replica
 * @param unlisted the replicas of sales that are newer than what is left of the ring's log
 */
public record StrandedSales(List<SurvivingReplica> survivors, List<AuctionInfo> lost, List<SurvivingReplica> unlisted) {
    public static final StrandedSales NONE = new StrandedSales(List.of(), List.of());

    /** A replica needs up to four heartbeats to find out that its sale has no quorum. */
    private static final int LOOKS_MAX = 10;

    private static final long PAUSE_MS = 1_000;

    public StrandedSales(List<SurvivingReplica> survivors, List<AuctionInfo> lost) {
        this(survivors, lost, List.of());
    }

    public boolean isEmpty() {
        return survivors.isEmpty() && lost.isEmpty() && unlisted.isEmpty();
    }

    /** Asks the nodes, and gives a sale a few seconds if it is not clear yet whether it has a quorum. */
    static CompletableFuture<StrandedSales> find(AuctionHouse house, LongFunction<CompletableFuture<Void>> timer) {
        return find(house, timer, 1);
    }

    private static CompletableFuture<StrandedSales> find(
            AuctionHouse house, LongFunction<CompletableFuture<Void>> timer, int look) {
        return house.survivingReplicas().thenCompose(replicas -> house.status().thenCompose(status -> {
            Presence presence = new Presence(status);
            List<AuctionInfo> others = presence.sales().stream()
                    .filter(sale -> replicas.stream().noneMatch(replica -> isOf(replica, sale)))
                    .toList();
            if (look < LOOKS_MAX
                    && others.stream().anyMatch(sale -> !presence.hasQuorum(sale) && !Presence.hasNoAcceptor(sale))) {
                return timer.apply(PAUSE_MS).thenCompose(nothing -> find(house, timer, look + 1));
            }

            return CompletableFuture.completedFuture(new StrandedSales(
                    replicas.stream()
                            .filter(replica -> presence.sales().stream().anyMatch(sale -> isOf(replica, sale)))
                            .toList(),
                    others.stream().filter(Presence::hasNoAcceptor).toList(),
                    replicas.stream()
                            .filter(replica -> status.auctions().stream().noneMatch(sale -> isOf(replica, sale)))
                            .toList()));
        }));
    }

    private static boolean isOf(SurvivingReplica replica, AuctionInfo sale) {
        return replica.auctionId().equals(sale.auctionId());
    }
}
