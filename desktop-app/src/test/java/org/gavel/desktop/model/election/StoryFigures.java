package org.gavel.desktop.model.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.model.election.StoryTruth.Traced;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionMessage;
import org.gavel.protocol.explain.FailoverTime;
import org.gavel.protocol.explain.NodeNameIndex;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Succession;

/** Compares the count and the times of a told election with what the simulator saw. */
record StoryFigures(StoryTruth truth, boolean isLossy) {
    /** Ages lack the time that tokens spend on the network. */
    private static final long NETWORK_MS = FailoverTime.QUICK_LAP_MS;

    void check(ElectionAccount told) {
        boolean hasLap = told.isWhole() && told.messages() > 0;
        assertThat((long) told.messages())
                .as(() -> describe(told))
                .isBetween(hasLap ? truth.hopsUntilLapEnded(told) : 0, (long)
                        truth.hopTimes(told, node -> true).size());
        Traced won = truth.step(told.log(), told.epoch(), TraceKind.PROMISED).orElseThrow();
        Traced nominated = truth.all(told.log(), event -> event.is(TraceKind.NOMINATED))
                .filter(one -> one.event().node().equals(told.leader()) && one.place() < won.place())
                .reduce((first, second) -> second)
                .orElseThrow();
        assertThat(told.phases().recoveryMs()).as(() -> describe(told)).isEqualTo(won.atMs() - nominated.atMs());
        Traced end = told.time().mayEndLater()
                ? won
                : truth.step(told.log(), told.epoch(), TraceKind.SERVING).orElseThrow();
        assertThat(told.time().recoveryMs()).as(() -> describe(told)).isEqualTo(end.atMs() - nominated.atMs());
        if (told.phases().electionMs() == Succession.UNKNOWN) {
            assertThat(truth.all(
                            told.log(),
                            event -> event.isFrom(TraceProtocol.ELECTION) && event.epoch() <= told.formerEpoch()))
                    .as("only a winner that took part in an earlier election may not know when its own began: %s", told)
                    .anyMatch(one -> one.event().node().equals(told.leader()));
            assertThat(told.isWhole()).as(() -> describe(told)).isFalse();
            assertThat(told.time().isLowerBound()).as(() -> describe(told)).isTrue();
        } else {
            checkTimes(told, nominated.atMs());
            checkJsonPhases(told, nominated.atMs());
        }
    }

    /** A reader that has every event lists exactly the hops that the nodes on the winner's side have sent. */
    void checkFullList(ElectionAccount told) {
        Set<Uid> senders = told.lcr().all().stream().map(ElectionMessage::from).collect(Collectors.toSet());
        assertThat(truth.hopTimes(told, senders::contains))
                .as(() -> describe(told))
                .filteredOn(ms -> ms >= told.sinceMs())
                .hasSize(told.messages() - told.lcr().missingCount());
        check(told);
    }

    private void checkTimes(ElectionAccount told, long nominatedMs) {
        FailoverTime time = told.time();
        assertThat(time.totalMs()).isEqualTo(time.suspicionMs() + time.electionMs() + time.recoveryMs());
        long joinedMs = nominatedMs - time.electionMs();
        List<Long> ownMs = steps(told)
                .filter(one -> one.event().node().equals(told.leader()))
                .map(Traced::atMs)
                .toList();
        assertThat(candidates(told, ownMs, nominatedMs))
                .as(() -> "the winner joined at " + joinedMs + ": " + describe(told))
                .contains(joinedMs);
        steps(told)
                .filter(one -> one.event().is(TraceKind.TOKEN_SENT)
                        && one.event().node().equals(told.leader())
                        && one.atMs() <= nominatedMs)
                .reduce((first, second) -> second)
                .ifPresent(lap -> assertThat(joinedMs)
                        .as(() -> "the winning lap is part of " + describe(told))
                        .isLessThanOrEqualTo(lap.atMs()));
        long beganMs = joinedMs - time.suspicionMs();
        if (told.cause().isFailure()) {
            assertThat(Stream.concat(
                            truth.doubtsAbout(told.former()), steps(told).map(Traced::atMs)))
                    .as(() -> "the first suspicion at " + beganMs + ": " + describe(told))
                    .anyMatch(ms -> ms <= beganMs + 1 && (time.mayBeginEarlier() || ms >= beganMs - NETWORK_MS));
        }
        if (time.lastHeardMs() != Succession.UNKNOWN) {
            long heardMs = beganMs - time.lastHeardMs();
            assertThat(truth.hasSent(told.former(), told.leader(), heardMs - NETWORK_MS, heardMs))
                    .as("%s last heard its predecessor at %d", told, heardMs)
                    .isTrue();
        }
    }

    /** JSON counts the election from any member's start, of which the winner knows a lower bound. */
    private void checkJsonPhases(ElectionAccount told, long nominatedMs) {
        long beganMs = nominatedMs - told.phases().electionMs();
        List<Long> startsMs = steps(told).map(Traced::atMs).toList();
        assertThat(told.phases().electionMs())
                .isGreaterThanOrEqualTo(told.time().electionMs());
        assertThat(candidates(told, startsMs, nominatedMs))
                .as(() -> "it began at " + beganMs + ": " + describe(told))
                .anyMatch(ms -> beganMs >= ms - 1 && (isLossy || beganMs <= ms + NETWORK_MS));
    }

    /** A whole count begins with the first step since the former leader's fault, or with an attempt that ran then. */
    private List<Long> candidates(ElectionAccount told, List<Long> stepsMs, long nominatedMs) {
        long failedMs = truth.failedMs(told, nominatedMs);
        long firstMs = stepsMs.stream().filter(ms -> ms >= failedMs).findFirst().orElseThrow();
        return stepsMs.stream().filter(ms -> !told.isWhole() || ms <= firstMs).toList();
    }

    private Stream<Traced> steps(ElectionAccount told) {
        return truth.all(
                told.log(),
                event -> event.isFrom(TraceProtocol.ELECTION)
                        && event.epoch() > told.formerEpoch()
                        && event.epoch() <= told.epoch());
    }

    private String describe(ElectionAccount told) {
        return told.sentence(new NodeNameIndex()) + " Since " + told.sinceMs() + ", " + told.time()
                + truth.describe(told);
    }
}
