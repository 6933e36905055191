package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.desktop.feed.ShortIds;
import org.gavel.protocol.identity.Uid;

/**
 * An election on a ring that the user has laid out. An additional node is the manager, and its crash causes the
 * election. An invalid experiment throws an {@link IllegalArgumentException} with a sentence for the user.
 *
 * @param ring the candidates in ring order
 * @param starters the candidates that start the election; empty if all do
 * @param predicts whether the user is asked for the winner and the number of tokens
 */
public record RingExperiment(List<Uid> ring, List<Uid> starters, int seed, boolean predicts) {
    public static final int NODES_MAX = LessonReader.NODES_MAX - 1;

    private static final int NODES_MIN = 3;
    private static final Uid MANAGER = ShortIds.of(ShortIds.MAX);
    /** The diagram of the tokens' hops has room for this many rows. */
    private static final int DRAWN_MAX = 8;

    private static final int ROUND_ID = 0x1000;

    /** An order of the IDs along the ring. */
    public enum Order {
        RISING,
        FALLING,
        RANDOM;

        /** Returns this many round IDs in this order. */
        public List<Uid> ids(int count, int seed) {
            int step = count * ROUND_ID < ShortIds.MAX ? ROUND_ID : ROUND_ID / 2;
            List<Uid> ids = new ArrayList<>(IntStream.rangeClosed(1, count)
                    .mapToObj(i -> ShortIds.of(step * (this == FALLING ? count + 1 - i : i)))
                    .toList());
            if (this == RANDOM) {
                Collections.shuffle(ids, new Random(seed));
            }
            return ids;
        }
    }

    public RingExperiment {
        ring = List.copyOf(ring);
        starters = List.copyOf(starters);
        if (ring.size() < NODES_MIN || ring.size() > NODES_MAX) {
            throw new IllegalArgumentException("A ring needs " + NODES_MIN + " to " + NODES_MAX + " IDs.");
        }
        if (ring.contains(MANAGER)) {
            throw new IllegalArgumentException("The manager that crashes has the ID ffff. Choose lower IDs.");
        }
        for (Uid starter : starters) {
            if (!ring.contains(starter)) {
                throw new IllegalArgumentException(
                        starter.shortForm() + " is not on the ring. Choose the starters among its IDs.");
            }
        }
    }

    /** Parses different IDs that are separated by commas or spaces. */
    public static List<Uid> parseIds(String typed) {
        List<Uid> ids = new ArrayList<>();
        for (String digits : typed.split("[,\\s]+")) {
            if (!digits.isEmpty()) {
                ids.add(ShortIds.parseFree(digits, ids));
            }
        }
        return ids;
    }

    /** Writes IDs as {@link #parseIds} reads them. */
    public static String format(List<Uid> ids) {
        return ids.stream().map(Uid::shortForm).collect(Collectors.joining(", "));
    }

    /** Returns the text of a lesson file that runs this experiment. */
    public String lessonFile() {
        int n = ring.size();
        String who = starters.isEmpty()
                ? "all idle nodes"
                : "node " + format(starters).replace(", ", " and node ");
        String questions =
                """
                Ask: Who will be the next manager?
                Answer: the manager

                Ask: How many token messages will the election take?
                Answer: token messages

                """;
        return String.join(
                "\n",
                "# An election on a ring of " + n,
                "",
                "Seed: " + seed,
                "Ring: " + MANAGER.shortForm() + ", " + format(ring),
                "",
                "## " + format(ring) + ", started by " + (starters.isEmpty() ? "all" : format(starters)),
                "",
                "The manager, {the manager}, will crash, and the tokens will skip it. Every hop is one message.",
                "",
                (predicts ? questions : "") + "Do: let " + who + " start the election",
                "Do: kill the manager",
                "Do: wait for a new manager" + (n > DRAWN_MAX ? "" : "\nDo: show the token count as This ring"),
                "",
                "{the manager} won after {token messages}.",
                "",
                "A token travels until it reaches a higher ID, or returns to its own node. Add up the hops of the"
                        + " tokens. Which order of " + n + " IDs needs the most, and which the fewest?",
                "");
    }

    /** Returns the lesson that runs this experiment. */
    public Lesson lesson() {
        try {
            return LessonReader.read(lessonFile());
        } catch (LessonFormatException e) {
            throw new IllegalStateException("the experiment is not a valid lesson: " + e.getMessage(), e);
        }
    }
}
