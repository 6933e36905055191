package org.gavel.protocol.membership;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.discovery.Discovery;
import org.gavel.protocol.election.ElectionListener;
import org.gavel.protocol.election.ElectionResult;
import org.gavel.protocol.election.LcrElection;
import org.gavel.protocol.heartbeat.HeartbeatSettings;
import org.gavel.protocol.heartbeat.Waits;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Message;

/** Elects the node that creates a ring where there is none: the highest node ID among the searching nodes in reach. */
final class Bootstrap {
    private final NodeContext context;
    private final Discovery discovery;
    private final Consumer<ElectionResult> onNominated;
    private final LcrElection election;

    /**
     * Creates the election.
     *
     * @param onNominated runs when this node wins
     */
    Bootstrap(NodeContext context, Discovery discovery, Consumer<ElectionResult> onNominated) {
        this.discovery = discovery;
        this.context = context;
        this.onNominated = onNominated;
        election = new LcrElection(Links.NODE_GROUP, context.self(), context.host(), context.links(), new Result());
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

    /** Lets all searching nodes that have been heard so far take part. */
    void installRing() {
        List<NodeRef> nodes = discovery.searchers();
        election.installRing(
                ViewId.NONE,
                nodes,
                nodes.stream().map(NodeRef::uid).collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    private final class Result implements ElectionListener {
        /** Searching nodes may have different heartbeats, so they all use the default. */
        @Override
        public Waits waits(int members) {
            return context.detector().waits(members).with(HeartbeatSettings.DEFAULT);
        }

        @Override
        public void onNominated(long epoch) {
            onNominated.accept(election.result());
        }

        @Override
        public void onElected(long epoch, Uid leader) {
            context.trace(
                    TraceProtocol.DISCOVERY,
                    TraceKind.FOUNDER,
                    Links.NODE_GROUP,
                    leader,
                    leader.shortForm() + " bootstraps the ring");
        }

        @Override
        public void onNoResult(long epoch) {
            context.trace(
                    TraceProtocol.DISCOVERY,
                    TraceKind.NO_FOUNDER,
                    Links.NODE_GROUP,
                    Uid.NOBODY,
                    "the bootstrap election had no result; retrying with epoch " + (epoch + 1));
        }
    }
}
