package org.gavel.node.verification.modelcheck;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Message;

/**
 * One election on one ring (protocol.md section 6). Any node may start at any time, once; up to so many crash at any time; each living one hears of each crash at
 * any time after it. A hop's timer is due once its receiver has crashed; every timer is due when nothing else can happen. Besides, so many messages may be
 * lost and so many timers run out early.
 */
final class ElectionWorld extends Ensemble {
    private static final int CRASHED = 0;
    /** Who may crash, and from bit 8 on who may start by itself, drawn before all else; 0 where nothing is reduced. */
    private static final int PLAN = 1;
    private static final int VERDICTS = 2;
    private static final int LOST = 3;
    private static final int EARLY_USED = 4;
    /** Nominee by epoch, four bits each. */
    static final int NOMINEES = 5;
    private static final int EXTRAS = 6;

    /** What was found at rest: to compare searches by. */
    final Set<String> rests = new TreeSet<>();
    private final ElectionBounds bounds;
    private final boolean reduced;
    private final String arrangement;
    private final RingPlaces places;
    private final ElectionTimers timers;
    private final IntList all = new IntList(64);
    private final Order order;
    private final ElectionRules rules = new ElectionRules(this);
    /** Null where every hop may arrive twice, or every order of everything is tried. */
    private final ElectionShortcuts shortcuts;
    private List<Integer> searched;
    /** How many of these must happen. */
    private int duties;

    ElectionWorld(ElectionBounds bounds, int... uidsInRingOrder) {
        this(bounds, true, uidsInRingOrder);
    }

    /**
     * @param reduced         whether what need not be tried is left out; else every order of everything (and all may start)
     * @param uidsInRingOrder a permutation of 1..n
     */
    ElectionWorld(ElectionBounds bounds, boolean reduced, int... uidsInRingOrder) {
        super(uidsInRingOrder.length, bounds.ordered(), reduced, bounds.unseen(reduced));
        this.bounds = bounds;
        this.reduced = reduced;
        order = new Order(nodes);
        shortcuts = bounds.hearing(reduced) == ElectionSubject.Hearing.ONCE ? new ElectionShortcuts(this) : null;
        searched = plans();
        List<NodeRef> ring = new ArrayList<>();
        for (int uid : uidsInRingOrder) {
            ring.add(new NodeRef(new Uid(uid), 1, new Address(0x7f000001, 1_000 + uid), "", ProcessIdentity.UNKNOWN));
        }
        arrangement = IntStream.of(uidsInRingOrder).mapToObj(uid -> " n" + uid).collect(Collectors.joining("", "ring", ""));
        places = new RingPlaces(uidsInRingOrder);
        timers = new ElectionTimers(this, bounds.epochsMax());
        for (int node = 0; node < nodes; node++) {
            int place = places.placeOf(node);
            behaviours.add(new Behaviour(() -> new ElectionSubject(ring, place, bounds.resends(), bounds.hearing(reduced)), tables, bounds.unseen(reduced)));
        }
    }

    /** See {@link ElectionBounds#unseen}. */
    @Override
    void sent(int[] state, int node, int message) {
        int hops = tables.message(message) instanceof Message.Token token ? token.hops() : tables.message(message) instanceof Message.Elected elected ? elected.hops() : 0;
        if (hops > 2 * nodes) {
            throw new IllegalStateException("a token goes round for the third time: " + tables.message(message));
        }
    }

    /** Who may crash and who may start, one number each: no state of one is a state of another, so each may be searched by itself. */
    List<Integer> plans() {
        return IntStream.range(reduced ? 1 : 0, reduced ? 1 << nodes + 8 : 1).boxed().filter(plan -> !reduced || (plan & 0xff) < 1 << nodes
                && Integer.bitCount(plan & 0xff) == bounds.crashes() && Integer.bitCount(plan >>> 8) == Math.min(nodes, bounds.starters())).toList();
    }

    /** Only this one of {@link #plans} from now on. What was learnt about the nodes stays known. */
    ElectionWorld only(int plan) {
        searched = List.of(plan);
        return this;
    }

    @Override
    public List<int[]> initials() {
        List<int[]> initials = new ArrayList<>();
        for (int plan : searched) {
            for (int crashed = 0; crashed < 1 << nodes; crashed++) {
                if (reduced ? (crashed & ~(plan & 0xff)) == 0 : Integer.bitCount(crashed) <= bounds.crashes()) {
                    int[] state = empty(EXTRAS);
                    state[extra(CRASHED)] = crashed;
                    state[extra(PLAN)] = plan;
                    initials.add(state);
                }
            }
        }
        return initials;
    }

    private boolean mayCrash(int[] state, int node) {
        int crashed = state[extra(CRASHED)];
        return (crashed & 1 << node) == 0 && (reduced ? (state[extra(PLAN)] & 1 << node) != 0 : Integer.bitCount(crashed) < bounds.crashes());
    }

    /** Lives, and will: the plan has drawn others to crash. */
    boolean isSurvivor(int[] state, int node) {
        return (state[extra(PLAN)] & 1 << node) == 0;
    }

