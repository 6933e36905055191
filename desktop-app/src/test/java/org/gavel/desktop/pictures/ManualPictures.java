package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.scene.Scene;
import javafx.scene.image.Image;
import javafx.scene.image.PixelFormat;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.shell.snapshot.Handout;
import org.gavel.desktop.shell.snapshot.HandoutPage;
import org.gavel.desktop.shell.snapshot.NotesPage;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.NotesPart;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes the manual's pictures, or all screens for a review. It is not part of the build: run {@code .ci/pictures}. */
class ManualPictures {
    private static final String REVIEW = "gavel.review";
    private static final Path PROJECT = Path.of("..");
    private static final Path PICTURES = PROJECT.resolve("docs/pictures");
    private static final Pattern REFERENCE = Pattern.compile("pictures/([\\w-]+-\\w+\\.png)");
    /** Transitions that a change of screen or theme starts are over after this time. */
    private static final long SETTLE_MS = 400;

    static final int ANIMATION_WIDTH = 1_200;
    static final int ANIMATION_HEIGHT = 740;
    private static final long ANIMATION_BYTES_MAX = 1_500_000;

    private static final long FRAME_MS = 100;

    private static final long BEFORE_MS = 2_000;
    private static final long ELECTION_MS_MAX = 60_000;
    /** Every replica has reported the last bid after this time. */
    private static final long AFTER_MS = 3_000;

    private static final long RESULT_MS = 3_000;

