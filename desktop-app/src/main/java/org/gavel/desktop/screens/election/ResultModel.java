package org.gavel.desktop.screens.election;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.explain.FailoverTime;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Succession;

/**
 * What the result card says. A figure that the winner has not recorded is left out.
 *
 * @param headline who failed, and who took over which group
 * @param detail why this node won
 * @param lastHeard the silence before the failover, or an empty string
 * @param figures the time, the messages and the losses
 * @param phases the parts of that time, in order
 * @param atMs when the winner began to serve
 */
record ResultModel(
        String headline, String detail, String lastHeard, List<Figure> figures, List<Phase> phases, long atMs) {
    /** One part of the bar, with the style class that colours it. Its time may be {@link Succession#UNKNOWN}. */
    record Phase(String name, long ms, String time, String tone, String tooltip) {}

    /** A number with its label, and the style class that colours it, or an empty string. */
    record Figure(String value, String label, String tone) {}

    /**
     * Words the winner's record, or the script for the moment until that record is known.
     *
     * @param view the cluster just after the election
     * @param item the title of the auction's item; empty to leave it out
     */
    static ResultModel of(ElectionScript script, ClusterView view, Optional<Election> summary, String item) {
        Optional<ElectionAccount> account = summary.map(Election::account);
        String former = view.nameOf(account.map(ElectionAccount::former).orElse(script.former()));
        String leader = view.nameOf(account.map(ElectionAccount::leader).orElse(script.leader()));
        Cause cause = account.map(ElectionAccount::cause).orElse(script.isReElection() ? Cause.ITSELF : script.cause());
        int candidates = account.map(known -> known.candidates().size())
                .orElse(script.candidates().size());
        boolean shutDown = account.map(ElectionAccount::shutDown).orElse(script.shutDown());
        String tookOver =
                leader + " took over" + (script.isOfRing() ? " as manager" : item.isEmpty() ? "" : " " + item);
        String headline =
                switch (cause) {
                    case FIRST -> leader + " is the " + office(script, item);
                    case ITSELF -> leader + " was re-elected " + office(script, item);
                    case ENDED -> former + (shutDown ? " shut down. " : " crashed. ") + tookOver;
                    case SILENT -> former + " stopped responding. " + tookOver;
                    case YIELDED -> former + " stepped down. " + tookOver;
                    case UNKNOWN -> tookOver;
                };
        String detail = Stream.of(
                        why(candidates, leader, script.office()),
                        view.higherIds(script).sentence(view::nameOf))
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
        return new ResultModel(
                headline + ".",
                detail,
                account.filter(known -> !known.isVoluntary())
                        .map(known -> known.time().lastHeardBriefly(former))
                        .orElse(""),
                summary.map(ResultModel::figures).orElse(List.of()),
                account.map(known -> phases(known, former, leader)).orElse(List.of()),
                summary.map(Election::atMs).orElse(script.endedMs()));
    }

    private static String office(ElectionScript script, String item) {
        return script.office() + (script.isOfRing() || item.isEmpty() ? "" : " of " + item);
    }

    private static List<Phase> phases(ElectionAccount account, String former, String leader) {
        FailoverTime time = account.time();
        if (time.recoveryMs() == Succession.UNKNOWN) {
            return List.of();
        }
        List<Phase> phases = new ArrayList<>();
        if (account.hasSuspicionPhase()) {
            phases.add(new Phase(
                    account.firstPhase(),
                    time.suspicionMs(),
                    time.suspicion(),
                    "suspicion",
                    (account.isVoluntary() ? "From the notice of " : "From the first doubt about ") + former + " until "
                            + leader + " sent or received its first token."));
        }
        if (!account.candidates().isEmpty()) {
            phases.add(new Phase(
                    "Election",
                    time.electionMs(),
                    time.election(),
                    "tokens",
                    "From then until the token of " + leader + " returned."));
        }
        phases.add(new Phase(
                "Promises and log",
                time.recoveryMs(),
                time.recovery(),
                "recovery",
                "Until " + leader + " had a quorum of promises and the most up-to-date log, and served."));
        return phases;
    }

    /** Words a result in one sentence, to follow the news of the fault that caused it. */
    static String sentence(ElectionScript script, ClusterView view, String item) {
        String leader = view.nameOf(script.leader());
        Optional<Election> summary = view.elections().of(script);
        Uid former = summary.map(election -> election.account().former()).orElse(script.former());
        if (former.equals(script.leader()) || former.isNobody()) {
            return leader + " was elected " + office(script, item) + ".";
        }
        String time = summary.flatMap(ResultModel::duration)
                .map(duration -> " in " + duration)
                .orElse("");
        return leader + " took over from " + view.nameOf(former) + " as " + office(script, item) + time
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

    private static String why(int count, String leader, String office) {
        if (count <= 1) {
            return count == 0 ? "" : leader + " was the only candidate for " + office + ".";
        }
        return leader + " had the highest ID of " + count + " candidates.";
    }

    String lastHeardSentence() {
        return lastHeard.isEmpty() ? "" : lastHeard + " the first suspicion.";
    }

    /** Returns this result with a line on the handover that has followed it. */
    ResultModel followedBy(String winner, String manager) {
        return new ResultModel(
                headline,
                detail + (detail.isEmpty() ? "" : "\n") + winner + " has since handed over to " + manager + ".",
                lastHeard,
                figures,
                phases,
                atMs);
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
            figures.add(new Figure(account.lcr().figure(), account.messages() == 1 ? "message" : "messages", ""));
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

    /** Returns how long the change took, if that is known. */
    static Optional<String> duration(Election election) {
        return election.account().cause() == Cause.UNKNOWN
                ? Optional.empty()
                : Optional.of(election.account().time().total());
    }
}
