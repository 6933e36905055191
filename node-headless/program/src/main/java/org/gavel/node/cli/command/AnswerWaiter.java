package org.gavel.node.cli.command;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gavel.node.cli.output.Lines;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.identity.Uid;

/** Waits for an auction's answer, and explains the delay if the auction is paused until its machines are back. */
public final class AnswerWaiter {
    /** An answer normally takes milliseconds, and even a failover takes less than this. */
    private static final long NOTICE_DELAY_MS = 1_000;

    private AnswerWaiter() {}

    public static <T> T await(CompletableFuture<T> answer, String auction, AuctionHouse house, Lines lines) {
        AtomicBoolean notified = new AtomicBoolean();
        while (!awaitBriefly(answer)) {
            if (!notified.get()) {
                house.status()
                        .thenAccept(
                                status -> reportIfPaused(status, auction, house.bidderId(), answer, notified, lines));
            }
        }
        return ClientCommand.await(answer);
    }

    private static boolean awaitBriefly(CompletableFuture<?> answer) {
        try {
            answer.get(NOTICE_DELAY_MS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            return true; // the caller reports the failure
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    private static void reportIfPaused(
            ClusterStatus status,
            String auction,
            Uid reader,
            CompletableFuture<?> answer,
            AtomicBoolean notified,
            Lines lines) {
        String advice = status.quorums().group(auction).advice();
        status.auctions().stream()
                .filter(a -> a.auctionId().equals(auction) && a.standsStill() && !answer.isDone())
                .findFirst()
                .filter(paused -> notified.compareAndSet(false, true))
                .ifPresent(paused -> {
                    lines.err(Tables.plain(paused.notice() + "; this command keeps trying until --timeout expires"
                            + (advice.isEmpty() ? "; 'status' shows which nodes are back" : ". " + advice)));
                    if (paused.nodes().copies().unconfirmed() != null) {
                        lines.err(Tables.plain(paused.unconfirmedSentence(reader.toString())));
                    }
                });
    }
}
