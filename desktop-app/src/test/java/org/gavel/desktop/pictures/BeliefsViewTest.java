package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.TableView;
import javafx.scene.layout.Pane;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.screens.cluster.ClusterIds;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Overlay;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Looks at the logs and at a deposed auctioneer in a small window. {@code -Dgavel.review=FOLDER} saves screenshots. */
@Tag("release")
class BeliefsViewTest {
    private static final String LAMP = "lamp-1";
    private static final String DEPOSED = "#vote-deposed";
    private static final int LAYOUT_PASSES = 3;

    private final Studio studio = new Studio(1_366, 768);
    private final List<String> findings = new ArrayList<>();

    @AfterEach
    void close() {
        studio.close();
    }

    @Test
    void shouldShowADeposedAuctioneerLegiblyUntilItGivesWay() {
        TestWindow.run(() -> {
            studio.app()
                    .preferences()
                    .set(studio.app()
                            .preferences()
                            .get()
                            .withReducedMotion(true)
                            .withDark(false));
            studio.app().scene().getRoot().setOpacity(0);
        });
        studio.answer(studio.inWorld(world -> world.newClient("Sela").start("lamp", 600_000)));
        Tour.accepted(studio.answer(bid(40)));
        Tour.accepted(studio.answer(bid(45)));
        studio.pass(2_500);
        SimulatedNode former = studio.inWorld(world -> world.active(LAMP));
        List<Uid> others = studio.view().nodes().stream()
                .map(NodeView::uid)
                .filter(uid -> !uid.equals(former.uid()))
                .toList();
        studio.app()
                .feed()
                .nodes()
                .inject(FaultPlans.partition(List.of(List.of(former.uid()), others), 600_000))
                .join();
        studio.pass(300); // A fault begins shortly after it is announced.
        bid(50);
        studio.pass(10_000);
        awaitText(DEPOSED, "Still in epoch 1");
        Tour.accepted(studio.answer(bid(60)));
        studio.pass(2_500);
        TestWindow.run(() -> studio.app().selectedNode().set(former.uid()));
        awaitText(".news-words", "Two nodes believe that they are the auctioneer");
        awaitText("#" + ClusterIds.BELIEFS, "The majority");
        look("deposed");
        String successor =
                studio.view().nameOf(studio.view().accounts().inFocus(LAMP).leader());
        assertThat(texts(".belief-grid")).contains(former.name(), successor, "45.00", "60.00", "7 nodes", "6 nodes");
        assertThat(texts(".node-figure.auctioneer")).anyMatch(text -> text.startsWith("Believes it leads"));
        assertThat(texts(DEPOSED + " .tone-stored")).contains("50.00");
        assertThat(studio.text("vote-reason")).endsWith(former.name() + "'s 50.00 was never committed.");

        studio.press(ClusterIds.WHOLE_LOG);
        studio.awaitText("#" + ClusterIds.LOG_TABLE, "A bid of 60.00");
        look("whole-log");
        TestWindow.run(() -> {
            TableView<?> table = (TableView<?>) find(ClusterIds.LOG_TABLE);
            table.scrollTo(table.getItems().size() - 1);
        });
        studio.awaitText("#" + ClusterIds.LOG_TABLE, "The auction opens");
        TestWindow.run(() -> ((Overlay) find("whole-log-dialog")).close());

        studio.app().feed().nodes().healAll().join();
        awaitText(DEPOSED, "Has given way");
        look("healed");
        assertThat(texts(DEPOSED + " .superseded")).containsExactly("50.00");
        studio.passUntil("the row is gone", () -> studio.texts(DEPOSED).isEmpty());
        TestWindow.run(() ->
                ((ButtonBase) ((Pane) find(ClusterIds.FOCUS)).getChildren().get(1)).fire());
        awaitText("#vote-rows", "−" + former.name());
        look("ring");
        assertThat(texts(".belief-grid")).doesNotContain("The majority");
        assertThat(findings).isEmpty();
    }

    private CompletableFuture<BidResult> bid(long euros) {
        return studio.inWorld(world -> studio.bidder(world, "Ada").bid(LAMP, euros * 100, null));
    }

    private Node find(String id) {
        return studio.app().scene().lookup("#" + id);
    }

    private List<String> texts(String selector) {
        return TestWindow.call(() -> studio.texts(selector));
    }

    private void awaitText(String selector, String part) {
        studio.passUntil(part, () -> {
            if (studio.shows("election-skip")) {
                ((ButtonBase) find("election-skip")).fire();
                return false;
            }
            return studio.texts(selector).stream().anyMatch(text -> text.contains(part));
        });
    }

    private void look(String state) {
        TestWindow.call(() -> {
            Scene scene = studio.app().scene();
            scene.getRoot().setOpacity(1);
            for (int pass = 0; pass < LAYOUT_PASSES; pass++) {
                scene.getRoot().applyCss();
                scene.getRoot().layout();
            }
            Legibility.check(scene, Sample.LONG).forEach(finding -> findings.add(state + ": " + finding));
            String folder = System.getProperty("gavel.review");
            if (folder != null) {
                PngFile.write(
                        scene.snapshot(null),
                        Files.createDirectories(Path.of(folder)).resolve("beliefs-" + state + ".png"));
            }
            // Painting the frames between two states would take most of the time.
            scene.getRoot().setOpacity(0);
            return null;
        });
    }
}
