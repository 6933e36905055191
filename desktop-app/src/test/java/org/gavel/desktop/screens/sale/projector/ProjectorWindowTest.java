package org.gavel.desktop.screens.sale.projector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javafx.geometry.Rectangle2D;
import javafx.scene.Group;
import javafx.scene.Scene;
import javafx.stage.Stage;
import javafx.stage.StageStyle;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.screens.sale.Pictures;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.testing.FakeLedger;
import org.gavel.desktop.testing.ManualClock;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.view.SaleResults;
import org.gavel.protocol.ledger.Ledger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;

class ProjectorWindowTest {
    private static final GuestLanguage ENGLISH = GuestLanguage.of(Locale.ENGLISH);

    private final SaleModel sale = new SaleModel(SampleSale.ME, "", 0, false);

    private ProjectorView see(SampleSale lots) {
        sale.update(List.of(), lots.info(), 0);
        return ProjectorView.of(ENGLISH, false, sale, Ledger.EMPTY, 0, ManualClock.START);
    }

    @Test
    void shouldShowTheLotThePriceAndTheCall() {
        SampleSale lots = SampleSale.waiting("live", 3, SampleSale.ME);
        assertThat(see(lots.state("prepared")).title()).isEqualTo("Starting soon");
        ProjectorView open = see(lots.state("running").open(1).bid(1, SampleSale.NOA, 2_000));
        assertThat(List.of(
                        open.head(), open.title(), open.price(), open.paddle(), open.name(), open.call(), open.next()))
                .containsExactly("Lot 1", "Thing 1", "20.00", "Paddle 17", "noa", "", "Next: 2 · Thing 2");
        assertThat(ProjectorView.of(ENGLISH, true, sale, Ledger.EMPTY, 0, ManualClock.START)
                        .name())
                .isEmpty();
        assertThat(see(lots.call(1, 1)).call()).isEqualTo("Going once");
        assertThat(see(lots.call(1, 2)).call()).isEqualTo("Going twice");
        assertThat(see(lots.end(1, "sold")).call()).isEqualTo("Sold");
        assertThat(see(lots.open(2).end(2, "passed")).call()).isEqualTo("Not sold");
        assertThat(see(lots.state("paused")).call()).isEqualTo("Break");
    }

    @Test
    void shouldPageThroughTheLotsOfASilentSale() {
        SampleSale lots = SampleSale.waiting("silent", 20, SampleSale.ME);
        Stream.iterate(1, i -> i + 1).limit(20).forEach(lots::open);
        ProjectorPage first = see(lots.bid(2, SampleSale.NOA, 2_000)).page();

        assertThat(first.caption()).isEqualTo("Lots · Page 1 of 4");
        assertThat(first.lines().subList(0, 2))
                .extracting(ProjectorPage.Line::bidder, ProjectorPage.Line::prefix, ProjectorPage.Line::price)
                .containsExactly(tuple("No bids yet", "from", "10.00"), tuple("17", "", "20.00"));
        assertThat(page(3).lines()).extracting(line -> line.lot().lot()).containsExactly("19", "20");
        assertThat(page(4).caption()).isEqualTo(first.caption());
    }

    private ProjectorPage page(int turns) {
        return ProjectorView.of(ENGLISH, false, sale, Ledger.EMPTY, turns * ProjectorPage.PAGE_MS, ManualClock.START)
                .page();
    }

    @Test
    void shouldShowThePresentResultOfTheCurrentLotAndMarkIt() {
        SampleSale lots = SampleSale.waiting("live", 2, SampleSale.ME)
                .open(1)
                .bid(1, SampleSale.NOA, 2_000)
                .end(1, "sold");
        see(lots);
        FakeLedger books = new FakeLedger(SaleResults.of(lots.info()));
        Ledger corrected = books.append(books.ledger().changes().correct("evening-1", "1", 4, "Mika", 30_00L), "");

        ProjectorView moved = ProjectorView.of(ENGLISH, false, sale, corrected, 0, ManualClock.START);
        assertThat(List.of(moved.paddle(), moved.name(), moved.price(), moved.call()))
                .containsExactly("Paddle 4", "Mika", "30.00", "Sold · corrected");

        Ledger voided = books.append(corrected.changes().voidSale("evening-1", "1"), "");
        ProjectorView unsold = ProjectorView.of(ENGLISH, false, sale, voided, 0, ManualClock.START);
        assertThat(List.of(unsold.paddle(), unsold.call())).containsExactly("", "Not sold · corrected");
    }

