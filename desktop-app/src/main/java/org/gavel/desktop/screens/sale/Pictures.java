package org.gavel.desktop.screens.sale;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import javafx.scene.image.Image;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.node.pictures.PictureFolder;
import org.gavel.node.pictures.PictureSize;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;

/**
 * Finds the pictures of lots. A published picture comes first, so that the projector shows what the phones show, and
 * otherwise one from a folder on this computer is used.
 */
public final class Pictures {
    /** Large images take about 5 MB each. Only the projector's lot needs one. */
    private static final int CACHED_MAX = 4;

    private final BiFunction<String, String, Photo> published;
    private final Map<Photo, CompletableFuture<Image>> cache = new LinkedHashMap<>(CACHED_MAX, 1, true);
    private Optional<PictureFolder> folder = Optional.empty();
    /** The state of the sale for which {@link #files} was worked out, or null. */
    private SaleInfo matchedSale;

    private Map<String, Path> files = Map.of();

    /** @param published gives the published photo of a sale's lot */
    public Pictures(BiFunction<String, String, Photo> published) {
        this.published = published;
    }

    /**
     * Switches to the pictures in this folder.
     *
     * @param background the executor that reads the folder
     * @param ui the executor that completes the result
     */
    public CompletableFuture<PictureFolder> from(Path path, Executor background, Executor ui) {
        return CompletableFuture.supplyAsync(() -> read(path), background)
                .thenApplyAsync(
                        found -> {
                            folder = Optional.of(found);
                            matchedSale = null;
                            cache.clear();
                            return found;
                        },
                        ui);
    }

    private static PictureFolder read(Path path) {
        try {
            return PictureFolder.read(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Photo photo(SaleInfo sale, LotInfo lot) {
        Photo shared = published.apply(sale.saleId(), lot.lot());
        if (shared != Photo.NONE || folder.isEmpty()) {
            return shared;
        }
        if (sale != matchedSale) {
            files = folder.get().filesOf(sale.lots());
            matchedSale = sale;
        }
        return files.containsKey(lot.lot()) ? new Photo.Local(files.get(lot.lot())) : Photo.NONE;
    }

    /** Returns the lot's large image, or null if there is none or it has not arrived yet. */
    public Image of(SaleInfo sale, LotInfo lot) {
        Photo photo = photo(sale, lot);
        CompletableFuture<Image> loading = cache.computeIfAbsent(photo, any -> photo.load(PictureSize.LARGE));
        Image image = loading.getNow(null);
        if (image == null && loading.isDone()) {
            cache.remove(photo); // The next call tries again.
        } else if (cache.size() > CACHED_MAX) {
            cache.remove(cache.keySet().iterator().next());
        }
        return image == null || image.isError() ? null : image;
    }
}
