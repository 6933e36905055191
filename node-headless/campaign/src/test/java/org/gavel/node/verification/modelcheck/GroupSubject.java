package org.gavel.node.verification.modelcheck;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.heartbeat.PeerHealth;
import org.gavel.protocol.host.simulation.Sent;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.GroupListener;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.replication.LazyOutcome;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.replication.StateMachine;
import org.gavel.protocol.replication.SubmitResult;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;

/** The production group of one node. Loaded once more, with a patched group, for every planted bug. */
class GroupSubject implements Subject, StateMachine, GroupListener {
    private static final byte[] NOTHING = "{}".getBytes(StandardCharsets.UTF_8);
    private static final Uid CLIENT = new Uid(900);

    private final GroupCast cast;
    private final NodeRef self;
    private final Set<Uid> dead = new HashSet<>();
    private final SmallHost host;
    private final ReplicatedGroup group;
    private List<Object> seen = new ArrayList<>();
    /** Of the one session: highest bid applied here, and highest given to this node as the leader of its epoch. */
    private long applied;
    private long submitted;
    /** The acceptors to change to once the learners have caught up; empty if no change waits. */
    private List<Integer> wanted = List.of();
    /** A bit for each node that has yet to catch up. */
    private int learners;

    GroupSubject(GroupCast cast, int node) {
        this(cast, node, cast.logId(node), node == 0 || cast.acceptors().contains(node));
    }

    GroupSubject(GroupCast cast, int node, long logId, boolean knowsAcceptors) {
        this.cast = cast;
        self = cast.refs().get(node);
        host = new SmallHost(self, cast.storeIsSlow());
        List<Acceptor> acceptors = cast.acceptors().stream().map(cast::acceptor).toList();
        Configuration base = knowsAcceptors ? new Configuration(0, 0, acceptors, "{}") : null;
        ReplicatedGroup[] made = new ReplicatedGroup[1];
        host.pass(() -> made[0] = new ReplicatedGroup(7, self, logId, base, host, host, this, this, cast.settings()));
        group = made[0];
        while (host.timers().contains("STORE")) {
            host.fire("STORE");
        }
        host.pass(() -> group.setMembers(cast.members().stream().map(cast.refs()::get).toList()));
    }

    @Override
    public void apply(Stimulus stimulus) {
        if (stimulus instanceof Stimulus.Deliver deliver) {
            NodeRef from = cast.refs().get(deliver.from());
            host.pass(() -> receive(from, deliver.message()));
        } else if (stimulus instanceof Stimulus.Fire fire) {
            host.fire(fire.timer());
        } else if (stimulus instanceof Stimulus.Call call) {
            host.pass(() -> call(call));
        }
        if (!wanted.isEmpty() && learners == 0) {
            host.pass(this::change);
        }
    }

    /** The node answers questions about a loss, because it may have no group. */
    private void receive(NodeRef from, Message message) {
        if (message instanceof Message.LossQuery query) {
            host.send(from, 7, new Message.LossReply(query.logId(), query.logId() != group.logId()));
        } else {
            group.onMessage(from.peer(), from, message);
        }
    }

    /** Calls the group in an event-loop iteration of its own. */
    void onGroup(Consumer<ReplicatedGroup> action) {
        host.pass(() -> action.accept(group));
    }

    private void call(Stimulus.Call call) {
        switch (call.what()) {
            case GroupWorld.NOMINATE -> group.takeOver(call.first());
            case GroupWorld.BID -> bid(call.first());
            case GroupWorld.REPLACE -> {
                List<Integer> next = new ArrayList<>(nodes(group.committedConfiguration()));
                next.removeIf(node -> node + 1 == call.first());
                next.add(GroupCast.SPARE);
                prepareChange(next);
            }
            case GroupWorld.DOWN -> {
                dead.add(cast.refs().get((int) call.first()).uid());
                group.peerDown(cast.refs().get((int) call.first()));
            }
            case GroupWorld.RESIZE -> prepareChange(cast.resized());
            default -> throw new IllegalArgumentException("no call: " + call);
        }
    }

    private void bid(long sequence) {
        byte[] body = ("{\"bid\":" + sequence + "}").getBytes(StandardCharsets.UTF_8);
        SubmitResult result = group.submit(new Message.Submit(CLIENT, 5, sequence, 1, body), 0);
        if (result.kind() != SubmitResult.Kind.APPENDED && result.kind() != SubmitResult.Kind.QUEUED) {
            throw new IllegalStateException("bid " + sequence + " is " + result.kind() + ": " + result.sentence());
        }
        submitted = sequence;
    }

