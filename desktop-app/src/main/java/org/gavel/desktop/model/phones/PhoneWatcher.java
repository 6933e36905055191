package org.gavel.desktop.model.phones;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.model.phones.PhoneStatus.State;
import org.gavel.node.client.web.WebLinks;
import org.gavel.protocol.web.WebDirectory;

/**
 * Follows the web directory of one feed and probes its addresses. The probes do not depend on the cluster's answers, so
 * a dead address is dropped even while the ring has no quorum. It is confined to one thread and never blocks.
 */
public final class PhoneWatcher {
    static final long DIRECTORY_MS = 1_000;
    /** A QR code leads to a node that has crashed for at most this long. */
    static final long PROBE_MS = 2_000;

    private final ClusterFeed feed;
    private final Function<WebDirectory, CompletableFuture<Optional<WebLinks>>> probe;
    private final Executor ui;
    private WebDirectory directory;
    private Optional<WebLinks> links = Optional.empty();
    /** The addresses of the last probe that has ended. */
    private List<String> probed = List.of();

    private boolean reading;
    private boolean probing;
    private long readMs = -DIRECTORY_MS;
    private long probedMs;

    /** @param probe finds the first address that answers, without blocking and without failing */
    public PhoneWatcher(
            ClusterFeed feed, Function<WebDirectory, CompletableFuture<Optional<WebLinks>>> probe, Executor ui) {
        this.feed = feed;
        this.probe = probe;
        this.ui = ui;
    }

    public boolean watches(ClusterFeed other) {
        return other == feed;
    }

    /** Starts the requests that are due, and returns what is known. */
    public PhoneStatus update(boolean nodesKnown, long nowMs) {
        if (feed.mode() != FeedMode.LIVE) {
            return PhoneStatus.without(feed.mode() == FeedMode.SIMULATION ? State.SIMULATION : State.REPLAY);
        }
        // The distance is used because the feed's clock is the wall clock, which can be set back.
        if (nodesKnown && !reading && Math.abs(nowMs - readMs) >= DIRECTORY_MS) {
            read(nowMs);
        }
        if (directory == null) {
            return PhoneStatus.SEARCHING;
        }
        if (!probing && (Math.abs(nowMs - probedMs) >= PROBE_MS || !probed.equals(directory.urls()))) {
            probe(nowMs);
        }
        return new PhoneStatus(state(), links, directory);
    }

    private State state() {
        if (links.isPresent()) {
            return State.SERVED;
        }
        if (directory.urls().isEmpty()) {
            return State.NO_WEB_NODE;
        }
        return probed.isEmpty() ? State.SEARCHING : State.NO_ANSWER;
    }

    private void read(long nowMs) {
        reading = true;
        readMs = nowMs;
        feed.house()
                .webDirectory()
                .whenCompleteAsync(
                        (read, failure) -> {
                            reading = false;
                            directory = failure == null ? read : directory;
                        },
                        ui);
    }

    private void probe(long nowMs) {
        probing = true;
        probedMs = nowMs;
        List<String> urls = directory.urls();
        probe.apply(directory)
                .thenAcceptAsync(
                        found -> {
                            probing = false;
                            probed = urls;
                            links = found;
                        },
                        ui);
    }
}