    @Override
    boolean isAlive(int[] state, int node) {
        return (state[extra(CRASHED)] & 1 << node) == 0;
    }

    boolean allAlive(int[] state) {
        return state[extra(CRASHED)] == 0;
    }

    boolean follows(int[] state, int node) {
        int leader = of(state, node).leader();
        return leader != 0 && isAlive(state, leader - 1);
    }

    ElectionSubject.Facts of(int[] state, int node) {
        return (ElectionSubject.Facts) facts(state, node);
    }

    @Override
    public void moves(int[] state, IntList out) {
        all.clear();
        all(state, all);
        int some = reduced && isSpent(state) ? persistentNodes(state) : -1;
        for (int i = 0; i < all.size(); i++) {
            if ((some & 1 << mover(all.get(i))) != 0) {
                out.add(all.get(i));
            }
        }
    }

    /** All moves, those that must happen first. */
    private void all(int[] state, IntList out) {
        deliveries(state, DELIVER, out);
        verdicts(state, out);
        timers.hopsToTheDead(state, out);
        duties = out.size();
        if (duties == 0) {
            if (isKnown(state) && (bounds.isPunctual() || !timers.dueAtRest(state, out))) {
                rules.judge(state);
            }
            rests.add(describe(state));
        }
        starts(state, out);
        if (state[extra(LOST)] < bounds.losses()) {
            deliveries(state, LOSE, out);
        }
        if (state[extra(EARLY_USED)] < bounds.early()) {
            timers.early(state, out);
        }
        crashes(state, out);
    }

    /**
     * Bits of the nodes whose moves are enough, to be called behind {@link #all}. A node sends to the next that is alive, or to one behind it where those between may crash,
     * and answers whom it hears. A crash makes verdicts and hops possible at all others. Timers that are due at rest wait for all moves that must happen, so none comes before these.
     */
    private int persistentNodes(int[] state) {
        order.alive = (1 << nodes) - 1 & ~state[extra(CRASHED)];
        order.obliged = 0;
        order.able = 0;
        for (int i = 0; i < all.size(); i++) {
            order.able |= 1 << mover(all.get(i));
            order.obliged |= i < duties ? 1 << mover(all.get(i)) : 0;
        }
        for (int node = 0; node < nodes; node++) {
            order.incoming[node] = 0;
            for (int from = 0; from < nodes; from++) {
                order.incoming[node] |= state[link(from, node)] != 0 ? 1 << from : 0;
            }
            order.targets[node] = successors(state, node);
            order.touched[node] = mayCrash(state, node) ? -1 : 0;
        }
        return order.persistent();
    }

    private int successors(int[] state, int node) {
        return places.successors(node, next -> isAlive(state, next) && !mayCrash(state, next));
    }

    /** Of its own accord, now or once more have crashed. */
    boolean maySendTo(int[] state, int node, int to) {
        return (successors(state, node) & 1 << to) != 0;
    }

    @Override
    boolean maySendTo(int[] state, int node, int before, int stimulus, int to) {
        boolean answers = tables.stimulus(stimulus) instanceof Stimulus.Deliver deliver && deliver.from() == to;
        return answers || !reduced || !isSpent(state) || maySendTo(state, node, to);
    }

    /** No loss or early timer is left, so nobody is skipped but the dead. */
    private boolean isSpent(int[] state) {
        return state[extra(LOST)] == bounds.losses() && state[extra(EARLY_USED)] == bounds.early()
                && bounds.losses() + bounds.early() <= bounds.resends() && bounds.ordered();
    }

    private void verdicts(int[] state, IntList out) {
        for (int of = 0; of < nodes; of++) {
            for (int to = 0; !isAlive(state, of) && to < nodes; to++) {
                if (isAlive(state, to) && !hasHeardOfTheEnd(state, of, to)) {
                    out.add(move(CALL, to, of + 1, endOf(of)));
                }
            }
        }
    }

    private int endOf(int node) {
        return stimulus(new Stimulus.Call("hears of the end of n", node + 1, 0));
    }

    boolean hasHeardOfTheEnd(int[] state, int of, int node) {
        return (state[extra(VERDICTS)] & 1 << of * nodes + node) != 0;
    }

    /** Outside of the order of moves, so it must be nothing to anybody. */
    void hearOfTheEnd(int[] state, int of, int node) {
        Behaviour.Step step = behaviours.get(node).step(state[node], endOf(of));
        if (step.to().length > 0 || !step.seen().isEmpty()) {
            throw new IllegalStateException("the end of " + name(of) + " was to concern " + name(node) + " no more");
        }
        state[extra(VERDICTS)] |= 1 << of * nodes + node;
        step(state, node, endOf(of));
    }

    /** A crash commutes with what others do, apart from making more possible: so a node crashes before all else, or together with the end of its own move. */
    private void crashes(int[] state, IntList out) {
        for (int i = out.size() - 1; i >= 0; i--) {
            if (kind(out.get(i)) != LOSE && mayCrash(state, mover(out.get(i)))) {
                out.add(out.get(i) | LAST);
            }
        }
    }

