package org.gavel.protocol.election;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Trust;

/**
 * Says which voters are enough, both for promises and for acknowledgements (protocol.md section 7). No other class does
 * that arithmetic.
 *
 * <p>An instance is the rule of one epoch, and is fixed when the candidate asks for promises. A quorum is a majority of
 * the acceptors. It may also be exactly half of them, if the other half was confirmed dead or lost <em>before</em> the
 * epoch began.
 *
 * <p>Safety needs any two quorums to share an acceptor. A majority shares one with every other majority and with every
 * half. Two halves without a common member cannot both be quorums, because each would have had to answer after its own
 * death. That argument fails if a leader stops counting acceptors that die during its epoch, so it needs a new epoch
 * for that.
 */
public final class Quorum {
    /**
     * Divides a group's voters into those that are present and those that are missing.
     *
     * @param needed how many must be present
     */
    public record Tally<T>(List<T> present, List<T> missing, int needed) {
        public boolean isReached() {
            return present.size() >= needed;
        }

        /** Returns how many of the missing voters must return. */
        public int shortfall() {
            return Math.max(0, needed - present.size());
        }

        /** Returns how many more voters may fail. */
        public int margin() {
            return Math.max(0, present.size() - needed);
        }
    }

    private final Set<PeerId> deadNodes;
    private final Set<Long> excludedLogs;
    private final Set<Long> lostLogs;

    /**
     * Creates the rule of an epoch.
     *
     * @param deadNodes the nodes that are confirmed dead
     * @param excludedLogs the log IDs that an operator has forgotten, which are not counted as voters at all. Such a
     *     quorum need not meet earlier ones, so its epoch begins a new {@link EpochGeneration generation}.
     * @param lostLogs the log IDs that count as confirmed dead although their nodes are alive
     */
    public Quorum(Set<PeerId> deadNodes, Set<Long> excludedLogs, Set<Long> lostLogs) {
        this.deadNodes = Set.copyOf(deadNodes);
        this.excludedLogs = Set.copyOf(excludedLogs);
        this.lostLogs = Set.copyOf(lostLogs);
    }

    /** Returns the size of a majority. */
    public static int majorityOf(int voters) {
        return voters / 2 + 1;
    }

    public static boolean isMajority(long present, int voters) {
        return present >= majorityOf(voters);
    }

    /** Returns how many voters must join a group, and be present, for the present ones to be a majority. */
    public static long newVotersNeeded(long present, int voters) {
        return voters + 1 - 2 * present;
    }

    /** Counts voters against a plain majority, for callers that have no epoch. */
    public static <T> Tally<T> majority(List<T> voters, Predicate<T> isPresent) {
        Map<Boolean, List<T>> parts = voters.stream().collect(Collectors.partitioningBy(isPresent));
        return new Tally<>(parts.get(true), parts.get(false), majorityOf(voters.size()));
    }

    /** Counts acceptors under this epoch's rule. */
    public Tally<Acceptor> tally(List<Acceptor> acceptors, Predicate<Acceptor> isPresent) {
        List<Acceptor> voters = voters(acceptors);
        Tally<Acceptor> all = majority(voters, voter -> !isDead(voter) && isPresent.test(voter));
        int dead = (int) voters.stream().filter(this::isDead).count();
        return new Tally<>(all.present(), all.missing(), needed(voters.size(), dead));
    }

    /**
     * Gives the same answer as {@link #tally}, without building lists. A present acceptor stands for a stored index of
     * 1.
     */
    public boolean isReached(List<Acceptor> acceptors, Predicate<Acceptor> isPresent) {
        return storedIndex(acceptors, acceptor -> isPresent.test(acceptor) ? 1 : 0) == 1;
    }

    /**
     * Returns the highest index that a quorum has stored, or -1 if there is none.
     *
     * @param matchIndex returns the highest index that an acceptor has acknowledged, or -1
     */
    public long storedIndex(List<Acceptor> acceptors, ToLongFunction<Acceptor> matchIndex) {
        long[] indexes = new long[acceptors.size()];
        int voters = 0;
        int dead = 0;
        for (Acceptor acceptor : acceptors) {
            if (!excludes(acceptor)) {
                boolean isDead = isDead(acceptor);
                indexes[voters++] = isDead ? -1 : matchIndex.applyAsLong(acceptor);
                dead += isDead ? 1 : 0;
            }
        }
        Arrays.sort(indexes, 0, voters);
        return voters == 0 ? -1 : indexes[voters - needed(voters, dead)];
    }

    private static int needed(int voters, int dead) {
        return dead > 0 && 2 * dead == voters ? dead : majorityOf(voters);
    }

    /**
     * Returns true if doubtful acceptors may be counted. All acceptors must be present. If half of them are trusted,
     * they meet every majority, so one of them has each committed entry. Otherwise the user must have accepted each
     * doubtful log with {@code --moved}.
     */
    public boolean countsDoubtful(
            List<Acceptor> acceptors, Predicate<Acceptor> isPresent, Function<Acceptor, Trust> trust) {
        List<Acceptor> voters = voters(acceptors);
        return voters.stream().allMatch(isPresent)
                && resolvesDoubt(voters.stream().map(trust).toList());
    }

    /** Returns true if these logs may all be counted, once all of them are present. */
    public static boolean resolvesDoubt(List<Trust> logs) {
        return !logs.contains(Trust.DOUBTFUL)
                || !majority(logs, log -> log != Trust.TRUSTED).isReached();
    }

    /** Returns true if the living acceptors are no quorum in this epoch, but would be one in a new epoch. */
    public boolean needsNewEpoch(List<Acceptor> acceptors, Set<PeerId> deadNow) {
        Predicate<Acceptor> isLiving =
                acceptor -> !deadNow.contains(acceptor.node().peer());
        return !isReached(acceptors, isLiving)
                && new Quorum(deadNow, excludedLogs, Set.of()).isReached(acceptors, isLiving);
    }

    public boolean excludes(Acceptor acceptor) {
        return excludedLogs.contains(acceptor.logId());
    }

    public boolean excludesAll(Set<Long> logIds) {
        return excludedLogs.containsAll(logIds);
    }

    /** Returns true if these replicas were known to be lost before the epoch began. */
    public boolean knowsLossOf(Set<Long> logIds) {
        return lostLogs.containsAll(logIds);
    }

    private List<Acceptor> voters(List<Acceptor> acceptors) {
        return acceptors.stream().filter(acceptor -> !excludes(acceptor)).toList();
    }

    private boolean isDead(Acceptor acceptor) {
        return deadNodes.contains(acceptor.node().peer()) || lostLogs.contains(acceptor.logId());
    }
}
