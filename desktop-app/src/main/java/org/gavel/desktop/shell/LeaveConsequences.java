package org.gavel.desktop.shell;

import java.util.List;
import java.util.Optional;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.event.EventAccess;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.web.Computer;

/**
 * Describes what the user loses by leaving the current cluster. It does not use JavaFX.
 *
 * @param ends whether something stops, rather than continuing without the app
 * @param loss the explanation, followed by a list of the affected auctions
 */
record LeaveConsequences(boolean ends, String loss) {
    /** At most this many auctions are listed by name. The rest are counted. */
    private static final int NAMED_MAX = 5;

    /** Returns the consequences, or empty if the nodes run elsewhere and the user takes part in no running auction. */
    static Optional<LeaveConsequences> of(ClusterFeed feed, ClusterView view, List<BoardLine> board) {
        return switch (feed.mode()) {
            case REPLAY -> Optional.empty();
            case SIMULATION ->
                board.stream().anyMatch(line -> !line.you().isEmpty())
                        ? Optional.of(new LeaveConsequences(
                                true, "The simulated cluster exists only in this app. You will lose:" + named(board)))
                        : Optional.empty();
            case LIVE ->
                feed.nodesOfItsOwn() > 0
                        ? Optional.of(ofOwnNodes(feed.nodesOfItsOwn(), view, board))
                        : ofBids(view, board);
        };
    }

    /** Returns what closing the app may do to an event that runs on this computer. */
    static Optional<LeaveConsequences> ofHosting(Computer.Platform platform) {
        return EventAccess.warningBeforeQuitting(platform).map(warning -> new LeaveConsequences(false, warning));
    }

    private static LeaveConsequences ofOwnNodes(int own, ClusterView view, List<BoardLine> board) {
        String nodes = Plurals.count(own, "node runs", "nodes run");
        if (view.alive() > own) {
            return new LeaveConsequences(
                    true,
                    nodes + " in this app and will stop with it. The rest of the cluster (" + (view.alive() - own)
                            + " of " + view.alive()
                            + " nodes) keeps running, and so do the auctions that it can take over.");
        }
        String start = (own == 1 ? "Its only node runs" : "All its " + own + " nodes run")
                + " in this app and will stop with it.";
        return new LeaveConsequences(
                true,
                board.isEmpty()
                        ? start + " No auction will be lost."
                        : start + " Bids and results are not stored anywhere else. You will lose:" + named(board));
    }

    private static Optional<LeaveConsequences> ofBids(ClusterView view, List<BoardLine> board) {
        List<BoardLine> mine = board.stream().filter(BoardLine::bidding).toList();
        String outlook = view.isStale()
                ? "No node is responding. If the auctions continue,"
                : "Your bids remain valid and the cluster keeps running, but";
        return mine.isEmpty()
                ? Optional.empty()
                : Optional.of(new LeaveConsequences(
                        false, outlook + " you will not be notified if you are outbid:" + named(mine)));
    }

    private static String named(List<BoardLine> board) {
        StringBuilder text = new StringBuilder();
        // The user's own auctions come first.
        List<BoardLine> lines = board.stream()
                .sorted((a, b) -> Boolean.compare(a.you().isEmpty(), b.you().isEmpty()))
                .toList();
        for (BoardLine line : lines.subList(0, Math.min(NAMED_MAX, lines.size()))) {
            text.append("\n•  ")
                    .append(line.title())
                    .append(", ")
                    .append(line.over() ? "over" : "unfinished")
                    .append(" at ")
                    .append(line.price())
                    .append(line.you().isEmpty() ? "" : " (you: " + line.you() + ")");
        }
        return text.append(lines.size() > NAMED_MAX ? "\n•  " + (lines.size() - NAMED_MAX) + " more" : "")
                .toString();
    }

    /** Returns the dialog's heading, such as "Close the window and leave 'demo'?". */
    static String question(ClusterFeed feed, boolean closing) {
        String what = feed.mode() == FeedMode.SIMULATION ? "the simulation" : "'" + feed.cluster() + "'";
        return closing ? "Close the window and leave " + what + "?" : "Leave " + what + "?";
    }
}