    /** Writes each picture that a page refers to as {@code pictures/STATE-THEME.png}. */
    @Test
    @DisabledIfSystemProperty(named = REVIEW, matches = ".+")
    void pictures() throws IOException {
        Set<String> missing = referenced();
        tour(1_440, 900, name -> missing.remove(name + ".png") ? PICTURES.resolve(name + ".png") : null);
        assertThat(missing)
                .as("pictures of states that the tour does not visit")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1000, 700", "1920, 1080"})
    @EnabledIfSystemProperty(named = REVIEW, matches = ".+")
    void review(int width, int height) throws IOException {
        Path folder = Files.createDirectories(Path.of(System.getProperty(REVIEW)));
        tour(width, height, name -> folder.resolve(name + "-" + width + "x" + height + ".png"));
    }

    /** Writes the handout of the election that the animation shows. */
    @Test
    @DisabledIfSystemProperty(named = REVIEW, matches = ".+")
    void handout() throws IOException {
        try (Studio studio = new Studio(ANIMATION_WIDTH, ANIMATION_HEIGHT)) {
            TestWindow.run(() -> studio.app()
                    .preferences()
                    .set(studio.app().preferences().get().withDark(false)));
            Tour tour = new Tour(studio, Sample.USUAL, (state, scene) -> {});
            tour.bidOnLamp();
            tour.killAuctioneer();
            studio.passUntil("the failover has ended", () -> studio.view()
                    .elections()
                    .latest()
                    .filter(election -> election.account().cause().isFailure())
                    .isPresent());
            studio.pass(AFTER_MS);
            Path page = Files.createTempFile("handout", ".html");
            NotesPage.Content content = new NotesPage.Content(NotesPart.PAGE, "lab", studio.view(), List.of(), "");
            Files.writeString(
                    page, HandoutPage.html(new Handout(content.election().orElseThrow()), content.about(), false));

            Process browser = new ProcessBuilder(
                            "chromium",
                            "--headless",
                            "--no-sandbox",
                            "--hide-scrollbars",
                            "--disable-background-networking",
                            "--window-size=794,1123",
                            "--screenshot=" + PICTURES.resolve("handout.png").toAbsolutePath(),
                            page.toUri().toString())
                    .inheritIO()
                    .start();
            assertThat(browser.onExit().join().exitValue()).isZero();
            Files.delete(page);
        }
    }

    /** Records a kill, its election and the next bid at the pace at which the app plays them. */
    @Test
    @DisabledIfSystemProperty(named = REVIEW, matches = ".+")
    void animation() throws IOException {
        AnimatedGif gif = new AnimatedGif(ANIMATION_WIDTH, ANIMATION_HEIGHT);
        try (Studio studio = new Studio(ANIMATION_WIDTH, ANIMATION_HEIGHT)) {
            Tour tour = new Tour(studio, Sample.USUAL, (state, scene) -> {});
            tour.bidOnLamp();
            studio.play(true);
            long beginMs = nowMs();
            while (nowMs() < beginMs + BEFORE_MS) {
                addFrame(studio, gif);
            }
            tour.killAuctioneer();
            while (!TestWindow.call(() -> studio.shows(Tour.RESULT))) {
                assertThat(nowMs() - beginMs).as("time until the result").isLessThan(ELECTION_MS_MAX);
                addFrame(studio, gif);
            }
            tour.bidAgain();
            long endMs = nowMs() + AFTER_MS;
            while (nowMs() < endMs) {
                addFrame(studio, gif);
            }
            tour.requireBidsInEveryLog();
        }
        Path file = PICTURES.resolve("election.gif");
        gif.write(file, nowMs() + RESULT_MS);
        assertThat(Files.size(file)).isLessThan(ANIMATION_BYTES_MAX);
    }

    private static long nowMs() {
        return VirtualTime.clock().elapsedMs();
    }

    private static void addFrame(Studio studio, AnimatedGif gif) {
        TestWindow.pass(FRAME_MS);
        Image frame = snapshot(studio.app().scene());
        int[] pixels = new int[ANIMATION_WIDTH * ANIMATION_HEIGHT];
        frame.getPixelReader()
                .getPixels(
                        0,
                        0,
                        ANIMATION_WIDTH,
                        ANIMATION_HEIGHT,
                        PixelFormat.getIntArgbInstance(),
                        pixels,
                        0,
                        ANIMATION_WIDTH);
        gif.add(nowMs(), pixels);
    }

    private static Set<String> referenced() throws IOException {
        Set<String> names = new TreeSet<>();
        try (Stream<Path> manual = Files.walk(PROJECT.resolve("docs"))) {
            List<Path> pages = Stream.concat(Stream.of(PROJECT.resolve("README.md")), manual)
                    .filter(file -> file.toString().endsWith(".md"))
                    .toList();
            for (Path page : pages) {
                REFERENCE.matcher(Files.readString(page)).results().forEach(match -> names.add(match.group(1)));
            }
        }
        return names;
    }

    /** Takes the tour. The function maps a name such as "cluster-dark" to a file, or to null to skip the picture. */
    private static void tour(int width, int height, Function<String, Path> files) {
        eventTour(width, height, files);
        try (Studio studio = new Studio(width, height)) {
            new Tour(studio, Sample.USUAL, (state, scene) -> {
                        boolean current = TestWindow.call(
                                () -> studio.app().preferences().get().dark());
                        for (boolean dark : List.of(current, !current)) {
                            Path file = files.apply(state + (dark ? "-dark" : "-light"));
                            if (file != null) {
                                write(take(studio, scene, dark), file);
                            }
                        }
                    })
                    .run();
        }
    }

    private static void eventTour(int width, int height, Function<String, Path> files) {
        EventTour.run(width, height, Sample.USUAL, (state, app) -> {
            for (boolean dark : List.of(false, true)) {
                Path file = files.apply(state + (dark ? "-dark" : "-light"));
                if (file != null) {
                    TestWindow.run(
                            () -> app.preferences().set(app.preferences().get().withDark(dark)));
                    write(snapshot(app.scene()), file);
                }
            }
        });
    }

    private static Image take(Studio studio, Scene scene, boolean dark) {
        Scene main = studio.app().scene();
        TestWindow.run(() -> {
            studio.app().preferences().set(studio.app().preferences().get().withDark(dark));
            // Notifications of earlier states would cover a part of the picture.
            main.lookup("#" + Ids.TOASTS).setVisible(false);
            if (scene != main) {
                scene.setUserAgentStylesheet(main.getUserAgentStylesheet());
                scene.getStylesheets().setAll(main.getStylesheets());
            }
        });
        studio.watch(SETTLE_MS);
        return snapshot(scene);
    }

    private static Image snapshot(Scene scene) {
        return TestWindow.call(() -> scene.snapshot(null));
    }

    private static void write(Image picture, Path file) {
        try {
            PngFile.write(picture, file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
