package org.gavel.desktop.feed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.WrappedHouse;
import org.gavel.node.verification.linearizability.HistoryFile;
import org.gavel.node.verification.linearizability.HistoryRecorder;
import org.gavel.node.verification.linearizability.RecordedHouse;
import org.gavel.protocol.identity.Uid;

/** The file of {@code --history}, to which the app's clients of real clusters append their operations. */
public final class AppHistory {
    public static final AppHistory NONE = new AppHistory(null);

    /** Null if nothing is recorded. */
    private final HistoryRecorder recorder;

    private AppHistory(HistoryRecorder recorder) {
        this.recorder = recorder;
    }

    /**
     * Opens the file.
     *
     * @throws UncheckedIOException with a message for the user, if the file cannot be written
     */
    public static AppHistory appendTo(Path file) {
        try {
            return new AppHistory(HistoryFile.append(file, "app"));
        } catch (IOException e) {
            throw new UncheckedIOException("--history: " + e.getMessage() + "; choose another file", e);
        }
    }

    AuctionHouse record(AuctionHouse client, Uid bidder) {
        return recorder == null ? client : new RecordedHouse(watchingOnceOpen(client), bidder, recorder, () -> {});
    }

    /**
     * Begins to watch an auction only when it has opened. The recorder takes the terms from the first snapshot, and
     * that of a pending auction has none.
     */
    private static AuctionHouse watchingOnceOpen(AuctionHouse house) {
        // A request for the sale waits for the opening. A single auction then refuses it, which does not matter.
        return new WrappedHouse(house).on(HouseCall.Watch.class, watch -> house.sale(watch.auctionId())
                .exceptionally(refusal -> null)
                .thenCompose(sale -> house.call(watch)));
    }

    /** Closes the file, and returns a warning if a line could not be written. */
    public Optional<String> close() {
        try {
            if (recorder != null) {
                HistoryFile.close(recorder);
            }
            return Optional.empty();
        } catch (UncheckedIOException e) {
            return Optional.of("--history: " + e.getMessage());
        }
    }
}
