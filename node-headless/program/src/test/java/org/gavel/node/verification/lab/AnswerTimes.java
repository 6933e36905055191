package org.gavel.node.verification.lab;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Records when one client sent each bid and received its answer. The client takes the times itself, with
 * {@link System#nanoTime}, which all processes on Linux share. All methods may be called from any thread.
 */
final class AnswerTimes {
    private record Answer(long sentNs, long answeredNs, boolean accepted) {}

    private final Map<Long, Long> sentNsByCents = new HashMap<>();
    private final List<Answer> answers = new ArrayList<>();

    synchronized void sent(long cents, long ns) {
        sentNsByCents.put(cents, ns);
    }

    synchronized void answered(long cents, boolean accepted, long ns) {
        answers.add(new Answer(sentNsByCents.remove(cents), ns, accepted));
    }

    /**
     * Returns when the first bid that was sent at or after {@code sinceNs} was answered. Earlier bids do not count,
     * because their answers may have been on the way when a fault began.
     */
    synchronized OptionalLong firstAnswerNs(long sinceNs, boolean onlyAccepted) {
        return answers.stream()
                .filter(answer -> answer.sentNs() - sinceNs >= 0 && (answer.accepted() || !onlyAccepted))
                .mapToLong(Answer::answeredNs)
                .findFirst();
    }

    /** Returns the longest time that a bid sent at or after {@code sinceNs} took to be answered. */
    synchronized long longestWaitMs(long sinceNs) {
        return answers.stream()
                .filter(answer -> answer.sentNs() - sinceNs >= 0)
                .mapToLong(answer -> TimeUnit.NANOSECONDS.toMillis(answer.answeredNs() - answer.sentNs()))
                .max()
                .orElse(0);
    }
}
