package org.gavel.desktop.screens.election;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.gavel.desktop.screens.election.SimulationTruth.Term;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceKind;

/** Compares what {@code explain} says with the simulation, when all machines answer and when any one does not. */
final class ExplainChecks {
    private final SimulationTruth truth;
    private final World world;
    private final Consumer<String> complain;

    ExplainChecks(SimulationTruth truth, World world, Consumer<String> complain) {
        this.truth = truth;
        this.world = world;
        this.complain = complain;
    }

    void check() {
        List<ElectionAccount> complete = explainWithout(Set.of());
        if (complete.size() != truth.terms().size()) {
            complain.accept(
                    "explain has " + complete.size() + " of " + truth.terms().size() + " elections");
        }
        complete.forEach(this::checkComplete);
        world.nodes().stream()
                .collect(Collectors.groupingBy(
                        SimulatedNode::machine, Collectors.mapping(SimulatedNode::uid, Collectors.toSet())))
                .values()
                .forEach(missing -> explainWithout(missing).forEach(partial -> complete.stream()
                        .filter(account -> account.log() == partial.log() && account.epoch() == partial.epoch())
                        .forEach(account -> compare(partial, account))));
    }

    private List<ElectionAccount> explainWithout(Set<Uid> missing) {
        ElectionAccounts accounts = new ElectionAccounts();
        List<ElectionAccount> explained = new ArrayList<>();
        accounts.addAll(
                truth.events().stream()
                        .filter(event -> !missing.contains(event.node()))
                        .toList(),
                explained::add);
        explained.addAll(accounts.take(Long.MAX_VALUE - 1));
        return explained;
    }

    private void checkComplete(ElectionAccount account) {
        Term term =
                truth.term(account.group(), account.leader(), account.atMs()).orElseThrow();
        Uid former = account.former();
        if (!former.equals(term.former())) {
            complain.accept("explain names the wrong former leader: " + account);
        }
        long formerMs = truth.term(account.group(), former, account.atMs() - 1)
                .map(Term::atMs)
                .orElse(0L);
        boolean founded =
                switch (account.cause()) {
                    case ENDED -> truth.ever(formerMs, account.atMs(), then -> !then.runs(former));
                    case SILENT ->
                        truth.ever(
                                formerMs - FrameChecks.NOTICE_MS,
                                account.atMs(),
                                then -> !then.runs(former) || !then.cutOff().isEmpty());
                    case YIELDED ->
                        truth.events().stream()
                                .anyMatch(event -> event.is(TraceKind.DRAINING)
                                        && event.node().equals(former));
                    case FIRST, ITSELF, UNKNOWN -> true;
                };
        if (!founded) {
            complain.accept("explain invents a cause: " + account);
        }
        if (!account.candidates().isEmpty()) {
            List<Uid> members = truth.at(account.atMs()).running().keySet().stream()
                    .filter(node -> truth.at(account.atMs()).isMember(node))
                    .toList();
            ElectionChecks.checkHigherIds(truth, term, account.cause(), account.higher(), members, complain);
        }
    }

    /** With less evidence an account may say less. A crashed node has also stopped responding. */
    private void compare(ElectionAccount partial, ElectionAccount complete) {
        boolean saysLess =
                partial.cause() == Cause.UNKNOWN || partial.cause() == Cause.SILENT && complete.cause() == Cause.ENDED;
        if (partial.cause() != complete.cause() && !saysLess
                || !partial.former().isNobody() && !partial.former().equals(complete.former())) {
            complain.accept("missing evidence turns " + complete + " into " + partial);
        }
    }
}
