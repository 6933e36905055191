package org.gavel.desktop.feed;

import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.client.AuctionHistories;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.RefusedException;

/**
 * A feed that refuses every command and gives the reason. It is the base of a replay and of a feed that could not be
 * opened.
 */
public abstract class ReadOnlyFeed implements ClusterFeed {
    protected final FeedBuffer buffer = new FeedBuffer();
    private final String why;
    private final AuctionHouse house;

    protected ReadOnlyFeed(String why) {
        this.why = why;
        house = refusing(AuctionHouse.class, why);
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
        return refusing(NodeCommands.class, why);
    }

    @Override
    public void dismiss(String uid) {
        buffer.dismiss(uid);
    }

    @Override
    public void close() {
        // This feed holds no resources.
    }

    /**
     * Returns an implementation of the interface in which every request fails and every listener is ended at once. A
     * proxy is used so that methods added to the interface are refused without a change here.
     */
    private static <T> T refusing(Class<T> type, String why) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getDeclaringClass() == Object.class) {
                        return method.invoke(why, arguments);
                    }
                    if (method.getReturnType() == CompletableFuture.class) {
                        return CompletableFuture.failedFuture(new RefusedException(why));
                    }
                    if (method.getReturnType() == AuctionHistories.class) {
                        return refusing(AuctionHistories.class, why);
                    }
                    if (method.getName().equals("watch")) {
                        ((AuctionListener) arguments[1]).onEnd(new RefusedException(why));
                    }
                    return method.getReturnType() == Optional.class ? Optional.of(why) : null;
                }));
    }
}
