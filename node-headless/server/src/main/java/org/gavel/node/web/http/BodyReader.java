package org.gavel.node.web.http;

import java.io.ByteArrayOutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.thread.Scheduler;

/** Reads the bodies of requests without blocking, within limits of size, time and total memory. */
final class BodyReader {
    private final long requestMs;
    private final Semaphore freeBytes = new Semaphore(Limits.BUFFERED_BYTES);

    BodyReader(Limits limits) {
        requestMs = limits.requestMs();
    }

    CompletableFuture<byte[]> read(Request request, int bytesMax) {
        long declared = request.getLength();
        if (declared > bytesMax) {
            return CompletableFuture.failedFuture(tooLarge(bytesMax));
        }
        int expected = declared < 0 ? bytesMax : (int) declared;
        int reserved = expected > Limits.SMALL_BYTES ? expected : 0;
        if (!freeBytes.tryAcquire(reserved)) {
            return CompletableFuture.failedFuture(
                    Problem.tooMany("too-many-uploads", "This node is receiving too many uploads.", 1));
        }
        Reading reading = new Reading(request, bytesMax, (int) Math.max(0, declared));
        long allowedMs = requestMs + 1_000L * reserved / Limits.UPLOAD_BYTES_PER_SECOND;
        Scheduler.Task timeout = request.getComponents()
                .getScheduler()
                .schedule(() -> reading.body.completeExceptionally(tooSlow()), allowedMs, TimeUnit.MILLISECONDS);
        reading.body.whenComplete((bytes, failure) -> {
            timeout.cancel();
            freeBytes.release(reserved);
        });
        reading.run();
        return reading.body;
    }

    private static Problem tooLarge(int bytesMax) {
        return new Problem(413, "too-large", "The body is too large. Send at most " + bytesMax + " bytes.");
    }

    private static Problem tooSlow() {
        return new Problem(408, "too-slow", "The body did not arrive in time. Send the request again.")
                .header("Connection", "close");
    }

    /** Collects one body as its parts arrive. */
    private static final class Reading implements Runnable {
        private final CompletableFuture<byte[]> body = new CompletableFuture<>();
        private final Request request;
        private final int bytesMax;
        private final ByteArrayOutputStream received;

        Reading(Request request, int bytesMax, int declaredBytes) {
            this.request = request;
            this.bytesMax = bytesMax;
            received = new ByteArrayOutputStream(declaredBytes);
        }

        @Override
        public void run() {
            while (!body.isDone()) {
                Content.Chunk chunk = request.read();
                if (chunk == null) {
                    request.demand(this);
                    return;
                }
                accept(chunk);
            }
        }

        private void accept(Content.Chunk chunk) {
            if (Content.Chunk.isFailure(chunk)) {
                body.completeExceptionally(
                        chunk.getFailure() instanceof TimeoutException
                                ? tooSlow()
                                : Problem.badRequest("The body is incomplete or malformed. Send the request again."));
                return;
            }
            boolean fits = chunk.remaining() <= bytesMax - received.size();
            boolean last = chunk.isLast();
            if (fits) {
                received.writeBytes(BufferUtil.toArray(chunk.getByteBuffer()));
            }
            chunk.release();
            if (!fits) {
                body.completeExceptionally(tooLarge(bytesMax));
            } else if (last) {
                body.complete(received.toByteArray());
            }
        }
    }
}
