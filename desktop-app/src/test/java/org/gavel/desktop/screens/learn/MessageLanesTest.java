package org.gavel.desktop.screens.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.desktop.screens.learn.lesson.Diagram.Arrow;
import org.junit.jupiter.api.Test;

/** Checks which arrows a message diagram shows when not all of them fit. */
class MessageLanesTest {
    private static final Arrow SENT = new Arrow(List.of("delta"), List.of("Ben"), "#7", List.of());
    private static final Arrow LOST = new Arrow(List.of("delta"), List.of("Ben"), "#6", List.of("Ben"));

    @Test
    void shouldKeepTheLatestLossInSight() {
        assertThat(MessageLanes.rows(List.of(SENT, LOST, SENT, SENT, SENT, SENT), 3))
                .containsExactly(1, 4, 5);
        assertThat(MessageLanes.rows(List.of(LOST, SENT, SENT, LOST, SENT), 3)).containsExactly(2, 3, 4);
    }

    @Test
    void shouldAlwaysShowTheNewestArrow() {
        assertThat(MessageLanes.rows(List.of(LOST, SENT), 1)).containsExactly(1);
    }
}
