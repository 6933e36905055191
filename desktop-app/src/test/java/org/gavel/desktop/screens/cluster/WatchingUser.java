package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.screens.auctions.BidPanelChecks;
import org.gavel.desktop.screens.cluster.Latecomers.Statement;
import org.gavel.desktop.screens.cluster.Latecomers.Witness;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.monitor.AccountWords;
import org.gavel.protocol.monitor.GroupAccount;

/** Reads the Cluster screen's models in every frame, has them checked, and does what their words advise. */
final class WatchingUser {
    /** The failure detector's verdict, and the report of it, reach the app within this time. */
    static final long NOTICE_MS = 12_000;

    /** This covers the longest freeze, and an election after it. */
    private static final long RECOVERY_MS = 45_000;

    /** A lossy network may cause an election at any time, so a disagreement counts if it lasts this many readings. */
    private static final int READINGS = 3;

    private static final long STEP_MS = 250;
    private static final Pattern RESTART =
            Pattern.compile("(?i)(?:restart|switch on) (?:(\\d+) of )?(.*?)(?:, and wait|, and resume|\\.$)");

    private final FaultyCluster cluster;
    private final Random random;
    private final ActivityModel activity = new ActivityModel();
    private final ActivityChecks activityChecks;
    private final Map<String, Long> falseSinceMs = new HashMap<>();
    private final BidPanelChecks panel;
    private long cents = 100_000;

    WatchingUser(FaultyCluster cluster, Random random) {
        this.cluster = cluster;
        this.random = random;
        activityChecks = new ActivityChecks(cluster);
        SimulatedClient own = cluster.world.newClientOn("mika", FaultyCluster.OF_THE_APP);
        panel = new BidPanelChecks(cluster.auctions.get(0), own, own, complaint -> {
            throw new AssertionError(complaint);
        });
        watch(STEP_MS);
    }

    ClusterView view() {
        return cluster.watched.view();
    }

    List<String> news() {
        return News.of(view(), view().banners(), "").lines();
    }

    List<ActivityEntry> activity() {
        return activity.entries(view(), List.of(), List.of(), List.of(), StoryLines.NONE);
    }

    void watch(long ms) {
        activityChecks.observe();
        cluster.watched.run(ms, tick -> {
            activity.absorb(tick);
            activityChecks.observe();
            activityChecks.check(activity());
            AccountChecks checks = new AccountChecks(cluster, tick.view());
            checks.requireAgreement(news());
            requireBrief(checks.falseFacts());
            panel.check(
                    tick.view(),
                    cluster.leader(cluster.auctions.get(0)).isPresent(),
                    cluster.isNetworkWhole() && cluster.world.nodes().stream().allMatch(cluster::works));
        });
    }

    private void requireBrief(Set<String> facts) {
        long nowMs = cluster.world.nowMs();
        falseSinceMs.keySet().retainAll(facts);
        for (String fact : facts) {
            long sinceMs = Math.max(cluster.changedMs(), falseSinceMs.computeIfAbsent(fact, any -> nowMs));
            assertThat(nowMs - sinceMs).as("the time for which %s", fact).isLessThan(NOTICE_MS);
        }
    }

    /** Watches until the reports of the last change have arrived. */
    void settle() {
        while (cluster.world.nowMs() - cluster.changedMs() <= NOTICE_MS) {
            watch(STEP_MS);
        }
    }

    /** Does what the screen advises for each group, and nothing else. The group must then commit. */
    void followAdvice() {
        for (String auctionId : cluster.auctions) {
            follow(auctionId);
            requireBid(auctionId);
        }
        follow("");
    }

    private void follow(String auctionId) {
        Witness witness = Witness.values()[random.nextInt(Witness.values().length)];
        int readings = 1;
        while (readAndObey(auctionId, witness)) {
            assertThat(readings++).as("the pieces of advice that were followed").isLessThanOrEqualTo(READINGS);
        }
        await("'" + auctionId + "' serves", () -> cluster.leader(auctionId).isPresent());
    }

