package org.gavel.protocol.heartbeat;

import java.util.List;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Message.Fitness.Step;

/**
 * Keeps a manager from handing its role to a node that would soon lose it again (protocol.md section 6). A node that is
 * asked pings the members in turn, and is fit if half of its last 48 pings were answered without a detour. A node that
 * loses half of its datagrams passes about one check in 5,000, whereas at a loss of 20 %, 98 in 100 pass.
 */
public final class FitnessCheck {
    private static final int PINGS_PER_HEARTBEAT = 24;
    private static final int WINDOW = 2 * PINGS_PER_HEARTBEAT;

    private final Host host;
    private final Links links;
    private final PeerTable table;
    private final long pauseMs;

    /** The node that this one has asked last, and what its answer causes. */
    private PeerId asked = PeerId.UNKNOWN;

    private Runnable onFit = () -> {};

    /** How many more pings this node sends unless it is asked again. */
    private int pingsLeft;

    private int turn;
    /** Each ping shifts these bits by one, and each reply sets the lowest that is clear. */
    private long answered;

    FitnessCheck(Host host, Links links, PeerTable table, HeartbeatSettings settings) {
        this.host = host;
        this.links = links;
        this.table = table;
        pauseMs = Math.max(1, settings.periodMs() / PINGS_PER_HEARTBEAT);
    }

    /** Runs the action if the node answers that it is fit. Call it in every period, because the check takes several. */
    public void ask(NodeRef node, Runnable action) {
        asked = node.peer();
        onFit = action;
        links.sendThrice(node, Links.NODE_GROUP, new Message.Fitness(Step.QUESTION));
    }

    void onMessage(NodeRef member, Step step) {
        switch (step) {
            case QUESTION -> onQuestion(member);
            case PING -> send(member, Step.PONG);
            case PONG -> answered |= links.isDirect(member) ? answered + 1 : 0;
            case FIT -> {
                if (member.peer().equals(asked)) {
                    asked = PeerId.UNKNOWN;
                    onFit.run();
                }
            }
        }
    }

    private void onQuestion(NodeRef manager) {
        if (pingsLeft == 0) {
            answered = 0;
            host.schedule(0, this::ping);
        }
        pingsLeft = WINDOW;
        if (2 * Long.bitCount(answered & (1L << WINDOW) - 1) >= WINDOW) {
            send(manager, Step.FIT);
        }
    }

    private void ping() {
        answered <<= 1;
        List<NodeRef> members = List.copyOf(table.members());
        if (!members.isEmpty()) {
            turn = (turn + 1) % members.size();
            send(members.get(turn), Step.PING);
        }
        if (--pingsLeft > 0) {
            host.schedule(pauseMs, this::ping);
        }
    }

    private void send(NodeRef node, Step step) {
        links.sendUnreliable(node, Links.NODE_GROUP, new Message.Fitness(step));
    }
}
