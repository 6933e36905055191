package org.gavel.node.verification.modelcheck;

import org.gavel.protocol.wire.Message;

/**
 * What an election's world does at once, or forgets, as no order of moves could tell the difference: docs/internals/model-checking.md, 'Reductions', says why. For worlds
 * in which nothing is lost, sent again or early. A survivor is a member that the plan lets live.
 */
final class ElectionShortcuts {
    private final ElectionWorld world;
    private final int nodes;
    private final Tables tables;
    /** By word and epoch: bits of the candidates that messages of this epoch and later ones name. */
    private final LongIntMap named = new LongIntMap();

    ElectionShortcuts(ElectionWorld world) {
        this.world = world;
        this.nodes = world.nodes;
        this.tables = world.tables;
    }

    /** Behind each move of a node. */
    void take(int[] state, int mover) {
        acknowledge(state, mover);
        forgetNominees(state);
        tellOfTheForgotten(state);
    }

    /** A survivor takes every hop, and its acknowledgement does no more than to end a timer that never comes due. */
    private void acknowledge(int[] state, int node) {
        for (int kind = HopNumbers.TOKEN; world.isAlive(state, node) && kind <= HopNumbers.ELECTED; kind++) {
            ElectionSubject.Facts facts = world.of(state, node);
            int to = kind == HopNumbers.TOKEN ? facts.tokenTo() : facts.electedTo();
            if (to != 0 && world.isSurvivor(state, to - 1)) {
                world.step(state, node, tables.deliver(to - 1, tables.message(new Message.TokenAck(kind))));
            }
        }
    }

    /** That is why it need not be sent. */
    boolean isInVain(int[] state, int from, Message message) {
        return message instanceof Message.TokenAck && world.isSurvivor(state, from);
    }

    /** A hop is over: so are the messages that speak of it. */
    void hopOver(int[] state, int node, int kind) {
        for (int other = 0; other < nodes; other++) {
            int to = world.link(node, other);
            int from = world.link(other, node);
            state[to] = tables.replace(state[to], kind, m -> HopNumbers.over(kind, m));
            state[from] = tables.replace(state[from], HopNumbers.ELECTED + kind, m -> HopNumbers.overAck(kind, m));
        }
    }

    /** Nobody is nominated or elected for an epoch that all have left. */
    private void forgetNominees(int[] state) {
        int nominees = world.extra(ElectionWorld.NOMINEES);
        long lowest = state[nominees] == 0 ? 0 : lowestEpoch(state);
        state[nominees] = lowest >= 8 ? 0 : state[nominees] & -1 << 4 * (int) lowest;
    }

    private long lowestEpoch(int[] state) {
        long lowest = Long.MAX_VALUE;
        for (int node = 0; node < nodes; node++) {
            lowest = world.isAlive(state, node) ? Math.min(lowest, world.of(state, node).epoch()) : lowest;
        }
        return lowest;
    }

    /**
     * The end of one whom nobody names any more concerns only those who may send to it. The others hear of it now, whenever that may be: no step of theirs will ever be
     * another one for it.
     */
    private void tellOfTheForgotten(int[] state) {
        int named = world.allAlive(state) ? -1 : named(state);
        for (int of = 0; of < nodes; of++) {
            for (int to = 0; (named & 1 << of) == 0 && !world.isAlive(state, of) && to < nodes; to++) {
                if (world.isAlive(state, to) && !world.hasHeardOfTheEnd(state, of, to) && !world.maySendTo(state, to, of)) {
                    world.hearOfTheEnd(state, of, to);
                }
            }
        }
    }

    /** Bits of those who are somebody's leader or best candidate, or may become it by what is under way. */
    private int named(int[] state) {
        long lowest = lowestEpoch(state);
        int some = 0;
        for (int node = 0; node < nodes; node++) {
            some |= world.isAlive(state, node) ? bit(world.of(state, node).leader()) | bit(world.of(state, node).best()) : 0;
            for (int to = 0; to < nodes; to++) {
                int word = state[world.link(node, to)];
                some |= word == 0 ? 0 : named(word, lowest);
            }
        }
        return some;
    }

    private int named(int word, long lowestEpoch) {
        long key = (long) word << 32 | lowestEpoch;
        int some = named.get(key);
        if (some < 0) {
            some = 0;
            for (int id : tables.content(word)) {
                Message message = tables.message(id);
                some |= epoch(message) < lowestEpoch ? 0 : bit(candidate(message));
            }
            named.put(key, some);
        }
        return some;
    }

    private static int bit(int uid) {
        return uid == 0 ? 0 : 1 << uid - 1;
    }

    private static long epoch(Message message) {
        return message instanceof Message.Token token ? token.epoch() : message instanceof Message.Elected elected ? elected.epoch() : -1;
    }

    private static int candidate(Message message) {
        return (int) (message instanceof Message.Token token ? token.candidate().value() : message instanceof Message.Elected elected ? elected.leader().value() : 0);
    }

    /**
     * Whether a message that changes nothing now never will. One of an epoch that is its receiver's, or older, is swallowed ever after, or answered to its sender that it is
     * stale, which matters unless that one is dead. It is a sign of life, too, of its sender and its candidate, which matters only to one that may have skipped them.
     */
    boolean isDeadLetter(int[] state, int from, int to, Message message) {
        long epoch = world.of(state, to).epoch();
        if (message instanceof Message.ElectionStale stale) {
            return world.isSurvivor(state, from) && stale.epoch() <= epoch;
        }
        if (message instanceof Message.TokenAck ack) {
            return !world.of(state, to).awaits(ack.number()) && isNeverSkipped(state, from, to);
        }
        return candidate(message) != 0 && !world.isAlive(state, from) && epoch(message) <= epoch && isNeverSkipped(state, from, to)
                && isNeverSkipped(state, candidate(message) - 1, to);
    }

    /** Not from now on: {@code by} knows that it is dead, or never sends to it, or never in vain. */
    private boolean isNeverSkipped(int[] state, int node, int by) {
        return node == by || world.isSurvivor(state, node) || !world.isAlive(state, node) && world.hasHeardOfTheEnd(state, node, by) || !world.maySendTo(state, by, node);
    }
}
