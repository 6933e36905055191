package org.gavel.desktop.model.election;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;

/**
 * The one story of a finished election, which the result card, the replay, the Timeline and the handout all tell.
 *
 * @param account the facts, with times on the feed's clock
 * @param sentence the summary, ending with a full stop
 * @param steps what happened, in causal order, with the times and the trace events
 * @param events the nodes' events that the app has of it, which outlast the recording
 * @param names the names of both leaders and of all that took part, which may have left the ring since
 */
public record Election(
        ElectionAccount account, String sentence, List<Step> steps, List<TraceEvent> events, Map<Uid, String> names) {
    /** A replay starts this long before the first sign of the failure, to show the healthy state. */
    private static final long BEFORE_MS = 1_500;

    /** A longer time between the suspicion and the first token was spent waiting for nodes, as after a power cut. */
    private static final long WAIT_MAX_MS = 5_000;
    /** The leader and its replicas date one record within this time of each other. */
    private static final long COPY_LAG_MS = 2_000;

    /** Returns whether the script describes this election. */
    public boolean isOf(ElectionScript script) {
        return account.group() == script.group()
                && account.leader().equals(script.leader())
                && Math.abs(atMs() - script.endedMs()) <= COPY_LAG_MS;
    }

    /** Returns when the new leader began to serve. */
    public long atMs() {
        return account.atMs();
    }

    /** Returns the time at which a replay of this election starts. It leaves out a long wait for the first token. */
    public long fromMs() {
        long startMs = steps.stream()
                .filter(step -> step.stage() == Stage.TOKENS)
                .mapToLong(Step::atMs)
                .min()
                .orElse(account.sinceMs());
        return (startMs - account.sinceMs() > WAIT_MAX_MS ? startMs : account.sinceMs()) - BEFORE_MS;
    }

    /** Returns whether the node was the old leader, the new leader or a candidate. */
    public boolean concerns(Uid node) {
        return Stream.concat(Stream.of(account.leader(), account.former()), account.candidates().stream())
                .anyMatch(node::equals);
    }
}
