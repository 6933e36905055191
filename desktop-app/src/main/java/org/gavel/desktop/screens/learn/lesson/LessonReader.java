package org.gavel.desktop.screens.learn.lesson;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.desktop.feed.ShortIds;
import org.gavel.desktop.screens.learn.lesson.Lesson.Page;
import org.gavel.desktop.screens.learn.lesson.Lesson.Part;
import org.gavel.desktop.screens.learn.lesson.Lesson.Question;
import org.gavel.desktop.screens.learn.lesson.Lesson.Quote;
import org.gavel.desktop.screens.learn.lesson.Lesson.Step;
import org.gavel.desktop.screens.learn.lesson.Lesson.Text;
import org.gavel.desktop.screens.learn.lesson.Lesson.When;
import org.gavel.node.text.Spelling;
import org.gavel.protocol.identity.Uid;

/**
 * Parses a lesson file: Markdown in which some lines start with a keyword and a colon. See
 * docs/reference/lesson-files.md.
 */
public final class LessonReader {
    public static final int NODES_MAX = 24;
    public static final int SEED_MAX = 9_999;
    private static final int NODES = 5;
    private static final int NODES_MIN = 3;
    private static final int MINUTES = 5;
    private static final int MINUTES_MAX = 60;
    private static final List<String> KEYWORDS =
            List.of("Idea", "Minutes", "Nodes", "Ask", "Answer", "Do", "Right", "Wrong", "Events");
    /** A line that only resembles one of these keywords is an ordinary paragraph. */
    private static final String TERM = "Term";

    private static final String RING = "Ring";
    private static final String SEED = "Seed";
    private static final String GOAL = "Goal";
    /** Blocks of these kinds may continue over several lines. */
    private static final Set<String> MULTILINE = Set.of("", "-", "Idea", "Ask", "Right", "Wrong", TERM);

    private static final Pattern KEYWORD_LINE = Pattern.compile("(\\p{L}+):(?:\\s+(.*))?");
    private static final Pattern UIDS = Pattern.compile("(?i)[0-9a-f]{4}(?:[,\\s]+[0-9a-f]{4})+");
    private static final Pattern LISTED = Pattern.compile("[-*+]\\s+(.*)");

    /** A line together with its continuation lines. */
    private static final class Block {
        private final int line;
        private final String word;
        private final StringBuilder text;

        Block(int line, String word, String text) {
            this.line = line;
            this.word = word;
            this.text = new StringBuilder(text);
        }

        String text() {
            return text.toString().strip();
        }
    }

    private final List<Page> pages = new ArrayList<>();
    private String title = "";
    private String idea = "";
    private int minutes = MINUTES;
    private int nodes = NODES;
    private List<Uid> uids = List.of();
    private OptionalInt seed = OptionalInt.empty();
    private Optional<Goal> goal = Optional.empty();
    private String pageTitle = "";
    private List<Uid> ring = List.of();
    private List<Part> parts = new ArrayList<>();
    /** The question that is being read, whose answer and choices may still follow. */
    private Block currentQuestion;

    private Measure measure;
    private final List<Choice> choices = new ArrayList<>();
    /** A complete question that still needs a 'Do:' line after it. */
    private Block unansweredQuestion;

    private LessonReader() {}

    /**
     * Parses a lesson.
     *
     * @throws LessonFormatException for the first invalid line
     */
    public static Lesson read(String text) throws LessonFormatException {
        LessonReader reader = new LessonReader();
        for (Block block : blocks(text)) {
            reader.take(block);
        }
        reader.endPage();
        if (reader.title.isEmpty()) {
            throw new LessonFormatException(
                    0, "the lesson has no title; begin it with a line such as '# Who leads next?'");
        }
        if (reader.pages.isEmpty()) {
            throw new LessonFormatException(0, "the lesson is empty; write its text below the title");
        }
        return new Lesson(
                reader.title,
                reader.idea,
                reader.minutes,
                reader.nodes,
                reader.uids,
                reader.seed,
                reader.goal,
                reader.pages);
    }

    // ---------------------------------------------------------------- lines

    private static List<Block> blocks(String text) throws LessonFormatException {
        List<Block> blocks = new ArrayList<>();
        boolean continues = false;
        int number = 0;
        for (String raw : lines(text)) {
            number++;
            String line = raw.strip();
            Block begun = line.isEmpty() ? null : begun(number, line);
            if (begun != null) {
                blocks.add(begun);
                continues = MULTILINE.contains(begun.word);
            } else if (!line.isEmpty() && continues) {
                blocks.get(blocks.size() - 1).text.append(' ').append(line);
            } else if (!line.isEmpty()) {
                blocks.add(new Block(number, "", line));
                continues = true;
            } else {
                continues = false;
            }
        }
        return blocks;
    }

