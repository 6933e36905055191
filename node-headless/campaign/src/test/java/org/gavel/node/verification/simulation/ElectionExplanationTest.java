package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.verification.simulation.campaign.RunSpecBuilder.aRun;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.node.verification.simulation.campaign.Run;
import org.gavel.node.verification.simulation.campaign.RunResult;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.testing.TestProfile;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares Gavel's explanation of each election with what really happened. The test reads the leader from the nodes and
 * counts the messages on the network. It runs whole clusters under all of the campaign's faults; use
 * {@code -Dgavel.seeds=1000} for more seeds.
 */
@Tag("release")
class ElectionExplanationTest {
    private static final long FIRST = TestSeed.or(1);
    private static final long SEEDS = Long.getLong("gavel.seeds", TestProfile.size(10, 40));

    private record LogEpoch(long log, long epoch) {}

    private record Explained(ElectionAccount account, long atMs) {}

    /** One cluster, with the ground truth that an all-seeing observer has about it. */
    private static final class Observed {
        private final World world;
        private final ElectionTap tap;
        private final ElectionAccounts accounts = new ElectionAccounts();
        private final List<Explained> explained = new ArrayList<>();
        private final List<TraceEvent> events = new ArrayList<>();
        /** The leader of each log and epoch. */
        private final Map<LogEpoch, Uid> serving = new LinkedHashMap<>();
        /** These include a winner that never served. Its entries may still be committed by the next. */
        private final Map<LogEpoch, Uid> winners = new LinkedHashMap<>();

        Observed(World world) {
            this.world = world;
            tap = new ElectionTap(world);
            world.traces(event -> {
                accounts.add(event.at(world.nowMs()));
                events.add(event.at(world.nowMs()));
            });
            world.afterStepOfNode(this::observe);
        }

        /**
         * Returns the explanations that a late observer gets, from only the events that the live processes have seen.
         */
        private List<ElectionAccount> explainedLate() {
            ElectionAccounts late = new ElectionAccounts();
            world.livingNodes().forEach(node -> events.stream()
                    .filter(e -> e.node().equals(node.uid()) && e.atMs() >= node.startedAtMs())
                    .forEach(late::add));
            return late.take(world.nowMs());
        }

        private void observe(SimulatedNode node) {
            observe(node, node.inside().foundation(), node.inside().ringGroup());
            observe(node, node.inside().auctionNumber(), node.inside().auctionGroup());
            accounts.take(world.nowMs()).forEach(account -> explained.add(new Explained(account, world.nowMs())));
        }

        private void observe(SimulatedNode node, long number, ReplicatedGroup group) {
            if (group != null && group.leader().equals(node.uid())) {
                winners.putIfAbsent(new LogEpoch(number, group.epoch()), node.uid());
            }
            if (group != null && group.status().role() == GroupStatus.Role.SERVING) {
                serving.putIfAbsent(new LogEpoch(number, group.epoch()), node.uid());
            }
        }
    }

    @Test
    void shouldExplainEveryElectionCorrectly() {
        int complete = 0;
        int counted = 0;
        int late = 0;
        int all = 0;
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            List<Observed> runs = new ArrayList<>();
            RunResult result = Run.of(
                    aRun(seed, 60_000)
                            .nodes(6 + (int) (seed % 4))
                            .auctions(1)
                            .clients(3)
                            .build(),
                    world -> runs.add(new Observed(world)));
            assertThat(result.sentence()).as("seed " + seed).isNull();
            Observed observed = runs.get(runs.size() - 1);
            for (Explained explained : observed.explained) {
                ElectionAccount account = explained.account();
                verify(account, explained.atMs(), observed, "seed " + seed + ": " + account);
                // The announcement of a ring's founder is cut short, because the others join it at once.
                if (!isBootstrap(account)) {
                    counted++;
                    complete += account.isWhole() ? 1 : 0;
                }
                all++;
            }
            for (ElectionAccount account : observed.explainedLate()) {
                verify(account, observed.world.nowMs(), observed, "seed " + seed + ", explained late: " + account);
                late++;
            }
        }
        assertThat(all).isGreaterThan(2 * (int) SEEDS);
        assertThat(late).as("elections that a live node remembers").isGreaterThan(all * 6 / 10);
        assertThat(complete).as("accounts that include every message").isGreaterThan(counted * 8 / 10);
    }

    private static boolean isBootstrap(ElectionAccount account) {
        return account.cause() == Cause.FIRST && account.isOfRing();
    }

    private static void verify(ElectionAccount account, long explainedAtMs, Observed observed, String as) {
        assertThat(account.leader())
                .as(as)
                .isEqualTo(observed.winners.get(new LogEpoch(account.log(), account.epoch())));
        assertThat(account.lost()).as(as).isLessThanOrEqualTo(0);
        if (account.former().isNobody()) {
            assertThat(account.cause()).as(as).isIn(Cause.FIRST, Cause.UNKNOWN);
        } else {
            assertThat(account.cause()).as(as).isNotEqualTo(Cause.FIRST);
        }
        if (!account.former().isNobody()) {
            assertThat(account.former())
                    .as(as + ": it led before")
                    .isEqualTo(observed.winners.get(new LogEpoch(account.log(), account.formerEpoch())));
        }
        assertThat(observed.serving.keySet())
                .as(as + ": nobody led in between")
                .noneMatch(l -> l.log() == account.log()
                        && l.epoch() > account.formerEpoch()
                        && l.epoch() < account.epoch()
                        && account.cause() != Cause.UNKNOWN);
        if (!isBootstrap(account)) {
            long messages = observed.tap.messages(account, explainedAtMs);
            assertThat((long) account.messages()).as(as).isBetween(account.isWhole() ? messages : 0, messages);
        }
    }
}
