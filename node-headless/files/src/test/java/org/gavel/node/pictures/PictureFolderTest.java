package org.gavel.node.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.gavel.node.system.SystemText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PictureFolderTest {
    @TempDir
    Path path;

    private PictureFolder folder(String... names) throws IOException {
        for (String name : names) {
            Files.createFile(SystemText.path(path + "/" + name));
        }
        return PictureFolder.read(path);
    }

    private static Optional<Path> file(PictureFolder folder, String lot, String photo) {
        return Optional.ofNullable(
                folder.match(List.of(new PictureTarget.Lot(lot, photo, ""))).get(lot));
    }

    @ParameterizedTest
    @CsvSource({
        "12,,12 from behind.jpg|12.JPG|120.jpg|12a.jpg,12.JPG",
        "12A,,12.jpg|12a.jpeg,12a.jpeg",
        "7,,lot_007.png,lot_007.png",
        "007,,7.png,7.png",
        "7,,Lot 7 back.jpg|Lot 7.jpg,Lot 7.jpg",
        "B-4,,b-4.jpg,b-4.jpg",
        "9,C:\\pictures\\Harbour.png,9.jpg|harbour.png,harbour.png",
        "9,harbour,harbour.png,harbour.png",
        "9,lost.png,9.jpg,9.jpg",
        "9,IMG_1.HEIC,IMG_1.HEIC|IMG_1.jpeg,IMG_1.jpeg",
        "9,,9.heic|9.jpg,9.jpg",
        "9,,9.heic,9.heic",
        "4,,04-11-2026 hall.png|4.11.26.jpg|4 Nov 2026.jpg|4_11_2026.jpg,",
        "2026,,2026-11-04 hall.png,",
        "4,,4-1.jpg,4-1.jpg",
        "4,,4 Margaux 2015.jpg,4 Margaux 2015.jpg",
        "9,,._9.jpg|9.txt|19.jpg|IMG_9.jpg,"
    })
    void shouldFindALotsFile(String lot, String photo, String names, String expected) throws IOException {
        assertThat(file(folder(names.split("\\|")), lot, photo)
                        .map(PictureFolder::nameOf)
                        .orElse(null))
                .isEqualTo(expected);
    }

    @Test
    void shouldMatchAccentsHoweverTheyAreStored() throws IOException {
        assertThat(file(folder("Gema\u0308lde.jpg"), "3", "Gem\u00E4lde.jpg")).isPresent();
    }

    @Test
    void shouldExplainWhatDoesNotFit() throws IOException {
        PictureFolder folder = folder("1.jpg", "1.heic", "1 back.jpg", "IMG_7.jpg", "box.png", "notes.txt");
        List<PictureTarget.Lot> lots = List.of(
                new PictureTarget.Lot("1", null, ""),
                new PictureTarget.Lot("2", "box.png", ""),
                new PictureTarget.Lot("3", "box.png", ""),
                new PictureTarget.Lot("4", "vase.jpg", ""),
                new PictureTarget.Lot("5", null, ""));

        PictureMatches matches = PictureMatches.of(folder, new PictureTarget("evening-1", lots, false));

        assertThat(matches.lotsByFile().values()).containsExactly(List.of("1"), List.of("2", "3"));
        assertThat(matches.problems())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("lot 4: the list names 'vase.jpg', which is not in"),
                        line -> assertThat(line)
                                .startsWith("1 back.jpg: not used")
                                .endsWith("lot 1 has 1.jpg"),
                        line -> assertThat(line).startsWith("IMG_7.jpg: no lot matches this name; rename it"));
    }

    @Test
    void shouldGiveAFileOnlyToTheLotThatItIsNamedFor() throws IOException {
        PictureFolder folder = folder("2 zoo tickets.png", "04-11-2026 hall.png", "1.10.png", "5.png", "5 vase.png");
        List<PictureTarget.Lot> lots = List.of(
                new PictureTarget.Lot("1", null, ""),
                new PictureTarget.Lot("1.10", null, ""),
                new PictureTarget.Lot("2", null, ""),
                new PictureTarget.Lot("3", "2 zoo tickets.png", ""),
                new PictureTarget.Lot("4", null, ""),
                new PictureTarget.Lot("5", null, ""),
                new PictureTarget.Lot("6", "5.png", ""));

        PictureMatches matches = PictureMatches.of(folder, new PictureTarget("evening-1", lots, false));

        assertThat(matches.lotsByFile())
                .isEqualTo(Map.of(
                        path.resolve("1.10.png"), List.of("1.10"),
                        path.resolve("2 zoo tickets.png"), List.of("3"),
                        path.resolve("5 vase.png"), List.of("5"),
                        path.resolve("5.png"), List.of("6")));
        assertThat(matches.problems()).singleElement().asString().startsWith("04-11-2026 hall.png: no lot matches");
    }

    @Test
    void shouldMatchAFileByATitleThatOnlyOneLotHas() throws IOException {
        PictureFolder folder =
                folder("ANNAS_oak-table.JPG", "2 zoo tickets.png", "Cake.jpg", "7 candles.jpg", "6.jpg", "Vase.jpg");
        List<String> titles = List.of(
                "Anna\u2019s oak table", "Lamp", "2 zoo tickets", "Cake", "cake!", "Vase", "Candles", "7 candles");
        List<PictureTarget.Lot> lots = IntStream.range(0, titles.size())
                .mapToObj(i -> new PictureTarget.Lot(String.valueOf(i + 1), null, titles.get(i)))
                .toList();

        PictureMatches matches = PictureMatches.of(folder, new PictureTarget("evening-1", lots, false));

        assertThat(matches.lotsByFile())
                .isEqualTo(Map.of(
                        path.resolve("ANNAS_oak-table.JPG"), List.of("1"),
                        path.resolve("2 zoo tickets.png"), List.of("3"),
                        path.resolve("6.jpg"), List.of("6")));
        assertThat(matches.problems())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .startsWith("7 candles.jpg: not used, because this name fits lots 7, 8;"),
                        line -> assertThat(line).startsWith("Cake.jpg: not used, because this name fits lots 4, 5;"),
                        line -> assertThat(line)
                                .startsWith("Vase.jpg: not used")
                                .endsWith("lot 6 has 6.jpg"));
    }

    @Test
    void shouldKeepOnlyTheChosenFiles(@TempDir Path downloads) throws IOException {
        Path chosen = Files.createFile(downloads.resolve("1.jpg"));
        Files.createFile(downloads.resolve("2.jpg"));

        assertThat(PictureFolder.read(downloads).only(List.of(chosen)).files()).containsExactly(chosen);
        assertThat(PictureFolder.isPicture(chosen)).isTrue();
        assertThat(PictureFolder.isPicture(downloads.resolve("lots.xlsx"))).isFalse();
    }
}
