package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.geometry.Dimension2D;
import javafx.scene.Scene;
import javafx.stage.Stage;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.feed.PausedAuction;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.shell.MainWindow;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks every state of the tours at two window sizes, with long names and large amounts. The tours of the screens also
 * use the smallest window, at the usual and at the largest text. {@code -Dgavel.review=FOLDER} saves a screenshot of
 * each, and {@code -Dgavel.faults=KILL,ONE_WAY} limits the labs to these faults. Outside a review and the profile
 * {@code full}, it checks only the smaller window and a sample of the faults.
 */
@Tag("release")
class LegibleScreensTest {
    private static final int WIDTH = 1_366;
    private static final int HEIGHT = 768;
    private static final int LAYOUT_PASSES = 3;
    private static final int STEPS_INTO_ELECTION = 16;
    private static final boolean IS_SAMPLE = !TestProfile.isFull() && System.getProperty("gavel.review") == null;
    private static final String SAMPLE_FAULTS = "KILL,KILL_VOTERS,PARTITION,MAJORITY_LOST";

    private static final int USUAL_PX = Preferences.defaults().fontPx();
    private static final Setting LAPTOP = new Setting("1366", WIDTH, HEIGHT, USUAL_PX);
    private static final Setting PROJECTOR = new Setting("1920", 1_920, 1_080, USUAL_PX);
    private static final Setting SMALLEST = new Setting("smallest", 0, 0, USUAL_PX);
    private static final Setting LARGEST_TEXT = new Setting("largest-text", 0, 0, Preferences.FONT_PX_MAX);

    /**
     * In the smallest window, a token may touch a node's ID, and the Timeline's last lanes must be panned into view.
     */
    private static final Pattern CROWDED =
            Pattern.compile("overlap: .* and \"\\p{XDigit}{4}\" in #ring|clipped: .* in #space-time");

    /** A size of the text, and a size of the window, which is raised to the window's minimum. */
    private record Setting(String name, int width, int height, int fontPx) {
        boolean isSmallest() {
            return width == 0;
        }
    }

    private final List<Setting> settings = new ArrayList<>(IS_SAMPLE ? List.of(LAPTOP) : List.of(LAPTOP, PROJECTOR));

    /** Each finding, with the first state that showed it. */
    private final Map<String, String> findings = new LinkedHashMap<>();

    @AfterEach
    void report() {
        List<String> lines = findings.entrySet().stream()
                .map(finding -> finding.getValue() + " " + finding.getKey())
                .toList();
        assertThat(lines)
                .withFailMessage("%d findings:%n%s", lines.size(), String.join("\n", lines))
                .isEmpty();
    }

    @Test
    void shouldFitTheTour() {
        settings.addAll(List.of(SMALLEST, LARGEST_TEXT));
        try (Studio studio = new Studio(WIDTH, HEIGHT)) {
            reduceMotion(studio);
            new Tour(studio, Sample.LONG, camera("tour", studio)).run();
        }
    }

    @Test
    void shouldFitAnEvent() {
        settings.addAll(List.of(SMALLEST, LARGEST_TEXT));
        EventTour.run(WIDTH, HEIGHT, Sample.LONG, (state, app) -> check("event-" + state, app, app.scene(), () -> {}));
        try (Studio studio = new Studio(WIDTH, HEIGHT, EveningTour.NODES::startIn)) {
            reduceMotion(studio);
            new EveningTour(studio, Sample.LONG, camera("event", studio)).run();
        }
    }

    @Test
    void shouldFitAnEventInTrouble() {
        settings.addAll(List.of(SMALLEST, LARGEST_TEXT));
        RecoveryTour.run(
                WIDTH, HEIGHT, Sample.LONG, (state, app) -> check("recovery-" + state, app, app.scene(), () -> {}));
    }

