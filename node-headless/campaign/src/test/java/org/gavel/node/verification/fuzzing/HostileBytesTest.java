package org.gavel.node.verification.fuzzing;

import java.util.List;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Hostile bytes on a running auction (docs/internals/testing.md): no exception leaves a callback, memory stays flat, and the auction loses nothing.
 * {@code -Dgavel.hostile=N} says how many datagrams fall in all, {@code -Dgavel.seed=N} replays.
 *
 * <p>{@code mvn verify} sends corrupted real datagrams, which must cause no exception, unbounded memory or lost bid.
 * The profile {@code full} adds garbage and client messages with valid checksums, and forged messages under any
 * identity. Only the last may make a node exit, with {@code InvariantViolation}, when its group contradicts its
 * committed log.
 */
class HostileBytesTest {
    private static final long DATAGRAMS = Long.getLong("gavel.hostile", TestProfile.size(6_000, 150_000));
    private static final long SEED = Long.getLong("gavel.seed", 20_261_122);

    static List<Rain.Source> sources() {
        return TestProfile.isFull() ? List.of(Rain.Source.values()) : List.of(Rain.Source.DAMAGE);
    }

    @ParameterizedTest
    @MethodSource("sources")
    void shouldEndInNoExceptionKeepMemoryFlatAndLoseNothing(Rain.Source source) {
        try {
            Storm storm = new Storm(source, SEED);
            storm.run(DATAGRAMS / Rain.Source.values().length);
            System.out.println(storm.report());
        } catch (AssertionError | RuntimeException | StackOverflowError e) {
            throw new AssertionError(source + ", seed " + SEED + "; replay with mvn -pl node-headless/program -am test -Dtest=HostileBytesTest "
                + "-Dsurefire.failIfNoSpecifiedTests=false -Dgavel.hostile=" + DATAGRAMS + " -Dgavel.seed=" + SEED + "\n" + e, e);
        }
    }
}
