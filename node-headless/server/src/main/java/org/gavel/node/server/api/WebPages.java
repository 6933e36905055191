package org.gavel.node.server.api;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Answers {@code web} requests from this node's replica of the ring, so that phones work while there is no manager. */
final class WebPages {
    private final NodeContext context;
    private final CurrentRing current;

    /** The last epoch of a later generation that a client has shown, and when it was first shown. */
    private long laterEpoch;

    private long laterSinceMs;

    WebPages(NodeContext context, CurrentRing current) {
        this.context = context;
        this.current = current;
    }

    /**
     * Returns the page that the client lacks, or nothing if this node leaves the request to another.
     *
     * @param answersForRing true if this node is the manager or the read-only responder
     */
    Optional<String> answer(AuctionMessage.Request request, boolean answersForRing) {
        try {
            JsonFields argument = JsonFields.parse(request.argument().getBytes(StandardCharsets.UTF_8), "the request");
            if (current.view() == null || !answersForRing && !argument.flagOr("anyNode", false)) {
                return Optional.empty();
            }
            DirectoryPage.Position known = DirectoryPage.Position.fromJson(argument);
            boolean mayBeRolledBack = context.policy().recoversByItself() && current.isManager();
            if (mayBeRolledBack && isFromLostHistory(known)) {
                ReplicatedGroup log = current.ring().group();
                log.outdatedBy(Math.max(known.epoch(), log.epoch() + 1));
                return Optional.empty();
            }
            DirectoryPage.Position from =
                    mayBeRolledBack && isFromLostGeneration(known) ? DirectoryPage.Position.START : known;
            return Optional.of(
                    current.ring().state().event().webPage(from).toJson().toString());
        } catch (MalformedException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * Returns true if a client of an event is ahead of its manager. Either this node has been deposed, or the client
     * has read a history that a rollback has lost, and takes changes again only from a later epoch.
     */
    private boolean isFromLostHistory(DirectoryPage.Position known) {

        ViewId view = current.view().id();
        long epoch = current.ring().group().epoch();
        return known.foundation() == view.foundation()
                && !EpochGeneration.isHigher(known.epoch(), epoch)
                && EpochGeneration.isPlausible(known.epoch(), epoch)
                && (known.epoch() > epoch
                        || known.epoch() == view.epoch()
                                && known.version()
                                        > current.ring().state().event().web().version());
    }

    /**
     * Returns true if a client has read a continuation of the event whose every copy is gone. One that still runs would
     * have made this manager start over by now.
     */
    private boolean isFromLostGeneration(DirectoryPage.Position known) {
        if (current.ring().isPaused()
                || known.foundation() != current.view().id().foundation()
                || !EpochGeneration.isHigher(
                        known.epoch(), current.ring().group().epoch())) {
            return false;
        }
        if (EpochGeneration.of(laterEpoch) != EpochGeneration.of(known.epoch())) {
            laterEpoch = known.epoch();
            laterSinceMs = context.host().nowMs();
        }
        return context.host().nowMs() - laterSinceMs
                >= context.settings().waits().silenceMs();
    }
}
