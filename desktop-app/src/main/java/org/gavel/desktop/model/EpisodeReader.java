package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.desktop.model.election.Election;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.FailureCause;

/** Reads the signs of one node in the order of time, and divides them into episodes. */
final class EpisodeReader {
    private static final long NEVER = Long.MAX_VALUE;
    /** A node's last events may be dated this much after the first sign of its end, because clocks differ. */
    private static final long SKEW_MS = 200;
    /** The first status of a process may be dated this much before its start, for the same reason. */
    private static final long START_SKEW_MS = 1_000;
    /** A member that stops monitoring a node drops its suspicion without an event. */
    private static final long SUSPICION_MAX_MS = 10_000;
    /** The members confirm a shutdown within this time, even if the node is back by then. */
    private static final long CONFIRMATION_MS = 3_000;

    /** How sure it is that the node is down, from the least to the most. */
    private enum Certainty {
        SUSPECTED,
        /** Only members say so, and a sign of life proves them wrong. */
        REPORTED,
        /** Its successor has recorded it. */
        RECORDED,
        /** The app has seen it, so only a status or a new start ends the episode. */
        OBSERVED
    }

    private final Uid node;
    private final List<Election> elections;
    private final List<NodeEpisode> episodes = new ArrayList<>();
    private final Map<Uid, Witness> witnesses = new LinkedHashMap<>();
    private String name = "";
    /** What the running process reported last, or null if the app has not heard it. */
    private NodeSituation situation;

    /** Since when the app has heard the node without a break. */
    private long heardSinceMs = NEVER;
    /** When the running process started, as far as that is known. */
    private long startedMs;

    private long fromMs = NEVER;
    private Certainty certainty = Certainty.SUSPECTED;
    private DownCause cause = DownCause.SILENT;

    private EpisodeReader(Uid node, List<Election> elections) {
        this.node = node;
        this.elections = elections;
    }

    /** Returns the episodes, oldest first. Only the last one may be open, or a mere suspicion. */
    static List<NodeEpisode> read(Uid node, List<NodeSign> signs, List<Election> elections) {
        EpisodeReader reader = new EpisodeReader(node, elections);
        signs.forEach(reader::read);
        if (reader.fromMs != NEVER || !reader.witnesses.isEmpty()) {
            reader.episodes.add(reader.episode(NodeEpisode.OPEN));
        }
        return reader.episodes;
    }

    private void read(NodeSign sign) {
        long atMs = sign.atMs();
        if (sign instanceof NodeSign.Heard heard) {
            if (situation != null
                    && situation.announcedEnd().isPresent()
                    && heard.situation().announcedEnd().isEmpty()) {
                note(atMs, DownCause.CRASHED, Certainty.OBSERVED); // This is the next process.
            }
            alive(atMs);
            witnesses.values().removeIf(one -> atMs - one.lastMs() > (one.hasVerdict() ? 0 : SUSPICION_MAX_MS));
            name = heard.name();
            situation = heard.situation();
            heardSinceMs = Math.min(heardSinceMs, atMs);
        } else if (sign instanceof NodeSign.Down down) {
            down(atMs, down.cause());
        } else if (sign instanceof NodeSign.Doubted doubt) {
            doubted(doubt);
        } else if (sign instanceof NodeSign.Succeeded record) {
            // A process that has not led the group is not the one that the record is about.
            if (!isHeard() && (startedMs == 0 || isElected(record.group(), atMs))) {
                note(atMs, record.cause(), Certainty.RECORDED);
            }
        } else if (sign instanceof NodeSign.Ran ran && ran.isStart()) {
            started(atMs);
        } else if (!isHeard() && certainty != Certainty.OBSERVED && atMs - fromMs > SKEW_MS) {
            alive(atMs);
        }
    }

    private boolean isHeard() {
        return heardSinceMs != NEVER;
    }

