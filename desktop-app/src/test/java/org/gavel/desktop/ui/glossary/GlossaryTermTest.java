package org.gavel.desktop.ui.glossary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

class GlossaryTermTest {
    private final FxRobot robot = new FxRobot();

    @Test
    void shouldMoveBetweenTermsAndReturnTheFocus() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3))) {
            TestWindow.await(
                    "the ring", () -> window.window().view().get().nodes().size() == 3);
            Node before = TestWindow.call(() -> window.window().scene().getFocusOwner());
            Set<String> definitions = new HashSet<>();
            for (int i = 0; i < 3; i++) {
                robot.push(KeyCode.SHIFT, KeyCode.F1);
                definitions.add(TestWindow.call(
                        () -> window.window().scene().getFocusOwner().getAccessibleHelp()));
            }
            assertThat(definitions).hasSize(3).contains(Glossary.line("successor"));
            robot.push(KeyCode.ESCAPE);
            assertThat(TestWindow.call(() -> window.window().scene().getFocusOwner()))
                    .isEqualTo(before);
        }
    }
}