    /** Returns true if the advice uncovers what its giver could not know, so that the user must read again. */
    private boolean readAndObey(String auctionId, Witness witness) {
        List<Statement> statements = askEverybody(auctionId);
        GroupAccount account = view().accounts().inFocus(auctionId);
        String advice = AccountWords.advice(account);
        cluster.history.add("'" + auctionId + "' is " + account.state() + ": " + advice);
        boolean wasUnplugged = cluster.hasPulledCable();
        boolean wasBlind = false;
        if (news().contains("The power is off.") || mentions("Start them again")) {
            cluster.restart(cluster.world.nodes());
        } else if (mentions("network, and then the other machines") || mentions("because of the injected faults")) {
            cluster.heal();
            cluster.restart(cluster.world.nodes());
            wasBlind = true;
        } else if (!advice.isEmpty()) {
            assertThat(news()).contains(advice);
            Statement chosen = statements.stream()
                    .filter(one -> one.witness() == witness && !one.advice().isEmpty())
                    .findFirst()
                    .orElse(Statement.of(Witness.APP, account));
            wasBlind = chosen.witness() == Witness.APP ? cluster.hasUnseenDamage() : !cluster.isPlainToSee(auctionId);
            obey(chosen);
        }
        return wasBlind || wasUnplugged && !cluster.hasPulledCable();
    }

    private boolean mentions(String words) {
        return news().stream().anyMatch(line -> line.contains(words));
    }

    Latecomers askLatecomers(String auctionId) {
        Latecomers others = new Latecomers(cluster.world, auctionId);
        for (long ms = 0; ms < Latecomers.ANSWER_MS; ms += STEP_MS) {
            watch(STEP_MS);
            others.tick();
        }
        others.leave();
        return others;
    }

    private List<Statement> askEverybody(String auctionId) {
        for (int reading = 1; ; reading++) {
            settle();
            long changedMs = cluster.changedMs();
            List<Statement> all = auctionId.equals(cluster.auctions.get(0))
                    ? askLatecomers(auctionId).statements()
                    : new ArrayList<>();
            all.add(Statement.of(Witness.APP, view().accounts().inFocus(auctionId)));
            if (all.size() == 1
                    || changedMs == cluster.changedMs()
                            && areTrue(all, cluster.leader(auctionId).isPresent())) {
                return all;
            }
            assertThat(reading)
                    .as("the readings of %s, with the leader %s", all, cluster.leader(auctionId))
                    .isLessThan(READINGS);
        }
    }

    /** A witness that names a state must be right. A settled group does not elect. */
    private static boolean areTrue(List<Statement> all, boolean commits) {
        return all.stream()
                .allMatch(one -> one.state() == GroupState.UNKNOWN
                        || one.state() == (commits ? GroupState.SERVING : GroupState.PAUSED));
    }

    void obey(Statement statement) {
        cluster.history.add("obey " + statement);
        String advice = statement.advice();
        assertThat(advice).as("the advice, when nothing need be lost").doesNotStartWith("Too many");
        if (advice.startsWith("Heal the network") || advice.startsWith("Check the network")) {
            cluster.heal();
        }
        Matcher restart = RESTART.matcher(advice);
        if (restart.find()) {
            List<String> names = Arrays.asList(restart.group(2).split(", | and | or "));
            int count = restart.group(1) != null
                    ? Integer.parseInt(restart.group(1))
                    : restart.group(2).contains(" or ") ? 1 : names.size();
            Collections.shuffle(names, random);
            List<SimulatedNode> chosen =
                    names.stream().limit(count).map(cluster::named).toList();
            if (advice.contains("econnect")) {
                cluster.reconnect(chosen);
            }
            cluster.restart(chosen);
        }
    }

    void requireBid(String auctionId) {
        SimulatedClient bidder = cluster.world.newClient("bidder-" + cents);
        cents += 10_000;
        CompletableFuture<BidResult> answer = bidder.bid(auctionId, cents);
        await("a bid is answered", answer::isDone);
        assertThat(answer).isCompletedWithValueMatching(BidResult::accepted, "an accepted bid");
        bidder.host().crash();
    }

    private void await(String what, BooleanSupplier condition) {
        for (long ms = 0; ms < RECOVERY_MS && !condition.getAsBoolean(); ms += STEP_MS) {
            watch(STEP_MS);
        }
        assertThat(condition.getAsBoolean()).as(what).isTrue();
    }
}
