package org.gavel.node.verification.modelcheck;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.heartbeat.PeerHealth;
import org.gavel.protocol.host.simulation.Sent;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Trust;

/** One node of a {@link LossWorld}. A loss replaces its production objects, as a restart would. */
final class LossSubject implements Subject {
    static final String LOSE = "loses the data of node";
    static final String HEAR_OF_LOSS = "hears of the loss at node";
    static final String FORGET = "forgets nodes, in all";
    static final String HEAR_AGAIN = "hears again from node";

    private static final long NEW_LOG_ID = 200;

    private final Loss loss;
    private final GroupCast cast;
    private final int node;
    private final Set<Uid> forgotten = new HashSet<>();
    private Trust trust = Trust.TRUSTED;
    private GroupSubject process;

    LossSubject(Loss loss, int node) {
        this.loss = loss;
        this.node = node;
        cast = GroupCast.allVoting(loss.nodes);
        process = new NodeProcess(cast.logId(node), true);
    }

    @Override
    public void apply(Stimulus stimulus) {
        if (!(stimulus instanceof Stimulus.Call call)) {
            process.apply(stimulus);
            return;
        }
        int other = (int) call.first();
        switch (call.what()) {
            case LOSE -> lose();
            case HEAR_OF_LOSS ->
                process.onGroup(group -> {
                    if (!loss.keepsLogId()) {
                        group.onLost(cast.acceptor(other));
                    }
                    group.peerUp(cast.refs().get(other));
                });
            case FORGET ->
                cast.refs().subList(0, other).forEach(given -> {
                    forgotten.add(given.uid());
                    process.onGroup(group -> group.onForgotten(given));
                });
            case HEAR_AGAIN -> {
                forgotten.remove(cast.refs().get(other).uid());
                process.onGroup(group -> group.peerUp(cast.refs().get(other)));
            }
            default -> process.apply(stimulus);
        }
    }

    private void lose() {
        boolean keepsLogId = loss.keepsLogId();
        trust = keepsLogId ? Trust.DOUBTFUL : Trust.TRUSTED;
        process = new NodeProcess(keepsLogId ? cast.logId(node) : NEW_LOG_ID, keepsLogId);
    }

    @Override
    public List<Sent> takeSent() {
        return process.takeSent();
    }

    @Override
    public List<Object> takeSeen() {
        return process.takeSeen();
    }

    @Override
    public Collection<String> timers() {
        return process.timers();
    }

    /** A leader that begins a new epoch by itself starts from its highest, which the other models may ignore. */
    @Override
    public void describe(Fingerprint out) {
        process.describe(out);
        process.onGroup(group -> out.number(group.highestEpoch()));
        out.any(trust);
        out.any(forgotten);
    }

    @Override
    public Object facts() {
        return process.facts();
    }

    private final class NodeProcess extends GroupSubject {
        NodeProcess(long logId, boolean knowsAcceptors) {
            super(LossSubject.this.cast, node, logId, knowsAcceptors);
        }

        @Override
        public Trust trust() {
            return trust;
        }

        @Override
        public void onRefilled() {
            trust = Trust.TRUSTED;
        }

        @Override
        public boolean survivesLostLog() {
            return loss.nodes == 2;
        }

        @Override
        public PeerHealth health() {
            return peer -> forgotten.contains(peer.uid()) ? Health.FORGOTTEN : Health.ALIVE;
        }
    }
}
