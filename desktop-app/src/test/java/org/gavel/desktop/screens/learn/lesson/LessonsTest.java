package org.gavel.desktop.screens.learn.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.desktop.screens.learn.lesson.LessonView.Kind;
import org.gavel.desktop.screens.learn.lesson.LessonView.Line;
import org.gavel.desktop.screens.learn.lesson.LessonView.State;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays each built-in lesson once for every possible prediction, and compares its statements with what happened in the
 * nodes. {@code -Dgavel.seeds=100} plays each lesson 100 times.
 */
@Tag("ci")
class LessonsTest {
    /** The true answer for each kind of question. A new question needs a new entry. */
    private static final Map<Pattern, ToLongFunction<GroundTruth>> TRUE_ANSWERS = Map.of(
            Pattern.compile("Who .*manager.*|Which node will it ask.*"),
                    truth -> truth.ring().uid().value(),
            Pattern.compile("Who .*auctioneer.*"),
                    truth -> truth.auction().uid().value(),
            Pattern.compile("How many messages .*"), truth -> truth.ring().messages(),
            Pattern.compile("How many bids .*"), GroundTruth::bids,
            Pattern.compile("How many token messages .*"), truth -> truth.ring().tokens(),
            Pattern.compile("Is Ada told .*"), GroundTruth::accepted,
            Pattern.compile("In which order .*|Will all three .*|Cleo delivers .*"),
                    truth -> truth.clientsFollowTheLog() ? 1 : 0,
            Pattern.compile("Will the auction continue.*"), truth -> truth.isAuctionLed() ? 1 : 0,
            Pattern.compile(".*(still there|lost).*"), truth -> truth.isEveryBidThere() ? 1 : 0);

    private static final String SCRIPT_WORDS = "wait|skip|clock|kill|switch|cut off|watch|the (manager|auctioneer)";
    /** Matches the summary of an election. */
    private static final Pattern ACCOUNT = Pattern.compile(
            ".*\\((?<uid>[0-9a-f]{4})\\) (?:took over|was re-elected)(?: as| auctioneer of)? (?<role>manager|lamp-1)"
                    + ".*?(?:(?<atLeast>at least )?(?<messages>\\d+) messages\\))?\\.(?: No bids lost\\.)?"
                    + "(?: [^.]*higher ID[^.]*\\.)?");

    /**
     * The correct choices for each question. There must be only one, because the lesson's text is the same for every
     * seed.
     */
    private final Map<String, Set<String>> right = new HashMap<>();

    private final Map<String, Set<Kind>> verdicts = new HashMap<>();
    private int answers = Integer.getInteger("gavel.seeds", 2);
    private final List<String> texts = new ArrayList<>();
    private LessonPlayer player;
    private World world;
    private GroundTruth truth;
    private boolean paused;
    private int summaries;

    static List<String> lessons() {
        return LessonLibrary.names().stream()
                .filter(name -> !exercises().contains(name))
                .toList();
    }

