package org.gavel.node.client.event;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.WebDirectory;

/** Gives a leaving computer's photos to one that stays. They are in no log, and may not have been fetched yet. */
public final class PhotoHandover {
    /** The photos on this computer's disk, which can be read while its node is stopped. No call blocks. */
    public interface Disk {
        /** Returns the IDs of the intact photos. It fails if the disk cannot be read. */
        CompletableFuture<Set<String>> pictureIds();

        /** Sends a photo to a page server. It fails unless that server has stored it. */
        CompletableFuture<Void> upload(String id, String url);
    }

    private final PageServers pages;
    private final Disk disk;

    public PhotoHandover(PageServers pages, Disk disk) {
        this.pages = pages;
        this.disk = disk;
    }

    /** Returns true once the computers that stay have every photo in use that this one has. It never fails. */
    CompletableFuture<Boolean> run(WebDirectory directory, Uid own) {
        if (directory.pictureIds().isEmpty()) {
            return completedFuture(true);
        }
        return disk.pictureIds()
                .thenCompose(stored ->
                        pages.storedPictures(directory).thenCompose(answers -> push(directory, own, stored, answers)))
                .exceptionally(failure -> false);
    }

    private CompletableFuture<Boolean> push(
            WebDirectory directory, Uid own, Set<String> stored, Map<String, Set<String>> answers) {
        List<String> targets = directory.event().computers().stream()
                .filter(one -> !one.leaving() && !one.id().equals(own))
                .flatMap(one -> PhotoCopies.answeringUrl(directory, one, answers).stream())
                .toList();
        Set<String> missing = new TreeSet<>(stored);
        missing.retainAll(directory.pictureIds());
        targets.forEach(url -> missing.removeAll(answers.get(url)));
        CompletableFuture<Void> attempts = completedFuture(null);
        for (String url : targets) {
            attempts = attempts.thenCompose(nothing -> pushTo(url, missing));
        }
        return attempts.thenApply(nothing -> missing.isEmpty());
    }

    /** Removes each photo that the server takes from the set. After a failure, the rest is left to the next server. */
    private CompletableFuture<Void> pushTo(String url, Set<String> missing) {
        CompletableFuture<Void> uploads = completedFuture(null);
        for (String id : List.copyOf(missing)) {
            uploads = uploads.thenCompose(nothing -> disk.upload(id, url)).thenRun(() -> missing.remove(id));
        }
        return uploads.exceptionally(failure -> null);
    }
}
