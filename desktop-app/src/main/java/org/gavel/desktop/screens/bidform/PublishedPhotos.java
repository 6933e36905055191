package org.gavel.desktop.screens.bidform;

import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javafx.scene.image.Image;
import org.gavel.desktop.model.event.SaleSummary;
import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.desktop.ui.Desk;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.pictures.PictureClient;
import org.gavel.node.pictures.PictureSize;
import org.gavel.protocol.client.LotInfo;

/** Gives the photos that an organiser has published, and downloads them from the web nodes when they are shown. */
public final class PublishedPhotos {
    /** The ring names a picture before it is uploaded, so the first attempts may find nothing. */
    private static final int ATTEMPTS = 5;

    private static final long RETRY_MS = 2_000;
    private static final int THREADS = 2;
    private static final long IDLE_S = 10;
    /** This is more than a large screen shows. While the user scrolls faster, the oldest requests are dropped. */
    private static final int WAITING_MAX = 200;

    private final Desk desk;
    private final ThreadPoolExecutor downloads;

    private record Published(PublishedPhotos source, String id) implements Photo {
        @Override
        public CompletableFuture<Image> load(PictureSize size) {
            return source.download(id, size, source.downloads, ATTEMPTS);
        }
    }

    public PublishedPhotos(Desk desk) {
        this.desk = desk;
        downloads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                IDLE_S,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(WAITING_MAX),
                desk.background().named("photo-download"),
                new ThreadPoolExecutor.DiscardOldestPolicy());
        downloads.allowCoreThreadTimeOut(true);
    }

    /** Returns a lot's photo, or {@link Photo#NONE} if it has none or no node serves it. */
    public Photo of(String saleId, String lot) {
        PhoneStatus phones = desk.phones().get();
        String id = phones.directory().pictures(saleId).get(lot);
        return id == null || phones.links().isEmpty() ? Photo.NONE : new Published(this, id);
    }

    /** Returns the photos for a sale's {@link Thumbnails}. */
    public List<Photo> firstOf(SaleSummary sale) {
        return sale.lots().stream()
                .map(LotInfo::lot)
                .filter(desk.phones().get().directory().pictures(sale.id())::containsKey)
                .limit(Thumbnails.COUNT)
                .map(lot -> of(sale.id(), lot))
                .toList();
    }

    /** Returns the photo of an item, which counts as a sale with one lot. */
    public Photo ofItem(String itemId) {
        return of(itemId, "1");
    }

    private CompletableFuture<Image> download(String id, PictureSize size, Executor when, int attempts) {
        PhoneStatus phones = desk.phones().get();
        List<String> servers = Stream.concat(
                        phones.links().map(WebLinks::url).stream(), phones.directory().urls().stream())
                .distinct()
                .toList();
        return CompletableFuture.supplyAsync(
                        () -> new PictureClient()
                                .download(servers, id)
                                .map(picture -> new Image(new ByteArrayInputStream(picture.jpeg(size))))
                                .orElse(null),
                        when)
                .thenComposeAsync(
                        image -> image != null || attempts == 1
                                ? CompletableFuture.completedFuture(image)
                                : download(id, size, later(), attempts - 1),
                        desk.ui());
    }

    private Executor later() {
        return CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS, downloads);
    }
}
