package org.gavel.node.server.membership;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.gavel.node.server.context.NodeContext;
import org.gavel.protocol.election.ElectionListener;
import org.gavel.protocol.election.ElectionResult;
import org.gavel.protocol.election.ElectionSettings;
import org.gavel.protocol.election.LcrElection;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.wire.Message;

/** Elects the node that creates a ring where there is none: the highest node ID among the searching nodes in reach. */
final class Bootstrap {
    /** This many searching nodes take part in the election. Any others join the ring afterwards. */
    static final int MAX_SEARCHING = 200;

    /** A node that knows this many others does not greet every further one. */
    private static final int MANY = 8;

    private final NodeContext context;
    private final Consumer<ElectionResult> onNominated;
    private final LcrElection election;
    private final Map<Uid, NodeRef> searching = new TreeMap<>();

    /**
     * Creates the election.
     *
     * @param onNominated runs when this node wins
     */
    Bootstrap(NodeContext context, Consumer<ElectionResult> onNominated) {
        this.context = context;
        this.onNominated = onNominated;
        election = new LcrElection(
                Links.NODE_GROUP,
                context.self(),
                context.host(),
                context.links(),
                new Result(),
                ElectionSettings.DEFAULT);
    }

    /** Forgets all other searching nodes. */
    void reset() {
        searching.clear();
        searching.put(context.self().uid(), context.self());
    }

    int others() {
        return searching.size() - 1;
    }

    boolean hearsMany() {
        return others() >= MANY;
    }

    /**
     * Records another node that is searching for a ring.
     *
     * @param electionRunning true if the election has started, in which case the node takes part from now on
     * @return true if the node needs a direct answer, in case broadcasts do not reach it. Among many nodes, that is one
     *     that says again that it hears few.
     */
    boolean add(Message.Hello hello, boolean electionRunning) {
        NodeRef node = hello.node();
        if (searching.size() >= MAX_SEARCHING) {
            return false;
        }
        boolean heardMany = hearsMany();
        NodeRef previous = searching.put(node.uid(), node);
        boolean isNew = previous == null || !previous.sameStart(node);
        if (isNew && electionRunning) {
            installRing();
        }
        return heardMany ? !isNew && !hello.hearsMany() : isNew;
    }

    void start() {
        installRing();
        election.start(1, "no ring was found");
    }

    void stop() {
        election.stop();
    }

    void onMessage(PeerId from, Message message) {
        election.onMessage(from, message);
    }

    private void installRing() {
        election.installRing(ViewId.NONE, new ArrayList<>(searching.values()), new LinkedHashSet<>(searching.keySet()));
    }

    private final class Result implements ElectionListener {
        @Override
        public void onNominated(long epoch) {
            onNominated.accept(election.result());
        }

        @Override
        public void onElected(long epoch, Uid leader) {
            context.trace(
                    "discovery",
                    TraceKind.FOUNDER,
                    Links.NODE_GROUP,
                    leader,
                    leader.shortForm() + " bootstraps the ring");
        }

        @Override
        public void onNoResult(long epoch) {
            context.trace(
                    "discovery",
                    TraceKind.NO_FOUNDER,
                    Links.NODE_GROUP,
                    Uid.NOBODY,
                    "the bootstrap election had no result; retrying with epoch " + (epoch + 1));
        }
    }
}