    /** Behind it a node knows of an election, so each does once. */
    private void starts(int[] state, IntList out) {
        for (int node = 0; node < nodes; node++) {
            boolean may = !reduced || (state[extra(PLAN)] & 1 << 8 + node) != 0;
            if (may && isAlive(state, node) && of(state, node).epoch() == 0) {
                out.add(move(CALL, node, 0, stimulus(new Stimulus.Call("start", 1, 0))));
            }
        }
    }

    @Override
    public int[] after(int[] before, int move) {
        int[] state = before.clone();
        switch (kind(move)) {
            case DELIVER -> deliver(state, move);
            case LOSE -> {
                deliver(state, move);
                state[extra(LOST)]++;
            }
            case FIRE -> step(state, a(move), c(move));
            case EARLY -> {
                state[extra(EARLY_USED)]++;
                step(state, a(move), c(move));
            }
            case CALL -> {
                if (b(move) != 0) {
                    state[extra(VERDICTS)] |= 1 << (b(move) - 1) * nodes + a(move);
                }
                step(state, a(move), c(move));
            }
            default -> { }
        }
        if (isLast(move)) {
            crash(state, mover(move));
        }
        if (shortcuts != null) {
            shortcuts.take(state, mover(move));
        }
        dropDeadLetters(state, mover(move));
        return state;
    }

    /** What a dead node had in mind and had heard does not matter any more. */
    private void crash(int[] state, int node) {
        state[extra(CRASHED)] |= 1 << node;
        state[node] = 0;
        for (int of = 0; of < nodes; of++) {
            state[extra(VERDICTS)] &= ~(1 << of * nodes + node);
        }
        dropArrivals(state, node);
    }

    @Override
    void stepped(int[] state, int node, Behaviour.Step step) {
        for (Object what : step.seen()) {
            if (what instanceof ElectionSubject.HopOver over) {
                shortcuts.hopOver(state, node, over.kind());
            }
        }
    }

    @Override
    boolean isInVain(int[] state, int from, Message message) {
        return shortcuts != null && shortcuts.isInVain(state, from, message);
    }

    /** Acknowledgements of hops that are over change nothing, ever, unless their sender may be skipped meanwhile: a sign of life takes that back. */
    @Override
    boolean isDeadLetter(int[] state, int from, int to, Message message) {
        if (shortcuts != null) {
            return shortcuts.isDeadLetter(state, from, to, message);
        }
        return message instanceof Message.TokenAck ack && !of(state, to).awaits(ack.number()) && isSpent(state) && isAlive(state, from) && !mayCrash(state, from);
    }

    @Override
    void seen(int[] state, int node, Object what) {
        rules.seen(state, node, what);
    }

    /** Someone living knows of an election: else it is as if there never was one. */
    private boolean isKnown(int[] state) {
        return IntStream.range(0, nodes).anyMatch(node -> isAlive(state, node) && of(state, node).epoch() > 0);
    }

    @Override
    public End end(int[] state) {
        for (int node = 0; node < nodes; node++) {
            if (isAlive(state, node) && !follows(state, node)) {
                return End.CUT;
            }
        }
        return End.REACHED;
    }

    @Override
    int lasting(int message) {
        return tables.message(HopNumbers.over(tables.message(message)));
    }

    /** By who has crashed. */
    @Override
    int ages() {
        return shortcuts == null ? 1 : 1 << nodes;
    }

    /** Starts and verdicts happen once each. The dead do not speak, what they had said arrives once, and only hops to them are given up. */
    @Override
    boolean mayRecur(int crashed, int node, int state, int stimulus) {
        Stimulus what = tables.stimulus(stimulus);
        if (shortcuts == null || what instanceof Stimulus.Call) {
            return !(what instanceof Stimulus.Call);
        }
        if (what instanceof Stimulus.Deliver deliver) {
            return (crashed & 1 << deliver.from()) == 0;
        }
        int awaited = ((ElectionSubject.Facts) behaviours.get(node).facts(state)).awaited(((Stimulus.Fire) what).timer());
        return awaited == 0 || (crashed & 1 << awaited - 1) != 0;
    }

    @Override
    String name(int node) {
        return "n" + (node + 1);
    }

    /** The plan, for people. */
    String describe(int plan) {
        return "may crash: " + named(plan & 0xff) + "; may start: " + named(plan >>> 8);
    }

    private String named(int some) {
        return IntStream.range(0, nodes).filter(node -> (some & 1 << node) != 0).mapToObj(this::name).collect(Collectors.joining(" "));
    }

    @Override
    public String describe(int[] state) {
        StringBuilder out = new StringBuilder(arrangement).append(':');
        for (int node = 0; node < nodes; node++) {
            ElectionSubject.Facts facts = of(state, node);
            out.append(' ').append(name(node)).append(isAlive(state, node) ? "" : " (crashed)").append(' ').append(facts.state()).append(" e").append(facts.epoch())
                    .append(facts.leader() == 0 ? "" : " leader n" + facts.leader()).append(';');
        }
        return out.toString();
    }
}
