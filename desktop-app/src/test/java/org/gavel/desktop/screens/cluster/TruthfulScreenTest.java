package org.gavel.desktop.screens.cluster;

import java.util.EnumSet;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the app's models through random sequences of faults, compares what they say with the simulation, and follows
 * their advice. {@code -Dgavel.firstSeed} and {@code -Dgavel.seeds} choose other seeds.
 *
 * <p>No fact about a node, a leader or the votes may differ from the simulation for more than 12 s after a fault,
 * unless it is shown as unknown. The header, the news and the sides of a partition must agree in every frame, and each
 * line of Activity must have happened.
 *
 * <p>Once the faults have settled, the test also asks {@code status}, a new bidder and an app that opens only then. It
 * does what one of them or the first app advises, and a new bidder's bid must be accepted. It may read the advice again
 * only if its giver could not know everything: faults beyond a pulled cable, the disk of a node that is off, or voters
 * that only nodes out of reach know of.
 */
class TruthfulScreenTest {
    private static final int FAULTS = 4;

    static LongStream seeds() {
        long first = Long.getLong("gavel.firstSeed", 1);
        return LongStream.range(first, first + Long.getLong("gavel.seeds", TestProfile.size(9, 150)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("release")
    void shouldSayWhatIsTrueAndAdviseWhatHelps(long seed) {
        play(seed, FAULTS, FaultyCluster::next);
    }

    /** The sample has one fault for each shape of cluster. */
    static Set<FaultyCluster.Fault> faults() {
        return TestProfile.isFull()
                ? EnumSet.complementOf(EnumSet.of(FaultyCluster.Fault.RESTART))
                : EnumSet.of(FaultyCluster.Fault.KILL, FaultyCluster.Fault.POWER_CUT, FaultyCluster.Fault.PARTITION);
    }

    @Tag("ci")
    @ParameterizedTest
    @MethodSource("faults")
    void shouldSayWhatIsTrueAfterEachKindOfFault(FaultyCluster.Fault fault) {
        play(fault.ordinal(), 1, (cluster, random) -> cluster.cause(fault, random));
    }

    private static void play(long seed, int faults, BiConsumer<FaultyCluster, Random> nextFault) {
        FaultyCluster.Shape shape = FaultyCluster.Shape.values()[(int) (seed % FaultyCluster.Shape.values().length)];
        FaultyCluster cluster = new FaultyCluster(shape, seed);
        Random random = new Random(new SplittableRandom(seed).nextLong());
        WatchingUser user = new WatchingUser(cluster, random);
        try {
            for (int i = 0; i < faults; i++) {
                nextFault.accept(cluster, random);
                switch (random.nextInt(4)) {
                    case 0 -> user.watch(200 + random.nextInt(4_000));
                    case 1 -> user.followAdvice();
                    default -> user.settle();
                }
            }
            user.followAdvice();
        } catch (AssertionError failure) {
            throw new AssertionError(
                    shape + " at " + cluster.world.nowMs() + " ms, after " + cluster.history + "\nThe news: "
                            + user.news() + "\n" + String.join("\n", cluster.world.states()),
                    failure);
        }
    }

    /** Each of these has exposed another false statement or useless advice. */
    @Tag("release")
    @ParameterizedTest
    @ValueSource(
            longs = {
                16, 83, 114, 139, 168, 5014, 5020, 5032, 5079, 5209, 6022, 7112, 8407, 10222, 10319, 10355, 20304, 20412
            })
    void shouldPassTheTellingSeeds(long seed) {
        shouldSayWhatIsTrueAndAdviseWhatHelps(seed);
    }
}
