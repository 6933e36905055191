package org.gavel.desktop.feed;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.RefusingHouse;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.wire.InjectedFault;

/**
 * A feed that refuses every command and gives the reason. It is the base of a replay and of a feed that could not be
 * opened.
 */
public abstract class ReadOnlyFeed implements ClusterFeed, NodeCommands {
    private static final String NOT_CONNECTED = "the app is not connected to a cluster";

    protected final FeedBuffer buffer = new FeedBuffer();
    private final String why;
    private final AuctionHouse house;

    protected ReadOnlyFeed(String why) {
        this.why = why;
        house = new RefusingHouse(why);
    }

    /** Returns the reason for refusing commands. After an error, it includes the remedy. */
    public String why() {
        return why;
    }

    @Override
    public AuctionHouse house() {
        return house;
    }

    @Override
    public NodeCommands nodes() {
        return this;
    }

    @Override
    public void dismiss(String uid) {
        buffer.dismiss(uid);
    }

    @Override
    public void close() {
        // This feed holds no resources.
    }

    @Override
    public CompletableFuture<AuctionLog> readLog(NodeStatus auctioneer) {
        return CompletableFuture.failedFuture(new RefusedException(NOT_CONNECTED));
    }

    @Override
    public CompletableFuture<LogPage> readPage(NodeStatus node, LogPage.Query query) {
        return CompletableFuture.failedFuture(new RefusedException(NOT_CONNECTED));
    }

    @Override
    public CompletableFuture<Void> kill(Uid node) {
        return refusal();
    }

    @Override
    public CompletableFuture<Void> inject(Map<Uid, InjectedFault> plan) {
        return refusal();
    }

    @Override
    public CompletableFuture<Void> healAll() {
        return refusal();
    }

    @Override
    public CompletableFuture<Void> forget(Uid node) {
        return refusal();
    }

    @Override
    public CompletableFuture<Uid> startNode(Uid wanted) {
        return refusal();
    }

    @Override
    public CompletableFuture<Void> restart(Uid node) {
        return refusal();
    }

    @Override
    public CompletableFuture<Void> cutPower() {
        return refusal();
    }

    @Override
    public Optional<String> whyNoPowerCut() {
        return Optional.of(why);
    }

    @Override
    public Optional<String> whyNoStart() {
        return Optional.of(why);
    }

    @Override
    public Optional<String> whyNoRestart(Uid node) {
        return Optional.of(why);
    }

    private <T> CompletableFuture<T> refusal() {
        return CompletableFuture.failedFuture(new RefusedException(why));
    }
}
