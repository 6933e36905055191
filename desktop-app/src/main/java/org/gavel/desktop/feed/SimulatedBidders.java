package org.gavel.desktop.feed;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.host.Host;

/**
 * Simulated people who bid in the sales of a simulated cluster, so that one person can rehearse a sale. It runs on the
 * simulation's thread.
 */
final class SimulatedBidders {
    private static final List<String> NAMES = List.of("Noa (automatic)", "Juri (automatic)", "Tove (automatic)");
    private static final long PAUSE_MS = 1_500;
    /** A bidder pays at most this multiple of a lot's start price. */
    private static final int LIMIT_FACTOR_MAX = 4;

    private static final long MIN_CENTS = 1_000;

    private final World world;
    private final Host host;
    private final Random random;
    private final List<AuctionClient> bidders = new ArrayList<>();
    private final Map<String, SaleInfo> sales = new HashMap<>();
    /** The most that each bidder would pay for each lot. */
    private final Map<String, Long> limits = new HashMap<>();

    private boolean isAbsent;

    SimulatedBidders(World world, Host host, Random random) {
        this.world = world;
        this.host = host;
        this.random = random;
    }

    void stayAway() {
        isAbsent = true;
    }

    /** Joins every sale that the bidders have not seen yet. */
    void joinNewSales(AuctionList list) {
        for (AuctionInfo auction : list.auctions()) {
            if (!isAbsent
                    && auction.isSale()
                    && auction.status() != AuctionStatus.FINISHED
                    && !sales.containsKey(auction.auctionId())) {
                sales.put(auction.auctionId(), null);
                if (bidders.isEmpty()) {
                    NAMES.forEach(name -> bidders.add(world.newClient(name).client()));
                }
                bidders.forEach(bidder -> bidder.join(auction.auctionId(), new SaleListener()));
                host.schedule(PAUSE_MS, () -> bid(auction.auctionId()));
            }
        }
    }

    private void bid(String saleId) {
        SaleInfo sale = sales.get(saleId);
        if (sale != null && sale.phase() == SalePhase.FINISHED) {
            return;
        }
        List<LotInfo> open = sale == null || sale.phase() != SalePhase.RUNNING
                ? List.of()
                : sale.lots().stream().filter(LotInfo::isOpen).toList();
        if (!open.isEmpty()) {
            LotInfo lot = open.get(random.nextInt(open.size()));
            int index = random.nextInt(bidders.size());
            long limit = limits.computeIfAbsent(
                    index + "/" + saleId + "/" + lot.lot(),
                    any -> Math.max(MIN_CENTS, lot.priceCents()) * (1 + random.nextInt(LIMIT_FACTOR_MAX)));
            if (lot.minimumCents() <= limit
                    && !bidders.get(index)
                            .settings()
                            .name()
                            .equals(lot.highBidder().name())) {
                bidders.get(index).say(saleId, SaleWord.bid(lot.lot(), lot.minimumCents(), 0));
            }
        }
        host.schedule(PAUSE_MS / 2 + random.nextInt((int) PAUSE_MS), () -> bid(saleId));
    }

    private final class SaleListener implements AuctionListener {
        @Override
        public void onEvent(AuctionEvent event) {
            // onSale provides everything that the bidders need.
        }

        @Override
        public void onSale(SaleInfo sale) {
            sales.put(sale.saleId(), sale);
        }
    }
}
