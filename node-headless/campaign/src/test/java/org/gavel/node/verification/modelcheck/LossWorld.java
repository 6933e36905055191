package org.gavel.node.verification.modelcheck;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.protocol.identity.EpochGeneration;

/**
 * Explores a {@link Loss} in every order, without reductions. No timer fires, so the commit index travels only with
 * entries and probes. Committed logs must agree within each generation, and a leader must have every entry that its
 * generation has committed. Only a forgotten majority may begin a generation.
 */
final class LossWorld extends Ensemble {
    /** The node that has lost its data or has been told to forget, plus one. */
    private static final int VICTIM = 0;

    /** A bit for each node that has heard of the loss, or that was forgotten and has been heard again. */
    private static final int HEARD = 1;

    private static final int NOMINATIONS = 2;

    /** The committed entries of the first generation, and of the second, as numbers of {@link Committed}. */
    private static final int HISTORY = 3;

    private static final int NEW_HISTORY = 4;
    private static final int EXTRAS = 5;

    private final Loss loss;
    private final int nominations;
    private final Committed committed = new Committed();

    LossWorld(Loss loss, int nominations) {
        super(loss.nodes, true, false, Set.of());
        this.loss = loss;
        this.nominations = nominations;
        IntStream.range(0, nodes)
                .forEach(node -> behaviours.add(new Behaviour(() -> new LossSubject(loss, node), tables, Set.of())));
    }

    @Override
    public List<int[]> initials() {
        int[] state = settle(after(empty(EXTRAS), call(0, GroupWorld.NOMINATE, 1)), 0, 1, 2, 3, 4);
        if (loss == Loss.FORGOTTEN_PROMISE_OF_FIVE) {
            state = settle(after(state, call(4, GroupWorld.NOMINATE, 10)), 4, 1);
            state = after(state, call(1, LossSubject.LOSE, 1));
            state = settle(after(state, call(0, LossSubject.HEAR_OF_LOSS, 1)), 0, 1, 2, 3);
            state[link(0, 4)] = 0; // The link to the sleeping node is renewed.
            state[extra(HEARD)] = -1;
        }
        state = after(state, call(0, GroupWorld.BID, 1));
        if (loss == Loss.DELAYED_PREPARE) {
            state = settle(after(state, call(0, GroupWorld.NOMINATE, 2)), 0, 2);
            state = settle(after(state, call(2, GroupWorld.NOMINATE, 3)), 1, 2);
            state = after(after(state, call(1, LossSubject.LOSE, 1)), call(0, GroupWorld.BID, 2));
        }
        state[extra(NOMINATIONS)] = 0;
        return List.of(state);
    }

    /** Delivers all messages among these nodes. The others stay in flight. */
    private int[] settle(int[] state, Integer... connected) {
        IntList due = new IntList(nodes * nodes);
        deliveries(state, DELIVER, due);
        return IntStream.range(0, due.size())
                .map(due::get)
                .filter(move -> List.of(connected).containsAll(List.of(a(move), b(move))))
                .mapToObj(move -> settle(after(state, move), connected))
                .findFirst()
                .orElse(state);
    }

    @Override
    public void moves(int[] state, IntList out) {
        deliveries(state, DELIVER, out);
        for (int node = 0; node < nodes; node++) {
            GroupFacts facts = of(state, node);
            if (facts.acceptor()
                    && !facts.leader()
                    && isFirstGeneration(facts.promised())
                    && state[extra(NOMINATIONS)] < nominations) {
                out.add(call(node, GroupWorld.NOMINATE, facts.promised() + 1));
            }
            addLoss(state, node, out);
        }
    }

    private void addLoss(int[] state, int node, IntList out) {
        int victim = state[extra(VICTIM)] - 1;
        boolean isNews = victim >= 0 && node != victim && (state[extra(HEARD)] & 1 << node) == 0;
        if (loss == Loss.LATE_REPORT_OF_LOSS) {
            if ((state[extra(HEARD)] & 1 << node) == 0) {
                out.add(call(node, LossSubject.HEAR_OF_LOSS, 1 - node));
            }
        } else if (loss.forgotten() == 0 && victim < 0 && node < 2) { // The two followers are interchangeable.
            out.add(call(node, LossSubject.LOSE, node));
        } else if (loss.forgotten() == 0
                && isNews
                && (nodes == 2 || of(state, node).ownEpoch() != 0)) {
            out.add(call(node, LossSubject.HEAR_OF_LOSS, victim));
        } else if (loss.forgotten() > 0 && victim < 0 && node == nodes - 1) {
            out.add(call(node, LossSubject.FORGET, loss.forgotten()));
        } else if (isNews && node < loss.forgotten()) {
            out.add(call(victim, LossSubject.HEAR_AGAIN, node));
        }
    }

