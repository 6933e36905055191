package org.gavel.desktop.screens.power;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.PowerView;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.screens.power.PowerReport.Figure;
import org.gavel.desktop.screens.power.PowerReport.Stage;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.node.text.Durations;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.text.Plurals;

/** Follows a power cut from the moment at which the nodes stop to its result. It knows no control. */
final class PowerCutModel {
    private PowerView power = PowerView.NONE;
    private PowerCut cut;
    private PowerReport report;
    /** The most nodes that have responded at once since the result was shown. */
    private long healthy;

    /** The newest election that a failure had caused at the last update. */
    private long lastFailover;

    void update(ClusterView view, List<BoardLine> board) {
        boolean newlyCut = view.power().nodes().keySet().stream()
                .anyMatch(uid -> view.power().of(uid) == NodePower.OFF && power.of(uid) != NodePower.OFF);
        power = view.power();
        if (newlyCut) {
            PowerCut unfinished = cut;
            cut = new PowerCut(view, board);
            if (unfinished != null) {
                cut.continueFrom(unfinished);
            }
        }
        long responding = view.alive();
        // After a partition all nodes still respond, so only its election shows that something has failed.
        long failover = view.elections().scripts().stream()
                .filter(script -> script.cause() == Cause.SILENT || script.cause() == Cause.ENDED)
                .mapToLong(ElectionScript::id)
                .max()
                .orElse(0);
        boolean failed = responding < healthy || failover > lastFailover;
        lastFailover = failover;
        if (cut != null) {
            cut.update(view, board);
            report = cut.isMeasured() ? result(view) : power.isCut() ? off(view) : starting(view);
            cut = cut.isMeasured() ? null : cut;
            healthy = responding;
        } else if (failed) {
            report = null; // The next failure needs the card's place.
        } else {
            healthy = responding;
        }
    }

    /** Returns what the card shows; empty if there is no card. */
    Optional<PowerReport> report() {
        return Optional.ofNullable(report);
    }

    /** Closes the card, and gives up a comparison that is not finished. */
    void dismiss() {
        cut = null;
        report = null;
    }

    void clear() {
        dismiss();
        power = PowerView.NONE;
    }

    private PowerReport off(ClusterView view) {
        int off = power.count(NodePower.OFF);
        String headline = view.alive() == 0 && off > 1
                ? "All " + off + " nodes stopped at once."
                : Plurals.count(off, "node is", "nodes are") + " still stopped.";
        String detail = cut.auctions() == 0
                ? "Their memory is gone. Only what they wrote to disk is left."
                : "Only what they wrote to disk is left. An auction’s clock is paused while nobody can bid.";
        Figure time = new Figure(Durations.clock(cut.offMs(view.nowMs())), "without power");
        return new PowerReport(Stage.OFF, headline, detail, figures(time));
    }

    private PowerReport starting(ClusterView view) {
        long back = view.nodes().stream()
                .filter(node -> node.health().isLiving() && power.of(node.uid()) == NodePower.ON)
                .count();
        String detail = power.isStarting()
                ? "Each node reads its log from disk, then looks for the other members of its ring."
                : "The nodes elect their leaders, who continue from the stored logs.";
        Figure nodes = new Figure(back + " of " + view.nodes().size(), "nodes in the ring");
        return new PowerReport(Stage.STARTING, "The power is back.", detail, figures(nodes));
    }

    private List<Figure> figures(Figure progress) {
        long bids = cut.bidsBefore();
        return cut.auctions() == 0
                ? List.of(progress)
                : List.of(progress, new Figure(number(bids), (bids == 1 ? "bid" : "bids") + " before the cut"));
    }

    private PowerReport result(ClusterView view) {
        Figure off = new Figure(Durations.clock(cut.offMs(view.nowMs())), "without power");
        Figure recovery = new Figure(String.format(Locale.ROOT, "%.1f s", cut.recoveryMs() / 1_000.0), "to recover");
        List<PowerCut.Outcome> outcomes = cut.outcomes();
        String auctions = outcomes.isEmpty()
                ? "No auction was running."
                : outcomes.size() == 1
                        ? outcomes.get(0).sentence()
                        : "This covers all " + outcomes.size() + " auctions.";
        long bids = cut.bidsBefore();
        if (bids == 0) {
            return new PowerReport(
                    Stage.ALL_KEPT,
                    "The cluster is back.",
                    auctions + "\nBid before the next cut to see whether bids survive.",
                    List.of(off, recovery));
        }
        long kept = outcomes.stream().mapToLong(PowerCut.Outcome::kept).sum();
        long lost = bids - kept;
        List<Figure> figures = List.of(off, recovery, new Figure(number(kept) + " of " + number(bids), "bids kept"));
        if (lost > 0) {
            String headline = number(lost) + (lost == 1 ? " bid was lost." : " bids were lost.");
            return new PowerReport(Stage.SOME_LOST, headline, auctions, figures);
        }
        return new PowerReport(
                Stage.ALL_KEPT,
                "Every bid survived.",
                "Bids are accepted only once they are on disk.\n" + auctions,
                figures);
    }

    private static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}
