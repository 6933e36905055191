package org.gavel.desktop.model;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.wire.InjectedFault;

/**
 * A stretch of time in which a node was down, or in which it is suspected. Times are by the feed's clock.
 *
 * @param name the node's name, or an empty string if the app has never heard the node
 * @param fromMs the time of the first sign, because no node reports its own crash
 * @param untilMs when the node started again or was heard again, or {@link #OPEN}
 * @param isDown false while the node is only suspected
 * @param witnesses the members that suspect it or have declared it dead, in the order in which they began
 * @param before what the node was just before, or null if the app had not heard that process
 */
public record NodeEpisode(
        Uid node,
        String name,
        long fromMs,
        long untilMs,
        DownCause cause,
        boolean isDown,
        List<Witness> witnesses,
        NodeSituation before) {
    public static final long OPEN = Long.MAX_VALUE;

    /** The episode of a node against which nothing is known. */
    public static final NodeEpisode NONE =
            new NodeEpisode(Uid.NOBODY, "", OPEN, OPEN, DownCause.SILENT, false, List.of(), null);

    public boolean isOpen() {
        return untilMs == OPEN;
    }

    /** Returns this episode with further evidence. */
    NodeEpisode with(DownCause evidence, boolean down) {
        return new NodeEpisode(node, name, fromMs, untilMs, cause.refinedBy(evidence), down, witnesses, before);
    }

    /** Returns the fault with which somebody caused this episode on purpose. */
    public Optional<InjectedFault> fault() {
        return before == null ? Optional.empty() : before.faultThatCauses(cause);
    }

    /** Returns what happened, as the words that follow one name or several, such as "was killed by Prof". */
    public String predicate(boolean isPlural) {
        return deed().map(deed -> (isPlural ? "were " : "was ") + deed).orElse(cause.predicate());
    }

    /** Returns a clause that says why the node counts as down. */
    public String reason() {
        long verdicts = witnesses.stream().filter(Witness::hasVerdict).count();
        return deed().map(deed -> "it was " + deed)
                .orElse(
                        cause == DownCause.SILENT && verdicts > 0
                                ? Plurals.count(verdicts, "other node") + " declared it dead"
                                : cause.reason());
    }

    private Optional<String> deed() {
        return fault().filter(fault -> !fault.by().isEmpty())
                .map(fault -> switch (fault.kind()) {
                            case KILL, KEEP_DOWN -> "killed";
                            case PAUSE -> "paused";
                            case ISOLATE -> "isolated";
                            default -> "shut down";
                        }
                        + " by " + PlainText.line(fault.by()));
    }
}
