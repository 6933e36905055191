package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javafx.scene.control.ButtonBase;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Pane;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.screens.cluster.ClusterIds;
import org.gavel.desktop.screens.timeline.DrawnElections;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.client.StartRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows a manager that is also an auctioneer, as the demo has after a few kills. {@code -Dgavel.review=FOLDER} saves
 * screenshots.
 */
@Tag("release")
class BothRolesTest {
    private static final String LAMP = "lamp-1";

    private final Studio studio = new Studio(1_366, 768);
    private SimulatedNode both;

    @BeforeEach
    void killTheAuctioneerAndTheManagerTwice() {
        studio.answer(studio.app().house().start(StartRequest.of("lamp", 600_000)));
        studio.pass(3_000);
        for (int kills = 0; both == null; kills++) {
            boolean isFirst = kills == 0;
            both = studio.inWorld(world -> {
                (isFirst ? world.active(LAMP) : world.manager()).kill();
                world.run(15_000);
                return world.manager() == world.active(LAMP) ? world.manager() : null;
            });
        }
        studio.pass(12_000);
        studio.open(ScreenId.TIMELINE);
        TestWindow.pass(11_000);
        studio.open(ScreenId.CLUSTER);
        studio.press("election-close");
    }

    @AfterEach
    void close() {
        studio.close();
    }

    @Test
    void shouldShowTheRoleInTheGroupInFocusAndEndEachElectionOnItsOwnCard() {
        String figure = "#" + Ids.Cluster.node(both.uid());
        TestWindow.run(() -> studio.app().selectedNode().set(both.uid()));
        studio.awaitText(figure + ".auctioneer", "Auctioneer");
        studio.awaitText(".gavel", "Auctioneer of Banker's lamp and manager");
        assertThat(TestWindow.call(() -> studio.app().scene().lookup(figure + " .other-role")))
                .isNotNull();
        look("both-roles");
        TestWindow.run(() -> ((ButtonBase) ((Pane) studio.app().scene().lookup("#" + ClusterIds.FOCUS))
                        .getChildren()
                        .get(1))
                .fire());
        studio.awaitText(figure + ".manager", "Manager");

        TestWindow.run(() -> studio.app()
                .front()
                .onKey(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.K, false, false, false, false)));
        studio.awaitText("#" + Ids.Cluster.QUESTION, "(manager and auctioneer of Banker's lamp)");
        studio.press(Ids.yes(Ids.Cluster.QUESTION));
        Set<String> cards = new LinkedHashSet<>();
        studio.play(true);
        TestWindow.await("both cards", () -> {
            if (studio.shows(Tour.RESULT)) {
                cards.add(studio.texts("#election-result-headline").get(0));
            }
            return cards.size() > 1;
        });
        assertThat(cards)
                .allMatch(card -> card.startsWith(both.name() + " crashed."))
                .anyMatch(card -> card.endsWith("as manager."))
                .anyMatch(card -> card.endsWith("Banker's lamp."));
        look("card");

        studio.open(ScreenId.TIMELINE);
        TestWindow.pass(500);
        assertThat(TestWindow.call(() -> DrawnElections.cutHeadings(studio.app().scene())))
                .isEmpty();
        look("two-at-once");
    }

    private void look(String name) {
        TestWindow.pass(500);
        List<String> findings = TestWindow.call(() -> {
            String folder = System.getProperty("gavel.review");
            if (folder != null) {
                PngFile.write(studio.app().scene().snapshot(null), Path.of(folder, name + ".png"));
            }
            return Legibility.check(studio.app().scene(), Sample.USUAL);
        });
        // A line of the Timeline's log may end in an ellipsis, because its tooltip has the rest.
        assertThat(findings)
                .as(name)
                .allMatch(finding -> finding.startsWith("cut:") && finding.endsWith("#virtual-flow"));
    }
}
