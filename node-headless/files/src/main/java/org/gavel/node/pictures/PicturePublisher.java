package org.gavel.node.pictures;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.protocol.client.RefusedException;

/**
 * Gives pictures to the lots of a sale, to a single auction or to an item: it scales the files, records their IDs in
 * the ring and uploads them. Calls block until they are done or the thread is interrupted, and repeating one is safe.
 * They fail with a {@link org.gavel.protocol.client.ClientException}.
 */
public final class PicturePublisher {
    /** This many scaled pictures are held in memory, and share one entry of the ring's log. */
    private static final int BATCH_FILES = 16;
    /** Scaling one picture needs up to half of this, and the rest of the program needs room too. */
    private static final long HEAP_BYTES_PER_THREAD = 200L << 20;
    /** More threads would not be faster than the Wi-Fi. */
    private static final int THREADS_MAX = 4;

    /** Is called on the publishing thread, before the first file and after each. */
    public interface Progress {
        void onProgress(int doneFiles, int totalFiles);
    }

    /** The result of scaling a file, which has either a picture or a problem. */
    private record Scaled(Path file, StoredPicture picture, String problem) {
        static Scaled of(Path file) {
            try {
                return new Scaled(file, PictureScaler.scale(file), null);
            } catch (PictureException e) {
                return new Scaled(file, null, PictureFolder.nameOf(file) + ": " + e.getMessage());
            }
        }
    }

    private final AuctionHouse house;

    public PicturePublisher(AuctionHouse house) {
        this.house = house;
    }

    /** Gives each lot its picture from a folder. A lot without a usable file keeps the picture that it has. */
    public PictureReport publishFolder(String id, PictureFolder folder, Progress progress) throws InterruptedException {
        PictureTarget target = PictureTarget.find(house, id);
        return publish(target, PictureMatches.of(folder, target), progress);
    }

    /** Gives one lot a picture. The lot is null for a single auction or an item. */
    public PictureReport publishFile(String id, String lot, Path file) throws InterruptedException {
        PictureTarget target = PictureTarget.find(house, id);
        PictureMatches match = new PictureMatches(Map.of(file, List.of(target.number(lot))), List.of());
        return publish(target, match, (done, total) -> {});
    }

    /** Removes the picture of one lot, or all pictures if the lot is null. */
    public PictureReport remove(String id, String lot) throws InterruptedException {
        PictureTarget target = PictureTarget.find(house, id);
        String only = lot == null ? null : target.number(lot);
        Map<String, String> before = recorded(target);
        Map<String, String> changes = new LinkedHashMap<>();
        before.keySet().stream()
                .filter(number -> only == null || number.equals(only))
                .forEach(number -> changes.put(number, ""));
        record(target, before, changes);
        return PictureReport.of(target, before, changes, 0, List.of());
    }

    /** Tells which lots have a picture, and changes nothing. */
    public PictureReport describe(String id) throws InterruptedException {
        PictureTarget target = PictureTarget.find(house, id);
        return PictureReport.of(target, recorded(target), Map.of(), 0, List.of());
    }

    /**
     * Returns the web nodes that answer.
     *
     * @throws RefusedException if there is none
     */
    public List<String> requireWebNodes() throws InterruptedException {
        List<String> known = Waiting.on(house.currentWebDirectory()).urls();
        if (known.isEmpty()) {
            throw new RefusedException(
                    "pictures are kept by web nodes, and none is running; start a node with --web 8080 first");
        }
        List<String> living = Waiting.on(WebAddresses.living(known, WebAddresses.TIMEOUT_MS));
        if (living.isEmpty()) {
            throw new RefusedException("pictures are kept by web nodes, and none answers (" + String.join(", ", known)
                    + "); check that they are running and that no firewall blocks their ports");
        }
        return living;
    }

    private PictureReport publish(PictureTarget target, PictureMatches matches, Progress progress)
            throws InterruptedException {
        PictureUploads uploads = new PictureUploads(requireWebNodes());
        Map<String, String> before = recorded(target);
        Map<String, String> changes = new LinkedHashMap<>();
        List<String> problems = new ArrayList<>();
        List<Path> files = List.copyOf(matches.lotsByFile().keySet());
        ExecutorService threads = Executors.newFixedThreadPool(threadCount(), PicturePublisher::thread);
        try {
            progress.onProgress(0, files.size());
            for (int from = 0; from < files.size(); from += BATCH_FILES) {
                List<StoredPicture> pictures = new ArrayList<>();
                Map<String, String> ids = new LinkedHashMap<>();
                int done = from;
                for (CompletableFuture<Scaled> next : scaleBatch(files, from, threads)) {
                    Scaled scaled = Waiting.on(next);
                    if (scaled.picture == null) {
                        problems.add(scaled.problem);
                    } else {
                        pictures.add(scaled.picture);
                        matches.lotsByFile().get(scaled.file).forEach(lot -> ids.put(lot, scaled.picture.id()));
                    }
                    progress.onProgress(++done, files.size());
                }
                record(target, before, ids); // A web node accepts only what the ring names.
                pictures.forEach(uploads::send);
                changes.putAll(ids);
            }
        } finally {
            threads.shutdownNow();
        }
        problems.addAll(matches.problems());
        problems.addAll(uploads.problems());
        return PictureReport.of(target, before, changes, uploads.count(), problems);
    }

    private static List<CompletableFuture<Scaled>> scaleBatch(List<Path> files, int from, ExecutorService threads) {
        return files.subList(from, Math.min(files.size(), from + BATCH_FILES)).stream()
                .map(file -> CompletableFuture.supplyAsync(() -> Scaled.of(file), threads))
                .toList();
    }

    private Map<String, String> recorded(PictureTarget target) throws InterruptedException {
        return Waiting.on(house.currentWebDirectory()).pictures(target.subject());
    }

    private void record(PictureTarget target, Map<String, String> before, Map<String, String> ids)
            throws InterruptedException {
        Map<String, String> different = new LinkedHashMap<>(ids);
        different.entrySet().removeAll(before.entrySet());
        if (!different.isEmpty()) {
            Waiting.on(house.setPictures(target.subject(), different));
        }
    }

    private static int threadCount() {
        Runtime runtime = Runtime.getRuntime();
        long fitting = Math.min(runtime.maxMemory() / HEAP_BYTES_PER_THREAD, runtime.availableProcessors());
        return (int) Math.max(1, Math.min(THREADS_MAX, fitting));
    }

    private static Thread thread(Runnable work) {
        Thread thread = new Thread(work, "gavel-scaler");
        thread.setDaemon(true);
        return thread;
    }
}
