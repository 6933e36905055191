package org.gavel.desktop.screens.sale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Rectangle2D;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.protocol.client.SaleInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectorWindowTest {
    private final SaleModel sale = new SaleModel(SampleSale.ME);

    private ProjectorView see(SampleSale lots) {
        sale.update(List.of(), lots.info(), 0);
        return ProjectorView.of(sale, 0);
    }

    @Test
    void shouldShowTheLotThePriceAndTheCall() {
        SampleSale lots = SampleSale.waiting("live", 3, SampleSale.ME);
        assertThat(see(lots.state("prepared")).title()).isEqualTo("Starting soon");
        ProjectorView open = see(lots.state("running").open(1).bid(1, SampleSale.NOA, 2_000));
        assertThat(List.of(
                        open.head(), open.title(), open.price(), open.paddle(), open.name(), open.call(), open.next()))
                .containsExactly("Lot 1", "Thing 1", "20.00", "Paddle 17", "noa", "", "Next: 2 · Thing 2");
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
        assertThat(see(lots).board())
                .hasSize(ProjectorView.LINES)
                .first()
                .extracting(ProjectorView.Line::lot)
                .isEqualTo("1");
        assertThat(ProjectorView.of(sale, 2 * ProjectorView.PAGE_MS).board())
                .extracting(ProjectorView.Line::lot)
                .containsExactly("19", "20");
        assertThat(ProjectorView.of(sale, 3 * ProjectorView.PAGE_MS).board()).hasSize(ProjectorView.LINES);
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
        pictures.from(folder, Runnable::run).join();

        SaleInfo sale = SampleSale.waiting("live", 3, SampleSale.ME).info();
        assertThat(sale.lots())
                .extracting(lot -> pictures.photo(sale, lot))
                .containsExactly(published, new Photo.Local(folder.resolve("lot_002.png")), Photo.NONE);
    }
}
