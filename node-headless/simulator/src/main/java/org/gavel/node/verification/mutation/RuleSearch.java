package org.gavel.node.verification.mutation;

import com.google.gson.Gson;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Runs scenarios without a rule until one fails, then shrinks it to the shortest that still fails. As a control, it
 * runs the same scenarios with the rule in place.
 */
public final class RuleSearch {
    /** Most rules fail within ten seeds. */
    static final int SEEDS_MAX = 200;
    /** This many more seeds are tried after the first failure, because one of them may fail sooner. */
    private static final int EXTRA_SEEDS = 2;

    private static final int SHRINK_RUNS = 10;
    private static final long LONGEST_MS = 9_000;
    /** A run without a failure is cut off after this time, because further bids would show nothing new. */
    private static final long PASSING_RUN_MS = 3_000;
    /** The control runs this much longer, because with the rule a bid may have to wait, for example for a failover. */
    private static final long CONTROL_EXTRA_MS = 2_200;
    /** A shrunk scenario with fewer bids may take this much longer to fail. */
    private static final long SHRINK_SLACK_MS = 100;

    private static final Gson GSON = new Gson();

    private final BrokenRule rule;
    private final LongConsumer onSeed;
    private final Method patchedPlay;
    private int shrinkRuns;

    /** @param onSeed is called on the calling thread whenever a scenario starts */
    public RuleSearch(BrokenRule rule, LongConsumer onSeed) {
        this.rule = rule;
        this.onSeed = onSeed;
        try {
            patchedPlay = rule.classes().loadClass(Scenario.class.getName()).getMethod("play", String.class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Returns the shortest of the first failing scenarios. If none fails, {@link RuleFinding#broken} is a run that
     * passed.
     */
    public RuleFinding search() {
        long last = SEEDS_MAX;
        long best = 1;
        ScenarioResult shortest = null;
        for (long seed = 1; seed <= last; seed++) {
            ScenarioResult result = runPatched(input(seed, List.of()));
            if (result.isWrong() && shortest == null) {
                last = Math.min(SEEDS_MAX, seed + EXTRA_SEEDS);
            }
            if (result.isWrong() && (shortest == null || result.atMs() < shortest.atMs())) {
                shortest = result;
                best = seed;
            }
        }
        for (long seed = 1; seed <= last; seed++) {
            runUnpatched(input(seed, List.of()));
        }
        return toFinding(best, shortest, (int) last);
    }

    /** Returns the first seed that fails without the rule and passes with it, or 0 if there is none. */
    long first() {
        for (long seed = 1; seed <= SEEDS_MAX; seed++) {
            if (runPatched(input(seed, List.of())).isWrong()) {
                runUnpatched(input(seed, List.of()));
                return seed;
            }
        }
        return 0;
    }

    /** Runs the scenario of one seed. */
    public RuleFinding repeat(long seed) {
        ScenarioResult result = runPatched(input(seed, List.of()));
        return toFinding(seed, result.isWrong() ? result : null, 1);
    }

    /** @param failed the failing run of this seed with all its bids, or null if it did not fail */
    private RuleFinding toFinding(long seed, ScenarioResult failed, int tried) {
        ScenarioInput input = input(seed, failed == null ? List.of() : shrink(seed, failed));
        long passingRunMs = rule.faultScript().targetsStart() ? LONGEST_MS : PASSING_RUN_MS;
        ScenarioResult result = runPatched(input.recorded(failed == null ? passingRunMs : LONGEST_MS));
        return new RuleFinding(
                seed,
                tried,
                result,
                runUnpatched(input.recorded(failed == null ? passingRunMs : result.atMs() + CONTROL_EXTRA_MS)));
    }

    /** Returns the bids that the failure does not need. It tries to remove half of them first, then smaller chunks. */
    private List<Integer> shrink(long seed, ScenarioResult whole) {
        shrinkRuns = SHRINK_RUNS;
        List<Integer> kept = new ArrayList<>(whole.bids());
        List<Integer> leftOut = new ArrayList<>();
        long longestMs = whole.atMs() + SHRINK_SLACK_MS;
        for (int chunk = Math.max(1, kept.size() / 2); chunk > 0; chunk /= 2) {
            for (int from = 0; from < kept.size() && shrinkRuns-- > 0; ) {
                List<Integer> some = List.copyOf(kept.subList(from, Math.min(kept.size(), from + chunk)));
                List<Integer> without = new ArrayList<>(leftOut);
                without.addAll(some);
                ScenarioResult smaller = runPatched(input(seed, without));
                if (smaller.isWrong() && smaller.atMs() <= longestMs) {
                    leftOut = without;
                    kept.removeAll(some);
                } else {
                    from += chunk;
                }
            }
        }
        return leftOut;
    }

    private ScenarioInput input(long seed, List<Integer> leftOut) {
        return new ScenarioInput(rule.faultScript(), rule.tieBreak(), seed, leftOut, LONGEST_MS, false);
    }

    private ScenarioResult runPatched(ScenarioInput input) {
        onSeed.accept(input.seed());
        try {
            return GSON.fromJson((String) patchedPlay.invoke(null, GSON.toJson(input)), ScenarioResult.class);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("the scenario of seed " + input.seed() + " could not be run", e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs a scenario with every rule in place. A failure here is a bug in Gavel or in this search. */
    private ScenarioResult runUnpatched(ScenarioInput input) {
        onSeed.accept(input.seed());
        ScenarioResult result = GSON.fromJson(Scenario.play(GSON.toJson(input)), ScenarioResult.class);
        if (result.isWrong()) {
            throw new IllegalStateException(
                    "seed " + input.seed() + " also fails with every rule in place: " + result.wrong());
        }
        return result;
    }
}