    private int call(int node, String what, long argument) {
        return move(CALL, node, 0, stimulus(new Stimulus.Call(what, argument, 0)));
    }

    @Override
    public int[] after(int[] before, int move) {
        int[] state = before.clone();
        if (kind(move) == DELIVER) {
            deliver(state, move);
        } else {
            step(state, a(move), c(move));
            if (tables.stimulus(c(move)) instanceof Stimulus.Call call) {
                count(state, a(move), call);
            }
        }
        checkLeaders(state);
        return state;
    }

    private void count(int[] state, int node, Stimulus.Call call) {
        switch (call.what()) {
            case GroupWorld.NOMINATE -> state[extra(NOMINATIONS)]++;
            case LossSubject.LOSE, LossSubject.FORGET -> state[extra(VICTIM)] = node + 1;
            case LossSubject.HEAR_OF_LOSS -> state[extra(HEARD)] |= 1 << node;
            case LossSubject.HEAR_AGAIN -> state[extra(HEARD)] |= 1 << call.first();
            default -> {}
        }
    }

    private void checkLeaders(int[] state) {
        Set<Long> ledEpochs = new HashSet<>();
        for (int node = 0; node < nodes; node++) {
            GroupFacts facts = of(state, node);
            long epoch = facts.ownEpoch();
            if (!isFirstGeneration(epoch) && loss != Loss.FORGOTTEN_MAJORITY) {
                throw new Broken("no-needless-generation", name(node) + " asks for epoch " + epoch);
            }
            if (facts.leader() && !ledEpochs.add(epoch)) {
                throw new Broken("one-leader-per-epoch", "two nodes lead epoch " + epoch);
            }
            List<Committed.Entry> entries = committed.entries(state[historyOf(epoch)]);
            for (int index = 1; facts.leader() && index <= entries.size(); index++) {
                Committed.Entry entry = entries.get(index - 1);
                if (entry.epoch() < epoch && !facts.has(index, entry.checksum())) {
                    throw new Broken(
                            "committed-entries-seen",
                            name(node) + " leads epoch " + epoch + " without " + entry.entry());
                }
            }
        }
    }

    @Override
    void seen(int[] state, int node, Object what) {
        if (!(what instanceof GroupSeen.Applied applied)) {
            throw new Broken("no-corruption", name(node) + ": " + what);
        }
        if (loss == Loss.LATE_REPORT_OF_LOSS && !of(state, 1 - node).has((int) applied.index(), applied.checksum())) {
            throw new Broken("committed-on-a-quorum", name(node) + " commits entry " + applied.index() + " alone");
        }
        boolean leadsNew = !isFirstGeneration(applied.leaderOf());
        if (leadsNew && state[extra(NEW_HISTORY)] == 0) {
            state[extra(NEW_HISTORY)] = committed.prefix(state[extra(HISTORY)], (int) applied.index() - 1);
        }
        // Until the new generation has committed anything, its nodes apply only what the first one had committed.
        int history = leadsNew || state[extra(NEW_HISTORY)] != 0
                ? historyOf(of(state, node).promised())
                : extra(HISTORY);
        state[history] = committed.with(state[history], applied);
    }

    private int historyOf(long epoch) {
        return extra(isFirstGeneration(epoch) ? HISTORY : NEW_HISTORY);
    }

    private static boolean isFirstGeneration(long epoch) {
        return EpochGeneration.of(epoch) == 0;
    }

    /** An execution reaches its goal if it ends with a new leader that has committed its whole log. */
    @Override
    public End end(int[] state) {
        boolean isReached = IntStream.range(0, nodes)
                .mapToObj(node -> of(state, node))
                .anyMatch(facts -> facts.serving()
                        && facts.ownEpoch() > 1
                        && facts.commit() == facts.last()
                        && isFirstGeneration(facts.ownEpoch()) == (loss != Loss.FORGOTTEN_MAJORITY));
        return isReached ? End.REACHED : End.CUT;
    }

    private GroupFacts of(int[] state, int node) {
        return (GroupFacts) facts(state, node);
    }

    @Override
    boolean isAlive(int[] state, int node) {
        return true;
    }

    @Override
    boolean mayRecur(int age, int node, int state, int stimulus) {
        return !(tables.stimulus(stimulus) instanceof Stimulus.Call);
    }

    @Override
    String name(int node) {
        return "n" + node;
    }

    @Override
    public String describe(int[] state) {
        return IntStream.range(0, nodes)
                .mapToObj(node -> {
                    GroupFacts facts = of(state, node);
                    return name(node) + " " + facts.role() + " promised " + facts.promised() + " log " + facts.commit()
                            + "/" + facts.last();
                })
                .collect(Collectors.joining("; "));
    }
}
