package org.gavel.node.cli.command;

import java.util.concurrent.CompletableFuture;
import org.gavel.node.cli.options.ClusterOptions;
import org.gavel.protocol.client.AuctionList;

/** Offers a command what it needs from the shell in which it runs. */
public interface ShellSession {
    /** Returns whether the shell was started with {@code --json}. */
    boolean json();

    /** Returns the options of the cluster that the shell is connected to. */
    ClusterOptions cluster();

    /** Returns whether a person is present to answer questions. */
    boolean canAsk();

    /** Asks the person and returns the answer. */
    String ask(String question);

    /** Follows an auction in the background until {@code end} completes. Returns false if it is followed already. */
    boolean follow(String auction, CompletableFuture<Void> end);

    /** Waits until a followed auction has closed. */
    void awaitEnd(String auction);

    /** Remembers the listed items and auctions for tab completion. */
    void learn(AuctionList list);

    /** Remembers one auction for tab completion. */
    void learnAuction(String auction);

    /** Ends the shell after the current command. */
    void quit();
}
