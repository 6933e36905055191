package org.gavel.desktop.screens.learn.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.desktop.screens.learn.lesson.Lesson.Page;
import org.gavel.desktop.screens.learn.lesson.Lesson.Question;
import org.gavel.desktop.screens.learn.lesson.Lesson.Quote;
import org.gavel.desktop.screens.learn.lesson.Lesson.Step;
import org.gavel.desktop.screens.learn.lesson.Lesson.Text;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LessonReaderTest {
    private static final String LESSON =
            """
        # Who is next?
        Nodes: 4

        One leads,
        and it is {the manager}.

        ## Now
        Ask: Who is next?
        Answer: the manager

        do: kill the manager
        Do: wait for a new manager
        Right: Yes.
        Events: serving, nominated
        """;

    @Test
    void shouldReadPagesInTheirOrder() throws LessonFormatException {
        Lesson lesson = LessonReader.read(LESSON);
        assertThat(lesson.title()).isEqualTo("Who is next?");
        assertThat(lesson.nodes()).isEqualTo(4);
        assertThat(lesson.pages()).extracting(Page::title).containsExactly("", "Now");
        assertThat(((Text) lesson.pages().get(0).parts().get(0)).text())
                .isEqualTo("One leads, and it is {the manager}.");
        assertThat(lesson.pages().get(1).parts())
                .hasExactlyElementsOfTypes(Question.class, Step.class, Step.class, Text.class, Quote.class);
        assertThat(((Quote) lesson.pages().get(1).parts().get(4)).kinds()).isEqualTo(List.of("serving", "nominated"));
    }

    /** Teachers copy this example. */
    @Test
    void shouldParseTheManualsExampleAndFindEveryMeasureDocumented() throws IOException, LessonFormatException {
        String docs = Files.readString(Path.of("..", "docs", "reference", "lesson-files.md"));
        int begin = docs.indexOf("```markdown") + "```markdown".length();
        assertThat(LessonReader.read(docs.substring(begin, docs.indexOf("```", begin)))
                        .pages())
                .hasSize(2);
        assertThat(docs).contains(Measure.phrases());
    }

    @Test
    void shouldAcceptNodeIds() throws LessonFormatException {
        assertThat(LessonReader.read("# T\nNodes: 3000, a000, 1000\nText").uids())
                .extracting(Uid::shortForm)
                .containsExactly("3000", "a000", "1000");
    }

    /** In the inputs, | stands for a line break and % for #. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
        Nodes: 5|Text; the lesson has no title
        % T|Nodes: 2; line 2: 'Nodes:' takes a number from 3 to 24, not '2'
        % T|Nodes: 1000, 2000, 1000; line 2: there must be 3 to 24 different node IDs
        % T|Anser: the manager; line 2: 'Anser:' is not a keyword (did you mean 'Answer:'?)
        % T|Do: kil the manager; line 2: 'kil the manager' is not a known action (did you mean 'kill'?)
        % T|Do: kill the boss; line 2: 'the boss' does not name a node; write the manager
        % T|Do: dance; line 2: 'dance' is not a known action; write one of: kill WHO
        % T|Do: kill the manager and the boss; line 2: 'the manager and the boss' does not name a node
        % T|Hello {the boss}; line 2: {the boss} is not a known placeholder
        % T|Ask: Who?|Text; line 2: the question has no answer
        % T|Ask: Who?|Answer: the manager|Text; line 2: a question must be followed by an action
        % T|Ask: Who?|Answer: the weather; line 3: 'the weather' cannot be measured
        % T|Ask: Who?|Answer: the manager|- amber; line 4: the choices for this question are the nodes themselves
        % T|Ask: How many?|Answer: messages|- few; line 4: 'few' contains no number
        % T|Ask: How many?|Answer: messages|- up to 5|- 7 or more|Do: kill the manager; line 2: no choice matches 6
        % T|Ask: How many?|Answer: messages|- up to 5|- 5 or more|Do: kill the manager; line 2: '5 or more' overlaps another choice
        % T|Ask: How many?|Answer: messages|- up to 5|Do: kill the manager; line 2: no choice matches 6; add one, such as '6 or more'
        % T|Ask: Is it?|Answer: the bid is kept|- maybe; line 4: 'maybe' must begin with 'yes' or 'no'
        % T|Ask: Is it?|Answer: the bid is kept|- yes|Do: kill the manager; line 2: this question needs both choices
        % T|Seed: 0; line 2: 'Seed:' takes a number from 1 to 9999, not '0'
                    % T|% U; line 2: a lesson has one title
        % T; the lesson is empty
        """)
    void shouldReportTheLineAndTheRemedy(String text, String sentence) {
        assertThatThrownBy(() -> LessonReader.read(text.replace('|', '\n').replace('%', '#')))
                .isInstanceOf(LessonFormatException.class)
                .hasMessageStartingWith(sentence.strip());
    }
}
