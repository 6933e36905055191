package org.gavel.desktop.screens.learn.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.desktop.screens.learn.lesson.LessonView.Kind;
import org.gavel.desktop.screens.learn.lesson.LessonView.Line;
import org.gavel.desktop.screens.learn.lesson.LessonView.State;
import org.junit.jupiter.api.Test;

class LessonViewTest {
    private static final Line QUESTION = Line.of(Kind.QUESTION, "Who?");
    private static final Line STEP = Line.of(Kind.STEP, "kill the manager");
    private static final Line ANSWER = Line.of(Kind.RIGHT, "It was birch.");

    private static LessonView view(State state, Line... lines) {
        return new LessonView(0, 1, "", List.of(lines), List.of(), state, List.of());
    }

    @Test
    void shouldWithholdTheAnswerButNotTheStepsWhileAPictureIsPlaying() {
        LessonView answered = view(State.READING, QUESTION, STEP, ANSWER);
        LessonView shown = answered.withheld(view(State.ASKING, QUESTION), 0);
        assertThat(shown).isEqualTo(view(State.PLAYING, QUESTION, STEP));
        assertThat(answered.withheld(shown, 0)).isEqualTo(shown);
    }

    @Test
    void shouldNarrateEachStepOnceTheDiagramHasShownIt() {
        Line accepted = new Line(Kind.OUTCOME, "The bid was accepted.", 3);
        LessonView latest = view(State.READING, QUESTION, STEP, accepted, STEP, ANSWER);
        LessonView shown = view(State.PLAYING, QUESTION, STEP);
        assertThat(latest.withheld(shown, 2)).isEqualTo(shown);
        assertThat(latest.withheld(shown, 3)).isEqualTo(view(State.PLAYING, QUESTION, STEP, accepted, STEP));
    }

    @Test
    void shouldKeepAnAnswerThatIsAlreadyOnShowDuringAReplay() {
        LessonView answered = view(State.READING, QUESTION, STEP, ANSWER);
        assertThat(answered.withheld(answered, 0)).isEqualTo(answered);
    }
}
