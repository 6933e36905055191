package org.gavel.desktop.screens.election;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Election;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.explain.HigherIds;

/**
 * What the result card says. A figure that the events do not support is left out.
 *
 * @param headline who failed and who took over
 * @param detail why this node won
 * @param figures the time, the messages and the losses
 */
record ResultModel(String headline, String detail, List<Figure> figures) {
    /** Below this, tenths of a second would be too coarse. */
    private static final long TENTHS_FROM_MS = 500;

    /** A number with its label, and the style class that colours it, or an empty string. */
    record Figure(String value, String label, String tone) {}

    /**
     * Words a result.
     *
     * @param view the cluster just after the election
     * @param summary the election's figures, which may be missing
     * @param item the title of the auction's item; empty to leave it out
     */
    static ResultModel of(ElectionScript script, ClusterView view, Optional<Election> summary, String item) {
        boolean shutDown =
                summary.map(election -> election.account().shutDown()).orElse(false);
        String former = view.nameOf(script.former());
        String leader = view.nameOf(script.leader());
        String tookOver = leader + " took over.";
        String headline =
                switch (script.isReElection() ? Cause.ITSELF : script.cause()) {
                    case FIRST -> leader + " is the " + script.office() + ".";
                    case ITSELF -> leader + " was re-elected.";
                    case ENDED -> former + (shutDown ? " shut down. " : " crashed. ") + tookOver;
                    case SILENT -> former + " stopped responding. " + tookOver;
                    case YIELDED -> former + " stepped down. " + tookOver;
                    case UNKNOWN -> leader + " took over from " + former + ".";
                };
        HigherIds higher = view.higherIds(script);
        // Several reasons need the room of the last line.
        String detail = Stream.of(
                        why(script, leader),
                        higher.sentence(view::nameOf),
                        item.isEmpty() || higher.isMixed() ? "" : leader + " is the auctioneer of " + item + ".")
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
        return new ResultModel(
                headline, detail, summary.map(ResultModel::figures).orElse(List.of()));
    }

    /** Words a result in one sentence, to follow the news of the fault that caused it. */
    static String sentence(ElectionScript script, ClusterView view, String item) {
        String leader = view.nameOf(script.leader());
        String office = script.office() + (item.isEmpty() ? "" : " of " + item);
        if (script.isReElection() || script.former().isNobody()) {
            return leader + " was elected " + office + ".";
        }
        Optional<Election> summary = view.elections().of(script);
        String time = summary.flatMap(ResultModel::duration)
                .map(duration -> " in " + duration)
                .orElse("");
        return leader + " took over from " + view.nameOf(script.former()) + " as " + office + time
                + summary.map(election -> losses(election.account())).orElse("") + ".";
    }

    private static String losses(ElectionAccount account) {
        if (account.isOfRing()) {
            return "";
        } else if (account.lost() > 0 || account.forgotten()) {
            return ", but bids may have been lost";
        }
        return account.lost() == 0 ? ", and no bid was lost" : "";
    }

    private static String why(ElectionScript script, String leader) {
        int count = script.candidates().size();
        if (count <= 1) {
            return count == 0 ? "" : leader + " was the only candidate for " + script.office() + ".";
        }
        return leader + " had the highest ID of " + count + " candidates.";
    }

    /** Returns this result with a line on the handover that has followed it. */
    ResultModel followedBy(String winner, String manager) {
        return new ResultModel(
                headline,
                detail + (detail.isEmpty() ? "" : "\n") + winner + " has since handed over to " + manager + ".",
                figures);
    }

    private static List<Figure> figures(Election election) {
        ElectionAccount account = election.account();
        List<Figure> figures = new ArrayList<>();
        duration(election)
                .ifPresent(time -> figures.add(new Figure(
                        time,
                        account.cause() == Cause.FIRST || account.cause() == Cause.ITSELF ? "to elect" : "to take over",
                        "")));
        if (account.messages() > 0) {
            figures.add(new Figure(
                    (account.isWhole() ? "" : "at least ") + account.messages(),
                    account.messages() == 1 ? "message" : "messages",
                    ""));
        }
        if (account.isOfRing() || account.cause() == Cause.FIRST) {
            return figures;
        }
        if (account.lost() > 0) {
            figures.add(new Figure(String.valueOf(account.lost()), "log entries lost", "bad-text"));
        } else if (account.forgotten()) {
            figures.add(new Figure("?", "bids lost", "warning-text"));
        } else if (account.lost() == 0) {
            figures.add(new Figure("0", "bids lost", "good-text"));
        }
        return figures;
    }

    /** Returns the time from the first suspicion to the new leader, if the events show when that was. */
    static Optional<String> duration(Election election) {
        long ms = Math.max(0, election.account().durationMs());
        return election.account().cause() == Cause.UNKNOWN
                ? Optional.empty()
                : Optional.of(ms < TENTHS_FROM_MS ? ms + " ms" : String.format(Locale.ROOT, "%.1f s", ms / 1_000.0));
    }
}
