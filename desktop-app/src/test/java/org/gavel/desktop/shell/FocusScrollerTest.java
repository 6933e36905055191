package org.gavel.desktop.shell;

import javafx.scene.Node;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.SeenFocus;
import org.gavel.desktop.testing.TestWindow;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class FocusScrollerTest {
    @Test
    void shouldScrollToTheInspectorsSectionThatGetsTheFocus() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3), TestWindow.preferences(), 1_000, 600)) {
            MainWindow app = window.window();
            TestWindow.await("the ring", () -> app.view().get().alive() == 3);
            TestWindow.run(
                    () -> app.selectedNode().set(app.view().get().nodes().get(0).uid()));
            TestWindow.pass(Pump.PERIOD_MS);
            Node section = window.find("inspector-section-link", Node.class);
            TestWindow.await("the section is out of sight", () -> !SeenFocus.isOnShow(section));

            TestWindow.run(section::requestFocus);

            TestWindow.await("the section is in sight", () -> SeenFocus.isOnShow(section));
        }
    }
}
