package org.gavel.node.verification.lab;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.gavel.node.verification.lab.LabNetwork.Machine;
import org.gavel.node.verification.lab.Round.Moment;
import org.gavel.node.verification.lab.Scenario.Nodes;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.trace.TraceEvent;

/**
 * The scenarios that measure how long bidders wait when the auctioneer goes silent. Neither fault produces a crash
 * hint: a disabled bridge port passes no ICMP message, and a frozen process keeps its socket open. Each fault is lifted
 * as soon as the measurement is taken.
 */
final class SilentFailures {
    private static final long ANSWER_MS = 25_000;
    private static final long BUSY_AUCTION_MS = 4_000;
    private static final long IDLE_AUCTION_MS = 7_000;
    /** The fault is delayed by up to this time, so that it falls anywhere between two heartbeats. */
    private static final int FAULT_DELAY_MAX_MS = 1_000;

    private static final long IDLE_MS = 2_000;
    private static final int FIRST_BID_DELAY_MAX_MS = 1_500;

    private enum Fault {
        UNPLUGGED,
        FROZEN;

        void begin(Round round, Machine machine) throws InterruptedException {
            if (this == UNPLUGGED) {
                round.network().portDown(machine);
            } else {
                round.cluster().signal(machine, "STOP");
            }
        }

        void lift(Round round, Machine machine) throws InterruptedException {
            if (this == UNPLUGGED) {
                round.network().heal();
            } else {
                round.cluster().signal(machine, "CONT");
            }
        }

        String describe(Machine machine) {
            return (this == UNPLUGGED ? "unplugged " : "froze ") + machine.name();
        }
    }

    private SilentFailures() {}

    static List<Scenario> all() {
        return List.of(
                new Scenario(
                        "unplug-active",
                        "the auctioneer's host unplugged during bidding, until a bid is accepted again",
                        BUSY_AUCTION_MS,
                        Nodes.WITH_DISKS,
                        round -> duringBidding(round, Fault.UNPLUGGED)),
                new Scenario(
                        "freeze-active",
                        "SIGSTOP of the auctioneer during bidding, until a bid is accepted again",
                        BUSY_AUCTION_MS,
                        Nodes.WITH_DISKS,
                        round -> duringBidding(round, Fault.FROZEN)),
                new Scenario(
                        "first-bid",
                        "the auctioneer of an idle auction unplugged or frozen, then a single bid",
                        IDLE_AUCTION_MS,
                        Nodes.WITH_DISKS,
                        SilentFailures::beforeFirstBid));
    }

    /**
     * Records the time from a fault to the next accepted bid, and until both clients have had an answer. The times
     * include the command that caused the fault, which must have returned.
     */
    static void measureWait(Round round, Moment fault) throws InterruptedException {
        long inEffectNs = System.nanoTime();
        List<AnswerTimes> clients =
                round.cluster().clients().stream().map(LabClient::answerTimes).toList();
        if (!awaitAnswers(round, clients, inEffectNs)) {
            return;
        }
        long answeredNs = clients.stream()
                .mapToLong(client -> client.firstAnswerNs(inEffectNs, false).orElseThrow())
                .max()
                .orElseThrow();
        round.recordFailover(msSince(fault, firstAcceptedNs(clients, inEffectNs).orElseThrow()));
        round.recordWait(msSince(fault, answeredNs));
    }

    private static boolean awaitAnswers(Round round, List<AnswerTimes> clients, long sinceNs)
            throws InterruptedException {
        round.await(
                "answers during the fault", ANSWER_MS, () -> round.isOver() ? null : missingAnswer(clients, sinceNs));
        if (round.isOver() && missingAnswer(clients, sinceNs) != null) {
            round.complain("the auction closed before the wait was measured; the machine may be overloaded");
        }
        return missingAnswer(clients, sinceNs) == null;
    }

    private static String missingAnswer(List<AnswerTimes> clients, long sinceNs) {
        if (clients.stream()
                .anyMatch(client -> client.firstAnswerNs(sinceNs, false).isEmpty())) {
            return "a client has had no answer";
        }
        return firstAcceptedNs(clients, sinceNs).isEmpty() ? "no bid was accepted" : null;
    }

    private static OptionalLong firstAcceptedNs(List<AnswerTimes> clients, long sinceNs) {
        return clients.stream()
                .flatMapToLong(client -> client.firstAnswerNs(sinceNs, true).stream())
                .min();
    }

    private static long msSince(Moment moment, long ns) {
        return TimeUnit.NANOSECONDS.toMillis(ns - moment.ns());
    }

    private static void duringBidding(Round round, Fault fault) throws InterruptedException {
        round.pass(round.random().nextInt(FAULT_DELAY_MAX_MS));
        NodeStatus victim = round.holder(Duty.ACTIVE);
        Machine machine = round.cluster().machineOf(victim);
        round.note(fault.describe(machine));
        Moment start = Moment.now();
        fault.begin(round, machine);
        measureWait(round, start);
        fault.lift(round, machine);
        round.healed(Moment.now());
        Uid uid = Uid.parseHex(victim.uid());
        noteStep(
                round,
                start,
                "suspected",
                event -> event.kind().equals("suspected") && event.subject().equals(uid));
        noteStep(
                round,
                start,
                "verdict",
                event -> event.kind().equals("dead") && event.subject().equals(uid));
        noteStep(
                round,
                start,
                "successor",
                event -> event.kind().equals("serving") && event.isFrom(AuctionTraceSource.AUCTION));
    }

    /** Notes when a step of the failover first happened, which shows where the time went. */
    private static void noteStep(Round round, Moment fault, String name, Predicate<TraceEvent> step) {
        round.cluster().watched().eventsSince(fault.wallMs()).stream()
                .filter(step)
                .findFirst()
                .ifPresent(event -> round.note(name + " at " + (event.atMs() - fault.wallMs()) + " ms"));
    }

    /** The faults alternate. In two rounds of four the bid follows at once, so that no heartbeat is overdue yet. */
    private static void beforeFirstBid(Round round) throws InterruptedException {
        Fault fault = round.number() % 2 == 1 ? Fault.UNPLUGGED : Fault.FROZEN;
        long delayMs = (round.number() - 1) % 4 < 2 ? 0 : round.random().nextInt(FIRST_BID_DELAY_MAX_MS);
        List<LabClient> clients = round.cluster().clients();
        clients.forEach(LabClient::stop);
        round.pass(IDLE_MS + round.random().nextInt(FAULT_DELAY_MAX_MS));
        Machine machine = round.cluster().machineOf(round.holder(Duty.ACTIVE));
        round.note(fault.describe(machine) + ", bid " + delayMs + " ms later");
        fault.begin(round, machine);
        round.pass(delayMs);
        long bidNs = System.nanoTime();
        AnswerTimes times = clients.get(0).answerTimes();
        clients.get(0).bidOnce();
        if (awaitAnswers(round, List.of(times), bidNs)) {
            round.recordWait(times.longestWaitMs(bidNs));
        }
        fault.lift(round, machine);
        clients.forEach(LabClient::go);
        round.healed(Moment.now());
    }
}
