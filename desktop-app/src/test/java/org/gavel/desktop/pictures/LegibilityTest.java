package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Circle;
import javafx.scene.text.Text;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

/** Shows that the check of the screens finds each kind of flaw. */
class LegibilityTest {
    @BeforeAll
    static void startToolkit() throws TimeoutException {
        FxToolkit.registerPrimaryStage();
    }

    private static List<String> findings(Supplier<List<Node>> parts) {
        return TestWindow.call(() -> {
            Pane ring = new Pane(parts.get().toArray(Node[]::new));
            ring.setId(Ids.Cluster.RING);
            Scene scene = new Scene(ring, 200, 200);
            ring.applyCss();
            ring.layout();
            return Legibility.check(scene, Sample.LONG);
        });
    }

    private static List<Node> narrow(Label label) {
        label.setMaxWidth(65);
        return List.of(label);
    }

    @Test
    void shouldAllowOnlyAUsersTextToBeShortenedAndOnlyIfItCanBeRead() {
        String title = Sample.LONG.title("Quilt");
        assertThat(findings(() -> narrow(Labels.shortenable(title)))).isEmpty();
        assertThat(findings(() -> narrow(Labels.of(title)))).anyMatch(line -> line.startsWith("cut"));
        assertThat(findings(() -> narrow(Labels.of("At the hammer")))).anyMatch(line -> line.startsWith("cut"));
        assertThat(findings(() -> narrow(Labels.shortenable("123,456.00 EUR"))))
                .anyMatch(line -> line.startsWith("cut"));
    }

    @Test
    void shouldFindOverlapsAndWhatLeavesItsArea() {
        assertThat(findings(() -> List.of(Labels.of("One"), Labels.of("Two"))))
                .anyMatch(line -> line.startsWith("overlap"));
        assertThat(findings(() -> List.of(new Text(180, 50, "Auctioneer"))))
                .anyMatch(line -> line.startsWith("clipped"));
        assertThat(findings(() -> List.of(Labels.of("One"), new Circle(100, 10, 30))))
                .anyMatch(line -> line.startsWith("outside"));
    }
}
