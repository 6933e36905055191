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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.screens.learn.lesson.LessonView.Kind;
import org.gavel.desktop.screens.learn.lesson.LessonView.Line;
import org.gavel.desktop.screens.learn.lesson.LessonView.State;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays each built-in lesson once for every possible prediction, and compares its statements with what happened in the
 * nodes. {@code -Dgavel.seeds=100} plays each lesson 100 times.
 */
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
            Pattern.compile("In which order .*|Will all three .*"), truth -> truth.clientsFollowTheLog() ? 1 : 0,
            Pattern.compile("Will the auction continue.*"), truth -> truth.isAuctionLed() ? 1 : 0,
            Pattern.compile(".*(still there|lost).*"), truth -> truth.isEveryBidThere() ? 1 : 0);
    /** Matches the summary of an election. */
    private static final Pattern ACCOUNT = Pattern.compile(
            ".*\\((?<uid>[0-9a-f]{4})\\) (?:took over|was re-elected)(?: as| auctioneer of)? (?<role>manager|lamp-1)"
                    + ".*?(?:(?<atLeast>at least )?(?<messages>\\d+) messages\\))?\\.(?: No bids lost\\.)?");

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
        return LessonLibrary.names();
    }

    @Test
    void shouldListEveryBuiltInLesson() throws IOException, URISyntaxException {
        Path folder = Path.of(LessonLibrary.class
                .getResource("/org/gavel/desktop/screens/learn/lessons")
                .toURI());
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".md")))
                    .containsExactlyInAnyOrderElementsOf(lessons());
        }
    }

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

    static List<String> earlierLessons() throws IOException, URISyntaxException {
        try (Stream<Path> files = Files.list(earlier(""))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private static Path earlier(String name) throws URISyntaxException {
        return Path.of(LessonsTest.class.getResource("earlier/" + name).toURI());
    }

    @ParameterizedTest
    @MethodSource("earlierLessons")
    void shouldPlayFilesWrittenForTheFirstFormat(String name) throws Exception {
        play(LessonLibrary.read(earlier(name)), 1);
        assertThat(verdicts).isNotEmpty();
        assertThat(summaries).as("election summaries that were checked").isPositive();
        assertThat(player.view().diagrams()).isEmpty();
    }

    @Test
    void shouldReadProseThatResemblesLaterKeywordsAsText() throws LessonFormatException {
        play(LessonReader.read("# Old\n\nRing: five nodes.\n\nTeam: red.\n\nShow: nothing."), 1);
        assertThat(texts).containsExactly("Ring: five nodes.", "Team: red.", "Show: nothing.");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldDiscardEveryTokenButTheWinners(int seed) {
        play(LessonLibrary.builtIn("01-largest-uid.md"), seed);
        assertThat(texts).anyMatch(text -> text.contains("discarded 3 tokens"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldMeasureTheBestAndTheWorstCaseOfLcr(int seed) {
        play(LessonLibrary.builtIn("02-few-and-many.md"), seed);
        assertThat(lastFrame().tables())
                .extracting(table ->
                        table.rows().stream().map(row -> row.cells().size()).toList())
                .containsExactly(List.of(1, 1, 1, 1, 5), List.of(1, 2, 3, 4, 5));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldShowTheNomineeWithoutTheBidBeforeItCopiesIt(int seed) {
        play(LessonLibrary.builtIn("08-the-best-copy.md"), seed);
        assertThat(captions())
                .containsSubsequence("Its own log lacks Ben's bid", "copies Ben's bid", "takes over as auctioneer");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldDrawTheMessagesOfAJoin(int seed) {
        play(LessonLibrary.builtIn("11-a-new-node.md"), seed);
        assertThat(lastFrame().arrows())
                .extracting(Diagram.Arrow::label)
                .containsSubsequence(
                        "Hello (broadcast)", "HelloReply", "JoinRequest", "New view", "Stored", "Committed");
        assertThat(lastFrame().tables().get(0).rows()).hasSize(4).allSatisfy(row -> assertThat(row.cells())
                .extracting(Diagram.Cell::text)
                .containsExactly("amber", "birch", "cedar", "delta"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldHoldBackLaterBidsUntilTheLostOneIsRepaired(int seed) {
        play(LessonLibrary.builtIn("12-a-lost-datagram.md"), seed);
        assertThat(captions()).containsSubsequence("to Ben is lost", "Ben holds back", "again", "Ben delivers");
        assertThat(player.view().diagrams()).anySatisfy(frame -> {
            assertThat(frame.tables().get(0).rows().get(0).cells()).hasSize(2);
            assertThat(frame.tables().get(1).rows().get(0).cells()).isEmpty();
        });
        assertThat(lastFrame().tables().get(0).rows())
                .allMatch(row -> row.cells().isEmpty());
    }

    @Test
    void shouldLetEitherOfTwoSimultaneousBidsWinAtEveryClient() {
        Set<String> winners = new HashSet<>();
        for (int seed = 1; seed <= 6; seed++) {
            play(LessonLibrary.builtIn("13-two-bids-at-once.md"), seed);
            List<Diagram.Row> rows = lastFrame().tables().get(0).rows();
            List<Diagram.Cell> order = rows.get(0).cells();
            assertThat(rows).hasSize(3).allMatch(row -> row.cells().equals(order));
            assertThat(order).extracting(Diagram.Cell::tone).containsExactly(Diagram.Tone.DONE, Diagram.Tone.REJECTED);
            winners.add(order.get(0).text().split(" ")[1]);
        }
        assertThat(winners).containsExactlyInAnyOrder("Ada", "Ben");
    }

    private Diagram lastFrame() {
        return player.view().diagrams().get(player.view().diagrams().size() - 1);
    }

    private String captions() {
        return player.view().diagrams().stream().map(Diagram::caption).collect(Collectors.joining("\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"01-largest-uid.md", "06-slow-leader.md"})
    void shouldTreatInmAndActiveAsManagerAndAuctioneer(String name) throws Exception {
        String text = Files.readString(earlier(name))
                .lines()
                .map(line -> line.startsWith("Ask:")
                        ? line
                        : line.replace("manager", "INM").replace("auctioneer", "active"))
                .collect(Collectors.joining("\n"));
        play(LessonReader.read(text), 1);
        assertThat(verdicts).isNotEmpty();
        assertThat(summaries).isPositive();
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
