package org.gavel.node.web.pictures;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.gavel.node.pictures.StoredPicture;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.web.WebDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a store equal to the pictures that the ring names. Its calls block. */
final class PictureSync {
    /** The time between two passes while the ring's pictures and web nodes stay the same. */
    static final long PASS_INTERVAL_MS = 15_000;
    /** An unused picture is kept this long, because a replica may lag and an organiser may undo a change. */
    static final long UNUSED_KEPT_MS = 5 * 60_000;
    /** A server that failed is not asked for this long, so that a silent one does not delay every picture. */
    static final long FAILED_SERVER_AVOIDED_MS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(PictureSync.class);

    /** Downloads a picture from one other web node. */
    interface Source {
        Optional<StoredPicture> download(String server, String id) throws IOException;
    }

    private final PictureStore store;
    private final Source source;
    private final Supplier<WebDirectory> directory;
    private final Supplier<String> ownUrl;
    private final LongSupplier nowMs;
    private final Map<String, Long> failedAtMs = new ConcurrentHashMap<>();
    private final Map<String, Long> unusedSinceMs = new HashMap<>();
    private Set<String> passedIds;
    private List<String> passedUrls;
    private long passedAtMs;

    PictureSync(
            PictureStore store,
            Source source,
            Supplier<WebDirectory> directory,
            Supplier<String> ownUrl,
            LongSupplier nowMs) {
        this.store = store;
        this.source = source;
        this.directory = directory;
        this.ownUrl = ownUrl;
        this.nowMs = nowMs;
    }

    /** Removes unused pictures and fetches missing ones, if a pass is due. Only one thread may call this. */
    void tick() throws IOException {
        WebDirectory current = directory.get();
        if (current.position().equals(DirectoryPage.Position.START) || !isDue(current)) {
            return; // A directory that was never read names no picture, and must not empty the store.
        }
        passedIds = current.pictureIds();
        passedUrls = current.urls();
        passedAtMs = nowMs.getAsLong();
        failedAtMs.keySet().retainAll(passedUrls);
        removeUnused(passedIds);
        for (String id : passedIds) {
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            fetch(id);
        }
    }

    /** Returns the time until a pass is due although nothing has changed. */
    long untilNextPassMs() {
        return passedIds == null ? PASS_INTERVAL_MS : passedAtMs + PASS_INTERVAL_MS - nowMs.getAsLong();
    }

    private boolean isDue(WebDirectory current) {
        return !current.pictureIds().equals(passedIds)
                || !current.urls().equals(passedUrls)
                || nowMs.getAsLong() - passedAtMs >= PASS_INTERVAL_MS;
    }

    private void removeUnused(Set<String> used) throws IOException {
        Set<String> unused = store.ids();
        unused.removeAll(used);
        unusedSinceMs.keySet().retainAll(unused);
        for (String id : unused) {
            if (passedAtMs - unusedSinceMs.computeIfAbsent(id, first -> passedAtMs) >= UNUSED_KEPT_MS) {
                store.remove(id);
            }
        }
    }

    /**
     * Copies a missing picture from the first other web node that has it. Any thread may call this.
     *
     * @throws IOException if the picture cannot be stored
     */
    void fetch(String id) throws IOException {
        for (String server : directory.get().urls()) {
            if (store.has(id)) {
                return;
            }
            Optional<StoredPicture> picture = isWorthAsking(server) ? download(server, id) : Optional.empty();
            if (picture.isPresent()) {
                store.put(picture.get());
            }
        }
    }

    private boolean isWorthAsking(String server) {
        Long failedMs = failedAtMs.get(server);
        return !server.equals(ownUrl.get())
                && (failedMs == null || nowMs.getAsLong() - failedMs >= FAILED_SERVER_AVOIDED_MS);
    }

    private Optional<StoredPicture> download(String server, String id) {
        try {
            return source.download(server, id);
        } catch (IOException e) {
            LOG.debug("cannot fetch picture {} from {}", id, server, e);
            failedAtMs.put(server, nowMs.getAsLong());
            return Optional.empty();
        }
    }
}