    @Test
    void shouldFitTheSteps() {
        try (PausedAuction auction = new PausedAuction(7, Sample.LONG.name("Sam"));
                TestWindow window = TestWindow.open(
                        auction.feed(), TestWindow.preferences().withReducedMotion(true), WIDTH, HEIGHT)) {
            SimulatedFeed feed = auction.feed();
            AtomicLong ticks = new AtomicLong();
            TestWindow.run(() -> window.window().afterEachTick(ticks::incrementAndGet));
            Runnable awaitUpdate = () -> {
                long wanted = auction.look(world -> ticks.get() + 2);
                TestWindow.await("the window is updated", () -> ticks.get() >= wanted);
            };
            Consumer<String> camera = state -> {
                awaitUpdate.run();
                check("steps-" + state, window.window(), window.window().scene(), awaitUpdate);
            };
            awaitUpdate.run();
            auction.pass(100);
            feed.house().bid(PausedAuction.ID, Sample.LONG.cents(50), null);
            camera.accept("bid");
            feed.step();
            feed.step();
            camera.accept("append");
            feed.nodes()
                    .kill(auction.look(world -> world.active(PausedAuction.ID).uid()));
            for (int i = 0; i < STEPS_INTO_ELECTION; i++) {
                feed.step();
            }
            feed.back();
            camera.accept("election");
        }
    }

    @Test
    void shouldFitTwelveNodes() {
        lab(12);
    }

    @Test
    void shouldFitThirtyNodes() {
        lab(30);
    }

    private void lab(int nodes) {
        String chosen = System.getProperty("gavel.faults", IS_SAMPLE ? SAMPLE_FAULTS : null);
        List<LabTour.Fault> faults = chosen == null
                ? List.of(LabTour.Fault.values())
                : Stream.of(chosen.split(",")).map(LabTour.Fault::valueOf).toList();
        try (Studio studio = new Studio(WIDTH, HEIGHT, world -> LabTour.startNodes(world, nodes))) {
            reduceMotion(studio);
            new LabTour(studio, camera("lab" + nodes, studio)).run(Sample.LONG, faults);
        }
    }

    /** Without motion, nothing is caught on its way past something else. */
    private static void reduceMotion(Studio studio) {
        TestWindow.run(() ->
                studio.app().preferences().set(studio.app().preferences().get().withReducedMotion(true)));
    }

    private Tour.Camera camera(String tour, Studio studio) {
        return (state, scene) -> check(tour + "-" + state, studio.app(), scene, studio::awaitTick);
    }

    private void check(String state, MainWindow app, Scene scene, Runnable awaitUpdate) {
        for (Setting setting : settings) {
            if (setting.isSmallest() && scene != app.scene()) {
                continue; // The projector view fills a screen, so it has no minimum.
            }
            Dimension2D size = TestWindow.call(() -> apply(setting, app, (Stage) scene.getWindow()));
            TestWindow.await(
                    "the window is resized",
                    () -> scene.getWidth() == size.getWidth() && scene.getHeight() == size.getHeight());
            TestWindow.run(() -> layOut(scene));
            awaitUpdate.run();
            TestWindow.call(() -> inspect(state, setting, scene));
        }
        // The next state begins at the size that the window has now.
        Collections.reverse(settings);
    }

    private static Dimension2D apply(Setting setting, MainWindow app, Stage stage) {
        app.preferences().set(app.preferences().get().withFontPx(setting.fontPx()));
        Dimension2D size = new Dimension2D(
                Math.max(setting.width(), stage.getMinWidth()), Math.max(setting.height(), stage.getMinHeight()));
        // Monocle's buffers overflow when it shows a window that has shrunk and grown again.
        stage.setOpacity(0);
        stage.setWidth(size.getWidth());
        stage.setHeight(size.getHeight());
        return size;
    }

    private Void inspect(String state, Setting setting, Scene scene) throws IOException {
        String name = state + "-" + setting.name();
        scene.getRoot().setOpacity(1);
        layOut(scene);
        Legibility.check(scene, Sample.LONG).stream()
                .filter(finding ->
                        !setting.isSmallest() || !CROWDED.matcher(finding).matches())
                .forEach(finding -> findings.putIfAbsent(finding, name));
        String folder = System.getProperty("gavel.review");
        if (folder != null) {
            PngFile.write(
                    scene.snapshot(null),
                    Files.createDirectories(Path.of(folder)).resolve(name + ".png"));
        }
        // Painting the frames between two states would take most of the time.
        scene.getRoot().setOpacity(0);
        return null;
    }

    private static void layOut(Scene scene) {
        for (int pass = 0; pass < LAYOUT_PASSES; pass++) {
            scene.getRoot().applyCss();
            scene.getRoot().layout();
        }
    }
}