    /** An exercise has a solution instead of a question. */
    static List<String> exercises() {
        return LessonLibrary.names().stream()
                .filter(name -> LessonLibrary.builtIn(name).pages().stream().anyMatch(Lesson.Page::isSolution))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("exercises")
    void shouldSetUpAnExerciseWithoutTrouble(String name) {
        play(LessonLibrary.builtIn(name), 1);
        assertThat(texts).noneMatch(text -> text.contains("nobody"));
    }

    @Test
    void shouldListEveryBuiltInLesson() throws IOException, URISyntaxException {
        Path folder = Path.of(LessonLibrary.class
                .getResource("/org/gavel/desktop/screens/learn/lessons")
                .toURI());
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".md")))
                    .containsExactlyInAnyOrderElementsOf(LessonLibrary.names());
        }
    }

    @Tag("release")
    @ParameterizedTest
    @MethodSource("lessons")
    void shouldSayWhatHappenedWhateverIsPredicted(String name) {
        Lesson lesson = LessonLibrary.builtIn(name);
        for (int seed = 1; seed <= answers; seed++) {
            play(lesson, seed);
        }
        assertThat(player.view().lines()).extracting(Line::kind).contains(Kind.TERM);
        assertThat(verdicts).isNotEmpty().allSatisfy((question, both) -> assertThat(both)
                .as(question)
                .containsExactlyInAnyOrder(Kind.RIGHT, Kind.WRONG));
        assertThat(right)
                .allSatisfy((question, one) -> assertThat(one).as(question).hasSize(1));
    }

    @Test
    void shouldReadProseThatResemblesLaterKeywordsAsText() throws LessonFormatException {
        play(LessonReader.read("# Old\n\nRing: five nodes.\n\nTeam: red.\n\nShow: nothing."), 1);
        assertThat(texts).containsExactly("Ring: five nodes.", "Team: red.", "Show: nothing.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"wait", "skip"})
    void shouldLetMoreThanAMinutePass(String verb) throws LessonFormatException {
        play(LessonReader.read("# Long\n\nNodes: 3\n\nDo: " + verb + " 90 s"), 1);
        assertThat(world.nowMs()).isGreaterThan(90_000);
    }

    @Test
    void shouldStartAnAuctionOnFourNodes() throws LessonFormatException {
        play(LessonReader.read("# Four\n\nNodes: 4\n\nDo: start an auction\nDo: bid 120\nDo: wait for the answer"), 1);
        assertThat(texts).anyMatch(text -> text.endsWith("was accepted."));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a node", "1 node", "the largest node"})
    void shouldSwitchOnOneStoppedNode(String who) throws LessonFormatException {
        play(LessonReader.read("# Back\n\nDo: switch off 2 idle nodes\nDo: switch on " + who), 1);
        assertThat(world.livingNodes()).hasSize(4);
    }

    @ParameterizedTest
    @CsvSource({"let all candidates start together, 3", "let the smallest follower start the election, 1"})
    void shouldChooseTheInitiatorsOfAnAuctioneersElection(String action, int initiators) throws LessonFormatException {
        play(
                LessonReader.read("# Followers\n\nDo: start an auction\nDo: " + action
                        + "\nDo: kill the auctioneer\nDo: wait for a new auctioneer"),
                1);
        assertThat(truth.auction().initiators()).isEqualTo(initiators);
    }

    private void play(Lesson lesson, int seed) {
        player = new LessonPlayer(lesson, seed, new LessonPlayer.Simulator() {
            @Override
            public void restart(Consumer<World> start) {
                world = new World(seed, WorldSettings.DEFAULTS.withLasting(true).withRecentEvents(0));
                truth = new GroundTruth(world);
                start.accept(world);
            }

            @Override
            public void setPaused(boolean now) {
                paused = now;
            }

            @Override
            public void setFastForward(boolean fast) {
                // The test always runs at full speed.
            }
        });
        player.begin();
        texts.clear();
        while (true) {
            run();
            while (player.view().state() == State.ASKING) {
                answer(seed);
            }
            player.view().lines().forEach(line -> check(line, "seed " + seed + ": " + line));
            if (player.view().isOver()) {
                return;
            }
            player.next();
        }
    }

    private void run() {
        while (!paused) {
            world.run(1);
        }
    }

    private void answer(int seed) {
        List<Choice> choices = player.view().choices();
        String question =
                player.view().lines().get(player.view().lines().size() - 1).text();
        Choice choice = choices.get((seed - 1) % choices.size());
        answers = Math.max(answers, choices.size());
        player.predict(choice);
        run();
        Line verdict = player.view().lines().stream()
                .filter(line -> line.kind() == Kind.RIGHT || line.kind() == Kind.WRONG)
                .reduce((first, last) -> last)
                .orElseThrow();
        long value = TRUE_ANSWERS.entrySet().stream()
                .filter(each -> each.getKey().matcher(question).matches())
                .findFirst()
                .orElseThrow(() -> new AssertionError("what is asked here? " + question))
                .getValue()
                .applyAsLong(truth);
        assertThat(verdict.kind())
                .as("seed " + seed + ": " + question + " " + verdict + ", in fact " + value)
                .isEqualTo(choice.matches(value) ? Kind.RIGHT : Kind.WRONG);
        verdicts.computeIfAbsent(question, key -> new HashSet<>()).add(verdict.kind());
        if (!question.startsWith("Wh")) {
            choices.stream().filter(each -> each.matches(value)).forEach(each -> right.computeIfAbsent(
                            question, key -> new HashSet<>())
                    .add(each.text()));
        }
    }

    private void check(Line line, String as) {
        texts.add(line.text());
        assertThat(line.kind()).as(as).isNotEqualTo(Kind.TROUBLE);
        assertThat(line.text())
                .as(as)
                .doesNotContain("{", "..", "no node was elected", "was rejected", "has not been answered");
        if (line.kind() == Kind.STEP) {
            assertThat(line.text()).as(as).endsWith(".").doesNotContainPattern(SCRIPT_WORDS);
        }
        Matcher account = ACCOUNT.matcher(line.text());
        if (account.matches()) {
            summaries++;
            GroundTruth.Leader leader = account.group("role").equals("manager") ? truth.ring() : truth.auction();
            assertThat(account.group("uid")).as(as).isEqualTo(leader.uid().shortForm());
            if (account.group("atLeast") != null) {
                assertThat(Long.parseLong(account.group("messages"))).as(as).isLessThanOrEqualTo(leader.messages());
            } else if (account.group("messages") != null) {
                assertThat(Long.parseLong(account.group("messages"))).as(as).isEqualTo(leader.messages());
            }
        }
    }
}
