package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.zip.InflaterInputStream;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.stage.Stage;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.model.preferences.PreferencesStore;
import org.gavel.desktop.model.replay.Recorder;
import org.gavel.desktop.screens.ledger.LedgerFiles;
import org.gavel.desktop.testing.BusyLab;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.FileChoice;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.NotesPart;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.testfx.api.FxToolkit;

/** Watches a busy lab for some simulated minutes, and then uses each of the window's exports. */
final class EveryExport {
    private static final long STEP_MS = 4_000;
    private static final long WAIT_S = 180;

    private final BlockingQueue<Notice> notices = new LinkedBlockingQueue<>();
    private final SimulatedFeed feed = SimulatedFeed.openPaused(AppClock.SYSTEM, 3, world -> {}, new Uid(7), "mika");
    private final Path folder;
    private final MainWindow window;
    private volatile Path chosen;
    private BusyLab lab;

    private EveryExport(Path folder) {
        this.folder = folder;
        window = TestWindow.call(this::open);
    }

    /** Takes the folder for the files, and the number of minutes. */
    public static void main(String[] args) {
        try {
            FxToolkit.registerPrimaryStage();
            new EveryExport(Path.of(args[0])).run(Integer.parseInt(args[1]));
            Runtime.getRuntime().halt(0);
        } catch (Exception | AssertionError e) {
            e.printStackTrace();
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    private MainWindow open() {
        Stage stage = new Stage();
        MainWindow opened =
                new MainWindow(
                        stage,
                        feed,
                        new FeedSettings("lab", 45_454, "loopback", List.of(), new Uid(7), "mika", null),
                        TestWindow.sameFeed(feed),
                        PreferencesStore.inMemory(TestWindow.preferences()),
                        false,
                        AppClock.SYSTEM) {
                    @Override
                    public void choose(FileChoice choice, Consumer<Optional<Path>> answer) {
                        answer.accept(Optional.of(chosen));
                    }

                    @Override
                    public void notify(Notice notice) {
                        if (chosen != null
                                && (notice.warning() || notice.sentence().contains(chosen.toString()))) {
                            notices.add(notice);
                        }
                    }
                };
        stage.setWidth(1_366);
        stage.setHeight(768);
        stage.show();
        opened.open(ScreenId.PREFERENCES);
        return opened;
    }

    private void run(int minutes) throws IOException, InterruptedException {
        stage(world -> lab = new BusyLab(world));
        pass(minutes / 2);
        stage(world -> world.active(lab.auctions().get(6)).kill());
        pass(minutes - minutes / 2);
        for (ScreenId screen : List.of(ScreenId.CLUSTER, ScreenId.AUCTIONS, ScreenId.CHARTS, ScreenId.TIMELINE)) {
            TestWindow.run(() -> window.open(screen));
            stage(world -> world.run(STEP_MS));
        }
        assertThat(TestWindow.call(() -> window.past().recorder().size()))
                .isGreaterThanOrEqualTo(Recorder.STATUSES_MAX);
        export("auctioneer.html", () -> window.export(NotesPart.PAGE));
        stage(world -> world.manager().kill());
        pass(1);
        for (NotesPart part : NotesPart.values()) {
            export(part.word() + (part.isHandout() ? ".html" : ".png"), () -> window.export(part));
        }
        export("recording.jsonl", () -> press(ScreenId.TIMELINE, Ids.Timeline.EXPORT_TRACE));
        export("shiviz.log", () -> press(ScreenId.TIMELINE, Ids.Timeline.EXPORT_SHIVIZ));
        export("charts.png", () -> press(ScreenId.CHARTS, Ids.Charts.EXPORT));
        feed.paused(false);
        export("bids.csv", () -> press(ScreenId.AUCTIONS, "export-bids"));
        export("results.xlsx", () -> new LedgerFiles(window).results());
    }

    private void pass(int minutes) {
        for (long ms = 0; ms < TimeUnit.MINUTES.toMillis(minutes); ms += STEP_MS) {
            stage(world -> {
                lab.bid();
                world.run(STEP_MS);
            });
        }
    }

    /** Changes the cluster, and waits for the window's next tick. */
    private void stage(Consumer<World> work) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        feed.stage(work);
        feed.stage(world -> done.complete(null));
        done.thenRunAsync(() -> {}, window.ui())
                .orTimeout(WAIT_S, TimeUnit.SECONDS)
                .join();
    }

    private void press(ScreenId screen, String id) {
        window.open(screen);
        window.scene().getRoot().applyCss();
        window.scene().getRoot().layout();
        if (window.scene().lookup("#" + id) instanceof ButtonBase button) {
            button.fire();
        } else {
            window.scene().getRoot().lookupAll(".menu-button").stream()
                    .flatMap(menu -> ((MenuButton) menu).getItems().stream())
                    .filter(item -> id.equals(item.getId()))
                    .findFirst()
                    .ifPresent(MenuItem::fire);
        }
    }

    private void export(String name, Runnable action) throws IOException, InterruptedException {
        chosen = folder.resolve(name);
        Files.deleteIfExists(chosen);
        long startNs = System.nanoTime();
        TestWindow.run(action);
        long heldMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        Notice notice = notices.poll(WAIT_S, TimeUnit.SECONDS);
        System.out.println(name + ": the click took " + heldMs + " ms, and the export "
                + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) + " ms: " + notice);
        assertThat(notice.warning()).isFalse();
        assertThat(chosen).isNotEmptyFile();
        if (name.endsWith(".png") && !name.startsWith("charts")) {
            checkPicture(Files.readAllBytes(chosen));
        }
    }

    /** A page must be mostly but not entirely light. */
    private static void checkPicture(byte[] png) throws IOException {
        int rowsAt = new String(png, 0, 64, StandardCharsets.ISO_8859_1).indexOf("IDAT") + 4;
        long light = 0;
        long all = 0;
        try (InputStream rows = new InflaterInputStream(new ByteArrayInputStream(png, rowsAt, png.length))) {
            for (byte[] part = rows.readNBytes(1 << 16); part.length > 0; part = rows.readNBytes(1 << 16)) {
                for (byte value : part) {
                    light += Byte.toUnsignedInt(value) > 200 ? 1 : 0;
                }
                all += part.length;
            }
        }
        assertThat((double) light / all).as("the light share of a page").isBetween(0.7, 0.998);
    }
}
