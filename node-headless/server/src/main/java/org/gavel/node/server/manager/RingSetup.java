package org.gavel.node.server.manager;

import java.util.List;
import org.gavel.node.server.state.ClusterCommand;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.items.ItemCommand;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.membership.RingGroup;

/** Makes a new ring ready to sell: it gets its catalogue, and is marked as founded once it has enough members. */
final class RingSetup {
    private static final long RETRY_MS = 100;

    private enum Timer {
        FOUNDERS
    }

    private final NodeContext context;
    private final int founders;
    private final RingGroup<RingState> ring;
    private final RingCommand catalogue;
    private final Timers<Timer> timers;

    /** Creates the setup for a ring that will sell these items, or those of a database. */
    RingSetup(NodeContext context, int founders, RingGroup<RingState> ring, List<Item> items, boolean hasDatabase) {
        this.context = context;
        this.founders = founders;
        this.ring = ring;
        catalogue = hasDatabase ? new ItemCommand.Connect() : ItemCommand.Catalogue.of(items);
        timers = new Timers<>(context.host(), timer -> markFoundedOnceKnown());
    }

    void onView() {
        if (!ring.state().items().hasCatalogue()) {
            ring.group().propose(catalogue.toBytes(), 0);
        }
        if (awaitsFounding()) {
            timers.setIfIdle(Timer.FOUNDERS, RETRY_MS);
        }
    }

    void stop() {
        timers.cancelAll();
    }

    private boolean awaitsFounding() {
        return !ring.state().founded() && ring.view().size() >= founders;
    }

    /** A node that does not know yet that it is a member could bootstrap another ring after a power cut. */
    private void markFoundedOnceKnown() {
        if (awaitsFounding() && ring.group().informedAcceptors() >= founders) {
            ring.group().propose(new ClusterCommand.Founded().toBytes(), 0);
        } else if (awaitsFounding()) {
            timers.set(Timer.FOUNDERS, RETRY_MS);
        }
    }
}