    private void down(long atMs, DownCause how) {
        if (situation != null || how == DownCause.POWER_OFF) {
            heardSinceMs = NEVER;
            note(atMs, how, Certainty.OBSERVED);
            return;
        }
        // The node has started again since its last status, so the app has lost its former process.
        int last = episodes.size() - 1;
        if (last >= 0 && episodes.get(last).untilMs() == startedMs) {
            episodes.set(last, episodes.get(last).with(how, true));
        }
    }

    private void doubted(NodeSign.Doubted doubt) {
        long atMs = doubt.atMs();
        boolean isVerdict = doubt.step() == TraceKind.DEAD;
        boolean isShutdown = doubt.finding() != null && doubt.finding().cause() == FailureCause.SHUTDOWN;
        Witness known = witnesses.get(doubt.witness());
        boolean isOfFormerProcess = isVerdict
                && (known == null ? isShutdown && atMs - startedMs < CONFIRMATION_MS : known.sinceMs() < startedMs);
        if (doubt.step() == TraceKind.CLEARED && cause == DownCause.SHUT_DOWN) {
            started(atMs); // A process that has announced its shutdown answers no probe, so this is the next one.
        }
        if (doubt.step() == TraceKind.CLEARED || isOfFormerProcess) {
            witnesses.remove(doubt.witness());
            if (witnesses.isEmpty() && certainty.compareTo(Certainty.RECORDED) < 0) {
                forget();
            }
            return;
        }
        Witness witness =
                (known == null ? Witness.of(doubt.witness(), atMs) : known).after(doubt.step(), atMs, doubt.finding());
        witnesses.put(witness.uid(), witness);
        if (isShutdown) {
            note(atMs, DownCause.SHUT_DOWN, Certainty.REPORTED);
        } else if (isVerdict && !isHeard() && certainty != Certainty.OBSERVED) {
            note(atMs, witness.showsCrash() ? DownCause.CRASHED : DownCause.SILENT, Certainty.REPORTED);
        } else if (witness.sinceMs() >= startedMs) {
            note(atMs, DownCause.SILENT, Certainty.SUSPECTED);
        }
    }

    /** A new start proves that the former process has ended, even if nobody has missed it. */
    private void started(long atMs) {
        if (fromMs != NEVER || atMs - heardSinceMs > START_SKEW_MS) {
            note(atMs, DownCause.CRASHED, Certainty.OBSERVED);
        }
        alive(atMs);
        witnesses.values().removeIf(Witness::hasVerdict);
        situation = null;
        heardSinceMs = NEVER;
        startedMs = atMs;
    }

    private void alive(long atMs) {
        if (certainty.compareTo(Certainty.RECORDED) >= 0) {
            NodeEpisode ended = episode(atMs);
            episodes.add(ended);
            startedMs = ended.cause() == DownCause.SILENT ? startedMs : atMs;
        }
        forget();
    }

    private void note(long atMs, DownCause how, Certainty sure) {
        fromMs = Math.min(fromMs, atMs);
        cause = cause.refinedBy(how);
        certainty = sure.compareTo(certainty) > 0 ? sure : certainty;
    }

    private void forget() {
        fromMs = NEVER;
        cause = DownCause.SILENT;
        certainty = Certainty.SUSPECTED;
    }

    private NodeEpisode episode(long untilMs) {
        boolean isDown = certainty != Certainty.SUSPECTED;
        NodeSituation before =
                situation == null || !isDown ? null : situation.electedBy(group -> isElected(group, fromMs));
        // A node announces a fault before it obeys, which explains its end even if nothing else does.
        DownCause how = before == null
                ? cause
                : before.announcedEnd().map(cause::refinedBy).orElse(cause);
        return new NodeEpisode(node, name, fromMs, untilMs, how, isDown, List.copyOf(witnesses.values()), before);
    }

    /** Returns whether the running process won the group's last election before this time. */
    private boolean isElected(long group, long atMs) {
        return elections.stream()
                .filter(election -> election.account().group() == group && election.atMs() <= atMs)
                .reduce((first, second) -> second)
                .filter(election -> election.account().leader().equals(node) && election.atMs() >= startedMs)
                .isPresent();
    }
}
