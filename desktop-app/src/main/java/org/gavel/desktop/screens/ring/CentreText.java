package org.gavel.desktop.screens.ring;

import java.util.Comparator;
import java.util.List;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.GroupView;
import org.gavel.desktop.model.election.ElectionScene;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.protocol.text.Plurals;

/**
 * The lines in the middle of the ring. Each may be empty.
 *
 * @param clock the time left
 * @param paused whether the clock is paused
 * @param state who serves the auction, or what holds it up
 * @param tone the style class of the state
 * @param others how many other auctions are running
 */
record CentreText(String title, String price, String clock, boolean paused, String state, String tone, String others) {
    private static final String PLAIN = "plain";
    private static final String ELECTING = "electing";
    private static final String PAUSED = "paused";

    /** Describes the auction that elects its auctioneer, else the chosen one, else the first. */
    static CentreText of(ClusterView view, String chosen, List<BoardLine> board) {
        ElectionScene scene = view.elections().scene();
        GroupView group = view.group(scene.auctionId())
                .or(() -> view.group(chosen))
                .or(() -> view.groups().stream().findFirst())
                .orElse(null);
        if (group == null) {
            return withoutNodes(view, chosen, board);
        }
        BoardLine line = board.stream()
                .filter(each -> each.auctionId().equals(group.auctionId()))
                .findFirst()
                .orElseGet(() -> BoardLine.of(
                        group.auctionId(),
                        group.auctionId(),
                        group.priceCents(),
                        group.bids(),
                        MoneyFormat.of(view, group.auctionId())));
        String trouble = view.isStale() || view.isCutOff()
                ? "Connection lost"
                : view.market()
                        .standstill(group.auctionId())
                        .map(copies -> (line.paused() ? "" : "Paused: ") + copies.here() + " of " + copies.total()
                                + " replicas up")
                        .orElse(group.notice());
        String election = scene.isShown() ? scene.headline() : group.electing() ? "Electing an auctioneer" : "";
        int others = view.groups().size() - 1;
        String more = others == 0 ? "" : "and " + Plurals.count(others, "more auction");
        String price = line.bidCount() < 0 ? "" : line.price();
        // While a past election is played, the running clock would contradict it.
        String clock = scene.past() || group.electing() && !line.paused() ? "" : clock(line);
        if (scene.isShown() || trouble.isEmpty() && !election.isEmpty()) {
            return new CentreText(line.title(), price, clock, line.paused(), election, ELECTING, more);
        }
        String served = "1 auctioneer, " + Plurals.count(group.followers(), "follower");
        return trouble.isEmpty()
                ? new CentreText(line.title(), price, clock, line.paused(), served, PLAIN, more)
                : new CentreText(line.title(), price, clock, line.paused(), trouble, PAUSED, more);
    }

    /** Describes a ring in which no living node serves an auction. One may still wait for its nodes to return. */
    private static CentreText withoutNodes(ClusterView view, String chosen, List<BoardLine> board) {
        ElectionScene scene = view.elections().scene();
        boolean powerless = view.power().isCut() || view.power().isStarting();
        String trouble = view.isStale() && !powerless ? "Connection lost" : "";
        String state = scene.isShown() ? scene.headline() : trouble;
        String tone = scene.isShown() ? ELECTING : trouble.isEmpty() ? PLAIN : PAUSED;
        String idle = view.nodes().isEmpty() || powerless ? "" : "No auction is running";
        return board.stream()
                .filter(line -> line.paused() && !line.over())
                .min(Comparator.comparing(line -> !line.auctionId().equals(chosen)))
                .map(line -> new CentreText(line.title(), line.price(), clock(line), true, state, tone, ""))
                .orElse(new CentreText("", "", "", false, state.isEmpty() ? idle : state, tone, ""));
    }

    private static String clock(BoardLine line) {
        if (line.outOfReach()) {
            return "Time left unknown";
        }
        return line.clock()
                .map(left -> line.paused() ? "Paused at " + left : left + " left")
                .orElse(line.paused() ? "Clock paused" : line.over() ? "Ended" : "");
    }
}
