package org.gavel.node.verification.simulation.classroom;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Plays every {@link Incident} under all {@link Conditions}, and prints a table. Times are in seconds, as the median
 * and the worst of the seeds. The datagrams are a median, and the other counts are sums over the seeds.
 *
 * <p>It uses only what every release's simulation has, so the class path may name an earlier {@code gavel-node.jar}.
 * The arguments are the first seed and the number of seeds, and optionally lists of incidents and of conditions, as in
 * {@code 1 10 MANAGER_KILLED,POWER_CUT 30/20,30/starved}. The word {@code all} selects every incident.
 */
final class Scoreboard {
    private Scoreboard() {}

    public static void main(String[] arguments) {
        long firstSeed = Long.parseLong(arguments[0]);
        int seeds = Integer.parseInt(arguments[1]);
        System.out.println(
                "| Incident | Nodes/loss | Without a leader | Worst | Beyond the lap | Client's wait | Worst | Datagrams"
                        + " | Needless elections | Needless evictions | Failed requests |");
        System.out.println("| --- ".repeat(11) + "|");
        for (Incident incident : selected(arguments, 2, Incident::valueOf, List.of(Incident.values()))) {
            for (Conditions conditions : selected(arguments, 3, Conditions::parse, Conditions.COLUMNS)) {
                System.out.println(row(incident, conditions, play(incident, conditions, firstSeed, seeds)));
            }
        }
    }

    private static <T> List<T> selected(String[] arguments, int index, Function<String, T> parse, List<T> all) {
        return index >= arguments.length || arguments[index].equals("all")
                ? all
                : Stream.of(arguments[index].split(",")).map(parse).toList();
    }

    static List<Score> play(Incident incident, Conditions conditions, long firstSeed, int seeds) {
        return LongStream.range(firstSeed, firstSeed + seeds)
                .parallel()
                .mapToObj(seed -> new Classroom(conditions, seed).play(incident))
                .toList();
    }

    private static String row(Incident incident, Conditions conditions, List<Score> scores) {
        return String.format(
                Locale.ROOT,
                "| %s | %s | %.2f | %.2f | %.2f | %.2f | %.2f | %.0f | %d | %d | %d |",
                incident,
                conditions,
                median(scores, Score::leaderlessMs) / 1_000,
                worst(scores, Score::leaderlessMs) / 1_000.0,
                median(scores, Score::beyondLapMs) / 1_000,
                median(scores, Score::waitMs) / 1_000,
                worst(scores, Score::waitMs) / 1_000.0,
                median(scores, Score::datagrams),
                scores.stream().mapToInt(Score::needlessElections).sum(),
                scores.stream().mapToInt(Score::needlessEvictions).sum(),
                scores.stream().mapToInt(Score::failedRequests).sum());
    }

    static double median(List<Score> scores, ToLongFunction<Score> figure) {
        long[] sorted = scores.stream().mapToLong(figure).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2.0;
    }

    static long worst(List<Score> scores, ToLongFunction<Score> figure) {
        return scores.stream().mapToLong(figure).max().orElseThrow();
    }
}
