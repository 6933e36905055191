package org.gavel.node.web.pictures;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.pictures.PictureClient;
import org.gavel.node.pictures.PictureSize;
import org.gavel.node.pictures.StoredPicture;
import org.gavel.node.system.SystemText;
import org.gavel.node.web.http.Call;
import org.gavel.node.web.http.HttpRoute;
import org.gavel.node.web.http.Problem;
import org.gavel.node.web.http.Reply;
import org.gavel.protocol.web.WebDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves and accepts pictures over HTTP, and runs the threads that fetch missing ones. */
public final class WebPictures implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WebPictures.class);
    private static final String PATH = "/api/v1/pictures/{id}";

    /** The first pass after a change waits this long, so that a burst of changes shares it. */
    private static final long SETTLE_MS = 500;
    /** One thread makes the passes, and two fetch what phones are waiting for. */
    private static final int THREADS = 3;
    /** A browser has six connections to a host and needs one for bids, so a picture must not hold one for long. */
    private static final long FETCH_WAIT_MS = 2_000;
    /** This allows for a change of the manager. */
    private static final long MANAGER_WAIT_MS = 5_000;

    private final PictureStore store;
    private final PictureSync sync;
    private final AuctionHouse house;
    private final Supplier<WebDirectory> directory;
    private final Semaphore changes = new Semaphore(0);
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS, WebPictures::thread);
    /** Requests for the same picture share one fetch, so this has at most one entry for each ID in the ring. */
    private final Map<String, CompletableFuture<Void>> fetches = new ConcurrentHashMap<>();

    private final AtomicBoolean warned = new AtomicBoolean();

    private interface DiskWork {
        void run() throws IOException;
    }

    /** Creates the routes alone. Nothing is fetched until a phone asks for it. */
    WebPictures(PictureStore store, AuctionHouse house, Supplier<WebDirectory> directory, Supplier<String> ownUrl) {
        this.store = store;
        this.house = house;
        this.directory = directory;
        sync = new PictureSync(
                store,
                new PictureClient()::download,
                directory,
                ownUrl,
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    /**
     * Starts keeping the ring's pictures.
     *
     * @param dataFolder the node's data folder, or null to use a temporary folder
     * @param directory supplies the latest directory without blocking
     */
    public static WebPictures open(
            Path dataFolder, AuctionHouse house, Supplier<WebDirectory> directory, Supplier<String> ownUrl) {
        PictureStore store = dataFolder == null
                ? PictureStore.temporary(SystemText.path(System.getProperty("java.io.tmpdir")))
                : PictureStore.inDataFolder(dataFolder);
        WebPictures pictures = new WebPictures(store, house, directory, ownUrl);
        pictures.threads.execute(() -> pictures.attempt(store::repair));
        pictures.threads.execute(pictures::keepInSync);
        return pictures;
    }

    /** Brings the next pass forward. It returns at once. */
    public void onDirectoryChanged() {
        changes.release();
    }

    private void keepInSync() {
        try {
            while (!threads.isShutdown()) {
                Thread.sleep(SETTLE_MS);
                changes.drainPermits();
                attempt(sync::tick);
                changes.tryAcquire(sync.untilNextPassMs(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public List<HttpRoute> routes() {
        return List.of(route(PictureSize.SMALL), route(PictureSize.LARGE), new HttpRoute("PUT", PATH, this::put));
    }

    /** Returns the IDs of the pictures that this node can serve without asking another. */
    public Set<String> storedIds() {
        try {
            return store.completeIds();
        } catch (IOException e) {
            warn(e);
            return Set.of();
        }
    }

    private HttpRoute route(PictureSize size) {
        return new HttpRoute("GET", PATH + "/" + size.word(), call -> get(call, size));
    }

    private CompletableFuture<Reply> get(Call call, PictureSize size) {
        String id = id(call);
        String cacheControl = call.header("Cache-Control");
        boolean mayFetch = cacheControl == null || !cacheControl.contains(PictureClient.ONLY_IF_CACHED);
        if (mayFetch && !store.has(id) && directory.get().pictureIds().contains(id)) {
            return fetch(id).thenApplyAsync(nothing -> stored(id, size), call.threads());
        }
        return CompletableFuture.completedFuture(stored(id, size));
    }

    private CompletableFuture<Void> fetch(String id) {
        CompletableFuture<Void> fetch = fetches.computeIfAbsent(
                id, missing -> CompletableFuture.runAsync(() -> attempt(() -> sync.fetch(id)), threads));
        return fetch.whenComplete((nothing, failure) -> fetches.remove(id, fetch))
                .copy()
                .completeOnTimeout(null, FETCH_WAIT_MS, TimeUnit.MILLISECONDS);
    }

    private Reply stored(String id, PictureSize size) {
        if (!store.has(id)) {
            throw noSuchPicture("This node does not have the picture. If a lot names it, try again in a moment.");
        }
        return Reply.file("image/jpeg", store.file(id, size)).immutable();
    }

    /** The body is read only for a picture that is wanted, so that strangers cannot occupy the upload buffers. */
    private CompletableFuture<Reply> put(Call call) {
        String length = call.header("Content-Length");
        if (length != null && Long.parseLong(length) > StoredPicture.BYTES_MAX) {
            throw new Problem(413, "too-large", "The picture is too large. Give it with 'gavel-node pictures'.");
        }
        String id = id(call);
        if (store.has(id)) {
            return CompletableFuture.completedFuture(Reply.empty(204));
        }
        return requireNamed(id)
                .thenComposeAsync(nothing -> call.body(StoredPicture.BYTES_MAX), call.threads())
                .thenApplyAsync(body -> save(id, body), call.threads());
    }

    /** An upload follows its record within milliseconds, so the polled directory usually lacks the ID. */
    private CompletableFuture<Void> requireNamed(String id) {
        if (directory.get().pictureIds().contains(id)) {
            return CompletableFuture.completedFuture(null);
        }
        return house.currentWebDirectory()
                .copy()
                .orTimeout(MANAGER_WAIT_MS, TimeUnit.MILLISECONDS)
                .handle((current, failure) -> {
                    if (failure != null) {
                        throw new Problem(503, "no-answer", "The cluster did not answer. Try again.").retryAfter(1);
                    }
                    if (!current.pictureIds().contains(id)) {
                        throw noSuchPicture("No lot has this picture. Give pictures with 'gavel-node pictures'.");
                    }
                    return null;
                });
    }

    private Reply save(String id, byte[] body) {
        StoredPicture picture = StoredPicture.verify(id, body)
                .orElseThrow(() ->
                        new Problem(422, "picture-mismatch", "The content does not match the ID. Upload it again."));
        try {
            store.put(picture);
        } catch (IOException e) {
            warn(e);
            throw new Problem(507, "cannot-store", "This node cannot store the picture. Check its disk.");
        }
        return Reply.empty(201);
    }

    private static String id(Call call) {
        String id = call.param("id");
        if (!StoredPicture.isId(id)) {
            throw noSuchPicture("This is not the ID of a picture. Use the field 'picture' of a lot.");
        }
        return id;
    }

    private static Problem noSuchPicture(String detail) {
        return new Problem(404, "no-such-picture", detail);
    }

    private void attempt(DiskWork work) {
        try {
            work.run();
        } catch (IOException e) {
            warn(e);
        } catch (RuntimeException e) {
            LOG.error("keeping the pictures failed unexpectedly", e); // The next pass must still run.
        }
    }

    /** Warns once, because a full disk fails again in every pass. Bidding works without pictures. */
    private void warn(IOException e) {
        if (!threads.isShutdown() && warned.compareAndSet(false, true)) {
            LOG.warn(
                    "this node cannot store pictures ({}), so its page may lack some; check its disk and data folder",
                    FileTrouble.reason(e));
        }
    }

    private static Thread thread(Runnable work) {
        Thread thread = new Thread(work, "gavel-pictures");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        try {
            store.close();
        } catch (IOException e) {
            LOG.warn("the temporary folder of the pictures cannot be removed ({})", FileTrouble.reason(e));
        }
    }
}
