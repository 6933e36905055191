package org.gavel.desktop.screens.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.gavel.desktop.screens.learn.lesson.LessonLibrary;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.World;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LessonRepetitionTest {
    static Stream<String> lessons() {
        return LessonLibrary.names().stream().limit(TestProfile.isFull() ? Long.MAX_VALUE : 2);
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void shouldRepeatALessonsClusterExactly(String name) {
        PlayedLesson played = new PlayedLesson(LessonLibrary.builtIn(name), 1);
        World copy = new WatchedWorld(1).world();
        played.repetition().accept(copy);
        assertThat(copy.network().traceHash())
                .isEqualTo(played.world().network().traceHash());
        assertThat(copy.states()).isEqualTo(played.world().states());
    }
}
