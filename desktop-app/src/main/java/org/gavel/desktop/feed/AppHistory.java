package org.gavel.desktop.feed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.cli.command.HistoryFile;
import org.gavel.node.cli.output.CliException;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.verification.linearizability.HistoryRecorder;
import org.gavel.node.verification.linearizability.RecordedHouse;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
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
        } catch (CliException e) {
            throw new UncheckedIOException(
                    "--history: " + e.getMessage() + "; choose another file", new IOException(e));
        }
    }

    ConfinedClient record(ConfinedClient client, Uid bidder) {
        return recorder == null ? client : new RecordedHouse(new WatchingOnceOpen(client), bidder, recorder, () -> {});
    }

    /**
     * Begins to watch an auction only when it has opened. The recorder takes the terms from the first snapshot, and
     * that of a pending auction has none.
     */
    private static final class WatchingOnceOpen extends ConfinedClient {
        private final ConfinedClient house;

        WatchingOnceOpen(ConfinedClient house) {
            super(house);
            this.house = house;
        }

        @Override
        public void watch(String auctionId, AuctionListener listener) {
            // This request waits for the opening. A single auction then refuses it, which does not matter.
            house.sale(auctionId).whenComplete((sale, refusal) -> house.watch(auctionId, listener));
        }

        @Override
        public CompletableFuture<BidResult> bid(String auctionId, long amountCents, String note) {
            return house.bid(auctionId, amountCents, note);
        }

        @Override
        public CompletableFuture<BidResult> say(String saleId, SaleWord word) {
            return house.say(saleId, word);
        }

        @Override
        public void close() {
            house.close();
        }
    }

    /** Closes the file, and returns a warning if a line could not be written. */
    public Optional<String> close() {
        try {
            if (recorder != null) {
                HistoryFile.close(recorder);
            }
            return Optional.empty();
        } catch (CliException e) {
            return Optional.of("--history: " + e.getMessage());
        }
    }
}
