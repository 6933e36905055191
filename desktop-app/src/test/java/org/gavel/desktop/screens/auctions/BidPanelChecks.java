package org.gavel.desktop.screens.auctions;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.screens.bidform.Badge;
import org.gavel.desktop.screens.bidform.ItemView;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.node.verification.simulation.SimulatedClient;

/** Lets the user and a rival bid, and compares the user's bid panel with what the auction really does. */
public final class BidPanelChecks {
    /** The failure detector's verdict, and the report of it, reach the app within this time. */
    private static final long NOTICE_MS = 12_000;

    private static final long RAISE_CENTS = 10_000;

    private final String auctionId;
    private final SimulatedClient user;
    private final SimulatedClient rival;
    private final Consumer<String> complain;
    private final BoardModel board;
    /** For each false statement on show, when it appeared. */
    private final Map<String, Long> falseSinceMs = new HashMap<>();

    private long offeredCents;
    private long usersOfferCents;
    private long usersCents;
    private long rivalsCents;

    /** Follows the auction with the user's client. */
    public BidPanelChecks(String auctionId, SimulatedClient user, SimulatedClient rival, Consumer<String> complain) {
        this.auctionId = auctionId;
        this.user = user;
        this.rival = rival;
        this.complain = complain;
        board = new BoardModel(user.uid().toString(), user.name(), (id, listener) -> user.host()
                .execute(() -> user.client().watch(id, listener)));
    }

    /** Sends the user's bid, which is higher than all earlier ones. */
    public void bid() {
        long cents = raise();
        usersOfferCents = cents;
        user.bid(auctionId, cents).thenAccept(result -> usersCents = result.accepted() ? cents : usersCents);
    }

    /** Sends the rival's bid, which is higher than all earlier ones. */
    public void outbid() {
        long cents = raise();
        rival.bid(auctionId, cents).thenAccept(result -> rivalsCents = result.accepted() ? cents : rivalsCents);
    }

    private long raise() {
        offeredCents += RAISE_CENTS;
        return offeredCents;
    }

    /** Returns whether an accepted bid of the rival is higher than all that the user has sent. */
    public boolean isOutbid() {
        return rivalsCents > usersOfferCents;
    }

    /** Returns what the panel shows. */
    public ItemView panel() {
        return AuctionViews.item(board.entry(auctionId), Photo.NONE);
    }

    /**
     * Checks the panel at this view.
     *
     * @param serving whether an auctioneer has a quorum, as far as it knows itself
     * @param whole whether all nodes run and the network has no fault
     */
    public void check(ClusterView view, boolean serving, boolean whole) {
        board.tick(view);
        if (board.row(auctionId).isEmpty()) {
            expect("the auction is missing", true, view);
            return;
        }
        ItemView panel = panel();
        boolean counting = !panel.clock().stopped() && panel.clock().leftMs() >= 0;
        long priceCents = board.entry(auctionId).row().priceCents();
        expect("the auction is missing", false, view);
        expect("an outbid user is winning", panel.badge() == Badge.WINNING && isOutbid(), view);
        expect("the high bidder is outbid", panel.badge() == Badge.OUTBID && usersCents == offeredCents, view);
        expect("the clock of a running auction is stopped", panel.clock().stopped() && serving, view);
        expect("the clock of a paused auction runs", counting && !serving, view);
        expect("the time is withheld without a fault", !counting && serving && whole, view);
        expect("the price is old without a fault", priceCents < Math.max(usersCents, rivalsCents) && whole, view);
    }

    private void expect(String complaint, boolean applies, ClusterView view) {
        if (!applies) {
            falseSinceMs.remove(complaint);
        } else if (view.nowMs() - falseSinceMs.computeIfAbsent(complaint, any -> view.nowMs()) > NOTICE_MS) {
            complain.accept("in the bid panel " + complaint + ": " + board.rows());
        }
    }
}