    private void prepareChange(List<Integer> next) {
        wanted = List.copyOf(next);
        for (int node : next) {
            if (!nodes(group.committedConfiguration()).contains(node) && !cast.refs().get(node).equals(self)) {
                learners |= 1 << node;
                group.addLearner(cast.refs().get(node), cast.logId(node));
            }
        }
    }

    private void change() {
        List<Acceptor> acceptors = wanted.stream().map(cast::acceptor).toList();
        wanted = List.of();
        if (!group.reconfigure(acceptors, "{}")) {
            throw new Broken("leader-gets-through", self + " refuses a change whose learners have caught up");
        }
    }

    @Override
    public List<Sent> takeSent() {
        return host.takeSent();
    }

    @Override
    public List<Object> takeSeen() {
        List<Object> taken = seen;
        seen = new ArrayList<>();
        return taken;
    }

    @Override
    public Collection<String> timers() {
        return host.timers();
    }

    @Override
    public void describe(Fingerprint out) {
        out.any(group);
        out.any(dead);
        out.any(host.timers());
        out.any(host.writes());
        out.number(applied);
        out.number(submitted);
        out.any(wanted);
        out.number(learners);
    }

    @Override
    public Object facts() {
        GroupStatus status = group.status();
        long[] checksums = new long[(int) group.lastIndex() + 1];
        for (int i = 1; i < checksums.length; i++) {
            checksums[i] = group.entry(i) == null ? 0 : group.entry(i).checksum();
        }
        long stored = status.lastEntries().stream().filter(GroupStatus.Entry::held).mapToLong(GroupStatus.Entry::index).max().orElse(0);
        Configuration latest = group.latestConfiguration();
        boolean acceptor = latest != null && latest.contains(self.uid(), group.logId());
        List<List<Integer>> deciding = latest == null ? List.of() : List.of(nodes(group.committedConfiguration()), nodes(latest));
        boolean leads = group.leader().equals(self.uid());
        return new GroupFacts(status.role().name(), leads || status.role() == GroupStatus.Role.CANDIDATE ? group.epoch() : 0, group.promisedEpoch(),
                group.committedIndex(), group.lastIndex(), stored, checksums, acceptor, leads && isChanging(),
                Math.max(applied, submitted) + 1, deciding);
    }

    /** A leader's change of acceptors waits for its newcomer to be caught up, to hold all, or for its commit. */
    private boolean isChanging() {
        return !wanted.isEmpty() || host.timers().contains("RECONFIGURATION") || group.latestConfiguration().index() > group.committedConfiguration().index();
    }

    private static List<Integer> nodes(Configuration configuration) {
        return configuration.acceptors().stream().map(a -> (int) a.node().uid().value() - 1).toList();
    }

    // ---------------------------------------------------------------- state machine

    @Override
    public byte[] apply(LogEntry entry) {
        return NOTHING;
    }

    @Override
    public byte[] snapshot() {
        return NOTHING;
    }

    @Override
    public void restore(byte[] snapshot) { }

    // ---------------------------------------------------------------- listener

    @Override
    public void onServing(long epoch) {
        submitted = 0;
    }

    @Override
    public void onLeader(long epoch, Uid leader) { }

    @Override
    public void onDeposed(long epoch, long higherEpoch) {
        submitted = 0;
        wanted = List.of();
        learners = 0;
    }

    @Override
    public void onTakeOverFailed(long epoch, String reason) { }

    @Override
    public void onApplied(LogEntry entry, LazyOutcome outcome) {
        if (entry.client().equals(CLIENT)) {
            applied = entry.sequence();
        }
        long bid = entry.client().equals(CLIENT) ? entry.sequence() : 0;
        seen.add(new GroupSeen.Applied(entry.index(), entry.checksum(), bid, group.leader().equals(self.uid()) ? group.epoch() : 0,
                entry.toString()));
    }

    @Override
    public void onRestored(long index) { }

    @Override
    public void onConfiguration(Configuration configuration, boolean committedToo) { }

    @Override
    public void onCaughtUp(NodeRef learner) {
        learners &= ~(1 << (int) learner.uid().value() - 1);
    }

    @Override
    public void onPaused(boolean paused, String sentence) { }

    @Override
    public void onCorruption(String sentence) {
        seen.add(new GroupSeen.Corruption(sentence));
    }

    @Override
    public void onReconfigurationFailed(String reason) { }

    @Override
    public PeerHealth health() {
        return peer -> dead.contains(peer.uid()) ? Health.PRESUMED_DEAD : Health.ALIVE;
    }
}
