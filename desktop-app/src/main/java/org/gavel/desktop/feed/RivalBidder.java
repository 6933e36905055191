package org.gavel.desktop.feed;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClusterSearch;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.client.GavelClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Uid;

/**
 * An automatic bidder who answers other people's bids in the demo and the simulation, so that one person can try an
 * auction alone. It is an ordinary client. It never bids first, and it gives up after a few bids so that the user can
 * win. Its state is confined to the client's thread.
 */
public final class RivalBidder {
    /** The name labels the rival wherever a bidder is shown, including the terminal client and the exports. */
    public static final String NAME = "Robin (automatic)";

    /** The rival answers this many bids in each auction. */
    static final int BIDS_MAX = 3;

    private static final long POLL_MS = 1_000;
    /** The rival answers a bid once it has seen it this often, which gives the user time to see that they lead. */
    private static final int SIGHTINGS = 3;
    /** The rival does not bid this close to the end, because the user could not answer. */
    private static final long LAST_BID_MS = 15_000;

    private static final long UID_MASK = 0x5249_5641_4C00_0000L;

    private final AuctionHouse house;
    private final Map<Long, Contest> contests = new HashMap<>();
    private volatile boolean polling;

    /** What the rival remembers about one auction. */
    private static final class Contest {
        private long bidsSeen;
        private int sightings;
        private int ownBids;
        private boolean bidding;
    }

    private RivalBidder(AuctionHouse house) {
        this.house = house;
    }

    /**
     * Adds a rival to a demo cluster until the feed closes.
     *
     * @throws IOException if no port is free; the feed is then closed
     */
    public static void join(LiveFeed feed) throws IOException {
        FeedSettings settings = feed.settings();
        Uid uid = new Uid(settings.bidder().value() ^ UID_MASK | 1);
        GavelClient client;
        try {
            client = GavelClient.open(
                    ClusterSearch.locate(settings.bind(), settings.cluster(), settings.port(), settings.peers()),
                    settings.port(),
                    settings.peers(),
                    ClientSettings.defaults(settings.cluster(), uid, NAME));
        } catch (IOException e) {
            feed.close();
            throw e;
        }
        ScheduledExecutorService timer =
                new ScheduledThreadPoolExecutor(1, AppClock.SYSTEM.background().named("rival-bidder"));
        timer.scheduleWithFixedDelay(
                new RivalBidder(feed.history().record(client, uid))::poll, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
        feed.closeWith(() -> {
            timer.shutdownNow();
            client.close();
        });
    }

    /** Adds a rival to a simulated cluster. The rival runs on the virtual clock. */
    public static void join(World world) {
        AuctionHouse client =
                new ConfinedClient(Runnable::run, world.newClient(NAME).client(), "the simulation has ended");
        new RivalBidder(client).pollOn(world.newHost("rival-timer"));
    }

    private void pollOn(Host host) {
        host.schedule(POLL_MS, () -> {
            poll();
            pollOn(host);
        });
    }

    /** A failed request needs no handling, because the next poll repeats it. */
    private void poll() {
        if (!polling) {
            polling = true;
            house.list().thenAccept(this::consider).whenComplete((nothing, failure) -> polling = false);
        }
    }

    private void consider(AuctionList list) {
        Set<Long> listed = list.auctions().stream().map(AuctionInfo::group).collect(Collectors.toSet());
        contests.keySet().retainAll(listed);
        for (AuctionInfo auction : list.auctions()) {
            Contest contest = contests.computeIfAbsent(auction.group(), group -> new Contest());
            contest.sightings = auction.bidding().bids() == contest.bidsSeen ? contest.sightings + 1 : 1;
            contest.bidsSeen = auction.bidding().bids();
            if (isLedByAnother(auction)
                    && contest.sightings >= SIGHTINGS
                    && contest.ownBids < BIDS_MAX
                    && !contest.bidding) {
                bid(auction.auctionId(), contest);
            }
        }
    }

    private static boolean isLedByAnother(AuctionInfo auction) {
        return !auction.isSale()
                && auction.status() == AuctionStatus.RUNNING
                && auction.bidding().endsInMs() > LAST_BID_MS
                && auction.bidding().bids() > 0
                && !NAME.equals(auction.bidding().leader());
    }

    /** The manager's list lags behind the auction, so the auctioneer's quote decides whether and what to bid. */
    private void bid(String auctionId, Contest contest) {
        contest.bidding = true;
        house.quote(auctionId).whenComplete((quote, unanswered) -> {
            if (unanswered != null || quote.leads() || quote.minimumCents() == ReportedOutcome.ABSENT) {
                contest.bidding = false;
                return;
            }
            house.bid(auctionId, quote.minimumCents(), null).whenComplete((result, failure) -> {
                contest.bidding = false;
                contest.sightings = 0;
                contest.ownBids += failure == null && result.accepted() ? 1 : 0;
            });
        });
    }
}
