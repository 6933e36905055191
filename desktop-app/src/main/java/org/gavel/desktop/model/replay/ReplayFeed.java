package org.gavel.desktop.model.replay;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.desktop.feed.ReadOnlyFeed;
import org.gavel.desktop.model.RingOrder;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.election.ElectionHistory;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.recording.Moment;
import org.gavel.node.recording.TraceFile;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.wire.MalformedException;

/** A recorded trace, as if it happened now: forward at any speed, back by playing it anew up to there. All methods may be called from any thread. */
public final class ReplayFeed extends ReadOnlyFeed implements ReplayControls {
    /** Events before the new place that are told again after a jump. */
    private static final int EVENTS_AGAIN = 2_000;
    /** What happened so long before a place that was jumped to is over there. At the highest speed a frame takes in a second. */
    private static final long UNDER_WAY_MS = 1_500;
    /** A hold ends by itself after this time, so that a screen that is hidden cannot leave it behind. */
    private static final long HOLD_MS = 500;
    private static final long NS_PER_MS = 1_000_000;

    private final TraceFile.Recording recording;
    private final String file;
    private final List<Election> elections;
    private final List<String> seats;
    private final LongSupplier nanos;
    private int next;
    private double positionMs;
    private double factor = 1;
    private boolean playing = true;
    private long lastNs;
    private long heldUntilNs;
    private Election wanted;

    /** @param nanos a monotonic clock, ns */
    ReplayFeed(TraceFile.Recording recording, String file, LongSupplier nanos) {
        super("this is a replay, so nothing can be changed");
        this.recording = recording;
        this.file = file;
        this.elections = List.copyOf(elections(recording.moments()));
        this.seats = List.copyOf(RingOrder.seatsOf(recording.moments()));
        this.nanos = nanos;
        positionMs = beginMs();
        lastNs = nanos.getAsLong();
        heldUntilNs = lastNs;
    }

    /** Read once from its beginning to its end, so that they are known before it is played, wherever somebody jumps. */
    private static List<Election> elections(List<Moment> moments) {
        ElectionHistory book = new ElectionHistory();
        book.learnNames(moments.stream().filter(moment -> moment.status() != null).map(moment -> NodeReport.heard(moment.status(), moment.atMs(), NodePower.ON)).toList(), Market.NONE);
        book.addPastEvents(moments.stream().map(Moment::event).filter(Objects::nonNull).toList(), 0);
        return book.until(Long.MAX_VALUE);
    }

    /**
     * Opens what the Timeline screen has exported.
     *
     * @throws UncheckedIOException with a sentence that names the file or the line, and what is wrong with it
     */
    public static ReplayFeed open(Path file, AppClock clock) {
        try {
            return new ReplayFeed(TraceFile.read(file), String.valueOf(file.getFileName()), clock::elapsedNs);
        } catch (FileSystemException e) {
            throw new UncheckedIOException("the recording " + file + " cannot be read (" + FileTrouble.reason(e) + ")", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /**
     * Plays what this program has just written, not a file.
     *
     * @param name where others have the file's
     */
    public static ReplayFeed of(String name, List<String> lines, AppClock clock) {
        try {
            return new ReplayFeed(TraceFile.of(lines), name, clock::elapsedNs);
        } catch (MalformedException e) {
            throw new IllegalArgumentException(name, e);
        }
    }

    @Override
    public FeedMode mode() {
        return FeedMode.REPLAY;
    }

    @Override
    public String cluster() {
        return recording.cluster();
    }

    @Override
    public String place() {
        return file;
    }

    @Override
    public synchronized FeedFrame take() {
        long now = nanos.getAsLong();
        if (playing && now - heldUntilNs >= 0) {
            positionMs = Math.min(endMs(), positionMs + (now - lastNs) / (double) NS_PER_MS * factor);
            playing = positionMs < endMs();
        }
        lastNs = now;
        while (next < recording.moments().size() && recording.moments().get(next).atMs() <= positionMs) {
            tell(recording.moments().get(next++), true);
        }
        return buffer.take((long) positionMs);
    }

    private void tell(Moment moment, boolean withEvents) {
        if (moment.event() != null && !withEvents) {
            return;
        }
        if (moment.status() != null) {
            buffer.status(moment.status(), moment.atMs());
        } else if (moment.cause() == DownCause.POWER_OFF) {
            buffer.poweredOff(moment.lost(), moment.atMs());
        } else if (moment.lost() != null) {
            recording.moments().subList(0, next).stream().filter(m -> m.status() != null && m.status().uid().equals(moment.lost())).reduce((first, second) -> second)
                .ifPresent(last -> buffer.lost(moment.lost(), last.status().incarnation(), moment.cause(), moment.atMs()));
        } else if (moment.atMs() < positionMs - UNDER_WAY_MS) {
            buffer.passed(moment.event());
        } else {
            buffer.events(List.of(moment.event()), 0);
        }
    }

    // ---------------------------------------------------------------- controls

    @Override
    public long beginMs() {
        return recording.moments().get(0).atMs();
    }

    @Override
    public long endMs() {
        return recording.moments().get(recording.moments().size() - 1).atMs();
    }

    @Override
    public List<Election> elections() {
        return elections;
    }

    @Override
    public List<String> seats() {
        return seats;
    }

    @Override
    public synchronized long positionMs() {
        return (long) positionMs;
    }

    @Override
    public synchronized boolean playing() {
        return playing;
    }

    @Override
    public synchronized void play(boolean on) {
        lastNs = nanos.getAsLong();
        if (on && positionMs >= endMs()) {
            seek(beginMs());
        }
        playing = on;
    }

    @Override
    public synchronized void speed(double newFactor) {
        factor = newFactor;
    }

    @Override
    public synchronized void seek(long atMs) {
        long to = Math.max(beginMs(), Math.min(endMs(), atMs));
        boolean back = to < positionMs;
        positionMs = to;
        lastNs = nanos.getAsLong();
        heldUntilNs = lastNs;
        wanted = null;
        if (back) {
            int until = 0;
            while (until < recording.moments().size() && recording.moments().get(until).atMs() <= to) {
                until++;
            }
            buffer.reset();
            for (next = 0; next < until;) {
                Moment moment = recording.moments().get(next++);
                tell(moment, next > until - EVENTS_AGAIN);
            }
        }
    }

    @Override
    public synchronized void show(Election election) {
        seek(election.fromMs());
        play(true);
        wanted = election;
    }

    @Override
    public synchronized Optional<Election> wanted() {
        return Optional.ofNullable(wanted);
    }

    @Override
    public synchronized void hold() {
        heldUntilNs = nanos.getAsLong() + HOLD_MS * NS_PER_MS;
    }

    @Override
    public synchronized void step(boolean forward) {
        playing = false;
        List<Moment> all = recording.moments();
        if (forward) {
            for (int i = next; i < all.size(); i++) {
                if (all.get(i).event() != null) {
                    seek(all.get(i).atMs());
                    return;
                }
            }
            seek(endMs());
        } else {
            for (int i = Math.min(next, all.size()) - 1; i >= 0; i--) {
                if (all.get(i).event() != null && all.get(i).atMs() < (long) positionMs) {
                    seek(all.get(i).atMs());
                    return;
                }
            }
            seek(beginMs());
        }
    }
}
