package org.gavel.desktop.screens.election;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Partition;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.election.Flight;
import org.gavel.desktop.model.faults.Split;
import org.gavel.desktop.shell.bars.Header;
import org.gavel.protocol.identity.Uid;

/** Compares what the header, a partition's sides and the Tokens card say with the simulation. */
final class StatementChecks {
    /** A fault that has lasted this long has been detected, and all nodes have reported its effects. */
    private static final long SETTLED_MS = 12_000;

    private final SimulationTruth truth;
    private final StoryPlayer player;
    private final Consumer<String> complain;

    StatementChecks(SimulationTruth truth, StoryPlayer player, Consumer<String> complain) {
        this.truth = truth;
        this.player = player;
        this.complain = complain;
    }

    void check(ClusterView shown, ClusterView live) {
        checkManager(live);
        Split.of(live, Partition.NONE).ifPresent(split -> checkSides(split, live.nowMs()));
        player.current().ifPresent(playback -> checkTokens(playback, shown));
    }

    private void checkManager(ClusterView view) {
        Header.Manager manager = Header.manager(view);
        if (manager.agreement() == Header.Agreement.AGREED
                && view.node(view.leaders().claims().get(0).leader())
                        .filter(node -> !node.health().isLiving())
                        .isPresent()) {
            complain.accept("all agree on a manager that is crossed out");
        }
        boolean wasManaged = !truth.ever(
                view.nowMs() - SETTLED_MS,
                view.nowMs(),
                then -> then.running().keySet().stream()
                                .noneMatch(node -> then.has(node, Role.INM)
                                        && !then.cutOff().contains(node))
                        || 2 * then.fault().unheard().size() <= view.nodes().size()
                        || !then.fault().clean());
        if (manager.text().equals("No manager") && wasManaged) {
            complain.accept("the app is cut off, and says that there is no manager");
        }
    }

    private void checkSides(Split split, long nowMs) {
        Set<Uid> smaller = Set.copyOf(split.sides().get(1).nodes());
        Set<Uid> running = truth.at(nowMs).running().keySet();
        boolean wasTrue = split.sides().size() == 2
                && truth.ever(
                        nowMs - SETTLED_MS,
                        nowMs,
                        then -> !then.cutOff().isEmpty()
                                && running.stream()
                                                .filter(then::isMember)
                                                .map(node -> smaller.contains(node)
                                                        == then.cutOff().contains(node))
                                                .distinct()
                                                .count()
                                        <= 1);
        if (!wasTrue) {
            complain.accept("the sides are wrong: " + split);
        }
    }

    private void checkTokens(Playback playback, ClusterView view) {
        List<TokensModel.Row> rows = TokensModel.of(playback, view).rows();
        for (int i = 0; i < rows.size(); i++) {
            var token = playback.step().cast().tokens().get(i);

            if (token.fate() == Flight.Fate.DISCARDED
                    && token.candidate().compareTo(token.place()) >= 0
                    && !rows.get(i).place().contains(", because")) {
                complain.accept("a token is discarded at a lower ID without a reason");
            }
        }
    }
}