    private static List<String> lines(String text) {
        try (BufferedReader reader = new BufferedReader(new StringReader(text))) {
            return reader.lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the block that this line starts, or null if the line is a continuation or starts a plain paragraph. */
    private static Block begun(int number, String line) throws LessonFormatException {
        if (line.startsWith("#")) {
            String title = line.replaceFirst("^#+", "");
            return new Block(number, line.startsWith("##") ? "##" : "#", title);
        }
        Matcher listed = LISTED.matcher(line);
        if (listed.matches()) {
            return new Block(number, "-", listed.group(1));
        }
        Matcher word = KEYWORD_LINE.matcher(line);
        if (!word.matches()) {
            return null;
        }
        String text = word.group(2) == null ? "" : word.group(2);
        if (word.group(1).equals(TERM)
                || word.group(1).equals(SEED) && text.matches("-?\\d+")
                || word.group(1).equals(GOAL) && Goal.named(text).isPresent()
                || word.group(1).equals(RING) && UIDS.matcher(text).matches()) {
            return new Block(number, word.group(1), text);
        }
        String known = KEYWORDS.stream()
                .filter(word.group(1)::equalsIgnoreCase)
                .findFirst()
                .orElse(null);
        if (known == null) {
            String suggestion = Spelling.nearest(word.group(1), KEYWORDS).orElse(null);
            if (suggestion != null) {
                throw new LessonFormatException(
                        number, "'" + word.group(1) + ":' is not a keyword (did you mean '" + suggestion + ":'?)");
            }
            return null;
        }
        return new Block(number, known, text);
    }

    // ---------------------------------------------------------------- blocks

    private void take(Block block) throws LessonFormatException {
        boolean ofQuestion = block.word.equals("Answer") || block.word.equals("-") && currentQuestion != null;
        if (!ofQuestion) {
            endQuestion();
        }
        if (unansweredQuestion != null && !block.word.equals("Do") && !block.word.equals("Ask")) {
            throw new LessonFormatException(
                    unansweredQuestion.line,
                    "a question must be followed by an action that answers it; add a line such as 'Do: kill the manager'");
        }
        unansweredQuestion = null;
        switch (block.word) {
            case "#" -> title(block);
            case "##" -> {
                endPage();
                pageTitle = block.text();
            }
            case "Idea" -> idea = block.text();
            case "Minutes" -> minutes = number(block, 1, MINUTES_MAX);
            case "Nodes" -> nodes(block);
            case SEED -> seed = OptionalInt.of(number(block, 1, SEED_MAX));
            case GOAL -> goal = Goal.named(block.text());
            case RING -> ring = uids(block);
            case TERM -> parts.add(new Lesson.Term(filled(block, block.text())));
            case "Ask" -> currentQuestion = block;
            case "Answer" -> answer(block);
            case "Do" -> parts.add(new Step(parse(block, LessonActions::parse)));
            case "Events" -> parts.add(events(block));
            case "-" -> listed(block);
            default -> parts.add(text(block));
        }
    }

    private void title(Block block) throws LessonFormatException {
        if (!title.isEmpty()) {
            throw new LessonFormatException(
                    block.line, "a lesson has one title; begin a new page with '## " + block.text() + "'");
        }
        title = block.text();
    }

    private static int number(Block block, int min, int max) throws LessonFormatException {
        String text = block.text();
        int number = text.matches("\\d{1,4}") ? Integer.parseInt(text) : -1;
        if (number < min || number > max) {
            throw new LessonFormatException(
                    block.line,
                    "'" + block.word + ":' takes a number from " + min + " to " + max + ", not '" + text + "'");
        }
        return number;
    }

    /** Reads either a number of nodes or the first four digits of each node's ID. */
    private void nodes(Block block) throws LessonFormatException {
        if (UIDS.matcher(block.text()).matches()) {
            uids = uids(block);
        } else {
            uids = List.of();
            nodes = number(block, NODES_MIN, NODES_MAX);
        }
    }

    private static List<Uid> uids(Block block) throws LessonFormatException {
        List<String> ids = Stream.of(block.text().toLowerCase(Locale.ROOT).split("\\W+"))
                .distinct()
                .toList();
        if (ids.size() < NODES_MIN || ids.size() > NODES_MAX || ids.contains("0000")) {
            throw new LessonFormatException(
                    block.line,
                    "there must be " + NODES_MIN + " to " + NODES_MAX + " different node IDs, none of them 0000");
        }
        return ids.stream().map(ShortIds::parse).toList();
    }

    private interface Parser<T> {
        T of(String source);
    }

    private static <T> T parse(Block block, Parser<T> parser) throws LessonFormatException {
        try {
            return parser.of(block.text());
        } catch (IllegalArgumentException e) {
            throw new LessonFormatException(block.line, e.getMessage());
        }
    }

    private static Text text(Block block) throws LessonFormatException {
        return new Text(
                filled(block, block.text()),
                block.word.isEmpty() || block.word.equals("-")
                        ? When.ALWAYS
                        : When.valueOf(block.word.toUpperCase(Locale.ROOT)));
    }

    private static String filled(Block block, String source) throws LessonFormatException {
        List<String> unknown = Placeholder.unknown(source);
        if (!unknown.isEmpty()) {
            throw new LessonFormatException(
                    block.line,
                    "{" + unknown.get(0) + "} is not a known placeholder; between braces, write "
                            + Placeholder.usage());
        }
        return source;
    }

    private static Quote events(Block block) throws LessonFormatException {
        List<String> kinds = List.of(block.text().toLowerCase(Locale.ROOT).split("[\\s,]+"));
        if (kinds.get(0).isEmpty()) {
            throw new LessonFormatException(
                    block.line,
                    "'Events:' takes event kinds as they appear on the Timeline, such as 'suspected, nominated, serving'");
        }
        return new Quote(kinds);
    }

    // ---------------------------------------------------------------- questions

    private void answer(Block block) throws LessonFormatException {
        if (currentQuestion == null || measure != null) {
            throw new LessonFormatException(block.line, "each 'Ask:' must be followed by exactly one 'Answer:'");
        }
        measure = parse(block, Measure::parse);
    }

    private void listed(Block block) throws LessonFormatException {
        if (currentQuestion == null) {
            parts.add(new Text("• " + filled(block, block.text()), When.ALWAYS));
            return;
        }
        if (measure == null) {
            throw new LessonFormatException(
                    block.line,
                    "the choices must follow an 'Answer:' line that says what is measured, such as 'Answer: messages'");
        }
        choices.add(choice(block));
    }

    private Choice choice(Block block) throws LessonFormatException {
        Choice choice =
                switch (measure.kind()) {
                    case NODE -> null;
                    case NUMBER -> Choice.ofNumbers(block.text());
                    case TRUTH -> Choice.ofTruth(block.text());
                };
        if (choice == null) {
            throw new LessonFormatException(
                    block.line,
                    switch (measure.kind()) {
                        case NODE -> "the choices for this question are the nodes themselves; remove this line";
                        case NUMBER ->
                            "'" + block.text() + "' contains no number; write 'up to 5', '6 to 20' or 'more than 20'";
                        case TRUTH ->
                            "'" + block.text() + "' must begin with 'yes' or 'no'; write 'yes: it is still there'";
                    });
        }
        return choice;
    }

    private void endQuestion() throws LessonFormatException {
        if (currentQuestion == null) {
            return;
        }
        if (measure == null) {
            throw new LessonFormatException(
                    currentQuestion.line,
                    "the question has no answer; add a line that says what is measured, such as 'Answer: the manager'");
        }
        if (measure.kind() == Measure.Kind.TRUTH && choices.isEmpty()) {
            choices.addAll(List.of(Choice.ofTruth("Yes"), Choice.ofTruth("No")));
        }
        String gap =
                switch (measure.kind()) {
                    case NODE -> "";
                    case NUMBER -> choices.isEmpty() ? "" : Choice.gap(choices);
                    case TRUTH ->
                        choices.size() == 2
                                        && choices.get(0).min()
                                                != choices.get(1).min()
                                ? ""
                                : "this question needs both choices, such as '- yes: it is still there' and '- no: it is lost'";
                };
        if (!gap.isEmpty()) {
            throw new LessonFormatException(currentQuestion.line, gap);
        }
        parts.add(new Question(filled(currentQuestion, currentQuestion.text()), measure, choices));
        unansweredQuestion = currentQuestion;
        currentQuestion = null;
        measure = null;
        choices.clear();
    }

    private void endPage() throws LessonFormatException {
        endQuestion();
        if (unansweredQuestion != null) {
            throw new LessonFormatException(
                    unansweredQuestion.line,
                    "a question must be followed by an action that answers it; add a line such as 'Do: kill the manager'");
        }
        if (!parts.isEmpty()) {
            pages.add(new Page(pageTitle, ring, parts));
            ring = List.of();
        }
        parts = new ArrayList<>();
    }
}
