package org.gavel.node.server.state.event;

import com.google.gson.JsonArray;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.web.LotPicture;
import org.gavel.protocol.web.WebLimits;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Holds the picture ID of each lot. A removed picture stays as an entry, by which clients learn of the removal. */
final class PictureRegister {
    private record Key(String subject, String lot) {
        static Key of(LotPicture picture) {
            return new Key(picture.subject(), picture.lot());
        }
    }

    private final LongSupplier nextVersion;
    private final Map<Key, Versioned<LotPicture>> pictures = new LinkedHashMap<>();

    PictureRegister(LongSupplier nextVersion) {
        this.nextVersion = nextVersion;
    }

    boolean isEmpty() {
        return pictures.isEmpty();
    }

    Stream<Versioned<LotPicture>> changedAfter(long version) {
        return pictures.values().stream().filter(entry -> entry.version() > version);
    }

    /** Sets all of the pictures, or returns the reason why none is set. */
    Optional<String> set(List<LotPicture> wanted) {
        Map<Key, LotPicture> changed = new LinkedHashMap<>();
        wanted.forEach(picture -> changed.put(Key.of(picture), picture));
        changed.values().removeIf(picture -> picture.id().equals(idOf(Key.of(picture))));
        long added = changed.keySet().stream()
                .filter(key -> !pictures.containsKey(key))
                .count();
        if (pictures.size() + added > WebLimits.PICTURES_MAX) {
            return Optional.of("at most " + WebLimits.PICTURES_MAX
                    + " lots and items can have had a picture; start a new cluster for the event");
        }
        Optional<String> refusal = overfullSale(changed)
                .map(sale -> sale + " would have more than " + WebLimits.PICTURES_PER_SALE_MAX
                        + " pictures; remove those of lots that it does not have");
        if (refusal.isEmpty()) {
            changed.forEach((key, picture) -> pictures.put(key, new Versioned<>(picture, nextVersion.getAsLong())));
        }
        return refusal;
    }

    private String idOf(Key key) {
        return pictures.containsKey(key) ? pictures.get(key).value().id() : "";
    }

    private Optional<String> overfullSale(Map<Key, LotPicture> changed) {
        Stream<LotPicture> kept =
                pictures.values().stream().map(Versioned::value).filter(old -> !changed.containsKey(Key.of(old)));
        Map<String, Long> counts = Stream.concat(kept, changed.values().stream())
                .filter(picture -> !picture.isRemoved())
                .collect(Collectors.groupingBy(LotPicture::subject, Collectors.counting()));
        return changed.keySet().stream()
                .map(Key::subject)
                .filter(subject -> counts.getOrDefault(subject, 0L) > WebLimits.PICTURES_PER_SALE_MAX)
                .findFirst();
    }

    JsonArray toJson() {
        return Json.array(pictures.values(), entry -> Json.add(entry.value().toJson(), "version", entry.version()));
    }

    /** Adds the pictures that {@link #toJson} wrote. */
    void restore(List<JsonFields> entries) throws MalformedException {
        for (JsonFields entry : entries) {
            LotPicture picture = LotPicture.fromJson(entry);
            pictures.put(Key.of(picture), new Versioned<>(picture, entry.number("version")));
        }
    }
}
