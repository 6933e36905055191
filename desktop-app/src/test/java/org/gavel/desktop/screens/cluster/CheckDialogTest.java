package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import org.gavel.desktop.feed.AppHistory;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.testing.LiveWindow;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.verification.linearizability.HistoryChecker;
import org.gavel.node.verification.linearizability.HistoryFormatException;
import org.gavel.protocol.client.StartRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks an auction on real nodes from the menu, and checks the history that the app has recorded of it. */
@Tag("release")
class CheckDialogTest {
    @Test
    void shouldCheckARealAuctionAndRecordItsHistory(@TempDir Path folder) throws IOException, HistoryFormatException {
        Path file = folder.resolve("app.jsonl");
        AppHistory history = AppHistory.appendTo(file);
        try (LiveWindow live = LiveWindow.open(4, history)) {
            TestWindow window = live.window();
            TestWindow.await("a ring of four", () -> {
                ClusterView view = window.window().view().get();
                return view.alive() == 4
                        && view.leaders().agreed()
                        && view.market().status() != null
                        && view.market().status().nodes().size() == 4;
            });
            AuctionHouse house = live.feed().house();
            String auctionId = house.start(new StartRequest("lamp", 600_000, null, null, null, true, null))
                    .join()
                    .auctionId();
            assertThat(house.bid(auctionId, 9_000, null).join().accepted()).isTrue();
            TestWindow.await(
                    "the auction beside the ring",
                    () -> window.window()
                                            .scene()
                                            .getRoot()
                                            .lookupAll(".focus-tabs > .toggle-button")
                                            .size()
                                    == 2
                            && window.window()
                                    .view()
                                    .get()
                                    .group(auctionId)
                                    .filter(group ->
                                            !group.electing() && group.members().size() == 3)
                                    .isPresent());

            MenuButton menu = window.find(ClusterIds.FAULTS, MenuButton.class);
            TestWindow.run(() -> menu.getItems().stream()
                    .filter(item -> "Check this auction".equals(item.getText()))
                    .findFirst()
                    .orElseThrow()
                    .fire());

            TestWindow.await("the report", () -> !findings(window).isEmpty());
            assertThat(String.join("\n", TestWindow.call(() -> findings(window))))
                    .contains("1 accepted bid of this app is in the log once and in order", "agree up to entry");
        }
        assertThat(history.close()).isEmpty();
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            assertThat(new HistoryChecker(HistoryChecker.BUDGET).check(lines))
                    .singleElement()
                    .matches(verdict -> verdict.isOk() && verdict.operations() == 1);
        }
    }

    @Test
    void shouldSayWhyAHistoryCannotBeWritten(@TempDir Path folder) {
        assertThatThrownBy(() -> AppHistory.appendTo(folder.resolve("missing/app.jsonl")))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContainingAll("--history", "cannot be written", "choose another file");
    }

    private static List<String> findings(TestWindow window) {
        return window.window().scene().getRoot().lookupAll("#" + ClusterIds.CHECK_REPORT + " .callout").stream()
                .map(row -> ((Label) row).getText())
                .toList();
    }
}