    @Test
    void shouldShowTheWinnersWithTheirCorrectionsAndNothingOfACancelledSale() {
        SampleSale lots = SampleSale.waiting("silent", 2, SampleSale.ME)
                .open(1)
                .bid(1, SampleSale.NOA, 2_000)
                .end(1, "sold")
                .state("finished");
        see(lots);
        FakeLedger books = new FakeLedger(SaleResults.of(lots.info()));
        books.append(books.ledger().changes().title("Fair"), "");
        Ledger corrected = books.append(books.ledger().changes().correct("evening-1", "1", 4, "Mika", 30_00L), "");

        ProjectorView end = ProjectorView.of(ENGLISH, false, sale, corrected, 0, ManualClock.START);
        assertThat(List.of(end.head(), end.page().caption())).containsExactly("Fair", "An evening · Winners");
        assertThat(end.page().lines())
                .extracting(ProjectorPage.Line::bidder, ProjectorPage.Line::price)
                .containsExactly(tuple("Mika (4)", "30.00"));
        assertThat(end.page().lines().get(0).prefix()).isEqualTo("corrected");

        assertThat(ProjectorView.of(ENGLISH, true, sale, corrected, 0, ManualClock.START)
                        .page()
                        .lines())
                .extracting(ProjectorPage.Line::bidder, ProjectorPage.Line::price)
                .containsExactly(tuple("Paddle 4", ""));
        Ledger cancelled = books.append(corrected.changes().cancel("evening-1"), "");
        assertThat(ProjectorView.of(ENGLISH, false, sale, cancelled, 0, ManualClock.START)
                        .toString())
                .doesNotContain("evening", "Thing");
    }

    @Test
    void shouldStayAboveOtherWindowsWhereFullScreenDoesNot() throws TimeoutException {
        FxToolkit.registerPrimaryStage();
        TestWindow.run(() -> {
            Stage stage = new Stage();
            stage.setScene(new Scene(new Group(), 800, 600));
            ProjectorWindow.cover(stage, true);
            try {
                assertThat(stage.getStyle()).isEqualTo(StageStyle.UNDECORATED);
                assertThat(stage.isAlwaysOnTop()).isTrue();
                assertThat(stage.isFullScreen()).isFalse();
            } finally {
                stage.close();
            }
        });
    }

    @Test
    void shouldGoToAnotherMonitorIfThereIsOne() {
        Rectangle2D left = new Rectangle2D(0, 0, 1_920, 1_080);
        Rectangle2D right = new Rectangle2D(1_920, 0, 1_280, 720);
        assertThat(ProjectorWindow.otherMonitor(new Rectangle2D(100, 100, 1_000, 700), List.of(left, right)))
                .isEqualTo(right);
        assertThat(ProjectorWindow.otherMonitor(new Rectangle2D(2_000, 0, 1_000, 700), List.of(left, right)))
                .isEqualTo(left);
        assertThat(ProjectorWindow.otherMonitor(new Rectangle2D(100, 100, 1_000, 700), List.of(left)))
                .isEqualTo(left);
    }

    @Test
    void shouldPreferAPublishedPictureToOneInTheFolder(@TempDir Path folder) throws IOException {
        Files.createFile(folder.resolve("1.jpg"));
        Files.createFile(folder.resolve("lot_002.png"));
        Photo published = new Photo.Local(Path.of("published"));
        Pictures pictures = new Pictures((saleId, lot) -> lot.equals("1") ? published : Photo.NONE);
        pictures.from(folder, Runnable::run, Runnable::run).join();

        SaleInfo sale = SampleSale.waiting("live", 3, SampleSale.ME).info();
        assertThat(sale.lots())
                .extracting(lot -> pictures.photo(sale, lot))
                .containsExactly(published, new Photo.Local(folder.resolve("lot_002.png")), Photo.NONE);
    }
}
