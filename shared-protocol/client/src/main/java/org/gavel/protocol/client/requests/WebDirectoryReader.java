package org.gavel.protocol.client.requests;

import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.wire.Json;

/**
 * Keeps a copy of the web directory, and asks the cluster only for what has changed. The copy goes back only if the
 * manager of an event answers it with an earlier generation, because its own is lost.
 */
public final class WebDirectoryReader {
    private final ServerCalls calls;
    private WebDirectory latest;
    private boolean isAskingManager;
    /** The answer for all who asked while a request to the manager was in flight, or null if nobody did. */
    private CompletableFuture<WebDirectory> queued;

    public WebDirectoryReader(ServerCalls calls, String joinCode) {
        this.calls = calls;
        latest = WebDirectory.empty(joinCode);
    }

    /** Reads from whichever node answers first, whose replica may lag. */
    public CompletableFuture<WebDirectory> read() {
        return readFrom(latest, latest, true);
    }

    /**
     * Reads from the manager. An answer that is in flight may predate the caller's reason to ask, so the caller waits
     * for the next one, which it shares with all others who ask in the meantime.
     */
    public CompletableFuture<WebDirectory> readCurrent() {
        if (queued == null) {
            queued = new CompletableFuture<>();
        }
        CompletableFuture<WebDirectory> answer = queued.copy();
        askManager();
        return answer;
    }

    private void askManager() {
        if (isAskingManager || queued == null) {
            return;
        }
        CompletableFuture<WebDirectory> answer = queued;
        queued = null;
        isAskingManager = true;
        readFrom(latest, latest, false).whenComplete((directory, failure) -> {
            isAskingManager = false;
            if (failure == null) {
                answer.complete(directory);
            } else {
                answer.completeExceptionally(failure);
            }
            askManager();
        });
    }

    /** Fails the readers that are still queued, so that they send no request after the client has closed. */
    public void close() {
        CompletableFuture<WebDirectory> waiting = queued;
        queued = null;
        if (waiting != null) {
            waiting.completeExceptionally(new NoAnswerException("the client was closed before the answer arrived"));
        }
    }

    /** Each reading extends the copy that it started with, and nobody sees a copy that still lacks pages. */
    private CompletableFuture<WebDirectory> readFrom(WebDirectory first, WebDirectory before, boolean fromAnyNode) {
        String argument =
                Json.add(before.position().toJson(), "anyNode", fromAnyNode).toString();
        return calls.call(RequestKind.WEB, argument).thenCompose(body -> {
            DirectoryPage page = ReplyJson.parse(body, DirectoryPage::fromJson);
            WebDirectory after = before.with(page);
            if (before != first && after == before) {
                throw new NoAnswerException("the nodes that answer are out of date; try again");
            }
            if (page.more()) {
                return readFrom(first, after, false);
            }
            boolean isCorrected = first == latest && after.position().isOfEarlierGeneration(latest.position());
            if (after != before && after.position().supersedes(latest.position()) || isCorrected) {
                latest = after;
            }
            return CompletableFuture.completedFuture(latest);
        });
    }
}
