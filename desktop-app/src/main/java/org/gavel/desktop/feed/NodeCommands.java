package org.gavel.desktop.feed;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.InjectedFault;

/**
 * What may be done to nodes. Every call may come from any thread and returns at once; a refusal is a future that fails with a sentence for
 * people. Whether a command is possible at all is asked before ({@code why...}), so that its button can say why not.
 */
public interface NodeCommands {
    /** The process ends at once, without goodbye. */
    CompletableFuture<Void> kill(Uid node);

    /** Gives each of these nodes its fault. */
    CompletableFuture<Void> inject(Map<Uid, InjectedFault> plan);

    /** Ends every injected fault but a pause, and restarts the killed nodes that can be restarted from here. */
    CompletableFuture<Void> healAll();

    /** The operator's word that a node has ended for good. */
    CompletableFuture<Void> forget(Uid node);

    /** Starts one more node on this machine; its uid. With {@link Uid#NOBODY}, it may have any. */
    CompletableFuture<Uid> startNode(Uid wanted);

    /** Starts a node again that was started from here and has ended, under its old uid and with its disk. */
    CompletableFuture<Void> restart(Uid node);

    /** Ends all nodes that run from this window, in the middle of what they do. What they have stored stays: {@link #restart} goes on with it. */
    CompletableFuture<Void> cutPower();

    /** Why there is no such node, as a sentence; empty if there is. */
    Optional<String> whyNoPowerCut();

    /** Why no node can be started from here, as a sentence; empty if one can. */
    Optional<String> whyNoStart();

    /** Why this one cannot be started again from here, as a sentence; empty if it can. */
    Optional<String> whyNoRestart(Uid node);
}
